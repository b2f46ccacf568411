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
