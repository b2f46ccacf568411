// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

// TestPermissions checks Can against a table: action × role × whether the chat is in the actor's
// department, in another one, or the actor's own.
func TestPermissions(t *testing.T) {
	type place struct {
		name   string
		object desk.AccessObject
	}

	places := []place{
		{"own department", desk.AccessObject{Departments: []string{"reference"}, Owner: "ben"}},
		{"foreign department", desk.AccessObject{Departments: []string{"digital"}, Owner: "ben"}},
		{"own chat", desk.AccessObject{Departments: []string{"reference"}, Owner: "ana"}},
		{"joined", desk.AccessObject{Departments: []string{"digital"}, Owner: "ben", Joined: []string{"ana"}}},
		{"offered", desk.AccessObject{Departments: []string{"digital"}, Owner: "ben", To: "ana"}},
	}

	// One letter per role: v t o l a. Upper case is allowed, lower case is refused.
	want := map[desk.Action][]string{
		desk.ReadPublic:         {"VTOLA", "VTOLA", "VTOLA", "VTOLA", "VTOLA"},
		desk.ReadOwnChat:        {"vtola", "vtola", "vtola", "vtola", "vtola"},
		desk.WriteOwnChat:       {"vtola", "vtola", "vtola", "vtola", "vtola"},
		desk.ReadChat:           {"vtOLA", "vtolA", "VTOLA", "VTOLA", "VTOLA"},
		desk.ClaimWaiting:       {"vTOLA", "vtolA", "vTOLA", "vtolA", "vtolA"},
		desk.HandleChat:         {"vtola", "vtola", "vTOLA", "vtola", "vtola"},
		desk.WriteInChat:        {"vtola", "vtola", "vTOLA", "vTOLA", "vtola"},
		desk.AnnotateChat:       {"vtOLA", "vtolA", "VTOLA", "VTOLA", "VTOLA"},
		desk.AnswerOffer:        {"vtola", "vtola", "vtola", "vtola", "vTOLA"},
		desk.ReadMissed:         {"vtOLA", "vtOLA", "vtOLA", "vtOLA", "vtOLA"},
		desk.ReadTicket:         {"vtOLA", "vtolA", "vtOLA", "vtolA", "vtolA"},
		desk.HandleTicket:       {"vtOLA", "vtolA", "vtOLA", "vtolA", "vtolA"},
		desk.OpenTickets:        {"vtOLA", "vtOLA", "vtOLA", "vtOLA", "vtOLA"},
		desk.WriteFAQ:           {"vtoLA", "vtolA", "vtoLA", "vtolA", "vtolA"},
		desk.WriteRota:          {"vtoLA", "vtolA", "vtoLA", "vtolA", "vtolA"},
		desk.ManageDepartment:   {"vtoLA", "vtolA", "vtoLA", "vtolA", "vtolA"},
		desk.WriteSites:         {"vtolA", "vtolA", "vtolA", "vtolA", "vtolA"},
		desk.WriteSavedReplies:  {"vtolA", "vtolA", "vTOLA", "vtolA", "vtolA"},
		desk.MessageStaff:       {"VTOLA", "VTOLA", "VTOLA", "VTOLA", "VTOLA"},
		desk.UseRoom:            {"VTOLA", "vtolA", "VTOLA", "vtolA", "vtolA"},
		desk.ReadDirectory:      {"VTOLA", "VTOLA", "VTOLA", "VTOLA", "VTOLA"},
		desk.OwnAccount:         {"vtolA", "vtolA", "VTOLA", "vtolA", "vtolA"},
		desk.ManageColleague:    {"vtoLA", "vtolA", "vtoLA", "vtolA", "vtolA"},
		desk.ManageStaff:        {"vtolA", "vtolA", "vtolA", "vtolA", "vtolA"},
		desk.ManageDesk:         {"vtolA", "vtolA", "vtolA", "vtolA", "vtolA"},
		desk.EraseRecords:       {"vtolA", "vtolA", "vtolA", "vtolA", "vtolA"},
		desk.LookUpPatrons:      {"vtOLA", "vtolA", "vtOLA", "vtolA", "vtolA"},
		desk.WritePatrons:       {"vtoLA", "vtolA", "vtoLA", "vtolA", "vtolA"},
		desk.ImportRecords:      {"vtoLA", "vtoLA", "vtoLA", "vtoLA", "vtoLA"},
		desk.ReadLibraryProfile: {"vTOLA", "vtolA", "vTOLA", "vtolA", "vtolA"},
		desk.ImportInto:         {"vtoLA", "vtolA", "vtoLA", "vtolA", "vtolA"},
		desk.NodeOperations:     {"vtola", "vtola", "vtola", "vtola", "vtola"},
		desk.ReadAll:            {"vtola", "vtola", "vtola", "vtola", "vtola"},
	}

	for action := desk.ReadPublic; action <= desk.ReadAll; action++ {
		rows, ok := want[action]
		if !ok {
			t.Fatalf("action %d is not in the table", action)
		}

		for i, p := range places {
			for j, letter := range rows[i] {
				who := desk.AccessSubject{Actor: desk.StaffActor("ana", ""), Role: desk.Role(j + 1), Departments: []string{"reference"}}
				if may := letter < 'a'; desk.Can(who, action, p.object) != may {
					t.Errorf("action %d, %s, %s: may is %v, want %v", action, who.Role, p.name, !may, may)
				}
				who.Disabled = true
				if desk.Can(who, action, p.object) {
					t.Errorf("action %d: a disabled %s may", action, who.Role)
				}
			}
		}

		patron := desk.AccessSubject{Actor: desk.PatronActor("p1")}
		own := action == desk.ReadOwnChat || action == desk.WriteOwnChat
		if got := desk.Can(patron, action, desk.AccessObject{Token: "p1"}); got != (own || action == desk.ReadPublic) {
			t.Errorf("action %d: the patron's own chat: %v", action, got)
		}
		if got := desk.Can(patron, action, desk.AccessObject{Token: "p2"}); got != (action == desk.ReadPublic) {
			t.Errorf("action %d: a foreign patron's chat: %v", action, got)
		}
		if got := desk.Can(desk.AccessSubject{}, action, desk.AccessObject{}); got != (action == desk.ReadPublic) {
			t.Errorf("action %d: nobody: %v", action, got)
		}
	}
}
