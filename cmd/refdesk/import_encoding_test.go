// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"strings"
	"testing"
)

func TestEncodingPrompt(t *testing.T) {
	for name, tc := range map[string]struct{ file, typed, want, shown string }{
		"Enter":             {"name\nZo\xeb\n", "\n", "windows-1252", "line 2 is not UTF-8.\nIn windows-1252, it reads:\n  Zoë\n"},
		"a mistyped name":   {"name\nZo\x91\n", "mak\nMacintosh\n", "macintosh", `"mak" is not a known encoding`},
		"the default fails": {"name\nM\x81ller\n", "\ncp850\n", "ibm850", "line 2 is not windows-1252"},
		"partly UTF-8":      {"José\nZo\xeb\n", "\n", "", "Type its name"},
		"UTF-8":             {"José\n", "", "", ""},
	} {
		var out strings.Builder
		prompt := &prompter{in: bufio.NewReader(strings.NewReader(tc.typed)), out: &out}

		got := ""
		err := prompt.settleEncoding(t.Context(), "a.csv", []byte(tc.file), &got)
		wantErr := tc.want == "" && tc.typed != ""
		if got != tc.want || (err != nil) != wantErr || !strings.Contains(out.String(), tc.shown) {
			t.Errorf("%s: got %q and %v after %q, want %q after %q", name, got, err, &out, tc.want, tc.shown)
		}
	}
}
