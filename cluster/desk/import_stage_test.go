// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestStagesOwnSavedRepliesAndUndetectedConversations(t *testing.T) {
	s := desktest.NewCurrentStore()
	operator := desk.Staff{Account: "ana", Name: "Ana Lima", PublicName: "Ana", Role: desk.RoleOperator}
	if err := s.Admin(&desk.SetStaff{Staff: operator}); err != nil {
		t.Fatal(err)
	}

	for kind, actor := range map[desk.ImportKind]desk.Actor{
		desk.ImportedSavedReplies:    desk.StaffActor("ana", ""),
		desk.UndetectedConversations: {Kind: desk.AdminKind},
	} {
		stage := &desk.SetImport{ID: "i" + string(kind), Kind: kind, File: desktest.FileHash("file")}
		if _, err := s.Do(t.Context(), desk.Request{Actor: actor, Command: stage}); err != nil {
			t.Errorf("kind %q: got %v, want it accepted", kind, err)
		}
	}
}
