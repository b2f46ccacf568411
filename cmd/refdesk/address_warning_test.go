// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"
)

func TestIncompleteAddressWarning(t *testing.T) {
	for args, want := range map[string]bool{
		"mia --email mia@gmail":         true,
		"--team-email=mia@gmail":        true,
		"ana@library.example,mia@gmail": true,
		"mia --email mia@gmail.example": false,
		"https://user:secret@host/hook": false,
		"--dir /var/lib/refdesk@second": false,
	} {
		var stdout, stderr strings.Builder
		in := newInvocation(command{name: "staff add"}, &stdout, &stderr)
		in.allArgs = strings.Fields(args)
		in.warnOfIncompleteAddresses()
		if got := stderr.Len() > 0; got != want || stdout.Len() > 0 {
			t.Errorf("%s: got stderr %q and stdout %q, want a warning = %t", args, &stderr, &stdout, want)
		}
	}
}
