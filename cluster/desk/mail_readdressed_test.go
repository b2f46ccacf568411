// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestReaddressedReplyHasOneRemark(t *testing.T) {
	const want = 1
	s := newStoreAtLevel(t, desk.Level)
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
			t.Errorf("got %d remarks and %d former departments, want %d of each", remarks, former, want)
		}
	})
}

func TestReplyToDepartmentLeftBeforeLevel17HasNoRemark(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	n := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
	s.do(byAdmin, &desk.AssignTicket{Ticket: n, Department: "digital"})
	upgradeFrom(t, s.Store, 16)

	result := s.receiveMail("bea@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByOwnID, Ticket: n})
	s.view(byAdmin, func(r desk.Reader) {
		if got := must1(r.Entries(n, result.Entry, 0)); len(got) > 0 {
			t.Errorf("got %+v after the reply, want nothing", got[0])
		}
	})
}
