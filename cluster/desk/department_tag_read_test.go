// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

// departmentCounter counts how often a department is loaded.
type departmentCounter struct {
	desk.ReadTx
	loads int
}

func (c *departmentCounter) Get(t desk.Table, key string) ([]byte, bool) {
	if t == "department" {
		c.loads++
	}
	return c.ReadTx.Get(t, key)
}

// countDepartmentLoads returns how often read loads a department for lena.
func (s *testStore) countDepartmentLoads(read func(desk.Reader)) int {
	s.t.Helper()
	counter := &departmentCounter{}
	err := s.Read(func(src desk.ReadTx) error {
		counter.ReadTx = src
		return desk.View(counter, lena, func(r desk.Reader) error { read(r); return nil })
	})
	if err != nil {
		s.t.Fatal(err)
	}
	return counter.loads
}

func TestRenamedTagsAddNoLoadPerRow(t *testing.T) {
	const rows = 5
	s := newTestStore(t)
	if err := s.Connect("ana"); err != nil {
		t.Fatal(err)
	}

	var chats, tickets []uint64
	for i := range rows {
		chats = append(chats, s.openPatronChat(desk.PatronActor(fmt.Sprint("p", i)), ""))
		tickets = append(tickets, s.ingest(fmt.Sprintf("p%d@example.org", i), "reference"))
	}

	var tags []string
	list := func(r desk.Reader) {
		tags = nil
		for _, chat := range r.Chats(desk.ChatFilter{State: desk.Waiting}) {
			tags = append(tags, chat.Tags...)
		}
		for _, ticket := range r.Tickets(desk.TicketFilter{Open: true, Limit: rows}) {
			tags = append(tags, ticket.Tags...)
		}
	}
	untagged := s.countDepartmentLoads(list)

	for i := range rows {
		s.do(lena, &desk.TagChat{Chat: chats[i], Tags: []string{"renewals"}})
		s.do(lena, &desk.TagTicket{Ticket: tickets[i], Tags: []string{"renewals"}})
	}
	s.do(lena, &desk.RenameTag{Department: "reference", Was: "renewals", Now: "loans"})

	if got, want := s.countDepartmentLoads(list), untagged+1; got > want {
		t.Errorf("department loads: got %d, want at most %d", got, want)
	}
	if want := slices.Repeat([]string{"loans"}, 2*rows); !slices.Equal(tags, want) {
		t.Errorf("tags: got %q, want %q", tags, want)
	}
}

// An export reads a ticket again for each of its entries, so an extra load adds up.
func TestTagsAddNoLoadToReadingATicket(t *testing.T) {
	s := newTestStore(t)
	ticket := s.ingest("p@example.org", "reference")

	var tags []string
	read := func(r desk.Reader) { tags = must1(r.Ticket(ticket)).Tags }
	untagged := s.countDepartmentLoads(read)

	s.do(lena, &desk.TagTicket{Ticket: ticket, Tags: []string{"renewals"}})
	s.do(lena, &desk.RenameTag{Department: "reference", Was: "renewals", Now: "loans"})

	if got := s.countDepartmentLoads(read); got > untagged {
		t.Errorf("department loads: got %d, want at most %d", got, untagged)
	}
	if want := []string{"loans"}; !slices.Equal(tags, want) {
		t.Errorf("tags: got %q, want %q", tags, want)
	}
}

func TestReadingRenamedTagsKeepsStoredNames(t *testing.T) {
	s := newTestStore(t)
	if err := s.Connect("ana"); err != nil {
		t.Fatal(err)
	}

	patron := desk.PatronActor("p")
	chat := s.openPatronChat(patron, "")
	s.do(lena, &desk.TagChat{Chat: chat, Tags: []string{"renewals", "printing"}})
	s.do(lena, &desk.RenameTag{Department: "reference", Was: "renewals", Now: "printing"})
	before := s.Digest()

	for _, read := range []struct {
		actor desk.Actor
		want  []string
	}{
		{lena, []string{"printing"}},
		{patron, []string{"printing"}},
		{node, []string{"renewals", "printing"}}, // from the cache that the others have filled
	} {
		s.view(read.actor, func(r desk.Reader) {
			if got := must1(r.Chat(chat)).Tags; !slices.Equal(got, read.want) {
				t.Errorf("%s: got %q, want %q", read.actor.ID, got, read.want)
			}
		})
	}

	if !bytes.Equal(s.Digest(), before) {
		t.Error("reading changed the store")
	}
}
