// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// provider is a fake identity provider whose users sign in to a desk.
type provider struct {
	t *testing.T
	s *desktest.Store
}

func newProvider(t *testing.T, admins ...string) *provider {
	t.Helper()
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	for _, a := range admins {
		must(t, s.Admin(&desk.SetStaff{Staff: desk.Staff{Account: a, Name: a, PublicName: a, Role: desk.RoleAdmin}}))
		must(t, s.Admin(&desk.SetWebPassword{Account: a, PHC: anyPassword}))
	}

	return &provider{t: t, s: s}
}

// signIn signs a user in, a minute after the previous one. role is the role that their groups grant,
// or 0 for none.
func (p *provider) signIn(who string, role desk.Role, said desk.GroupsClaim, edit ...func(*desk.AdmitIdentity)) (in bool, err error) {
	p.t.Helper()
	must(p.t, p.s.Advance(time.Minute))
	x := &desk.AdmitIdentity{
		Issuer:  university,
		Subject: who,
		Account: who,
		Name:    who,
		Role:    role,
		Managed: said != desk.GroupsWithheld,
		SignIn:  true,
		Groups:  said,
	}

	for _, f := range edit {
		f(x)
	}

	result, err := do(p.t, p.s, desk.Request{Actor: desk.NodeActor("n0"), Command: x})
	return result.Staff != "" && result.Value != desk.ResultAccessDenied, err
}

// describe describes accounts, as in "ana operator, ben disabled".
func (p *provider) describe(accounts ...string) (out string) {
	p.t.Helper()
	for _, a := range accounts {
		m := member(p.t, p.s, a)
		word := m.Role.String()
		if m.Disabled {
			word = "disabled"
		}
		out += a + " " + word + ", "
	}

	return out
}

func (p *provider) assertAccounts(what, want string, accounts ...string) {
	p.t.Helper()
	if got := p.describe(accounts...); got != want {
		p.t.Errorf("%s: %s want %s", what, got, want)
	}
}

func (p *provider) assertGroupsProblem(want desk.GroupsProblem, disabled ...string) {
	p.t.Helper()
	must(p.t, p.s.View(p.t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		got, who := r.GroupsProblem(university, p.s.Now())
		if got != want || !slices.Equal(who, disabled) {
			p.t.Errorf("trouble %d, disabled %q; want %d, %q", got, who, want, disabled)
		}
		return nil
	}))
}

const operator = desk.RoleOperator

// A user who has left the groups is disabled everywhere, and is enabled again on rejoining. The only
// admin is exempt.
func TestLeavingTheGroups(t *testing.T) {
	for name, left := range map[string]desk.GroupsClaim{"other groups": desk.GroupsListed, "not a word": desk.GroupsAbsent} {
		t.Run(name, func(t *testing.T) {
			p := newProvider(t, "rosa")
			for who, role := range map[string]desk.Role{"maya": operator, "otto": operator} {
				if in, err := p.signIn(who, role, desk.GroupsListed); !in || err != nil {
					t.Fatalf("sign-in of %s = %v, %v, want true, nil", who, in, err)
				}
			}
			token := "0123456789012345678901234567890123456789012345678901234567890123"
			must(t, p.s.Admin(&desk.OpenWebSession{Hash: token, Account: "maya"}))
			must(t, p.s.Connect("maya"))
			for range 2 { // retrying changes nothing
				if in, err := p.signIn("maya", 0, left); in || err != nil {
					t.Errorf("maya has left: in %v, %v", in, err)
				}
				p.assertAccounts("maya has left", "maya disabled, otto operator, ", "maya", "otto")
			}
			must(t, p.s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
				if _, err := r.WebSession(token, p.s.Now()); !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
					t.Errorf("her browser is still signed in: %v", err)
				}
				if r.Availability("maya", p.s.Now()) != desk.Unavailable {
					t.Error("her chat program is still connected")
				}
				return nil
			}))
			p.assertGroupsProblem(desk.GroupsOK)
			if in, err := p.signIn("maya", 0, desk.GroupsWithheld); in || err == nil {
				t.Error("a question that failed has let her in again")
			}
			if in, err := p.signIn("maya", operator, desk.GroupsListed); !in || err != nil {
				t.Errorf("maya is back: %v, %v", in, err)
			}
			p.assertAccounts("maya is back", "maya operator, ", "maya")

			owner := func(x *desk.AdmitIdentity) { x.Join = true }
			if in, err := p.signIn("rosa", desk.RoleAdmin, desk.GroupsListed, owner); !in || err != nil {
				t.Fatalf("sign-in = %v, %v, want true, nil", in, err)
			}
			if in, err := p.signIn("rosa", 0, left); !in || err != nil {
				t.Errorf("the only admin: %v, %v", in, err)
			}
			p.assertAccounts("the only admin has left", "rosa admin, ", "rosa")
		})
	}
}

// If there are too many groups to list, or the lookup failed, no permissions change.
func TestSignInWithUnknownGroups(t *testing.T) {
	p := newProvider(t, "rosa")
	for _, who := range []string{"maya", "nia"} {
		if _, err := p.signIn(who, desk.RoleAdmin, desk.GroupsListed); err != nil {
			t.Fatal(err)
		}
	}

	if in, err := p.signIn("maya", desk.RoleViewer, desk.GroupsWithheld); !in || err != nil { // what others get
		t.Errorf("maya: %v, %v", in, err)
	}

	p.assertAccounts("without an answer", "maya admin, nia admin, ", "maya", "nia")
	if in, err := p.signIn("zoe", 0, desk.GroupsWithheld); in || !errors.Is(err, &desk.Error{Code: desk.NotAllowed, Field: "role"}) {
		t.Errorf("somebody new: %v, %v", in, err)
	}

	must(t, p.s.Admin(&desk.DisableStaff{Account: "nia"}))
	if in, err := p.signIn("nia", 0, desk.GroupsWithheld); in || !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("whom an admin has disabled: %v, %v", in, err)
	}
}

// If a provider stops sending groups, at most one account changes, and admins are warned.
func TestProviderThatStopsNamingGroups(t *testing.T) {
	people := []string{"maya", "nia", "otto", "zoe"}
	for name, others := range map[string]desk.Role{"nobody else": 0, "others look on": desk.RoleViewer} {
		t.Run(name, func(t *testing.T) {
			p := newProvider(t, "rosa")
			for _, who := range people {
				if in, err := p.signIn(who, desk.RoleLead, desk.GroupsListed); !in || err != nil {
					t.Fatalf("sign-in = %v, %v, want true, nil", in, err)
				}
			}

			if others != 0 { // people who were never in a group say nothing about the provider
				_, err := p.signIn("vera", others, desk.GroupsAbsent)
				must(t, err)
				_, err = p.signIn("vera", others, desk.GroupsAbsent)
				must(t, err)
			}

			first := "maya disabled, "
			disabled := []string{"maya"}
			if others != 0 {
				first = "maya viewer, "
				disabled = nil
			}

			for range 2 {
				for _, who := range people {
					in, err := p.signIn(who, others, desk.GroupsAbsent)
					if wants := others != 0; in != wants {
						t.Errorf("%s: in %v, %v", who, in, err)
					}
				}
			}

			p.assertAccounts("without groups", first+"nia lead, otto lead, zoe lead, ", people...)
			p.assertGroupsProblem(desk.GroupsMissing, disabled...)
			for _, who := range people {
				if in, err := p.signIn(who, desk.RoleLead, desk.GroupsListed); !in || err != nil {
					t.Errorf("%s, as before: %v, %v", who, in, err)
				}
			}

			p.assertAccounts("as before", "maya lead, nia lead, otto lead, zoe lead, ", people...)
			p.assertGroupsProblem(desk.GroupsOK)
		})
	}
}

// Renaming a group at the provider doesn't disable all staff.
func TestRenamedGroups(t *testing.T) {
	p := newProvider(t)
	var people []string
	for i := range 6 {
		people = append(people, fmt.Sprint("staff", i))
		if _, err := p.signIn(people[i], desk.RoleAdmin, desk.GroupsListed); err != nil {
			t.Fatal(err)
		}
	}

	for _, who := range people {
		if in, err := p.signIn(who, 0, desk.GroupsListed); in || err != nil {
			t.Errorf("%s: in %v, %v", who, in, err)
		}
	}

	p.assertAccounts("renamed", "staff0 disabled, staff1 disabled, staff2 disabled, staff3 admin, staff4 admin, staff5 admin, ", people...)
	p.assertGroupsProblem(desk.GroupsRenamed, "staff2", "staff1", "staff0")
}

// An account that an admin added, and that no group ever admitted, stays enabled without a group. So
// does one that an admin enables again.
func TestAdmittedByHand(t *testing.T) {
	p := newProvider(t, "rosa", "nia")
	joins := func(x *desk.AdmitIdentity) { x.Join, x.Managed = true, false }
	if in, err := p.signIn("ana", 0, desk.GroupsListed, joins); !in || err != nil {
		t.Fatalf("sign-in = %v, %v, want true, nil", in, err)
	}
	if in, err := p.signIn("maya", operator, desk.GroupsListed); !in || err != nil {
		t.Fatalf("sign-in = %v, %v, want true, nil", in, err)
	}

	for _, who := range []string{"ana", "maya"} { // from then on groups decide access
		if in, err := p.signIn(who, 0, desk.GroupsListed); in || err != nil {
			t.Errorf("%s: in %v, %v", who, in, err)
		}
	}

	p.assertAccounts("outside", "ana operator, maya disabled, ", "ana", "maya")
	must(t, p.s.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "maya",
		Name:       "Maya",
		PublicName: "Maya",
		Role:       operator,
	}}))

	if in, _ := p.signIn("maya", 0, desk.GroupsListed); in {
		t.Error("maya is in none of the groups and was let in by them")
	}
	p.assertAccounts("an admin has let her in again", "maya operator, ", "maya")
}

// If idle expiry is on, accounts that stop signing in at the provider are disabled after the idle
// period.
func TestIdleAccounts(t *testing.T) {
	p := newProvider(t, "rosa")
	x := &desk.DisableIdleAccounts{Issuer: university, Directory: "ldaps://ldap.u.example"}
	look := func(idle bool, soon ...string) {
		t.Helper()
		must(t, p.s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			got := r.HasIdleAccounts(x, p.s.Now())
			if got != idle {
				t.Errorf("somebody is idle: %v", got)
			}

			next := r.SoonIdleAccount(x, p.s.Now())
			var names []string
			for _, n := range next {
				names = append(names, n.Account)
			}

			if !slices.Equal(names, soon) {
				t.Errorf("soon: %q, want %q", names, soon)
			}
			return nil
		}))

		must(t, p.s.Admin(x))
	}

	days := func(n int) { must(t, p.s.Advance(time.Duration(n)*24*time.Hour)) }
	owner := func(x *desk.AdmitIdentity) { x.Join = true }
	must(t, p.s.Admin(&desk.AdmitIdentity{Issuer: university, Subject: "old", Account: "old", Name: "Old", Role: operator})) // the last sign-in is unknown
	for who, edit := range map[string]func(*desk.AdmitIdentity){
		"maya": owner, "nia": owner, "rosa": owner, "ana": func(x *desk.AdmitIdentity) { x.Join, x.Managed = true, false }, "dora": owner,
	} {
		role := operator
		if who == "rosa" {
			role = desk.RoleAdmin
		}
		if in, err := p.signIn(who, role, desk.GroupsListed, edit); !in || err != nil {
			t.Fatalf("sign-in of %s = %v, %v, want true, nil", who, in, err)
		}
	}

	must(t, p.s.Admin(&desk.AdmitIdentity{Issuer: x.Directory, Subject: "dora", Account: "dora", Join: true})) // the directory has her
	look(true)                                                                                                 // her idle period is cancelled
	days(400)
	look(false)
	p.assertAccounts("off", "maya operator, ", "maya")
	if in, err := p.signIn("nia", operator, desk.GroupsListed); !in || err != nil {
		t.Fatalf("sign-in = %v, %v, want true, nil", in, err)
	}

	must(t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: "90"}}))
	look(true)
	p.assertAccounts("on", "maya disabled, nia operator, old operator, rosa admin, ana disabled, dora operator, ", "maya", "nia", "old", "rosa", "ana", "dora")
	days(85)
	look(false, "nia", "old")
	days(6)
	look(true)
	look(false)
	p.assertAccounts("91 days later", "nia disabled, old disabled, rosa admin, ana disabled, dora operator, ", "nia", "old", "rosa", "ana", "dora")
	if in, err := p.signIn("nia", operator, desk.GroupsListed); !in || err != nil {
		t.Errorf("nia is back: %v, %v", in, err)
	}

	p.assertAccounts("nia is back", "nia operator, ", "nia")
}
