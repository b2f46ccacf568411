// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestReaddressedReplyHasNoRemarkAtLevel16(t *testing.T) {
	for level, want := range map[uint64]uint64{16: 0, 17: 1} {
		s := newStoreAtLevel(t, level)
		n := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
		result := s.do(node, &desk.IngestMail{
			Group: "digital", Department: "digital", DedupeKey: "reply", From: "bea@patron.test", Text: "More",
			Kind: desk.MailHuman, Auth: desk.AuthPass, Candidates: []desk.MailCandidate{{Kind: desk.ByOwnID, Ticket: n}},
		})
		s.do(byAdmin, &desk.AssignTicket{Ticket: n, Department: "digital"})

		s.view(byAdmin, func(r desk.Reader) {
			var remarks uint64
			for _, e := range must1(r.Entries(n, result.Entry, 0)) {
				if e.What == desk.SentToOtherDepartment {
					remarks++
				}
			}
			if former := uint64(len(must1(r.Ticket(n)).FormerDepartments)); remarks != want || former != want {
				t.Errorf("level %d: got %d remarks and %d former departments, want %d of each", level, remarks, former, want)
			}
		})
	}
}

func TestReplyToDepartmentLeftBeforeLevel17HasNoRemark(t *testing.T) {
	s := newStoreAtLevel(t, 16)
	n := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
	s.do(byAdmin, &desk.AssignTicket{Ticket: n, Department: "digital"})
	s.do(byAdmin, &desk.RaiseLevel{Level: desk.Level})

	result := s.receiveMail("bea@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByOwnID, Ticket: n})
	s.view(byAdmin, func(r desk.Reader) {
		if got := must1(r.Entries(n, result.Entry, 0)); len(got) > 0 {
			t.Errorf("got %+v after the reply, want nothing", got[0])
		}
	})
}
