// SPDX-License-Identifier: Apache-2.0

package router

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestColleaguesAreGroupedByLibrary(t *testing.T) {
	all := []*desk.Library{{Name: "North", Departments: []string{"north"}}, {Name: "South", Departments: []string{"south"}}}
	for _, x := range []struct {
		libraries   int
		works, want []string
	}{
		{1, []string{"north"}, []string{"5 Staff"}},
		{2, []string{"north", "south"}, []string{"5 Staff of North", "5 Staff of South"}},
		{2, nil, []string{"5 Staff"}},
	} {
		if got := staffGroups(&desk.Staff{Departments: x.works}, all[:x.libraries]); !slices.Equal(got, x.want) {
			t.Errorf("%+v: got %q, want %q", x, got, x.want)
		}
	}
}
