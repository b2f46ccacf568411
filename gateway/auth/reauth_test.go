// SPDX-License-Identifier: Apache-2.0

package auth

import "testing"

func TestReauthFor(t *testing.T) {
	for _, c := range []struct {
		change       SensitiveChange
		shown        RecentAuth
		signIn, code bool
	}{
		{ChangeOwnCredentials, RecentAuthNone, true, true},
		{ChangeOwnCredentials, RecentAuthSignIn, true, true},
		{ChangeOwnCredentials, RecentAuthAtProvider, false, true},
		{ChangeGrantsAccess, RecentAuthNone, true, true},
		{ChangeGrantsAccess, RecentAuthSignIn, false, false},
		{ChangeGrantsAccess, RecentAuthAtProvider, false, false},
	} {
		for _, twoFactor := range []bool{false, true} {
			if got := ReauthFor(c.change, c.shown, twoFactor); got != (ReauthRequirement{c.signIn, c.code && twoFactor}) {
				t.Errorf("change %d after %q, two-factor %v: %+v", c.change, c.shown, twoFactor, got)
			}
		}
	}
}
