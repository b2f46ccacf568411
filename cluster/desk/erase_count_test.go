// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// The chats and their tickets are erased in different batches.
func TestErasureOfMissedChatsMatchesPreview(t *testing.T) {
	d := newPatronDesk(t, desk.Level)
	for i := range 300 {
		patron := desk.PatronActor(fmt.Sprint("patron-", i))
		chat := d.do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "Hello?", Email: alicePatron, Node: "n0"}).Chat
		d.do(patron, &desk.LeaveChat{Chat: chat})
	}

	x := desk.Erase{Person: desk.Person{Email: alicePatron}}
	node := desk.NodeActor("n0")
	want, err := desk.Read(t.Context(), d, node, func(r desk.Reader) (desk.ErasureTally, error) {
		plan, err := r.PlanErasure(&x)
		return plan.Tally, err
	})
	if err != nil || want.Tickets != 300 {
		t.Fatalf("preview = %+v, %v, want a ticket for each chat", want, err)
	}

	d.erase(x)
	got, err := desk.Get(t.Context(), d, node, func(r desk.Reader) desk.ErasureTally { return r.Erasures(1)[0].Tally })
	if err != nil || got != want {
		t.Errorf("tally = %+v, %v, want %+v", got, err, want)
	}
}

func TestErasurePreviewCountsEachEmailOnce(t *testing.T) {
	s := newQueueStore(t)
	s.receiveWithFile(0, miaAddress, "", "thesis")
	s.receiveWithFile(0, miaAddress, "", "grades")
	s.do(node, sendDigest(s.digestsAfter(5 * time.Second)[0])) // it names both tickets

	got := s.erasePersonFully(desk.Person{Email: miaAddress}).Tally
	s.view(byAdmin, func(r desk.Reader) {
		if want := r.Erasures(1)[0].Tally; got != want || got.Mails != 1 {
			t.Errorf("preview = %+v, want one email and the tally %+v", got, want)
		}
	})
}
