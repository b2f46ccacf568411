// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Any later change to an account revokes its invitation, which another person may have found.
func TestOldLinksAreRevoked(t *testing.T) {
	const phc = "$argon2id$v=19$m=19456,t=2,p=1$AAAA$AAAA"
	old := strings.Repeat("a", 64)
	newer := strings.Repeat("b", 64)
	for name, then := range map[string]func(s *desktest.Store) error{
		"a newer link of another kind": func(s *desktest.Store) error {
			return s.Admin(&desk.CreateOneTimeLink{Hash: newer, Kind: desk.LinkReset, Account: "ana"})
		},
		"another address": func(s *desktest.Store) error {
			return s.Admin(&desk.SetStaff{Staff: desk.Staff{
				Account:    "ana",
				Name:       "Ana",
				PublicName: "Ana",
				Role:       desk.RoleOperator,
				Email:      "new@library.example",
			}})
		},
		"a new password": func(s *desktest.Store) error {
			return s.Admin(&desk.SetWebPassword{Account: "ana", PHC: phc})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := desktest.NewCurrentStore()
			must(t, s.Library())
			must(t, s.Admin(&desk.CreateOneTimeLink{Hash: old, Kind: desk.LinkInvite, Account: "ana"}))
			must(t, then(s))

			_, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.RedeemOneTimeLink{
				Hash:     old,
				Kind:     desk.LinkInvite,
				Password: phc,
			}})
			if !errors.Is(err, &desk.Error{Code: desk.NotFound, Field: "link"}) {
				t.Errorf("the invitation from before: %v", err)
			}
		})
	}
}
