// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestRenamedReadOptionsKeepLevels(t *testing.T) {
	s := newTestStore(t)
	field := desk.ReadScalePreset()
	must(t, s.Admin(&desk.SetCustomField{Department: "reference", Field: field}))

	want := ""
	for step, names := range [][]string{{"1", "2"}, {"Wayfinding", "1-5 minutes"}, {"3 steps", "Quick"}, {"1", "1-5 minutes"}} {
		if step == 2 {
			upgradeFrom(t, s.Store, 6)
		}

		renamed := []desk.FormerChoice{{Was: field.Choices[0], Now: names[0]}, {Was: field.Choices[1], Now: names[1]}}
		field.Choices = names
		must(t, s.Admin(&desk.SetCustomField{Department: "reference", Field: field, Renamed: renamed}))
		for _, name := range names {
			details := desk.QuestionDetails{Fields: []desk.FieldValue{{Name: "read", Value: name}}}
			s.do(ana, &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk, QuestionDetails: details})
			must(t, s.Advance(time.Second))
		}

		got := ""
		want += "1 true, 2 false, "
		s.view(ana, func(r desk.Reader) {
			must(t, r.EachRecordedStats(desk.StatsFilter{To: s.Now()}, func(q desk.QuestionStats) error {
				got += fmt.Sprint(q.ReadLevel, q.Directional, ", ")
				return nil
			}))
		})
		if got != want {
			t.Errorf("after renaming to %q: got %s, want %s", names, got, want)
		}
	}
}

func TestUpgradeRevokesLinksOfFormerAdmins(t *testing.T) {
	admin := desk.Staff{Account: "max", Name: "Max", PublicName: "Max", Role: desk.RoleAdmin}

	for _, tc := range []struct {
		name    string
		change  func(*desk.Staff)
		revoked bool
	}{
		{"disabled", func(p *desk.Staff) { p.Disabled = true }, true},
		{"demoted", func(p *desk.Staff) { p.Role = desk.RoleOperator }, true},
		{"unchanged", func(*desk.Staff) {}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			o := newAccountDesk(t)
			hash := o.hash()
			o.must(o.s.Admin(&desk.SetStaff{New: true, Staff: admin}))
			o.must(o.do(desk.StaffActor("max", ""), &desk.CreateOneTimeLink{Hash: hash, Kind: desk.LinkInvite, Account: "ana"}))
			editStaff(o.s, "max", tc.change)
			upgradeFrom(t, o.s, 8)
			o.must(o.s.Admin(&desk.SetStaff{Staff: admin}))

			err := o.node(&desk.RedeemOneTimeLink{Hash: hash, Kind: desk.LinkInvite})
			if got := errors.Is(err, &desk.Error{Code: desk.NotFound}); got != tc.revoked {
				t.Errorf("invitation revoked = %t (%v), want %t", got, err, tc.revoked)
			}
		})
	}
}

func TestIdleExemptionEndsWithUpgrade(t *testing.T) {
	p := &provider{t: t, s: desktest.NewCurrentStore()}
	must(t, p.s.Library())
	must(t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: "90"}}))
	p.assertAdmitted("ana", 0, func(x *desk.AdmitIdentity) { x.Join, x.Managed = true, false })
	must(t, p.s.Advance(200*day)) // level 7 exempted accounts that an admin had created
	p.assertAdmitted("maya", operator)
	must(t, p.s.Advance(50*day))

	upgradeFrom(t, p.s, 7)
	p.expireIdleAfter(0)
	p.expireIdleAfter(85)
	p.assertAccounts("85 days after the upgrade", "ana operator, maya disabled, ", "ana", "maya")
	p.read(func(r desk.Reader) {
		if got := r.SoonIdleAccount(&desk.DisableIdleAccounts{Issuer: university}, p.s.Now()); len(got) != 1 || got[0].Account != "ana" {
			t.Errorf("staff to warn = %v, want ana", got)
		}
	})

	p.expireIdleAfter(6)
	p.assertAccounts("91 days after the upgrade", "ana disabled, ben operator, ", "ana", "ben")
}

// TestUpgradeRecordsUsernameConflicts: the migration records a username conflict for each. They keep
// working until an admin confirms or unlinks them.
func TestUpgradeRecordsUsernameConflicts(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	run := func(commands ...desk.Command) {
		t.Helper()
		for _, c := range commands {
			must(t, errors.Join(s.Advance(time.Minute), s.Admin(c)))
		}
	}
	moved := listedAs("maya")
	moved.Issuer = "ldaps://dc2.u.example"
	takeOver := func(account string) *desk.AdmitIdentity { // level 4 linked an account by its username alone
		x := listedAs(account)
		x.Join = true
		return x
	}
	run(
		&desk.SetWebPassword{Account: "ana", PHC: anyPassword}, takeOver("ana"), deviceFor("ana"),
		deviceFor("ben"), takeOver("ben"), &desk.SetWebPassword{Account: "ben", PHC: anyPassword},
		&desk.AdmitIdentity{Issuer: university, Subject: "1", Account: "nia", Role: operator}, takeOver("nia"),
		listedAs("dora"), deviceFor("dora"), // imported, and never used before
		listedAs("maya"), deviceFor("maya"), moved, // made by the directory
	)
	edit(s, func(a *desk.AuditEntry) { a.By = "" }) // the node made those links
	upgradeFrom(t, s, 4)

	assertUsernameConflicts(t, s, "ana joined, ben joined, nia joined")
	run(listedAs("ana"), &desk.RecordUsernameConflict{UsernameConflict: desk.UsernameConflict{
		Account: "ana",
		Subject: "id of ana",
		Issuer:  campusDirectory,
	}, Gone: true})
	assertUsernameConflicts(t, s, "ana joined, ben joined, nia joined")

	if _, err := do(t, s, desk.Request{Actor: desk.StaffActor("lena", ""), Command: &desk.ResolveUsernameConflict{Account: "ana", Subject: "id of ana", Same: true}}); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("a lead decides: %v", err)
	}
	run(&desk.OpenWebSession{Account: "ana", Hash: strings.Repeat("a", 64)},
		&desk.ResolveUsernameConflict{Account: "ana", Subject: "id of ana"}, &desk.ResolveUsernameConflict{Account: "ben", Subject: "id of ben"},
		&desk.ResolveUsernameConflict{Account: "nia", Subject: "id of nia", Same: true}, listedAs("nia"),
		&desk.RemoveIdentity{Issuer: campusDirectory, Subject: "id of maya"})
	assertUsernameConflicts(t, s, "ana separated, ben separated, maya separated")
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		for account, want := range map[string]string{"ana": `true 0 0 0 ""`, "ben": `false 0 0 0 ""`, "maya": `false 0 0 0 ""`, "nia": `false 0 0 2 "nia@u.example"`} {
			_, noPassword := r.WebPassword(account)
			devices := r.Devices(account)
			sessions := r.WebSessions(account)
			joined := r.IdentitiesOf(account)
			p, err := r.StaffMember(account)
			must(t, err)
			if got := fmt.Sprintf("%v %d %d %d %q", noPassword == nil, len(devices), len(sessions), len(joined), p.Email); got != want {
				t.Errorf("%s: password, devices, sessions, identities and address are %s, want %s", account, got, want)
			}
		}
		return nil
	}))
	if err := s.Admin(listedAs("ben")); !errors.Is(err, &desk.Error{Code: desk.Exists}) {
		t.Errorf("nothing shows that the account was used, and the directory lists the name again: %v", err)
	}
	run(&desk.ResolveUsernameConflict{Account: "ben", Subject: "id of ben", Same: true}, listedAs("ben")) // it was a mistake
	assertUsernameConflicts(t, s, "ana separated, maya separated")
}

func editStaff(s *desktest.Store, account string, change func(*desk.Staff)) {
	edit(s, func(p *desk.Staff) {
		if p.Account == account {
			change(p)
		}
	})
}

func TestEnablingRevokesLinksFromBeforeUpgrade(t *testing.T) {
	o := newAccountDesk(t)
	hash := o.hash()
	o.must(o.s.Admin(&desk.CreateOneTimeLink{Hash: hash, Kind: desk.LinkInvite, Account: "ana"}))
	editStaff(o.s, "ana", func(p *desk.Staff) { p.Disabled = true })
	upgradeFrom(t, o.s, 8)
	o.must(o.s.Admin(o.edit(func(p *desk.Staff) { p.Disabled = false })))

	if err := o.node(&desk.RedeemOneTimeLink{Hash: hash, Kind: desk.LinkInvite}); !desk.IsNotFound(err) {
		t.Errorf("using the invitation: got %v, want not-found", err)
	}
}

func TestUpgradeMakesOnlyDepartmentTheDefault(t *testing.T) {
	for ids, want := range map[string][]string{"reference": {"reference"}, "reference archive": nil} {
		s := desktest.NewCurrentStore()
		for id := range strings.FieldsSeq(ids) {
			must(t, s.Admin(&desk.SetDepartment{Department: desk.Department{ID: id, Name: id}}))
		}
		edit(s, func(d *desk.Department) { d.Default = false })

		upgradeFrom(t, s, 3)
		if got := defaults(t, s); !slices.Equal(got, want) {
			t.Errorf("%s: got defaults %q, want %q", ids, got, want)
		}
	}
}

func TestUpgradeGivesDirectoryToLibraryOfItsImporter(t *testing.T) {
	s := &testStore{Store: desktest.NewCurrentStore(), t: t}
	must(t, s.Consortium())
	insert(s.Store, &desk.PatronList{Hash: hash("a"), Count: 1, Size: 1, By: "nora"})

	upgradeFrom(t, s.Store, 4)
	s.view(staffOf("nils"), func(r desk.Reader) {
		if got := must1(r.PatronLists())[0].Library; got != "north" {
			t.Errorf("got library %q, want north", got)
		}
	})
}
