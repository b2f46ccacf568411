// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"github.com/urfave/cli/v3"

	"refdesk/gateway/wording"
)

// helpWidth is the maximum line width of the help.
const helpWidth = 100

// The help templates get a *cli.Command, whose Metadata.help is a commandHelp.
const (
	overviewTemplate = `refdesk: a live-chat desk for libraries

Usage: refdesk COMMAND …
{{$group := ""}}{{range .VisibleCommands}}{{if ne .Category $group}}{{$group = .Category}}
{{$group}}:
{{end}}  {{printf "%-11s" .Name}} {{.Usage}}
{{end}}
To learn more about a command: refdesk help COMMAND
New here? Start with: refdesk demo

The manual is under Help on the staff pages, and in {{.Metadata.help.Manual}}
`

	subcommandsTemplate = `Usage: {{.FullName}} SUBCOMMAND …

{{.Metadata.help.Description}}

{{range .VisibleCommands}}  {{printf "%-9s" .Name}} {{.Usage}}
              {{.Metadata.help.Example}}
{{end}}
For a subcommand's arguments and flags: refdesk help {{.Name}} SUBCOMMAND
`

	commandTemplate = `{{with .Metadata.help}}Usage: refdesk {{.Synopsis}}

{{.Description}}

Example:
  {{.Example}}
{{with .Options}}
Flags:
{{range .}}  {{.Name}}{{with .Value}} {{.}}{{end}}
{{.WrappedUsage}}
{{end}}{{end}}{{end}}`
)

// commandHelp describes a command for the help templates and the man page.
type commandHelp struct {
	command
	flags *flagSet
}

func helpOf(cmd *cli.Command) commandHelp { return cmd.Metadata["help"].(commandHelp) }

// Manual says where the manual's files are.
func (commandHelp) Manual() string { return cmp.Or(manualDir(), "the source code's docs directory") }

// Description returns the summary as a sentence.
func (h commandHelp) Description() string { return wording.Capitalize(h.summary) + "." }

// Example returns a complete command line.
func (h commandHelp) Example() string {
	return strings.TrimSpace("refdesk " + h.name + " " + h.example)
}

// Synopsis returns the command's name followed by its argument syntax.
func (h commandHelp) Synopsis() string {
	s := strings.TrimSpace(h.name + " " + h.usage)
	if len(*h.flags) > 0 {
		s += " [FLAGS]"
	}
	return s
}

// option describes a flag.
type option struct {
	Name, Value, Usage string // Value is the placeholder; empty for a boolean flag
}

// placeholders maps a flag's type to the name that help shows for its value, unless its usage gives one in backquotes.
var placeholders = map[string]string{"string": "TEXT", "int": "N", "uint": "N"}

// Options describes the command's flags.
func (h commandHelp) Options() (all []option) {
	for _, f := range *h.flags {
		doc := f.Flag.(cli.DocGenerationFlag)
		o := option{Name: dashed(f.name()), Value: placeholders[doc.TypeName()], Usage: doc.GetUsage()}
		if parts := strings.SplitN(o.Usage, "`", 3); len(parts) == 3 {
			o.Value = strings.ToUpper(parts[1])
			o.Usage = strings.Join(parts, "")
		}
		if text := doc.GetDefaultText(); text != "" {
			o.Usage += " (default: " + text + ")"
		}
		all = append(all, o)
	}
	return all
}

// dashed returns a flag's name as it is typed.
func dashed(name string) string {
	if len(name) == 1 {
		return "-" + name
	}
	return "--" + name
}

// WrappedUsage indents the usage and wraps it at helpWidth.
func (o option) WrappedUsage() string {
	const indent = "     "
	done, line := "", indent
	for word := range strings.FieldsSeq(o.Usage) {
		if utf8.RuneCountInString(line+" "+word) > helpWidth {
			done += line + "\n"
			line = indent
		}
		line += " " + word
	}

	return done + line
}
