// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

var adaByron = desk.Person{Name: "Ada Byron", Email: "ada@x.test"}

func (s *testStore) setStaffNotice(text string) {
	var d *desk.Department
	s.view(byAdmin, func(r desk.Reader) { d = must1(r.Department("reference")) })
	if text != "" {
		d.StaffNotice = text
		d.StaffNoticeUntil = s.Now().Add(time.Hour)
	}
	s.do(byAdmin, &desk.SetDepartment{Department: *d})
}

func TestErasureReachesNoticesDraftsAndLinks(t *testing.T) {
	const listed = "[{faq published} {saved-reply fines}]"
	s := newStoreAtLevel(t, desk.Level)
	s.setStaffNotice("Call Ada Byron back")
	s.do(byAdmin, &desk.SetFAQ{FAQ: desk.FAQ{Slug: "draft", Question: "Who?", Answer: "Ask Ada ~~Byron~~.", State: desk.FAQDraft}})
	s.do(byAdmin, &desk.SetFAQ{FAQ: desk.FAQ{Slug: "published", Question: "Who?", Answer: "Ask Ada **Byron**.", State: desk.FAQPublished}})
	s.do(byAdmin, &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "fines", Text: "Dear Ada Byron"}})
	s.do(ana, &desk.AddNote{Ticket: s.ingest(tutorAddress, "reference"), Text: "https://x.test/?a=ADA%40x.test&b=nada%40x.test"})

	review := s.erasePersonFully(adaByron).Review
	if got := fmt.Sprint(review.Texts); got != listed {
		t.Errorf("got %s listed, want %s", got, listed)
	}
	s.assertKept(true, "Ada **Byron**", "&b=nada%40x.test", "Dear Ada Byron")
	s.assertKept(false, "Call Ada Byron", "~~Byron~~", "=ADA%40")
	s.assertKept(true, "Call [redacted] back", "Ask [redacted] ~~[redacted]~~.")
}

func TestDepartmentCanBeSavedAfterErasureLengthensItsNotice(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	s.setStaffNotice(strings.Repeat("Ada Byron ", desk.MaxNotice/10-1) + "Ada Byron.")
	s.erasePersonFully(adaByron)
	s.setStaffNotice("")
}

func TestErasureRecordsThatAuditLogNamesPerson(t *testing.T) {
	for name, tc := range map[string]struct {
		erase desk.Erase
		found bool
	}{
		"by name":      {desk.Erase{Person: desk.Person{Name: "Ada Byron"}}, true},
		"by address":   {desk.Erase{Person: desk.Person{Email: "ada@x.test"}}, true},
		"by number":    {desk.Erase{Ticket: 1}, true},
		"another name": {desk.Erase{Person: desk.Person{Name: "Ada Byrons-Lee"}}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			s.receiveWithFile(0, "ada@x.test", "Ada Byron", "thesis")
			write(s.Store, func(tx desk.Tx) { // as deleting an FAQ did below level 17
				desk.AppendAudit(tx, desk.AuditEntry{What: desk.AuditChanged, Of: "FAQ can-ada-byron-renew", How: desk.AuditRemoved})
			})

			x := tc.erase
			s.view(byAdmin, func(r desk.Reader) {
				if got := must1(r.PlanErasure(&x)).Review.Audit; (len(got) == 1) != tc.found {
					t.Errorf("got %d entries in the preview, want one: %t", len(got), tc.found)
				}
				x = *must1(r.ListKept(&x))
			})
			s.do(byAdmin, &x)
			s.do(node, &desk.ContinueErasure{})

			s.view(byAdmin, func(r desk.Reader) {
				if got, want := must1(r.Erasure(1)).Kept.AuditLog, tc.found; got != want {
					t.Errorf("got AuditLog %t, want %t", got, want)
				}
			})
			s.assertKept(true, "FAQ can-ada-byron-renew")
		})
	}
}
