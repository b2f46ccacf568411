// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"
)

func TestCommandsHaveAutomationFlags(t *testing.T) {
	for _, c := range everyCommand() {
		want := map[string]string{"list": "--json", "add": "--if-not-exists"}[c.lastWord()]
		if want != "" && !slices.ContainsFunc(c.Options(), func(o option) bool { return o.Name == want }) {
			t.Errorf("%s has no %s", c.name, want)
		}
	}
}

func TestUsageErrorsSuggestAFix(t *testing.T) {
	t.Setenv("REFDESK_CLUSTER_ID", "n1")
	for line, want := range map[string]string{
		"stauts":                       "did you mean status?",
		"start":                        "did you mean serve?",
		"import":                       "did you mean staff import, rota import, faq import",
		"ticket":                       "did you mean chats, api-key or erase?",
		"faqs":                         "did you mean faq?",
		"dept lsit":                    "did you mean list?",
		"staff enable ana":             "(use refdesk staff set ACCOUNT --enable)",
		"staff enabel ana":             "(use refdesk staff set ACCOUNT --enable)",
		"staff disabel ana":            "did you mean disable?",
		"chats export":                 "Export CSV on the Transcripts page",
		"chats imprt":                  "did you mean import?",
		"settings list":                "run refdesk settings without arguments",
		"status --jsno":                "did you mean --json?",
		"status --confg x":             "did you mean --config?",
		"dept set a --fallback-staf x": "did you mean --fallback-staff?",
		"settings clock.claim_dedline": "did you mean clock.claim_deadline?",
		"settings clock.typing 9":      "REFDESK_CLOCKS_TYPING",
		"init --id n2":                 "--id and REFDESK_CLUSTER_ID have different values",
		"init other":                   "not both",
		"webhook add https://a.example --if-not-exists": "needs --id",
	} {
		var out bytes.Buffer
		code := run(t.Context(), append(strings.Fields(line), "--dir", t.TempDir()), &out, &out)
		if code != 2 || !strings.Contains(out.String(), want) {
			t.Errorf("%s: got exit %d and %q, want 2 and %q", line, code, out.String(), want)
		}
	}
}

func TestNodeFlagsBeforeTheCommand(t *testing.T) {
	t.Chdir(t.TempDir())
	for line, want := range map[string]string{
		"--dir staff dept list":         "refdesk dept: staff: no desk is running",
		"--dir=x status --json":         `"running":false`,
		"-c x.toml check":               "stat x.toml",
		"--config x.toml --dir y check": "stat x.toml",
		"--dir x stauts":                "did you mean status?",
		"--dir":                         "missing subcommand",
	} {
		var out bytes.Buffer
		if code := run(t.Context(), strings.Fields(line), &out, &out); code == 0 || !strings.Contains(out.String(), want) {
			t.Errorf("%s: got exit %d and %q, want a failure with %q", line, code, out.String(), want)
		}
	}
}

func TestCommandsAfterInitFindItsDirectory(t *testing.T) {
	t.Chdir(t.TempDir())
	assertOutput := func(wantCode int, want string, args ...string) {
		t.Helper()
		var out bytes.Buffer
		if code := run(t.Context(), args, &out, &out); code != wantCode || !strings.Contains(out.String(), want) {
			t.Errorf("%q: got exit %d and %q, want %d and %q", args, code, out.String(), wantCode, want)
		}
	}

	assertOutput(0, "my desk/refdesk.toml'\n", "init", "my desk", "--name", "Willowmere Library")
	assertOutput(2, "did you mean --dir 'my desk'?", "status", "my desk")
	assertOutput(2, "no desk found", "serve", "other desk")

	// An invalid value shows that the configuration was read, without starting the node.
	t.Setenv("REFDESK_LOG_LEVEL", "loud")
	assertOutput(1, "log.level", "serve", "my desk")
	assertOutput(1, "log.level", "serve", "my desk/refdesk.toml")
	assertOutput(1, "log.level", "check", "my desk")
	assertOutput(2, "not both", "serve", "-c", "other.toml", "my desk")
	assertOutput(2, "not both", "serve", "my desk", "--dir", "my desk")

	// The desk in the current directory does not stand in for the one that was named.
	t.Chdir("my desk")
	assertOutput(2, `no desk found in "other desk"`, "serve", "other desk")
}

func TestStrayArgumentsAreUsageErrors(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, line := range []string{
		"serve desk stray", "dept list stray", "staff list stray", "staff conflicts stray", "recover stray --force", "version stray",
		"mail parse stray",
	} {
		var out bytes.Buffer
		code := run(t.Context(), strings.Fields(line), &out, &out)
		if want := `unexpected argument "stray"`; code != 2 || !strings.Contains(out.String(), want) {
			t.Errorf("%s: got exit %d and %.200q, want 2 and %q", line, code, out.String(), want)
		}
	}
}

func TestFlagValuesArriveUnchanged(t *testing.T) {
	var text string
	var list, arguments []string
	c := command{name: "probe", declare: func(in *invocation) action {
		in.flags.StringVar(&text, "text", "default", "")
		in.listFlag(&list, "list", "")
		in.arguments(4, unexpectedArg)
		return func(context.Context) error {
			arguments = in.args
			return nil
		}
	}}

	root := newTree(io.Discard, io.Discard)
	root.Commands = []*cli.Command{newCommand(c, io.Discard, io.Discard)}
	line := []string{"refdesk", "probe", "help", "--list", " a, b ", "", "-list=", "--text", "", "--list", "-h", "-", "--", "--text"}
	if err := root.Run(t.Context(), line); err != nil {
		t.Fatal(err)
	}

	got := slices.Concat([]string{text}, list, arguments)
	if want := []string{"", " a, b ", "", "-h", "help", "", "-", "--text"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
