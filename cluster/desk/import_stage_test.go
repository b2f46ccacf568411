// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// A node of the previous release refuses these, so the others must too until the level is raised.
func TestStagingNeedsItsFeatureLevel(t *testing.T) {
	for level, want := range map[uint64]bool{17: false, desk.Level: true} {
		s := desktest.NewStoreAt(level)
		operator := desk.Staff{Account: "ana", Name: "Ana Lima", PublicName: "Ana", Role: desk.RoleOperator}
		if err := s.Admin(&desk.SetStaff{Staff: operator}); err != nil {
			t.Fatal(err)
		}

		for kind, actor := range map[desk.ImportKind]desk.Actor{
			desk.ImportedSavedReplies:    desk.StaffActor("ana", ""),
			desk.UndetectedConversations: {Kind: desk.AdminKind},
		} {
			stage := &desk.SetImport{ID: "i" + string(kind), Kind: kind, File: desktest.FileHash("file")}
			if _, err := s.Do(t.Context(), desk.Request{Actor: actor, Command: stage}); (err == nil) != want {
				t.Errorf("level %d, kind %q: got %v, want accepted = %t", level, kind, err, want)
			}

			got, err := desk.Get(t.Context(), s, actor, func(r desk.Reader) bool { return r.CanStageImport(kind) })
			if err != nil || got != want {
				t.Errorf("level %d: CanStageImport(%q) = %t, %v, want %t", level, kind, got, err, want)
			}
		}
	}
}
