// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"io"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"refdesk/cluster/lib/testenv"
)

func everyCommand() (all []command) {
	for _, g := range groups() {
		all = append(all, g.commands...)
	}
	return all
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
		if len(strings.Fields(c.summary)) < 2 || (c.run == nil) == (len(subcommands(c.name)) == 0) {
			t.Fatalf("%s needs a sentence, and either a function or subcommands", c.name)
		}

		above := helpFor(t, append([]string{"help"}, name[:len(name)-1]...)...)
		if !regexp.MustCompile(`(?m)^  `+c.lastWord()+` +`+regexp.QuoteMeta(c.summary)+`$`).MatchString(above) || (len(name) > 1 && !strings.Contains(above, c.exampleLine())) {
			t.Errorf("%s is missing in\n%s", c.name, above)
		}

		own := helpFor(t, append(name, "--help")...)
		if asked := helpFor(t, append([]string{"help"}, name...)...); asked != own {
			t.Errorf("help %s differs from --help:\n%s", c.name, asked)
		}

		parts := []string{"Usage: refdesk " + c.name, c.description(), "  " + c.exampleLine()}
		for _, o := range c.options() {
			parts = append(parts, "\n  "+o.name)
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

// An example's flags and arguments are the command's own: -h at its end is only reached if all
// before it was understood. Subcommands also run, against a directory without a desk, so that a
// missing argument shows.
func TestExamplesParse(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range everyCommand() {
		if c.run == nil {
			continue
		}

		r := csv.NewReader(strings.NewReader(regexp.MustCompile(` [<>|] .*`).ReplaceAllString(c.exampleLine(), "")))
		r.Comma = ' '
		line, err := r.Read()
		if err != nil {
			t.Fatal(err)
		}
		if message := helpFor(t, append(line[1:], "-h")...); !strings.HasPrefix(message, "Usage: refdesk "+c.name) {
			t.Errorf("%s -h: %s", c.exampleLine(), message)
		}

		if (c.parent() != "" || c.name == "settings") && c.name != "search eval" {
			var out bytes.Buffer
			if code := run(t.Context(), append(line[1:], "--dir", "."), &out, &out); code == 2 {
				t.Errorf("example %q exited with 2, want no usage error:\n%s", c.exampleLine(), out.String())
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

// completion returns the completion script for a shell.
func completion(t *testing.T, shell string) string {
	t.Helper()
	if _, err := exec.LookPath(shell); err != nil {
		t.Skip("there is no " + shell)
	}

	var out, errs bytes.Buffer
	if code := run(t.Context(), []string{"completion", shell}, &out, &errs); code != 0 {
		t.Fatalf("exit %d, %s", code, errs.String())
	}
	return out.String()
}

// typed are command lines that somebody has begun, and what shells offer then.
var typed = map[string]string{
	"refdesk st": "staff status", "refdesk staff in": "invite", "refdesk staff add --ro": "--role", "refdesk status --": "--dir --json --ready", "refdesk faq export ": "",
}

func TestCompletionOfBash(t *testing.T) {
	script := completion(t, "bash")
	for line, want := range typed {
		words := strings.Split(line, " ")
		cmd := testenv.Command("bash", "-c", script+`
			COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
			_refdesk
			echo "${COMPREPLY[*]}"`, "bash")

		cmd.Args = append(cmd.Args, words...)
		out, err := cmd.CombinedOutput()
		got := strings.Fields(string(out))
		slices.Sort(got)
		if err != nil || strings.Join(got, " ") != want {
			t.Errorf("%q: %q, %v; want %q", line, out, err, want)
		}
	}
}

func TestCompletionOfFish(t *testing.T) {
	script := completion(t, "fish")
	for line, want := range typed {
		if want == "" {
			continue // the names of files
		}

		cmd := testenv.Command("fish", "--no-config", "-c", script+"\ncomplete -C '"+line+"'")
		cmd.Env = append(cmd.Environ(), "HOME="+t.TempDir())
		out, err := cmd.CombinedOutput()
		var got []string
		for l := range strings.Lines(string(out)) {
			got = append(got, strings.Fields(l)[0])
		}

		slices.Sort(got)
		if err != nil || strings.Join(got, " ") != want {
			t.Errorf("%q: %q, %v; want %q", line, out, err, want)
		}
	}
}

func TestCompletionOfZsh(t *testing.T) {
	script := completion(t, "zsh")
	for line, want := range typed {
		// _describe is zsh's own and shows what fits; here it prints what it gets.
		cmd := testenv.Command("zsh", "-f", "-c", `compdef() { }; _files() { }; _describe() { print -l -- ${(P)2%%:*} }
			`+script+`
			words=("$@") CURRENT=$#
			_refdesk`, "zsh")

		cmd.Args = append(cmd.Args, strings.Split(line, " ")...)
		out, err := cmd.CombinedOutput()
		var got []string
		for offered := range strings.FieldsSeq(string(out)) {
			if strings.HasPrefix(offered, line[strings.LastIndex(line, " ")+1:]) {
				got = append(got, offered)
			}
		}

		slices.Sort(got)
		if err != nil || strings.Join(got, " ") != want {
			t.Errorf("%q: %q, %v; want %q", line, out, err, want)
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
