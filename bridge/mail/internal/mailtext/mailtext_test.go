// SPDX-License-Identifier: Apache-2.0

package mailtext

import "testing"

func TestSoftLineBreaksBecomeNewlines(t *testing.T) {
	if got, want := Clean("a\vb\fc"), "a\nb\nc"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
