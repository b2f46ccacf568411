// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/nodetest"
)

// TestMain runs the CLI if a completion script has called the test binary as "refdesk".
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "refdesk" {
		main()
	}
	os.Exit(m.Run())
}

// completers load the file $SCRIPT, and print the candidates for $LINE, one on each line.
var completers = map[string][]string{
	"bash": {"--norc", "-c", `source "$SCRIPT"
		COMP_LINE=$LINE
		read -ra COMP_WORDS <<<"$LINE"
		[[ $LINE != *' ' ]] || COMP_WORDS+=('')
		COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
		__refdesk_bash_autocomplete
		printf '%s\n' "${COMPREPLY[@]}"`},
	// _describe is zsh's own and shows what fits; here it prints that.
	"zsh": {"-f", "-c", `compdef() { }; _files() { }; _describe() { print -l -- ${(M)opts:#$words[-1]*} | cut -d: -f1 }
		source "$SCRIPT"
		words=("${(@s: :)LINE}")
		CURRENT=$#words
		_refdesk`},
	"fish": {"--no-config", "-c", `source $SCRIPT; complete -C "$LINE"`},
}

// forEachShell runs a test in an empty directory. complete returns the sorted candidates for a line.
func forEachShell(t *testing.T, test func(t *testing.T, complete func(line string) string)) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}

	bin := t.TempDir()
	if err := os.Symlink(self, filepath.Join(bin, "refdesk")); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin+string(filepath.ListSeparator)+os.Getenv("PATH"))

	for shell, args := range completers {
		t.Run(shell, func(t *testing.T) {
			if _, err := exec.LookPath(shell); err != nil {
				t.Skip("there is no " + shell)
			}

			var script, stderr bytes.Buffer
			if code := run(t.Context(), []string{"completion", shell}, &script, &stderr); code != 0 {
				t.Fatalf("exit %d, %s", code, stderr.String())
			}

			file := filepath.Join(bin, "script")
			nodetest.WriteFile(t, file, script.Bytes())

			t.Chdir(t.TempDir())
			test(t, func(line string) string {
				cmd := testenv.Command(shell, args...)
				cmd.Env = append(cmd.Environ(), "HOME="+bin, "SCRIPT="+file, "LINE="+line)
				out, err := cmd.Output()
				if err != nil {
					t.Errorf("%q: %v", line, err)
				}

				var candidates []string
				for l := range strings.Lines(string(out)) {
					candidate, _, _ := strings.Cut(strings.TrimSpace(l), "\t")
					candidates = append(candidates, candidate)
				}
				slices.Sort(candidates)
				return strings.Join(candidates, " ")
			})
		})
	}
}

func TestCompletionOffersCommandsAndFlags(t *testing.T) {
	forEachShell(t, func(t *testing.T, complete func(string) string) {
		for line, want := range map[string]string{
			"refdesk st":               "staff status",
			"refdesk --dir desk st":    "staff status",
			"refdesk staff in":         "invite",
			"refdesk staff add --ro":   "--role",
			"refdesk staff add a --ro": "--role",
			"refdesk status --":        "--config --dir --help --json --ready",
			"refdesk faq export ":      "", // the shell offers file names
		} {
			if got := complete(line); got != want {
				t.Errorf("%q: got %q, want %q", line, got, want)
			}
		}
	})
}

func TestCompletionNeverRunsTheCommand(t *testing.T) {
	forEachShell(t, func(t *testing.T, complete func(string) string) {
		for _, end := range []string{"", "--", "-- ", "-- x ", "--name ", "> ", "> out ", "# ", "$(>out) "} {
			line := "refdesk init desk --access local " + end
			complete(line)
			if created, err := os.ReadDir("."); err != nil || len(created) > 0 {
				t.Fatalf("%q: got the files %v and error %v, want neither", line, created, err)
			}
		}
	})
}
