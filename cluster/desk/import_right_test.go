// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestImportIntoUnknownDepartmentIsRefused(t *testing.T) {
	s := newConsortium(t)
	s.assertRefused(staffOf("nora"), &desk.SetImport{
		ID: "history", Kind: desk.ImportedChats, Name: "chats.csv", File: desktest.FileHash("chats"),
		Departments: []desk.FieldValue{{Name: "Reference", Value: "missing"}},
	}, desk.NotFound)
}

func TestNodeImportsOnlyWhereTheUploaderMay(t *testing.T) {
	s := newConsortium(t)
	s.view(node, func(r desk.Reader) {
		var got []string
		for _, d := range r.ImportTargets(&desk.Import{By: "nora"}) {
			got = append(got, d.ID)
		}
		if want := []string{"north"}; !slices.Equal(got, want) {
			t.Errorf("got departments %q, want %q", got, want)
		}
	})
}
