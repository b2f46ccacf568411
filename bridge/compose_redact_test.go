// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/desk"
)

// interruptedStore calls interrupt before each command.
type interruptedStore struct {
	desk.Store
	interrupt func()
}

func (s interruptedStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	s.interrupt()
	return s.Store.Do(ctx, r)
}

func TestRedactionWhileComposing(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "I cannot sign in.")
	r.b.composePending(t.Context())

	// Redact after the first email is rendered but before it is committed. The second is in the same batch.
	entries := []uint64{r.answer(ticket, "Your password is quillwort."), r.answer(ticket, "Did the password quillwort work?")}
	r.b.store = interruptedStore{r.b.store, sync.OnceFunc(func() {
		r.desk.Staff("ana", &desk.RedactTicket{Ticket: ticket, Word: "quillwort"})
	})}
	r.b.composePending(t.Context())

	for _, entry := range entries {
		m, _ := r.parsed(ticket, entry)
		if strings.Contains(m.Text, "quillwort") || !strings.Contains(m.Text, "password") {
			t.Errorf("email of entry %d = %q, want the reply without the redacted word", entry, m.Text)
		}
	}
}
