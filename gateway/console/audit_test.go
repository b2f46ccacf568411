// SPDX-License-Identifier: Apache-2.0

package console_test

import (
	"context"
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/console"
)

// countingStore counts commands and their encoded size.
type countingStore struct {
	*desktest.Store
	commands, bytes, notes, noteBytes int
}

func (c *countingStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	size := len(desk.EncodeEnvelope(nil, desk.Envelope{Request: r, Stamp: c.Now()}))
	c.commands++
	c.bytes += size
	if _, ok := r.Command.(*desk.RecordAccess); ok {
		c.notes++
		c.noteBytes += size
	}
	return c.Store.Do(ctx, r)
}

// TestReadAuditOnBusyDay has colleagues look into every chat of a shift, and again and again: what
// the audit log costs stays a small part of what the chats cost.
func TestReadAuditOnBusyDay(t *testing.T) {
	s := &countingStore{Store: desktest.NewCurrentStore()}
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	if err := s.Connect("ana"); err != nil {
		t.Fatal(err)
	}

	c := console.New(s, s.Now, console.Options{})
	do := func(by desk.Actor, x desk.Command) desk.Result {
		t.Helper()
		r, err := s.Do(t.Context(), desk.Request{Actor: by, Command: x})
		if err != nil {
			t.Fatalf("command %s failed: %v", desk.CommandName(x), err)
		}
		return r
	}

	const chats, lines, looks = 100, 12, 5
	ana := desk.StaffActor("ana", "")
	for i := range chats {
		patron := desk.PatronActor(fmt.Sprint("patron-", i))
		n := do(patron, &desk.OpenChat{
			ID:         "1",
			Department: "reference",
			Question:   "Where do I find the atlas of rivers?",
			Node:       "n0",
		}).Chat

		do(ana, &desk.ClaimChat{Chat: n})
		for j := range lines {
			by := []desk.Actor{ana, patron}[j%2]
			seq := do(by, &desk.PostChatMessage{
				Chat: n,
				ID:   fmt.Sprint("line-", j),
				Kind: desk.TextMessage,
				Text: "It stands on the second floor, on the left.",
			}).Seq

			if j%2 == 0 {
				do(patron, &desk.MarkSeen{Chat: n, Seq: seq})
			}
		}

		do(ana, &desk.CloseChat{Chat: n, Tags: []string{"printing"}, Force: true})
		for range looks {
			if err := c.RecordRead(t.Context(), desk.StaffActor("lena", ""), desk.AuditChat, n); err != nil {
				t.Fatal(err)
			}
		}
	}

	t.Logf("%d of %d commands, %d of %d bytes", s.notes, s.commands, s.noteBytes, s.bytes)
	if s.notes != chats {
		t.Errorf("%d entries for %d chats", s.notes, chats)
	}
	if s.notes*20 > s.commands || s.noteBytes*20 > s.bytes {
		t.Errorf("the audit log takes more than a twentieth: %d of %d commands, %d of %d bytes", s.notes, s.commands, s.noteBytes, s.bytes)
	}
}
