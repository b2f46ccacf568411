// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const university = "https://login.university.example"

// member reads a member of staff.
func member(t *testing.T, s *desktest.Store, account string) (p *desk.Staff) {
	t.Helper()
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) (err error) {
		p, err = r.StaffMember(account)
		return err
	}))
	return p
}

func TestIdentities(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	admit := func(x desk.AdmitIdentity) (string, error) {
		t.Helper()
		x.Issuer = university
		result, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &x})
		return result.Staff, err
	}
	wants := func(what, account string, err, want error) {
		t.Helper()
		if !errors.Is(err, want) {
			t.Errorf("%s: %q, %v, want %v", what, account, err, want)
		}
	}

	got, err := admit(desk.AdmitIdentity{Subject: "1", Account: "nia", Name: "Nia Berg"})
	wants("nobody has given her a role", got, err, &desk.Error{Code: desk.NotAllowed, Field: "role"})
	got, err = admit(desk.AdmitIdentity{
		Subject:     "1",
		Account:     "nia",
		Name:        "Nia Berg",
		Email:       "nia@u.example",
		Role:        desk.RoleOperator,
		Departments: []string{"reference", "nowhere"},
	})
	if p := member(t, s, "nia"); err != nil || got != "nia" || p.PublicName != "Nia" || len(p.Departments) != 1 {
		t.Errorf("a new account: %q, %v, %+v", got, err, p)
	}
	got, err = admit(desk.AdmitIdentity{Subject: "1", Account: "renamed", Name: "Nia Holm"})
	if p := member(t, s, "nia"); err != nil || got != "nia" || p.Name != "Nia Holm" || p.Role != desk.RoleOperator {
		t.Errorf("with a new name: %q, %v, %+v", got, err, p)
	}
	got, err = admit(desk.AdmitIdentity{Subject: "2", Account: "nia", Role: desk.RoleAdmin})
	wants("somebody else with her name", got, err, &desk.Error{Code: desk.Exists, Field: "account"})
	got, err = admit(desk.AdmitIdentity{Subject: "3", Account: "ana", Role: desk.RoleOperator})
	wants("somebody who calls themselves ana", got, err, &desk.Error{Code: desk.Exists, Field: "account"})
	got, err = admit(desk.AdmitIdentity{Subject: "3", Account: "ana", Join: true})
	if err != nil || got != "ana" {
		t.Errorf("an account from before: %q, %v", got, err)
	}

	// The directory decides the role. No role means no access.
	got, err = admit(desk.AdmitIdentity{Subject: "1", Account: "nia", Managed: true})
	wants("she has left the group", got, err, &desk.Error{Code: desk.NotAllowed, Field: "role"})

	// Missing users are disabled, and enabled when they return. An account that an admin disabled
	// stays disabled.
	must(t, s.Admin(&desk.DisableIdentity{Issuer: university, Subject: "1"}))
	if !member(t, s, "nia").Disabled {
		t.Error("she is not in the directory and may sign in")
	}
	_, err = admit(desk.AdmitIdentity{Subject: "1", Account: "nia"})
	if err != nil || member(t, s, "nia").Disabled {
		t.Errorf("she is back: %v", err)
	}
	must(t, s.Admin(&desk.DisableStaff{Account: "nia"}))
	got, err = admit(desk.AdmitIdentity{Subject: "1", Account: "nia"})
	wants("an admin has disabled her", got, err, &desk.Error{Code: desk.NotAllowed})

	// The last admin can always sign in.
	must(t, s.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "rosa",
		Name:       "Rosa",
		PublicName: "Rosa",
		Role:       desk.RoleAdmin,
	}}))
	_, err = admit(desk.AdmitIdentity{Subject: "4", Account: "rosa", Role: desk.RoleViewer, Join: true, Managed: true})
	if err != nil || member(t, s, "rosa").Role != desk.RoleAdmin {
		t.Errorf("the only admin has lost her role: %v", err)
	}
	if err := s.Admin(&desk.DisableIdentity{Issuer: university, Subject: "4"}); !errors.Is(err, &desk.Error{Code: desk.Conflict}) {
		t.Errorf("the only admin is missing: %v", err)
	}
}

// An account that an admin disables stays disabled, even if the directory had dropped it before and
// lists it again.
func TestDisabledByAnAdmin(t *testing.T) {
	for name, letIn := range map[string]bool{"while they were missing": false, "after letting them in again": true} {
		t.Run(name, func(t *testing.T) {
			p := newProvider(t, "rosa")
			listed := &desk.AdmitIdentity{
				Issuer:  university,
				Subject: "1",
				Account: "maya",
				Name:    "Maya",
				Role:    operator,
				Managed: true,
				Owner:   true,
			}

			must(t, p.s.Admin(listed))
			must(t, p.s.Admin(&desk.DisableIdentity{Issuer: university, Subject: "1"}))
			if letIn {
				must(t, p.s.Admin(&desk.SetStaff{Staff: desk.Staff{
					Account:    "maya",
					Name:       "Maya",
					PublicName: "Maya",
					Role:       operator,
				}}))
			}

			must(t, p.s.Admin(&desk.DisableStaff{Account: "maya"}))
			if err := p.s.Admin(listed); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
				t.Errorf("the directory lists her again: %v", err)
			}

			p.assertAccounts("an admin has disabled her", "maya disabled, ", "maya")
			must(t, p.s.Admin(&desk.SetStaff{Staff: desk.Staff{
				Account:    "maya",
				Name:       "Maya",
				PublicName: "Maya",
				Role:       operator,
			}}))

			must(t, p.s.Admin(listed))
			p.assertAccounts("an admin lets her in again", "maya operator, ", "maya")
		})
	}
}

// An owner can link their account to one identity at each issuer, and an admin can unlink them.
func TestLinkingIdentities(t *testing.T) {
	p := newProvider(t, "rosa")
	join := func(account, subject string) error {
		t.Helper()
		result, err := do(t, p.s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.AdmitIdentity{
			Issuer:         university,
			Subject:        subject,
			Account:        account,
			Login:          subject + "@u.example",
			Join:           true,
			SignIn:         true,
			OwnDepartments: true,
		}})
		if err == nil && result.Staff != account {
			t.Errorf("joined to %q", result.Staff)
		}

		return err
	}

	must(t, join("ana", "1"))
	if err := join("rosa", "1"); !errors.Is(err, &desk.Error{Code: desk.Exists, Field: "identity"}) {
		t.Errorf("somebody else's: %v", err)
	}
	if err := join("ana", "2"); !errors.Is(err, &desk.Error{Code: desk.Exists, Field: "account"}) {
		t.Errorf("a second one: %v", err)
	}

	must(t, join("ana", "1"))
	remove := desk.Request{Actor: desk.StaffActor("ana", ""), Command: &desk.RemoveIdentity{Issuer: university, Subject: "1"}}
	if _, err := do(t, p.s, remove); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("an operator separates them: %v", err)
	}

	remove.Actor = desk.StaffActor("rosa", "")
	_, err := do(t, p.s, remove)
	must(t, err)
	must(t, join("rosa", "1"))

	must(t, p.s.View(t.Context(), desk.StaffActor("rosa", ""), func(r desk.Reader) error {
		log := r.AuditLog(desk.AuditFilter{}, desk.PageRequest{Limit: 3})
		var got []string
		for _, a := range log.Rows {
			got = append(got, a.By+" "+a.Of)
		}

		if want := []string{"rosa sign-in of rosa", "rosa sign-in of ana", "ana sign-in of ana"}; !slices.Equal(got, want) {
			t.Errorf("the log says %q, want %q", got, want)
		}

		known := r.IdentitiesOf("rosa")
		if len(known) != 1 || known[0].Login != "1@u.example" {
			t.Errorf("rosa is joined to %+v", known)
		}
		return nil
	}))
}
