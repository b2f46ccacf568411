// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

const (
	termsStart = "<!-- terms: made by cmd/internal/repocheck, go test ./cmd/internal/repocheck -run Terms -update -->\n"
	termsEnd   = "<!-- end of terms -->"
)

// TestTerms holds the table in docs/reference/records.md against the terms of the records.
func TestTerms(t *testing.T) {
	var b strings.Builder
	b.WriteString("| record | holds | until | why |\n| --- | --- | --- | --- |\n")
	for _, x := range desk.RetentionRules() {
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n", x.Table, x.Holds, x.Until, x.Why)
	}
	fresh(t, filepath.Join(root(t), "docs/reference/records.md"), termsStart, termsEnd, b.String())
}

// fresh holds the part of a file between two marks against what it is made from, or writes it with -update.
func fresh(t *testing.T, file, start, end, want string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, ok := strings.Cut(string(text), start)
	got, after, ok2 := strings.Cut(rest, end)
	if !ok || !ok2 {
		t.Fatalf("%s has no %q … %q", file, start, end)
	}
	if *update {
		if err := os.WriteFile(file, []byte(before+start+want+end+after), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if got != want {
		t.Errorf("%s is not what it is made from; write it with -update. Want:\n%s", file, want)
	}
}
