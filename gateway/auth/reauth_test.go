// SPDX-License-Identifier: Apache-2.0

package auth

import "testing"

func TestReauthFor(t *testing.T) {
	for _, c := range []struct {
		change       Change
		shown        RecentAuth
		signIn, code bool
	}{
		{OwnSignIn, ShownNothing, true, true},
		{OwnSignIn, ShownSignIn, true, true},
		{OwnSignIn, ShownAtProvider, false, true},
		{NewAccess, ShownNothing, true, true},
		{NewAccess, ShownSignIn, false, false},
		{NewAccess, ShownAtProvider, false, false},
	} {
		for _, twoFactor := range []bool{false, true} {
			if got := ReauthFor(c.change, c.shown, twoFactor); got != (ReauthRequirement{c.signIn, c.code && twoFactor}) {
				t.Errorf("change %d after %q, two-factor %v: %+v", c.change, c.shown, twoFactor, got)
			}
		}
	}
}
