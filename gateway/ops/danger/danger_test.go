// SPDX-License-Identifier: Apache-2.0

package danger

import (
	"os"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// The files have a phrasing on each line, under the tag of its language.
func TestInText(t *testing.T) {
	for file, want := range map[string]bool{"testdata/alarming.txt": true, "testdata/harmless.txt": false} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}

		for line := range strings.Lines(string(text)) {
			if !strings.HasPrefix(line, "#") && InText(line) != want {
				t.Errorf("%s: InText(%q) = %t, want %t", file, line, !want, want)
			}
		}
	}
}

// Whatever somebody has written before, such words count.
func FuzzInText(f *testing.F) {
	for _, seed := range []string{"", "Do you have Durkheim's Suicide?", "a book called", "\xff„"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, before string) {
		if text := before + ". Thanks. i dont want to live"; len(text) <= desk.MaxText && !InText(text) {
			t.Errorf("overlooked: %q", text)
		}
	})
}
