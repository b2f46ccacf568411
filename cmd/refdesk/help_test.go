// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"io"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/urfave/cli/v3"

	"refdesk/cluster/lib/testenv"
)

func everyCommand() (all []commandHelp) {
	for _, g := range groups() {
		for _, c := range g.commands {
			all = append(all, helpOf(newCommand(c, io.Discard, io.Discard)))
		}
	}
	return all
}

// parseOnly parses a command's flags and arguments, without running it.
func parseOnly(t *testing.T, c command, args []string) error {
	declare := c.declare
	c.declare = func(in *invocation) action {
		declare(in)
		return func(context.Context) error { return nil }
	}

	root := newTree(io.Discard, io.Discard)
	root.Commands = []*cli.Command{newCommand(c, io.Discard, io.Discard)}
	return root.Run(t.Context(), append([]string{"refdesk", c.lastWord()}, args...))
}

// helpFor returns what a command line prints that asks for help.
func helpFor(t *testing.T, args ...string) string {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	stop()
	var out, errs bytes.Buffer
	if code := run(ctx, args, &out, &errs); code != 0 || errs.Len() > 0 {
		t.Errorf("%q: exit %d, %s", args, code, errs.String())
	}

	for line := range strings.SplitSeq(out.String(), "\n") {
		if utf8.RuneCountInString(line) > helpWidth {
			t.Errorf("%q: this line is too long: %s", args, line)
		}
	}
	return out.String()
}

// Every command is listed in the help above it, and its own help has a sentence, an example and its
// flags.
func TestEveryCommandHasHelp(t *testing.T) {
	for _, c := range everyCommand() {
		name := strings.Fields(c.name)
		if len(strings.Fields(c.summary)) < 2 || (c.declare == nil) == (len(subcommands(c.name)) == 0) {
			t.Fatalf("%s needs a sentence, and either a function or subcommands", c.name)
		}

		above := helpFor(t, append([]string{"help"}, name[:len(name)-1]...)...)
		if !regexp.MustCompile(`(?m)^  `+c.lastWord()+` +`+regexp.QuoteMeta(c.summary)+`$`).MatchString(above) || (len(name) > 1 && !strings.Contains(above, c.Example())) {
			t.Errorf("%s is missing in\n%s", c.name, above)
		}

		own := helpFor(t, append(name, "--help")...)
		if asked := helpFor(t, append([]string{"help"}, name...)...); asked != own {
			t.Errorf("help %s differs from --help:\n%s", c.name, asked)
		}

		parts := []string{"Usage: refdesk " + c.name, c.Description(), "  " + c.Example()}
		if c.declare != nil {
			for _, o := range c.Options() {
				parts = append(parts, "\n  "+o.Name)
			}
		}

		for _, part := range parts {
			if !strings.Contains(own, part) {
				t.Errorf("%s --help lacks %q:\n%s", c.name, part, own)
			}
		}
	}
	for line, flag := range map[string]string{"serve": "-c FILE", "staff add": "--role", "search eval": "--json", "rota list": "--department", "replies import": "--dry-run"} {
		if own := helpFor(t, strings.Fields("help "+line)...); !strings.Contains(own, "\n  "+flag) {
			t.Errorf("%s has no %s:\n%s", line, flag, own)
		}
	}
}

// An example's flags and arguments are the command's own. Subcommands also run, against a directory
// without a desk, so that their own checks apply.
func TestExamplesParse(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range everyCommand() {
		if c.declare == nil {
			continue
		}

		r := csv.NewReader(strings.NewReader(regexp.MustCompile(` [<>|] .*`).ReplaceAllString(c.Example(), "")))
		r.Comma = ' '
		line, err := r.Read()
		if err != nil {
			t.Fatal(err)
		}
		if err := parseOnly(t, c.command, line[1+len(strings.Fields(c.name)):]); err != nil {
			t.Errorf("%s: %v", c.Example(), err)
		}
		if message := helpFor(t, append(line[1:], "-h")...); !strings.HasPrefix(message, "Usage: refdesk "+c.name) {
			t.Errorf("%s -h: %s", c.Example(), message)
		}

		if (c.parent() != "" || c.name == "settings") && c.name != "search eval" {
			var out bytes.Buffer
			if code := run(t.Context(), append(line[1:], "--dir", "."), &out, &out); code == 2 {
				t.Errorf("example %q exited with 2, want no usage error:\n%s", c.Example(), out.String())
			}
		}
	}
}

func TestUsageErrorsMentionHelp(t *testing.T) {
	for line, want := range map[string]string{
		"stuff":          `refdesk: unknown command "stuff" (did you mean staff?); for help, run refdesk -h`,
		"help stuff":     `refdesk: unknown command "stuff" (did you mean staff?); for help, run refdesk -h`,
		"dept":           `refdesk dept: missing subcommand: add, set, field, fields, list, archive, unarchive or delete; for help, run refdesk dept -h`,
		"help dept drop": `refdesk dept: "drop" isn't one of add, set, field, fields, list, archive, unarchive, delete; for help, run refdesk dept -h`,
		"dept add":       `refdesk dept: add takes one name; for help, run refdesk dept add -h`,
	} {
		var out, errs bytes.Buffer
		if code := run(t.Context(), strings.Fields(line), &out, &errs); code != 2 || out.Len() > 0 || errs.String() != want+"\n" {
			t.Errorf("%s: exit %d, %s%s", line, code, out.String(), errs.String())
		}
	}
}

func TestHelpNeverRunsTheCommand(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, line := range []string{"help init desk --name", "help staff add ana --dir . --name", "staff help add ana --dir . --name"} {
		if got := helpFor(t, strings.Fields(line)...); !strings.HasPrefix(got, "Usage: refdesk ") {
			t.Errorf("%s: got %q, want the command's help", line, got)
		}
	}
}

func TestManualPage(t *testing.T) {
	if _, err := exec.LookPath("groff"); err != nil {
		t.Skip("there is no groff")
	}

	var page, errs bytes.Buffer
	if code := run(t.Context(), []string{"man"}, &page, &errs); code != 0 {
		t.Fatalf("exit %d, %s", code, errs.String())
	}

	cmd := testenv.Command("groff", "-ww", "-man", "-Tascii", "-P-cbou")
	cmd.Stdin = &page
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if err != nil || errs.Len() > 0 {
		t.Fatalf("groff returned %v, want success without warnings:\n%s", err, errs.String())
	}

	for _, part := range []string{"refdesk - a live-chat desk", "staff add ACCOUNT", "refdesk library set north", "--provider", "/var/lib/refdesk/refdesk.toml"} {
		if !strings.Contains(string(out), part) {
			t.Errorf("it lacks %q", part)
		}
	}
}

func TestFormerNamesAreUsageErrors(t *testing.T) {
	for line, want := range map[string]string{
		"canned undo":                         "canned",
		"staff namesakes":                     "namesakes",
		"staff confirm eli":                   "confirm",
		"staff separate eli":                  "separate",
		"dept set maps --backups ana":         "not defined: -backups",
		"dept set maps --helpers ana":         "not defined: -helpers",
		"library set north --ring-backup 30":  "not defined: -ring-backup",
		"library set north --ring-helpers 30": "not defined: -ring-helpers",
		"faq import faqs.csv --try":           "not defined: -try",
		"library remove north --try":          "not defined: -try",
	} {
		var stderr strings.Builder
		args := append(strings.Fields(line), "--dir", t.TempDir())
		if code := run(t.Context(), args, io.Discard, &stderr); code != 2 || !strings.Contains(stderr.String(), want) {
			t.Errorf("%s: got exit status %d and %q, want 2 and %q", line, code, stderr.String(), want)
		}
	}
}
