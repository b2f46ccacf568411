// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// standing is an account as the rule sees it.
type standing struct {
	*desk.Staff
	password bool
	devices  int
	joined   []*desk.Identity
}

func (a standing) used() bool { return a.password || a.devices > 0 || len(a.joined) > 0 }

func (a standing) runsTheDesk() bool {
	return a.Staff != nil && a.Role == desk.RoleAdmin && !a.Disabled && (a.password || len(a.joined) > 0)
}

func standings(t *rapid.T, s *desktest.Store) map[string]standing {
	out := map[string]standing{}
	err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		all := r.StaffList()
		for _, p := range all {
			_, noPassword := r.WebPassword(p.Account) // nor has a disabled account
			devices := r.Devices(p.Account)
			joined := r.IdentitiesOf(p.Account)
			out[p.Account] = standing{p, noPassword == nil, len(devices), joined}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	return out
}

// TestIdentityLinkingRules: whatever a provider and a directory say, nobody gets an account that
// exists but by its owner's password, an admin's word, or the name of an unused account in the
// directory; and the desk keeps an admin who can sign in. Both also hold for commands
// that didn't come by way of Identities.
func TestIdentityLinkingRules(t *testing.T) {
	device, _, err := NewDevice("", "phone", nil)
	if err != nil {
		t.Fatal(err)
	}

	var (
		issuers  = rapid.SampledFrom([]string{"https://login.u.example", "ldaps://dc1.u.example", "ldaps://dc2.u.example"})
		subjects = rapid.SampledFrom([]string{"1", "2", "3"})
		accounts = rapid.SampledFrom([]string{"ana", "rosa", "maya"})
		roles    = rapid.SampledFrom([]desk.Role{desk.RoleOperator, desk.RoleAdmin})
	)

	rapid.Check(t, func(t *rapid.T) {
		s := desktest.NewCurrentStore()
		if err := s.Library(); err != nil {
			t.Fatal(err)
		}

		door := Identities{Store: s, Node: "n0"}
		separated := map[[2]string]bool{}
		outside := func(t *rapid.T, asked bool, do func()) {
			before := standings(t, s)
			do()
			had, has := false, false
			for name, now := range standings(t, s) {
				was := before[name]
				had, has = had || was.runsTheDesk(), has || now.runsTheDesk()
				for _, id := range now.joined {
					same := func(i *desk.Identity) bool {
						return i.Subject == id.Subject && (i.Issuer == id.Issuer || (desk.IsDirectory(i.Issuer) && desk.IsDirectory(id.Issuer)))
					}
					if was.Staff == nil || asked || slices.ContainsFunc(was.joined, same) {
						continue
					}
					if !desk.IsDirectory(id.Issuer) || was.used() || was.Role == desk.RoleAdmin || separated[[2]string{name, id.Subject}] {
						t.Fatalf("%+v has got %+v", id, was)
					}
				}
			}

			if had && !has {
				t.Fatal("no admin is left")
			}
		}

		said := func(t *rapid.T) *desk.AdmitIdentity {
			return &desk.AdmitIdentity{
				Issuer:  issuers.Draw(t, "issuer"),
				Subject: subjects.Draw(t, "subject"),
				Account: accounts.Draw(t, "name"),
				Role:    rapid.SampledFrom([]desk.Role{0, desk.RoleOperator, desk.RoleAdmin}).Draw(t, "role"),
				Managed: rapid.Bool().Draw(t, "managed"),
				SignIn:  rapid.Bool().Draw(t, "signs in"),
				Owner:   rapid.Bool().Draw(t, "claims it"),
			}
		}

		t.Repeat(map[string]func(*rapid.T){ // the desk may refuse each
			"add": func(t *rapid.T) {
				_ = s.Admin(&desk.SetStaff{Staff: desk.Staff{
					Account:    accounts.Draw(t, "account"),
					Name:       "N",
					PublicName: "N",
					Role:       roles.Draw(t, "role"),
				}})
			},
			"use": func(t *rapid.T) {
				d := *device
				d.Account = accounts.Draw(t, "account")
				if rapid.Bool().Draw(t, "in a chat program") {
					_ = s.Admin(&desk.AddDevice{Device: d})
				} else {
					_ = s.Admin(&desk.SetWebPassword{Account: d.Account, PHC: "$argon2id$v=19$x"})
				}
			},
			"come":             func(t *rapid.T) { outside(t, false, func() { _, _ = door.Admit(t.Context(), said(t)) }) },
			"come another way": func(t *rapid.T) { outside(t, false, func() { _ = s.Admin(said(t)) }) },
			"join": func(t *rapid.T) {
				outside(t, true, func() { _ = door.Link(t.Context(), said(t), accounts.Draw(t, "owner")) })
			},
			"leave": func(t *rapid.T) {
				outside(t, false, func() {
					_ = s.Admin(&desk.DisableIdentity{Issuer: issuers.Draw(t, "issuer"), Subject: subjects.Draw(t, "subject")})
				})
			},
			"decide": func(t *rapid.T) {
				x := &desk.ResolveUsernameConflict{
					Account: accounts.Draw(t, "account"),
					Subject: subjects.Draw(t, "subject"),
					Same:    rapid.Bool().Draw(t, "same"),
				}
				if s.Admin(x) == nil {
					separated[[2]string{x.Account, x.Subject}] = !x.Same
				}
			},
		})
	})
}
