// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"sort"
)

// TicketFilter selects tickets. Zero fields match everything.
type TicketFilter struct {
	State      TicketState
	Open       bool // all states but closed
	Waiting    bool // TicketNew and TicketOpen, longest waiting first
	Department string
	Assignee   string
	Email      string // requester's address; lists all states, highest number first
	Unassigned bool
	Missed     bool    // see Ticket.UnansweredMissedChat
	Tag        string  // case is ignored
	Until      Time    // only tickets that entered their state at or before this time
	Held       bool    // with Open or Waiting: include closed tickets with held mail (see HeldMail)
	Checks     bool    // with Waiting: include the tickets on ListAnswerCheck
	Before     *Ticket // start after this ticket, the last of the previous page
	Limit      int     // 0 = 100
}

// maxTickets caps TicketFilter.Limit.
const maxTickets = 500

func (r Reader) canReadTicket(t *Ticket) bool {
	ok, _ := r.ticketAccess(t)
	return ok
}

// ticketAccess is like canReadTicket, but also returns the ticket's department if the check loaded it.
func (r Reader) ticketAccess(t *Ticket) (bool, *Department) {
	if r.who.Kind == APIKeyKind {
		return r.who.apiKey.readsTicket(r.src, t), nil
	}

	o, d := ticketObjectAndDepartment(r.src, t)
	return Can(*r.who, ReadTicket, o), d
}

// cachedTicketAccess returns a function that checks read access to tickets, caching results by department.
func (r Reader) cachedTicketAccess() func(t *Ticket) bool {
	// The department alone decides, unless the ticket is the actor's, came from a chat or is with a
	// partner.
	allowed := map[string]bool{}
	return func(t *Ticket) bool {
		if t.Chat != 0 || t.Assignee == r.who.ID || t.With != "" {
			return r.canReadTicket(t)
		}

		ok, known := allowed[t.Department]
		if !known {
			ok = r.canReadTicket(t)
			allowed[t.Department] = ok
		}
		return ok
	}
}

// Ticket returns a ticket. It follows merges, so the result's Number may differ from number.
func (r Reader) Ticket(number uint64) (*Ticket, error) {
	return r.readableTicket(mergeRoot(r.src, number))
}

// readableTicket returns t, or NotFound if it is nil or the actor may not read it.
func (r Reader) readableTicket(t *Ticket) (*Ticket, error) {
	if t == nil {
		return nil, refuseField(NotFound, FieldTicket)
	}

	ok, d := r.ticketAccess(t)
	if !ok {
		return nil, refuseField(NotFound, FieldTicket)
	}

	t.showHostState(r.src)
	r.showCurrentTags(t.Department, d, &t.Tags)
	return t, nil
}

// TicketOf returns the ticket that a chat became, NotFound if it has none.
func (r Reader) TicketOf(chat uint64) (*Ticket, error) {
	t := ticketOf(r.src, chat)
	if t != nil {
		t = mergeRoot(r.src, t.Number)
	}
	return r.readableTicket(t)
}

// PendingTicket returns the ticket request that is waiting for a chat's patron to give an email
// address, or NotFound. Patrons get only Chat and At, and only until it lapses.
func (r Reader) PendingTicket(chat uint64) (*PendingTicket, error) {
	if _, readsMessages, err := r.chat(chat); !readsMessages {
		return nil, firstError(err, refuseField(NotFound, "pending"))
	}
	p, err := readOne[PendingTicket](r, key("").num(chat), "pending")
	if err == nil && r.who.Kind == PatronKind {
		if p.Lapsed {
			return nil, refuseField(NotFound, "pending")
		}
		p = &PendingTicket{Chat: p.Chat, At: p.At}
	}
	return p, err
}

// Matches reports whether a ticket of department d passes the filter. If d is nil, earlier names of
// tags do not match. It ignores Email, Held, Before and Limit.
func (f *TicketFilter) Matches(d *Department, t *Ticket) bool {
	list := t.List()
	return (f.State == "" || f.State == list || (f.State == ListAnswerCheck && t.AsksIfAnswered())) &&
		(!f.Open || (list == t.State && t.State != TicketClosed)) &&
		(f.Department == "" || f.Department == t.Department) &&
		(f.Assignee == "" || f.Assignee == t.Assignee) &&
		(!f.Unassigned || t.Assignee == "") &&
		(!f.Missed || t.UnansweredMissedChat()) &&
		(f.Tag == "" || d.MatchesTag(t.Tags, f.Tag)) &&
		(f.Until == 0 || t.Since() <= f.Until) &&
		(!f.Waiting || list == TicketNew || list == TicketOpen || (f.Checks && t.AsksIfAnswered()))
}

// lists returns the ticket lists that can contain matches.
func (f *TicketFilter) lists() []TicketState {
	switch {
	case f.State != "":
		return []TicketState{f.State}
	case f.Waiting && f.Checks:
		return []TicketState{TicketNew, TicketOpen, ListAnswerCheck}
	case f.Waiting:
		return []TicketState{TicketNew, TicketOpen}
	case f.Open:
		return []TicketState{TicketNew, TicketOpen, TicketPending}
	}
	return append(ticketStates(), ListSnoozed, ListSpam)
}

// patronTicketScanLimit is how many of a patron's newest tickets OtherOpenTickets and AnsweredElsewhere
// examine.
const patronTicketScanLimit = 100

// OtherOpenTickets lists the other readable open tickets with t's email address, newest first. They may
// belong to different people: addresses can be shared, and anyone can have typed the address of a
// ticket that isn't Verified.
func (r Reader) OtherOpenTickets(t *Ticket) []*Ticket {
	if t.Identity() == "" {
		return nil
	}
	found := r.Tickets(TicketFilter{Email: t.Address(), Limit: patronTicketScanLimit})
	return slices.DeleteFunc(found, func(o *Ticket) bool { return o.Number == t.Number || o.State == TicketClosed })
}

// AnsweredElsewhere reports whether staff have answered t's email address in another ticket that
// the actor may read.
func (r Reader) AnsweredElsewhere(t *Ticket) bool {
	if t.Identity() == "" {
		return false
	}
	found := r.Tickets(TicketFilter{Email: t.Address(), Limit: patronTicketScanLimit})
	return slices.ContainsFunc(found, func(o *Ticket) bool {
		return o.Number != t.Number && o.AnsweredAt != 0 && o.Identity() == t.Identity()
	})
}

// Tickets lists tickets, most recent state change first. With f.Waiting the order is reversed.
func (r Reader) Tickets(f TicketFilter) []*Ticket {
	l := ticketListing(r, f)
	if f.Limit <= 0 {
		f.Limit = 100
	}

	from := ""
	if f.Before != nil {
		from = l.sortKey(f.Before)
	}

	l.noSkipLimit = true
	out, _ := l.read(r.src, from, false, min(f.Limit, maxTickets))
	return out
}

// TicketPage is the paginated form of Tickets. It ignores f.Limit, and uses f.Before only if p.From
// is empty.
func (r Reader) TicketPage(f TicketFilter, p PageRequest) Page[*Ticket] {
	l := ticketListing(r, f)
	if p.From == "" && f.Before != nil {
		p.From = l.sortKey(f.Before)
	}
	return l.page(r.src, p)
}

// ticketListing builds the listing for a filter.
func ticketListing(r Reader, f TicketFilter) *listing[Ticket, *Ticket] {
	handles := r.cachedTicketAccess()
	cache := newDepartmentCache(r.src)
	l := &listing[Ticket, *Ticket]{
		sortKey: (*Ticket).sortKey,
		keySize: 16,
		keep: func(t *Ticket) bool {
			var d *Department // only tags depend on it
			if len(t.Tags) > 0 {
				d = cache.get(t.Department)
			}

			if !f.Matches(d, t) || !handles(t) {
				return false
			}

			r.showCurrentTags(t.Department, d, &t.Tags)
			return true
		},
	}

	add := func(x Index, k key) {
		run := Range{Index: x, Prefix: string(k), Desc: !f.Waiting}
		if f.Until != 0 && run.Desc { // seek to Until
			run.After = string(k.num(uint64(f.Until) + 1).num(0))
		}
		l.ranges = append(l.ranges, run)
	}

	if f.Email != "" {
		l.sortKey = func(t *Ticket) string { return string(key("").num(t.Number)) }
		l.keySize = 8
		add(byEmail, key("").word(lower(f.Email)))
		return l
	}

	var departments []*Department
	if f.Assignee == "" {
		departments = r.selectDepartments(f.Department)
	}

	for _, list := range f.lists() {
		if f.Assignee != "" {
			add(byAssignee, key("").word(f.Assignee).word(string(list)))
		}
		for _, d := range departments {
			add(byTurn, key("").word(string(list)).word(d.ID))
		}
	}

	if f.Held && (f.Open || f.Waiting) {
		l.extra = r.closedWithHeldMail()

		// Let these closed tickets pass the filter. The ranges contain no other closed ones.
		f.Open = false
		f.Waiting = false
	}
	return l
}

// UnmergedTicket returns a ticket without following merges, as needed to compose its emails. Access
// to the merge target grants access to it.
func (r Reader) UnmergedTicket(number uint64) (*Ticket, error) {
	t := load[Ticket](r.src, ticketKey(number))
	if t != nil && t.Merged != 0 {
		if _, err := r.Ticket(number); err == nil {
			return t, nil
		}
	}
	return r.readableTicket(t)
}

// Entry returns entry n of a ticket. It does not follow merges.
func (r Reader) Entry(ticket, n uint64) (*TicketEntry, error) {
	if _, err := r.UnmergedTicket(ticket); err != nil {
		return nil, err
	}

	e, err := readOne[TicketEntry](r, entryKey(ticket, n), FieldEntry)
	if err != nil {
		return nil, err
	}

	withText(r.src, []*TicketEntry{e})
	return e, nil
}

// Thread returns a page of the entries of a ticket and those merged into it, newest first.
func (r Reader) Thread(t *Ticket, p PageRequest) Page[*TicketEntry] {
	l := &listing[TicketEntry, *TicketEntry]{
		sortKey: func(e *TicketEntry) string { return string(key("").num(e.Seq)) },
		keySize: 8,
		after:   r.seekEntry,
	}

	for _, n := range threadParts(r.src, t) {
		if o, err := r.Ticket(n); err == nil && o.Number == t.Number {
			l.ranges = append(l.ranges, Range{Prefix: string(ticketKey(n)), Desc: true})
		}
	}

	found := l.page(r.src, p)
	withText(r.src, found.Rows)
	if t.BySMS() {
		sortTexts(found.Rows)
	}
	return found
}

// seekEntry returns Range.After for resuming a ticket's entries at a sort key, which is an encoded
// Seq. Seq ascends with the entry number, so it uses binary search.
func (r Reader) seekEntry(run Range, sortKey string) string {
	var count uint64
	if end := scanFirst[TicketEntry](r.src, Range{Prefix: run.Prefix, Desc: true}); end != nil {
		count = end.N
	}

	n := sort.Search(int(count), func(i int) bool { // entries 1 to n are older than the sort key
		e := scanFirst[TicketEntry](r.src, Range{Prefix: run.Prefix, After: string(key(run.Prefix).num(uint64(i)))})
		return e == nil || string(key("").num(e.Seq)) >= sortKey
	})

	if run.Desc {
		n++
	}
	return string(key(run.Prefix).num(uint64(n)))
}

// Entries returns up to limit entries (0 = all) of a ticket, after entry number after. It does not
// include entries of merged tickets.
func (r Reader) Entries(ticket, after uint64, limit int) ([]*TicketEntry, error) {
	if _, err := r.UnmergedTicket(ticket); err != nil {
		return nil, err
	}

	found := scan[TicketEntry](r.src, Range{
		Prefix: string(ticketKey(ticket)),
		After:  string(entryKey(ticket, after)),
		Limit:  limit,
	})
	return withText(r.src, found), nil
}

// WholeThread returns the entries of a ticket and of those merged into it, oldest first, with the
// messages of their forwards as notes. Exports and the search index share this view.
func (r Reader) WholeThread(t *Ticket) []*TicketEntry {
	var entries []*TicketEntry
	for part, more := (PageRequest{Limit: 200}), true; more; more = part.From != "" {
		found := r.Thread(t, part)
		entries = append(entries, found.Rows...)
		part.From = found.After
	}

	slices.Reverse(entries)
	return r.WithForwardNotes(entries)
}

// ThreadTickets returns t and the tickets that were merged into it, by number.
func (r Reader) ThreadTickets(t *Ticket) (parts []*Ticket) {
	for _, number := range threadParts(r.src, t) {
		if part, err := r.UnmergedTicket(number); err == nil {
			parts = append(parts, part)
		}
	}
	return parts
}

// Withdrawn reports whether e is a reply that staff unsent. Its text is never shown or indexed.
func (e *TicketEntry) Withdrawn() bool {
	return e.Mail == OutUndone && e.Purpose == MailAnswer && e.Ref == 0
}
