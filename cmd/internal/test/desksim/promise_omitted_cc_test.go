// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"testing"

	"refdesk/cluster/desk"
)

// Random histories seldom answer after accepting a new sender who has omitted a Cc.
func TestOmittedCcCoversNewSender(t *testing.T) {
	s := newScript(t)
	n := s.ask(ada, teams[0])
	held := s.must(nodeActor, s.plainMail(zoe, n))
	s.must(ana, &desk.AcceptHeldEntry{Ticket: n, Entry: held.Entry})
	s.answer(n, desk.TicketPending)
	s.finish()

	if s.failure != nil {
		t.Error(s.report())
	}
	if s.reached[omittedCcPromise] == 0 {
		t.Error("the promise did not check the reply")
	}
}

func TestOmittedCcCoversNewSendersLaterEmail(t *testing.T) {
	const tutor = "tutor@patron.example"
	s := newScript(t)
	n := s.ask(ada, teams[0])
	held := s.must(nodeActor, s.plainMail(zoe, n))
	s.must(ana, &desk.AcceptHeldEntry{Ticket: n, Entry: held.Entry})
	s.must(ana, &desk.ReplyTicket{Ticket: n, Text: "Adding your tutor.", Cc: []string{tutor}})
	s.must(nodeActor, s.plainMail(zoe, n))
	if got := s.storedTicket(n).Listed; !hasAddress(got, tutor) {
		t.Errorf("got the unticked addresses %v, want %s among them", got, tutor)
	}

	s.answer(n, desk.TicketPending)
	s.finish()

	if s.failure != nil {
		t.Error(s.report())
	}
}
