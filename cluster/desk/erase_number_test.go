// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

func TestPreviewNamesTicketsToUnmerge(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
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
				t.Errorf("ticket %d: got %#v, want others and tickets to unmerge %s", ticket, err, want)
			}
		})
	}
}
