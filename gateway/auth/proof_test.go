// SPDX-License-Identifier: Apache-2.0

package auth

import "testing"

func TestProofFor(t *testing.T) {
	for _, c := range []struct {
		change       Change
		shown        Shown
		signIn, code bool
	}{
		{OwnSignIn, ShownNothing, true, true},
		{OwnSignIn, ShownSignIn, true, true},
		{OwnSignIn, ShownAtProvider, false, true},
		{NewAccess, ShownNothing, true, true},
		{NewAccess, ShownSignIn, false, false},
		{NewAccess, ShownAtProvider, false, false},
	} {
		for _, secondStep := range []bool{false, true} {
			if got := ProofFor(c.change, c.shown, secondStep); got != (Proof{c.signIn, c.code && secondStep}) {
				t.Errorf("change %d after %q, second step %v: %+v", c.change, c.shown, secondStep, got)
			}
		}
	}
}
