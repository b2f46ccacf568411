// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package system

import "testing"

func TestAsSentence(t *testing.T) {
	for message, want := range map[string]string{"": "", "no such mailbox..": "No such mailbox.", "échec": "Échec."} {
		if got := asSentence(message); got != want {
			t.Errorf("asSentence(%q) = %q, want %q", message, got, want)
		}
	}
}
