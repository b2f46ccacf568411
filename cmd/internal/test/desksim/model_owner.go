// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// owners decides whose each message is, by the rules in the privacy manual. It reads the addresses that
// a ticket's page shows, and uses none of the desk's code for export or erasure.
type owners struct {
	s          *simulation
	everMerged map[uint64][]uint64    // by ticket: those that merges have ever connected, including itself
	afterMerge map[desk.EntryRef]bool // its ticket had been merged before

	// The tickets of the thread in which staff wrote something.
	notes    map[string][]uint64 // by marker, which stays the same if the note moves
	forwards map[uint64][]uint64
}

func newOwners(s *simulation) *owners {
	return &owners{
		s:          s,
		everMerged: map[uint64][]uint64{},
		afterMerge: map[desk.EntryRef]bool{},
		notes:      map[string][]uint64{},
		forwards:   map[uint64][]uint64{},
	}
}

func (m *owners) update(o outcome) {
	switch x := o.Command.(type) {
	case *desk.MergeTickets:
		m.connect(m.s.threadTickets(x.Into))
	case *desk.ForwardTicket:
		if m.forwards[o.reply.Ticket] == nil {
			m.forwards[o.reply.Ticket] = m.s.threadTickets(x.Ticket)
		}
	}

	for before, e := range written[desk.TicketEntry](o) {
		if before.N != 0 {
			continue
		}

		m.afterMerge[entryRef(e.Ticket, e.N)] = m.everMerged[e.Ticket] != nil
		if e.Kind == desk.EntryNote && m.writtenIn(e) == nil {
			for _, marker := range m.s.markersOf(e) {
				m.notes[marker] = m.s.threadTickets(e.Ticket)
			}
		}
	}
}

func (m *owners) connect(thread []uint64) {
	all := slices.Clone(thread)
	for _, number := range thread {
		all = append(all, m.everMerged[number]...)
	}

	slices.Sort(all)
	all = slices.Compact(all)
	for _, number := range all {
		m.everMerged[number] = all
	}
}

// threadTickets returns the numbers of the tickets that share a page with a ticket or forward.
func (s *simulation) threadTickets(number uint64) (numbers []uint64) {
	root := s.thread(number)
	for _, t := range matching(s, func(t *desk.Ticket) bool { return t == root || (t.Merged != 0 && s.thread(t.Number) == root) }) {
		numbers = append(numbers, t.Number)
	}
	return numbers
}

// writtenIn returns the thread in which a note was written or a message's forward was started. It is nil
// for other messages.
func (m *owners) writtenIn(e *desk.TicketEntry) []uint64 {
	if m.s.storedTicket(e.Ticket).Parent != 0 {
		return m.forwards[e.Ticket]
	}
	if e.Kind == desk.EntryNote {
		return m.notes[cmp.Or(m.s.markersOf(e)...)]
	}
	return nil
}

func (m *owners) patronOf(ticket uint64) string {
	t := m.s.storedTicket(ticket)
	return cmp.Or(t.Email, m.s.storedChat(t.Chat).Email)
}

func (m *owners) ownsChat(email string, chat uint64) bool {
	given := m.s.storedChat(chat).Email
	t := m.s.ticketOfChat(chat)
	if given == email || t.Email != email {
		return given == email
	}

	// The ticket leads to its chat only if its thread shows that it began as this person's.
	var former []string
	changedInChat := false
	for _, e := range matching(m.s, func(e *desk.TicketEntry) bool { return e.Ticket == t.Number }) {
		changedInChat = changedInChat || e.What == desk.RequesterKept
		if old, _, _ := strings.Cut(e.Text, " → "); e.What == desk.RequesterChanged && old != "–" {
			former = append(former, old)
		}
	}
	began := (len(former) == 0 || former[0] == email) && (given == "" || changedInChat)
	return began || m.s.storedChat(chat).Erased()
}

// verdict is what a person's export and erasure must do with a message.
type verdict struct {
	exported bool
	erased   bool
	joint    bool // it is listed for review
}

func (m *owners) verdict(email string, e *desk.TicketEntry) verdict {
	home := m.s.storedTicket(cmp.Or(m.s.storedTicket(e.Ticket).Parent, e.Ticket))
	isTheirs := func(ticket uint64) bool { return m.patronOf(ticket) == email }
	others := func(tickets []uint64) []uint64 { return slices.DeleteFunc(slices.Clone(tickets), isTheirs) }

	thread := m.writtenIn(e)
	with := correspondents(e)
	arrived := e.Mail != desk.OutUndone && e.Mail != desk.OutFailed

	switch {
	case e.Email == email, arrived && slices.Equal(with, []string{email}):
		return verdict{exported: true, erased: true}
	case slices.ContainsFunc(thread, isTheirs) && len(others(thread)) > 0:
		remains := slices.ContainsFunc(others(thread), func(n uint64) bool { return !m.s.storedTicket(n).Masked() })
		restricted := m.s.storedChat(home.Chat).Unrated // it was urgent
		return verdict{joint: true, erased: isTheirs(home.Number) && (!remains || restricted)}
	case !isTheirs(home.Number):
		return verdict{}
	case !m.afterMerge[entryRef(e.Ticket, e.N)], len(others(m.everMerged[home.Number])) == 0, len(with) == 0:
		return verdict{exported: true, erased: true}
	}

	// After a merge, another patron keeps what they wrote or received. A third party's message goes with the
	// ticket, but is not exported, because it may be about the other patron.
	tookPart := func(n uint64) bool { return hasAddress(with, m.s.storedTicket(n).Email) }
	return verdict{exported: hasAddress(with, email), erased: !slices.ContainsFunc(others(m.everMerged[home.Number]), tookPart)}
}

// correspondents returns the people outside the desk who wrote a message, or to whom staff wrote it.
func correspondents(e *desk.TicketEntry) []string {
	switch {
	case e.From == desk.FromPatron && e.Email != "":
		return []string{e.Email}
	case e.From != desk.FromStaff, e.Kind == desk.EntryNote, e.Held != desk.NotHeld:
		return nil
	case e.Kind == desk.EntryMailIn: // from a colleague's mail client
		return e.Cc
	}
	return e.Recipients
}
