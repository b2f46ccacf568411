// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

// assertWordsStored checks for each word whether any record contains it.
func (s *testStore) assertWordsStored(want bool, words ...string) {
	s.t.Helper()
	for _, word := range words {
		var tables []desk.Table
		must(s.t, s.Read(func(src desk.ReadTx) error {
			desk.RecordsContaining(src, word, func(t desk.Table) { tables = append(tables, t) })
			return nil
		}))
		if (len(tables) > 0) != want {
			s.t.Errorf("got %q in tables %v, want stored = %t", word, tables, want)
		}
	}
}

func TestSearchesExpireWithTheirLibrarysRetention(t *testing.T) {
	s := newConsortium(t)
	s.do(byAdmin, s.departmentChange("north", func(d *desk.Department) { d.Retention = 30 }))
	s.do(node, &desk.CountFAQMiss{Query: "piano", Library: "north"})
	s.do(node, &desk.CountFAQMiss{Query: "sauna", Library: "south"})
	s.do(node, &desk.CountFAQMiss{Query: "kayak", Library: "south"})
	s.do(staffOf("sue"), &desk.DismissPhrasing{Source: desk.PhrasingSource{Query: "kayak"}})

	s.expireAfterDays(30)
	s.assertWordsStored(false, "piano")
	s.assertWordsStored(true, "sauna", "kayak")
	s.expireAfterDays(60)
	s.assertWordsStored(false, "sauna", "kayak")
}
