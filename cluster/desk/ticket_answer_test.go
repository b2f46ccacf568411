// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"bytes"
	"errors"
	"testing"

	"refdesk/cluster/desk"
)

// A reply's idempotency key stores the hash of the command with its State filled in. Earlier releases
// record it that way, and refuse a retry that has no State.
func TestReplyIdempotencyKeyIncludesState(t *testing.T) {
	key := desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: "w", ID: "1"}
	var digests [2][]byte
	for i, state := range []desk.TicketState{"", desk.TicketPending} {
		s := newTestStore(t)
		n := s.ingest("p@patron.test", "reference")
		answer := func(state desk.TicketState) (desk.Result, error) {
			return s.Do(t.Context(), desk.Request{
				Actor:   ana,
				Key:     key,
				Command: &desk.ReplyTicket{Ticket: n, Text: "Yes", State: state},
			})
		}

		first, err := answer(state)
		if err != nil {
			t.Fatal(err)
		}

		first.Replayed = true
		if again, err := answer(desk.TicketPending); err != nil || again != first {
			t.Errorf("state %q, repeated with its state: %+v, %v; want %+v", state, again, err, first)
		}
		if _, err := answer(""); !errors.Is(err, &desk.Error{Code: desk.Conflict, Field: "key"}) {
			t.Errorf("state %q, repeated without one: %v, want a conflict", state, err)
		}
		digests[i] = s.Digest()
	}

	if !bytes.Equal(digests[0], digests[1]) {
		t.Error("the records differ by whether the command named its state")
	}
}
