// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"refdesk/gateway/wording"
)

// helpWidth is the maximum line width of the help.
const helpWidth = 100

// printHelp prints a command's usage or its subcommands. The zero command prints the overview.
func printHelp(w io.Writer, c command) {
	switch {
	case c.name == "":
		printOverview(w)
	case c.run == nil:
		fmt.Fprintf(w, "Usage: refdesk %s SUBCOMMAND …\n\n%s\n\n", c.name, c.description())
		for _, sub := range subcommands(c.name) {
			fmt.Fprintf(w, "  %-9s %s\n  %9s   %s\n", sub.lastWord(), sub.summary, "", sub.exampleLine())
		}
		fmt.Fprintf(w, "\nFor a subcommand's arguments and flags: refdesk help %s SUBCOMMAND\n", c.name)
	default:
		fmt.Fprintf(w, "Usage: refdesk %s\n\n%s\n\nExample:\n  %s\n", c.synopsis(), c.description(), c.exampleLine())
		for i, o := range c.options() {
			if i == 0 {
				fmt.Fprint(w, "\nFlags:\n")
			}
			fmt.Fprintf(w, "  %s\n%s\n", strings.TrimSpace(o.name+" "+o.value), wrapIndented(o.usage))
		}
	}
}

func printOverview(w io.Writer) {
	fmt.Fprint(w, "refdesk: a live-chat desk for libraries\n\nUsage: refdesk COMMAND …\n")
	for _, g := range groups() {
		fmt.Fprintf(w, "\n%s:\n", g.title)
		for _, c := range g.commands {
			if c.parent() == "" {
				fmt.Fprintf(w, "  %-11s %s\n", c.name, c.summary)
			}
		}
	}

	fmt.Fprint(w, "\nTo learn more about a command: refdesk help COMMAND\nNew here? Start with: refdesk demo\n")
	fmt.Fprintf(w, "\nThe manual is under Help on the staff pages, and in %s\n", cmp.Or(manualDir(), "the source code's docs directory"))
}

// wrapIndented indents text and wraps it at helpWidth.
func wrapIndented(text string) string {
	const indent = "     "
	done, line := "", indent
	for word := range strings.FieldsSeq(text) {
		if utf8.RuneCountInString(line+" "+word) > helpWidth {
			done += line + "\n"
			line = indent
		}
		line += " " + word
	}

	return done + line
}

func (c command) description() string { return wording.Capitalize(c.summary) + "." }

func (c command) exampleLine() string {
	return strings.TrimSpace("refdesk " + c.name + " " + c.example)
}

// synopsis returns the command's name followed by its argument syntax.
func (c command) synopsis() string {
	s := strings.TrimSpace(c.name + " " + c.usage)
	if len(c.options()) > 0 {
		s += " [FLAGS]"
	}
	return s
}

// option describes a flag.
type option struct {
	name, value, usage string // value is the placeholder; empty for a boolean flag
}

// options returns a command's flags. It discovers them by running the command with -h.
func (c command) options() (all []option) {
	if c.run == nil {
		return nil
	}

	in := newInvocation(c, []string{"-h"}, io.Discard, io.Discard)
	_ = c.run(context.Background(), in) // always flag.ErrHelp, which a test checks
	in.flags.VisitAll(func(f *flag.Flag) {
		if f.Name == longConfigFlag {
			return
		}

		o := option{name: "--" + f.Name}
		if len(f.Name) == 1 {
			o.name = "-" + f.Name
		}

		o.value, o.usage = flag.UnquoteUsage(f)
		o.value = strings.ToUpper(strings.NewReplacer("string", "TEXT", "uint", "N", "int", "N").Replace(o.value))
		if f.DefValue != "" && f.DefValue != "0" && f.DefValue != "0s" && f.DefValue != "false" {
			o.usage += " (default: " + f.DefValue + ")"
		}
		all = append(all, o)
	})

	return all
}
