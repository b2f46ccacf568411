// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

// Nodes of the previous release apply the same commands, so its results must not change.
func TestDeletedFAQAtLevel16(t *testing.T) {
	s := newStoreAtLevel(t, 16)
	faq := desk.FAQ{Slug: "fees", Question: "Fees?", Answer: "None.", State: desk.FAQPublished}
	s.do(lena, &desk.SetFAQ{FAQ: faq})
	s.view(node, func(r desk.Reader) { faq = *must1(r.FAQ("fees")) })

	s.do(lena, &desk.DeleteFAQ{Slug: "fees"})
	s.do(lena, &desk.SetFAQ{FAQ: faq})

	s.view(node, func(r desk.Reader) {
		if got := r.AuditLog(desk.AuditFilter{By: "lena"}, desk.PageRequest{}).Rows[0]; got.Of != "FAQ fees" || got.How != desk.AuditRemoved {
			t.Errorf("got %+v, want the removal of FAQ fees", got)
		}
	})
}

func TestFAQImportAuditAtLevel16(t *testing.T) {
	s := newStoreAtLevel(t, 16)
	s.do(lena, &desk.ImportFAQ{Import: "1", FAQ: desk.FAQ{Slug: "fees", Question: "Fees?", Answer: "None.", State: desk.FAQPublished}})
	s.do(lena, &desk.UndoFAQImport{Import: "1"})

	s.view(node, func(r desk.Reader) {
		if got := r.AuditLog(desk.AuditFilter{By: "lena"}, desk.PageRequest{}).Rows; len(got) != 1 || got[0].Of != "FAQ fees" {
			t.Errorf("got %+v, want only the removal of FAQ fees", got)
		}
	})
}
