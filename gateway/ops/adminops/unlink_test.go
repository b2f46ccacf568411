// SPDX-License-Identifier: Apache-2.0

package adminops_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/ops/adminops"
)

const (
	providerURL  = "https://login.u.example"
	directoryURL = "ldaps://ldap.u.example"
)

func linkTo(issuer, account string) desk.Command {
	return &desk.AdmitIdentity{Issuer: issuer, Subject: account, Account: account, Role: desk.RoleAdmin, Join: true}
}

func givePassword(account string) desk.Command {
	return &desk.SetWebPassword{Account: account, PHC: "$argon2id$v=19$x"}
}

// newCampusManager returns the CLI's Manager on a desk where ana and the only admin, ida, use single sign-on.
func newCampusManager(t *testing.T, setup ...desk.Command) adminops.Manager {
	t.Helper()
	store := desktest.NewCurrentStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	for _, c := range append([]desk.Command{linkTo(providerURL, "ida"), linkTo(providerURL, "ana")}, setup...) {
		if err := store.Admin(c); err != nil {
			t.Fatal(err)
		}
	}

	return adminops.Manager{
		Store:   store,
		Actor:   desk.Actor{Kind: desk.AdminKind, ID: "root"},
		Node:    desk.NodeActor("n0"),
		Key:     desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "command"},
		Timeout: time.Minute,
		Issuers: []string{providerURL, directoryURL},
	}
}

func TestUnlinkRefusals(t *testing.T) {
	type commands = []desk.Command
	same := func(account string) adminops.Unlink { return adminops.Unlink{Account: account} }
	wrong := func(account string) adminops.Unlink { return adminops.Unlink{Account: account, WrongPerson: true} }
	secondAdmin := commands{linkTo(providerURL, "joe")}
	conflict := commands{&desk.RecordUsernameConflict{UsernameConflict: desk.UsernameConflict{Account: "ana", Subject: "2", Issuer: providerURL}}}

	for name, c := range map[string]struct {
		setup commands
		actor string
		x     adminops.Unlink
		want  string // "" = success
	}{
		"last admin":                {x: same("ida"), want: "last admin"},
		"last admin with password":  {setup: commands{givePassword("ida")}, x: same("ida")},
		"last admin, wrong person":  {setup: commands{givePassword("ida")}, x: wrong("ida"), want: "last admin"},
		"other admin can't sign in": {setup: commands{linkTo("https://old.example", "joe")}, x: wrong("ida"), want: "last admin"},
		"one of two admins":         {setup: secondAdmin, x: wrong("ida")},
		"own account":               {setup: secondAdmin, actor: "ida", x: same("ida"), want: "lock you out"},
		"own account, wrong person": {setup: secondAdmin, actor: "ida", x: wrong("ida"), want: "lock you out"},
		"lead":                      {actor: "lena", x: wrong("ana"), want: "not-allowed"},
		"not linked":                {x: same("ben"), want: "No such campus account"},
		"password only":             {setup: commands{givePassword("ben")}, x: wrong("ben")},
		"password only, lead":       {actor: "lena", x: wrong("ben"), want: "not-allowed"},
		"stale form":                {x: adminops.Unlink{Account: "ana", ID: "earlier", WrongPerson: true}, want: "No such campus account"},
		"pending conflict":          {setup: conflict, x: wrong("ana"), want: "also has a username conflict"},
		"operator":                  {x: same("ana")},
		"two identities":            {setup: commands{linkTo(directoryURL, "ana")}, x: same("ana"), want: "Specify one"},
	} {
		m := newCampusManager(t, c.setup...)
		if c.actor != "" {
			m.Actor = desk.StaffActor(c.actor, "")
		}

		_, err := m.Unlink(t.Context(), c.x)
		if (err == nil) != (c.want == "") || (err != nil && !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}

func TestEditWarnsAboutGroups(t *testing.T) {
	role := func(p *adminops.Person) { p.Role = "admin" }
	departments := func(p *adminops.Person) { p.Departments = nil }

	for name, c := range map[string]struct {
		account            string
		edit               func(*adminops.Person)
		roles, departments bool
		want               string
	}{
		"role":                {"ana", role, true, false, "next campus sign-in"},
		"not linked yet":      {"ben", role, true, false, "first campus sign-in"},
		"local password only": {"lena", role, true, false, ""},
		"no groups":           {"ana", role, false, false, ""},
		"own departments":     {"ana", departments, true, false, ""},
		"group departments":   {"ana", departments, true, true, "role and departments"},
		"chat limit":          {"ana", func(p *adminops.Person) { p.Limit = "2" }, true, true, ""},
	} {
		m := newCampusManager(t, givePassword("lena"))
		m.GroupRoles = c.roles
		m.GroupDepartments = c.departments

		_, got, err := m.ChangeStaff(t.Context(), c.account, c.edit)
		if err != nil || strings.Contains(got, "Campus groups") != (c.want != "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, c.want)
		}
	}
}

func TestNewAddressWarnsOfAcceptedInvitation(t *testing.T) {
	hash := strings.Repeat("a", 64)
	invited := []desk.Command{
		&desk.SetStaff{Staff: desk.Staff{Account: "lee", Name: "Lee", PublicName: "Lee", Role: desk.RoleViewer, Email: "wrong@u.example"}},
		&desk.CreateOneTimeLink{Hash: hash, Kind: desk.LinkInvite, Account: "lee"},
	}

	for name, accept := range map[string][]desk.Command{
		"not accepted": nil,
		"password":     {&desk.RedeemOneTimeLink{Hash: hash, Kind: desk.LinkInvite, Password: "$argon2id$v=19$x"}},
		"campus":       {&desk.AdmitIdentity{Issuer: providerURL, Subject: "9", Account: "lee", Invitation: hash}},
	} {
		m := newCampusManager(t, append(invited, accept...)...)
		_, got, err := m.ChangeStaff(t.Context(), "lee", func(p *adminops.Person) { p.Email = "lee@u.example" })
		if want := accept != nil; err != nil || strings.Contains(got, "--wrong-person") != want {
			t.Errorf("%s: got %q, %v, want a warning = %t", name, got, err, want)
		}
	}
}
