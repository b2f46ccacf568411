// SPDX-License-Identifier: Apache-2.0

package search

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestUnmatchedFilterIsNamed(t *testing.T) {
	f := newTestDesk(t)
	f.converse(&desk.OpenChat{ID: "1", Question: "Where is the microfilm?"}, "ana: In the cellar.")
	f.waitIndexed()

	for _, tc := range []struct{ account, text, filter string }{
		{"ana", "microfilm tag:mpas", "tag:mpas"},
		{"ana", "dept:reference staff:anna", "staff:anna"},
		{"ana", "dept:refrence staff:ana", "dept:refrence"},
		{"ana", "zebra staff:ana", ""},
		{"ana", "zebra staff:anna staff:ana", ""},
		{"ana", "zebra -tag:mpas", ""},
		{"dora", "staff:ana", "staff:ana"}, // in another department
	} {
		want := ""
		if tc.filter != "" {
			want = "“" + tc.filter + "” matches no chat or ticket that you can see."
		}

		page, err := f.searcher.Search(t.Context(), desk.StaffActor(tc.account, ""), tc.text, Options{})
		if got := strings.Join(page.Remarks, " "); err != nil || got != want {
			t.Errorf("%s: got %q, %v; want %q", tc.text, got, err, want)
		}
	}
}
