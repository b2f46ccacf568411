// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

func TestPreviewNamesTicketsToUnmerge(t *testing.T) {
	for _, level := range []uint64{16, desk.Level} {
		s := newStoreAtLevel(t, level)
		for n, address := range []string{miaAddress, tutorAddress, tutorAddress, miaAddress} {
			s.receiveWithFile(0, address, "", fmt.Sprint("question", n))
		}
		s.do(ana, &desk.MergeTickets{Ticket: 3, Into: 2})
		s.do(ana, &desk.MergeTickets{Ticket: 2, Into: 1})
		s.do(ana, &desk.MergeTickets{Ticket: 4, Into: 1})

		for ticket, want := range map[uint64]string{1: "[2 3] [2]", 4: "[2 3] [2]", 3: "[1 4] [2]"} {
			s.view(byAdmin, func(r desk.Reader) {
				_, err := r.PlanErasure(&desk.Erase{Ticket: ticket})
				if e, ok := errors.AsType[*desk.OtherPatronsError](err); !ok || fmt.Sprint(e.Others, e.Unmerge) != want {
					t.Errorf("level %d, ticket %d: got %#v, want others and tickets to unmerge %s", level, ticket, err, want)
				}
			})
		}
	}
}

// Nodes of 0.15.0 apply the same command, so only the preview can refuse it.
func TestLevel16ErasesWholeThread(t *testing.T) {
	s := newStoreAtLevel(t, 16)
	mia := s.receiveWithFile(0, miaAddress, "", "thesis").Ticket
	s.do(ana, &desk.MergeTickets{Ticket: s.receiveWithFile(0, tutorAddress, "", "grades").Ticket, Into: mia})

	s.do(byAdmin, &desk.Erase{Ticket: mia})
	s.do(node, &desk.ContinueErasure{})
	s.assertKept(false, "thesis", "grades")
}

func TestLevel16ErasesJointEntriesByNumber(t *testing.T) {
	s := newJointThread(t, 16)
	s.do(ana, &desk.UnmergeTicket{Ticket: s.tutor})

	s.do(byAdmin, &desk.Erase{Ticket: s.mia})
	s.do(node, &desk.ContinueErasure{})
	s.assertKept(false, "Waive", "licence")
}
