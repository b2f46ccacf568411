// SPDX-License-Identifier: Apache-2.0

package conversationfile

import "testing"

// Lower-casing changes the byte length of these names.
func TestCutNoteSuffixKeepsTheName(t *testing.T) {
	for _, want := range []string{"İpek İnan", "ȺȺȺȺȺȺȺȺ"} {
		if got, note := cutNoteSuffix(want + " (Note)"); got != want || !note {
			t.Errorf("got %q, %t, want %q, true", got, note, want)
		}
	}
}
