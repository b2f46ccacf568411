// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/richtext"
)

// Keys of a ticket's documents.
const (
	aliasKey   = "alias"   // the numbers of its merged tickets and forwards
	partnerKey = "partner" // desk.Ticket.With
)

// thread is a ticket as its page shows it.
type thread struct {
	root     *desk.Ticket
	parts    []*desk.Ticket // root and the tickets merged into it; empty if root is not searchable
	forwards []*desk.Ticket
	entries  []*desk.TicketEntry

	obsolete []string // IDs of the documents that must not be in the index
}

// readThreadTickets is like readThread, without the entries.
func readThreadTickets(r desk.Reader, root *desk.Ticket) (*thread, error) {
	t := &thread{root: root}
	for _, part := range r.ThreadTickets(root) {
		urgent, err := isUrgent(r, part.Chat)
		if err != nil {
			return nil, err
		}
		if !urgent && !part.Erased() {
			t.parts = append(t.parts, part)
		}
		if part.Number != root.Number {
			t.obsolete = append(t.obsolete, ticketID(part.Number))
		}
	}
	if !hasTicket(t.parts, root.Number) {
		t.parts = nil
		t.obsolete = append(t.obsolete, ticketID(root.Number))
	}

	t.forwards = slices.DeleteFunc(r.Forwards(root), func(f *desk.Ticket) bool { return f.Erased() || !hasTicket(t.parts, f.Parent) })
	return t, nil
}

// readThread reads a thread, without the parts that are erased or belong to an urgent chat.
func readThread(r desk.Reader, root *desk.Ticket) (*thread, error) {
	t, err := readThreadTickets(r, root)
	if err != nil {
		return nil, err
	}

	for _, e := range r.WholeThread(root) {
		if !e.Withdrawn() && (hasTicket(t.parts, e.Ticket) || hasTicket(t.forwards, e.Ticket)) {
			t.entries = append(t.entries, e)
		} else {
			t.obsolete = append(t.obsolete, entryID(e.Seq))
		}
	}
	return t, nil
}

func hasTicket(tickets []*desk.Ticket, number uint64) bool {
	return slices.ContainsFunc(tickets, func(t *desk.Ticket) bool { return t.Number == number })
}

// numbers returns the ticket numbers that lead to the thread.
func (t *thread) numbers() (out []string) {
	for _, part := range slices.Concat(t.parts, t.forwards) {
		out = append(out, formatNumber(part.Number))
	}
	return out
}

// metadata returns what all documents of a thread share.
func (t *thread) metadata() Doc {
	d := Doc{
		Chat:  t.root.Number,
		Dept:  t.root.Department,
		Staff: []string{t.root.Assignee},
		Tags:  t.root.Tags,
		Is:    []string{"ticket", "open"},
		hint:  languageHint{locale: t.root.Locale},
	}

	if t.root.State == desk.TicketClosed {
		d.Is[1] = "closed"
	}
	if t.root.BySMS() {
		d.Is = append(d.Is, "sms")
	}
	if t.root.With != "" {
		d.keys = append(d.keys, keyTerm(partnerKey, t.root.With))
	}

	for _, number := range t.numbers() {
		if number != formatNumber(t.root.Number) {
			d.keys = append(d.keys, keyTerm(aliasKey, number))
		}
	}
	for _, part := range t.parts {
		d.Patron = slices.Concat(d.Patron, nameVariants(part.Name, part.Email), desk.PhoneSpellings(part.Phone))
		if part.Email != "" {
			d.Has = []string{"email"}
		}
	}
	return d
}

func (t *thread) entryDoc(e *desk.TicketEntry) Doc {
	d := t.metadata()
	d.ID = entryID(e.Seq)
	d.Kind = Entry
	d.Time = e.At.Std()
	d.Text = plainText(e)
	d.Role = string(e.From)
	if e.Kind == desk.EntryNote {
		d.Role = desk.FoundInNote
	}

	d.author = t.authorOf(e, d.Role)
	return d
}

func (t *thread) authorOf(e *desk.TicketEntry, role string) author {
	a := author{role: role, name: cmp.Or(e.Name, e.Email)}
	if e.From != desk.FromPatron { // otherwise staff only typed it in
		a.account = e.By
	}
	if hasTicket(t.forwards, e.Ticket) {
		a.role = desk.FoundInForward
	}

	for _, part := range t.parts {
		if part.Number == e.Ticket && e.From == desk.FromPatron {
			a.name = cmp.Or(a.name, part.Name, part.Address())
		}
	}
	return a
}

func plainText(e *desk.TicketEntry) string { return richtext.Text(e.Text, e.Formatted) }

// ticketDoc is like chatDoc for a thread.
func (t *thread) ticketDoc() Doc {
	d := t.metadata()
	d.ID = ticketID(t.root.Number)
	d.Kind = Ticket
	d.Time = t.root.Opened.Std()
	d.Title = t.root.Subject
	d.Bare = true
	d.People = slices.Concat(d.Patron, t.numbers())
	d.Text = joinTexts(t.entries, plainText)

	for _, e := range t.entries {
		if e.From == desk.FromPatron {
			d.hint.addPatronText(e.Text)
		}
	}
	return d
}
