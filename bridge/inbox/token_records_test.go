// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// flakyStore fails one View.
type flakyStore struct {
	desk.Store
	views, failing int
}

func (s *flakyStore) View(ctx context.Context, by desk.Actor, f func(desk.Reader) error) error {
	s.views++
	if s.views == s.failing {
		return &desk.Error{Code: desk.NoQuorum}
	}
	return s.Store.View(ctx, by, f)
}

func TestFailedTokenLookupRetriesEmail(t *testing.T) {
	r := newRig(t)
	ticket := r.take(patronEmail("1", "A question.")).Ticket
	tag := r.keys.BoundTo(r.desk.Tickets()[0].Opened).ReplyTag(ticket)
	followUp := patronEmail("2", "More.", "To: help+"+tag+"@desk.test", "Subject: Other")

	r.inbox.store = &flakyStore{Store: r.desk, failing: 2} // the first View reads the departments
	_, err := r.inbox.Receive(t.Context(), Envelope{Mailbox: "smtp"}, strings.NewReader(followUp))
	if !errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
		t.Errorf("got error %v, want the lookup's", err)
	}
	if got := r.take(followUp); got.Ticket != ticket || got.Replayed {
		t.Errorf("retry: got %+v, want a new entry in ticket %d", got, ticket)
	}
}

func TestListenerVerifiesBoundBounceAddress(t *testing.T) {
	r := newRig(t)
	ticket := r.take(patronEmail("1", "A question.")).Ticket
	r.desk.Admin(&desk.ComposeMail{
		Ticket: ticket, Entry: 2, MessageID: "<ack@desk.test>", Date: desk.TimeOf(r.desk.Now()), From: "help@desk.test", Body: []byte("Thanks."),
	})
	sent := r.desk.Mails(ticket)[0]

	assertReply := func(name string, id uint64, queued desk.Time, want string) {
		t.Helper()
		s := &session{l: NewListener(r.inbox, false), ctx: t.Context()}
		got := "250"
		if err := s.Rcpt(r.keys.BoundTo(queued).BounceAddress(id, "desk.test"), nil); err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}

	assertReply("bound", sent.ID, sent.QueuedAt, "250")
	assertReply("unbound", sent.ID, 0, "250")
	assertReply("another email with the same ID", sent.ID, sent.QueuedAt-1, "550")
	assertReply("an ID that was never used", sent.ID+1, sent.QueuedAt, "550")

	r.inbox.store = &flakyStore{Store: r.desk, failing: 2}
	assertReply("failed lookup", sent.ID, sent.QueuedAt, "451")

	r.desk.Admin(&desk.Erase{Ticket: ticket})
	r.desk.Admin(&desk.ContinueErasure{})
	if left := r.desk.Mails(ticket); len(left) > 0 {
		t.Fatalf("got %d emails after the erasure, want none", len(left))
	}
	assertReply("deleted email", sent.ID, sent.QueuedAt, "250")
}
