// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestLinksFollowTheirCreator(t *testing.T) {
	type commands = []desk.Command
	set := func(account string, role desk.Role, departments ...string) *desk.SetStaff {
		return &desk.SetStaff{Staff: desk.Staff{Account: account, Name: account, PublicName: account, Role: role, Departments: departments}}
	}
	const admin, lead = desk.RoleAdmin, desk.RoleLead
	disable := &desk.DisableStaff{Account: "ana"}
	savedDisabled := set("ana", admin, "reference")
	savedDisabled.Staff.Disabled = true
	demotedByGroups := &desk.AdmitIdentity{Issuer: anaProvider, Subject: "1", Account: "ana", Role: operator, Managed: true, Join: true}

	// Ana invites Kim, an operator in her library.
	for name, c := range map[string]struct {
		level   uint64
		role    desk.Role
		changes commands
		works   bool
	}{
		"admin moves":                 {desk.Level, admin, commands{set("ana", admin, "digital")}, true},
		"admin becomes Kim's lead":    {desk.Level, admin, commands{set("ana", lead, "reference")}, true},
		"lead":                        {desk.Level, lead, nil, true},
		"disabled":                    {desk.Level, admin, commands{disable}, false},
		"saved as disabled":           {desk.Level, admin, commands{savedDisabled}, false},
		"enabled again":               {desk.Level, admin, commands{disable, set("ana", admin)}, false},
		"demoted":                     {desk.Level, admin, commands{set("ana", desk.RoleViewer, "reference")}, false},
		"promoted again":              {desk.Level, admin, commands{set("ana", operator), set("ana", admin)}, false},
		"demoted by groups":           {desk.Level, admin, commands{demotedByGroups}, false},
		"wrong person":                {desk.Level, admin, commands{&desk.RemoveIdentity{Account: "ana", WrongPerson: true}}, false},
		"lead moves":                  {desk.Level, lead, commands{set("ana", lead, "digital")}, false},
		"Kim outranks the lead":       {desk.Level, lead, commands{set("kim", admin, "reference")}, false},
		"level 8":                     {8, admin, commands{disable}, true},
		"disabled before the upgrade": {8, admin, commands{disable, &desk.RaiseLevel{Level: desk.Level}}, false},
	} {
		for _, issuer := range []string{"", anaProvider, anaDirectory} {
			o := newAccountDesk(t, c.level)
			o.must(o.s.Admin(&desk.SetWebPassword{Account: "rosa", PHC: o.phc()}))
			o.must(o.s.Admin(&desk.SetLibrary{Library: desk.Library{ID: "ours", Name: "Ours", Departments: []string{"reference"}}}))
			o.must(o.s.Admin(set("ana", c.role, "reference")))
			o.must(o.s.Admin(set("kim", operator, "reference")))

			hash := o.hash()
			o.must(o.do(desk.StaffActor("ana", ""), &desk.MakeLink{Hash: hash, Kind: desk.LinkInvite, Account: "kim"}))
			for _, change := range c.changes {
				o.must(o.s.Admin(change))
			}

			var accept desk.Command = &desk.UseLink{Hash: hash, Kind: desk.LinkInvite, Password: o.phc()}
			if issuer != "" {
				accept = &desk.AdmitIdentity{Issuer: issuer, Subject: "2", Account: "kim", Invitation: hash}
			}
			if err := o.node(accept); (c.works && err != nil) || (!c.works && !desk.IsNotFound(err)) {
				t.Errorf("%s, issuer %q: got %v, want the link to work = %t", name, issuer, err, c.works)
			}
		}
	}
}
