// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestStaffFilterCountsNeedPerPersonStatistics(t *testing.T) {
	searcher := &stafftest.FakeSearcher{Found: desk.SearchResults{Total: 987, Hits: []desk.SearchHit{{Number: 1}}, Facets: map[string][]desk.FacetCount{
		"dept":  {{Value: "reference", Docs: 987}},
		"staff": {{Value: "ana", Docs: 654}},
	}}}
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = searcher })
	assertCounts := func(account string, want bool) {
		t.Helper()
		v := l.As(account)
		for path, count := range map[string]string{"/search": "654", "/search?staff=ana": "987"} {
			if got := strings.Contains(v.Get(path).Text(), count); got != want {
				t.Errorf("%s sees a count on %s: got %t, want %t", account, path, got, want)
			}
		}
	}

	assertCounts("rosa", false)
	l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffStatsSetting, Value: "on"}})
	assertCounts("lena", true)
	assertCounts("ana", false)
}
