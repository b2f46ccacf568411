// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func importedStaff(account string, role desk.Role) *desk.SetStaff {
	return &desk.SetStaff{Staff: desk.Staff{Account: account, Name: "Kim", PublicName: "Kim", Role: role, Email: "Kim@u.example"}}
}

func verifiedAsKim(x *desk.AdmitIdentity) {
	x.Email = "kim@u.example"
	x.EmailVerified = true
}

func (p *provider) read(f func(desk.Reader)) {
	p.t.Helper()
	must(p.t, p.s.View(p.t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		f(r)
		return nil
	}))
}

func (p *provider) assertAdmitted(who string, role desk.Role, edit ...func(*desk.AdmitIdentity)) {
	p.t.Helper()
	if in, err := p.signIn(who, role, desk.GroupsListed, edit...); !in || err != nil {
		p.t.Fatalf("sign-in of %s = %t, %v, want true, nil", who, in, err)
	}
}

func TestFirstSignInFindsAccount(t *testing.T) {
	type claims = desk.AdmitIdentity
	formerIssuer := &claims{Issuer: "https://old.example", Subject: "k7", Account: "kim", Join: true}
	for name, c := range map[string]struct {
		before desk.Command
		edit   func(*claims)
		want   string
	}{
		"verified address":     {want: "kim"},
		"colleague's username": {edit: func(x *claims) { x.Account = "ana" }, want: "kim"},
		"no groups configured": {edit: func(x *claims) { x.Role, x.Managed = 0, false }, want: "kim"},
		"refused by groups":    {edit: func(x *claims) { x.Role = 0 }, want: "refused"},
		"look-alike address":   {edit: func(x *claims) { x.Email = "\u212aim@u.example" }, want: "k7"},
		"no email_verified":    {edit: func(x *claims) { x.EmailVerified = false }, want: "conflict kim"},
		"unverified address":   {edit: func(x *claims) { x.Email, x.UnverifiedEmail = "", x.Email }, want: "conflict kim"},
		"address as username":  {edit: func(x *claims) { x.Email, x.Login = "", x.Email }, want: "conflict kim"},
		"username alone":       {edit: func(x *claims) { x.Email, x.Account = "", "kim" }, want: "conflict kim"},
		"directory":            {edit: func(x *claims) { x.Issuer, x.EmailVerified = campusDirectory, false }, want: "conflict kim"},
		"admin":                {before: importedStaff("kim", desk.RoleAdmin), want: "conflict kim"},
		"used":                 {before: deviceFor("kim"), want: "conflict kim"},
		"disabled":             {before: &desk.DisableStaff{Account: "kim"}, want: "conflict kim"},
		"shared address":       {before: importedStaff("lee", operator), want: "conflict kim lee"},
		"new issuer":           {before: formerIssuer, edit: func(x *claims) { x.Email = "" }, want: "conflict kim"},
	} {
		t.Run(name, func(t *testing.T) {
			p := newProvider(t, "rosa")
			must(t, p.s.Admin(importedStaff("kim", operator)))
			if c.before != nil {
				must(t, p.s.Admin(c.before))
			}

			x := &claims{Issuer: university, Subject: "k7", Account: "k7", Role: operator, Managed: true, SignIn: true}
			verifiedAsKim(x)
			if c.edit != nil {
				c.edit(x)
			}

			var conflicts []desk.UsernameConflict
			result, err := do(t, p.s, desk.Request{Actor: desk.NodeActor("n0"), Command: x})
			got := result.Staff
			if errors.Is(err, &desk.Error{Code: desk.Exists}) {
				got = "conflict"
				p.read(func(r desk.Reader) { conflicts = r.ConflictsToRecord(x) })
			} else if err != nil {
				got = "refused"
			}
			for _, n := range conflicts {
				got += " " + n.Account
				must(t, p.s.Admin(&desk.RecordUsernameConflict{UsernameConflict: n}))
			}
			if got != c.want {
				t.Fatalf("got %s (%v), want %s", got, err, c.want)
			}
			if len(conflicts) == 0 {
				return
			}

			must(t, p.s.Admin(&desk.ResolveUsernameConflict{Account: "kim", Subject: "k7", Same: true}))
			assertUsernameConflicts(t, p.s, "")
			result, err = do(t, p.s, desk.Request{Actor: desk.NodeActor("n0"), Command: x})
			if want := name != "disabled"; (result.Staff == "kim") != want {
				t.Errorf("sign-in after linking = %q, %v, want admitted = %t", result.Staff, err, want)
			}
		})
	}
}

func TestUnlinkedIdentityIsNotLinkedAgain(t *testing.T) {
	p := newProvider(t, "rosa")
	must(t, p.s.Admin(importedStaff("kim", operator)))
	p.assertAdmitted("k7", operator, verifiedAsKim)

	must(t, p.s.Admin(&desk.RemoveIdentity{Issuer: university, Subject: "k7"}))
	p.assertAdmitted("k7", desk.RoleLead, verifiedAsKim)
	p.assertAccounts("after unlinking", "kim operator, k7 lead, ", "kim", "k7")

	// The decision outlasts an undecided conflict.
	must(t, p.s.Admin(&desk.RecordUsernameConflict{UsernameConflict: desk.UsernameConflict{Account: "ana", Issuer: university, Subject: "a1"}}))
	assertUsernameConflicts(t, p.s, "ana waits, kim separated")
	must(t, p.s.Advance(31*24*time.Hour))
	must(t, p.s.Admin(&desk.Expire{}))
	assertUsernameConflicts(t, p.s, "kim separated")
}

func TestInvitationLinksIdentityOnce(t *testing.T) {
	p := newProvider(t)
	hash := strings.Repeat("a", 64)
	invited := func(x *desk.AdmitIdentity) { x.Invitation = hash }
	assertRefused := func(who string, role desk.Role, want desk.ErrorCode) {
		t.Helper()
		if _, err := p.signIn(who, role, desk.GroupsListed, invited); !errors.Is(err, &desk.Error{Code: want}) {
			t.Errorf("invitation accepted by %s = %v, want %s", who, err, want)
		}
	}

	must(t, p.s.Admin(importedStaff("kim", desk.RoleAdmin)))
	must(t, p.s.Admin(&desk.CreateOneTimeLink{Hash: hash, Kind: desk.LinkInvite, Account: "kim"}))
	p.assertAdmitted("maya", operator)

	assertRefused("student", 0, desk.NotAllowed)
	assertRefused("maya", operator, desk.Exists)
	must(t, p.s.Admin(&desk.SetSecondFactor{Account: "kim", Secret: []byte("secret"), Recovery: []string{hash}}))
	assertRefused("k7", desk.RoleAdmin, desk.NotFound)
	must(t, p.s.Admin(&desk.RemoveSecondFactor{Account: "kim"}))

	p.assertAdmitted("k7", desk.RoleAdmin, invited)
	assertRefused("otto", desk.RoleAdmin, desk.Ended)
}

func TestRefusalKeepsIdlePeriod(t *testing.T) {
	p := newProvider(t, "rosa")
	must(t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: "20"}}))
	leavers := []string{"maya", "nia", "otto"}
	for _, who := range leavers {
		p.assertAdmitted(who, operator)
	}

	p.expireIdleAfter(15)
	for _, who := range leavers {
		if in, _ := p.signIn(who, 0, desk.GroupsAbsent); in {
			t.Errorf("%s was admitted without groups, want a refusal", who)
		}
	}

	p.assertAdmitted("zoe", operator)
	p.read(func(r desk.Reader) {
		if got := r.RefusedAccounts(university, p.s.Now()); !slices.Equal(got, leavers[1:]) {
			t.Errorf("refused accounts = %v, want %v", got, leavers[1:])
		}
	})

	p.expireIdleAfter(6)
	p.assertAccounts("after 21 days", "maya disabled, nia disabled, otto disabled, ", leavers...)

	must(t, p.s.Admin(importedStaff("nia", operator)))
	p.expireIdleAfter(1)
	p.assertAccounts("enabled by an admin", "nia operator, ", "nia")
	p.expireIdleAfter(21)
	p.assertAccounts("another period later", "nia disabled, ", "nia")
}

func (p *provider) expireIdleAfter(days time.Duration) {
	p.t.Helper()
	must(p.t, p.s.Advance(days*24*time.Hour))
	must(p.t, p.s.Admin(&desk.DisableIdleAccounts{Issuer: university}))
}

func TestIdleExpiryAfterProviderChange(t *testing.T) {
	p := newProvider(t, "rosa")
	must(t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: "90"}}))
	link := func(account, issuer string) {
		p.assertAdmitted(account, operator, func(x *desk.AdmitIdentity) { x.Issuer, x.Join = issuer, true })
	}
	link("ana", "https://old.example")
	link("ben", "https://old.example")
	link("lena", "ldaps://ldap.u.example")

	p.expireIdleAfter(200) // the first check with the new provider
	p.expireIdleAfter(85)
	link("ben", university)
	p.read(func(r desk.Reader) {
		if got := r.SoonIdleAccount(&desk.DisableIdleAccounts{Issuer: university}, p.s.Now()); len(got) != 2 {
			t.Errorf("staff to warn = %v, want ana and lena", got)
		}
	})

	p.expireIdleAfter(6)
	p.assertAccounts("91 days after the change", "ana disabled, ben operator, lena disabled, ", "ana", "ben", "lena")

	must(t, p.s.Admin(importedStaff("ana", operator)))
	p.expireIdleAfter(1)
	p.assertAccounts("enabled by an admin", "ana operator, ", "ana")
}

func TestCampusOnly(t *testing.T) {
	p := newProvider(t, "rosa")
	assertRefused := func(c desk.Command, code desk.ErrorCode, field string) {
		t.Helper()
		if err := p.s.Admin(c); !errors.Is(err, &desk.Error{Code: code, Field: field}) {
			t.Errorf("%+v = %v, want %s %s", c, err, code, field)
		}
	}

	on := &desk.SetSetting{Setting: desk.Setting{Name: desk.CampusOnlySetting, Value: desk.SettingOn}}
	assertRefused(on, desk.Invalid, desk.FieldCampusAdmin)
	p.assertAdmitted("ivan", desk.RoleAdmin)
	must(t, p.s.Admin(on))

	hash := strings.Repeat("a", 64)
	for _, method := range []string{desk.ByPassword, desk.ByLink} {
		assertRefused(&desk.OpenWebSession{Hash: hash, Account: "rosa", Method: method}, desk.NotAllowed, desk.FieldCampusOnly)
	}
	must(t, p.s.Admin(&desk.OpenWebSession{Hash: hash, Account: "ana", Method: desk.ByDirectory}))
	must(t, p.s.Admin(deviceFor("ana")))
	must(t, p.s.Connect("ana"))

	// Rosa has only a password, so Ivan is the last admin.
	p.assertAdmitted("ivan", 0)
	assertRefused(&desk.RemoveIdentity{Issuer: university, Subject: "ivan"}, desk.Conflict, desk.FieldCampusAdmin)
}
