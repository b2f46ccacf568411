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
		role    desk.Role
		changes commands
		works   bool
	}{
		"admin moves":              {admin, commands{set("ana", admin, "digital")}, true},
		"admin becomes Kim's lead": {admin, commands{set("ana", lead, "reference")}, true},
		"lead":                     {lead, nil, true},
		"disabled":                 {admin, commands{disable}, false},
		"saved as disabled":        {admin, commands{savedDisabled}, false},
		"enabled again":            {admin, commands{disable, set("ana", admin)}, false},
		"demoted":                  {admin, commands{set("ana", desk.RoleViewer, "reference")}, false},
		"promoted again":           {admin, commands{set("ana", operator), set("ana", admin)}, false},
		"demoted by groups":        {admin, commands{demotedByGroups}, false},
		"wrong person":             {admin, commands{&desk.RemoveIdentity{Account: "ana", WrongPerson: true}}, false},
		"lead moves":               {lead, commands{set("ana", lead, "digital")}, false},
		"Kim outranks the lead":    {lead, commands{set("kim", admin, "reference")}, false},
	} {
		for _, issuer := range []string{"", anaProvider, anaDirectory} {
			o := newAccountDesk(t)
			o.must(o.s.Admin(&desk.SetWebPassword{Account: "rosa", PHC: o.phc()}))
			o.must(o.s.Admin(&desk.SetLibrary{Library: desk.Library{ID: "ours", Name: "Ours", Departments: []string{"reference"}}}))
			o.must(o.s.Admin(set("ana", c.role, "reference")))
			o.must(o.s.Admin(set("kim", operator, "reference")))

			hash := o.hash()
			o.must(o.do(desk.StaffActor("ana", ""), &desk.CreateOneTimeLink{Hash: hash, Kind: desk.LinkInvite, Account: "kim"}))
			for _, change := range c.changes {
				o.must(o.s.Admin(change))
			}

			var accept desk.Command = &desk.RedeemOneTimeLink{Hash: hash, Kind: desk.LinkInvite, Password: o.phc()}
			if issuer != "" {
				accept = &desk.AdmitIdentity{Issuer: issuer, Subject: "2", Account: "kim", Invitation: hash}
			}
			if err := o.node(accept); (c.works && err != nil) || (!c.works && !desk.IsNotFound(err)) {
				t.Errorf("%s, issuer %q: got %v, want the link to work = %t", name, issuer, err, c.works)
			}
		}
	}
}
