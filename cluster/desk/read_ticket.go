// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"sort"
)

// TicketFilter says which tickets to list. Zero fields don't restrict.
type TicketFilter struct {
	State      TicketState
	Open       bool // all states but closed
	Waiting    bool // TicketNew and TicketOpen: whoever has waited longest for the library comes first
	Department string
	Assignee   string
	Email      string // of who asked; newest number first, all states
	Unassigned bool
	Tag        string
	Until      Time    // in their state since then at the latest
	Held       bool    // with Open or Waiting: closed tickets too whose mail is held, see HeldMail
	Before     *Ticket // start after this ticket, the last of the previous page
	Limit      int     // 0 = 100
}

// maxTickets is the most that one list gives.
const maxTickets = 500

func (r Reader) handles(t *Ticket) bool {
	return Can(*r.who, ReadTicket, ticketObject(r.src, t))
}

// handlesAll returns handles for many tickets: it reads each department once.
func (r Reader) handlesAll() func(t *Ticket) bool {
	may := map[string]bool{} // by department; what isn't assigned to the actor and came from no chat is decided by that alone
	return func(t *Ticket) bool {
		if t.Chat != 0 || t.Assignee == r.who.ID || t.With != "" {
			return r.handles(t)
		}
		ok, known := may[t.Department]
		if !known {
			ok = r.handles(t)
			may[t.Department] = ok
		}
		return ok
	}
}

// Ticket returns one ticket. A number that was merged gives the ticket that it was merged into: compare Number.
func (r Reader) Ticket(number uint64) (*Ticket, error) {
	return r.shown(mergeRoot(r.src, number))
}

// shown returns a ticket that the actor may read.
func (r Reader) shown(t *Ticket) (*Ticket, error) {
	if t == nil || !r.handles(t) {
		return nil, refuseField(NotFound, "ticket")
	}
	return t, nil
}

// TicketOf returns the ticket that a chat became, NotFound if it has none.
func (r Reader) TicketOf(chat uint64) (*Ticket, error) {
	t := ticketOf(r.src, chat)
	if t != nil {
		t = mergeRoot(r.src, t.Number)
	}
	return r.shown(t)
}

// PendingTicket returns what waits for a chat's patron to give an address, NotFound if nothing does. Patrons may ask.
func (r Reader) PendingTicket(chat uint64) (*PendingTicket, error) {
	if _, lines, err := r.chat(chat); !lines {
		return nil, firstError(err, refuseField(NotFound, "pending"))
	}
	p, err := one[PendingTicket](r, key("").num(chat), "pending")
	if err == nil && r.who.Kind == PatronKind {
		p = &PendingTicket{Chat: p.Chat, At: p.At}
	}
	return p, err
}

func (f *TicketFilter) fits(t *Ticket) bool {
	list := t.List()
	return (f.State == "" || f.State == list) && (!f.Open || list == t.State && t.State != TicketClosed) &&
		(f.Department == "" || f.Department == t.Department) && (f.Assignee == "" || f.Assignee == t.Assignee) &&
		(!f.Unassigned || t.Assignee == "") && (f.Tag == "" || slices.Contains(t.Tags, f.Tag)) && (f.Until == 0 || t.Since() <= f.Until) &&
		(!f.Waiting || list == TicketNew || list == TicketOpen)
}

// lists returns the lists that may have such tickets.
func (f *TicketFilter) lists() []TicketState {
	switch {
	case f.State != "":
		return []TicketState{f.State}
	case f.Waiting:
		return []TicketState{TicketNew, TicketOpen}
	case f.Open:
		return []TicketState{TicketNew, TicketOpen, TicketPending}
	}
	return append(ticketStates(), ListPostponed, ListSpam)
}

// mostOfPatron is among how many of a patron's newest tickets AlsoOpen looks for open ones.
const mostOfPatron = 100

// AlsoOpen lists the other open tickets of a ticket's address that the actor may read, the newest first. They need not be of the same person:
// several may share an address, and anybody can have typed that of a ticket that isn't Verified.
func (r Reader) AlsoOpen(t *Ticket) []*Ticket {
	if t.Identity() == "" {
		return nil
	}
	found := r.Tickets(TicketFilter{Email: t.Email, Limit: mostOfPatron})
	return slices.DeleteFunc(found, func(o *Ticket) bool { return o.Number == t.Number || o.State == TicketClosed })
}

// AnsweredElsewhere reports whether the library has answered the address of a ticket in another one that the actor may read.
func (r Reader) AnsweredElsewhere(t *Ticket) bool {
	if t.Identity() == "" {
		return false
	}
	found := r.Tickets(TicketFilter{Email: t.Email, Limit: mostOfPatron})
	return slices.ContainsFunc(found, func(o *Ticket) bool { return o.Number != t.Number && o.AnsweredAt != 0 && o.Identity() == t.Identity() })
}

// Tickets lists tickets, the one whose state changed last first; with Waiting, last.
func (r Reader) Tickets(f TicketFilter) []*Ticket {
	l := r.tickets(f)
	if f.Limit <= 0 {
		f.Limit = 100
	}
	from := ""
	if f.Before != nil {
		from = l.place(f.Before)
	}
	l.whole = true
	out, _ := l.read(r.src, from, false, min(f.Limit, maxTickets))
	return out
}

// TicketPage lists a part of what Tickets does. The filter's own limit doesn't count, nor does its place if the request has one.
func (r Reader) TicketPage(f TicketFilter, p PageRequest) Page[*Ticket] {
	l := r.tickets(f)
	if p.From == "" && f.Before != nil {
		p.From = l.place(f.Before)
	}
	return l.part(r.src, p)
}

// tickets is the list of a filter's tickets.
func (r Reader) tickets(f TicketFilter) *listing[Ticket, *Ticket] {
	handles := r.handlesAll()
	l := &listing[Ticket, *Ticket]{
		place: (*Ticket).place,
		size:  16,
		keep:  func(t *Ticket) bool { return f.fits(t) && handles(t) },
	}
	add := func(x Index, k key) {
		run := Range{Index: x, Prefix: string(k), Desc: !f.Waiting}
		if f.Until != 0 && run.Desc { // the list begins there
			run.After = string(k.num(uint64(f.Until) + 1).num(0))
		}
		l.runs = append(l.runs, run)
	}
	if f.Email != "" {
		l.place, l.size = func(t *Ticket) string { return string(key("").num(t.Number)) }, 8
		add(byEmail, key("").word(lower(f.Email)))
		return l
	}
	var departments []*Department
	if f.Assignee == "" {
		departments = r.oneOrAll(f.Department)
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
		l.more = r.closedHeld()
		f.Open, f.Waiting = false, false // for these; the runs have no other closed ones
	}
	return l
}

// TicketItself returns the ticket with a number, whatever it was merged into: its mails are written from it. Whoever may read that one may read it.
func (r Reader) TicketItself(number uint64) (*Ticket, error) {
	t := load[Ticket](r.src, ticketKey(number))
	if t != nil && t.Merged != 0 {
		if _, err := r.Ticket(number); err == nil {
			return t, nil
		}
	}
	return r.shown(t)
}

// Entry returns one entry of a ticket, which need not be the one that its number leads to now.
func (r Reader) Entry(ticket, n uint64) (*TicketEntry, error) {
	if _, err := r.TicketItself(ticket); err != nil {
		return nil, err
	}
	e, err := one[TicketEntry](r, entryKey(ticket, n), "entry")
	if err != nil {
		return nil, err
	}
	withText(r.src, []*TicketEntry{e})
	return e, nil
}

// Thread lists what was said in a ticket and in those that were merged into it, the newest entry first.
func (r Reader) Thread(t *Ticket, p PageRequest) Page[*TicketEntry] {
	l := &listing[TicketEntry, *TicketEntry]{
		place: func(e *TicketEntry) string { return string(key("").num(e.Seq)) },
		size:  8,
		after: r.entryAt,
	}
	for _, n := range threadParts(r.src, t) {
		if o, err := r.Ticket(n); err == nil && o.Number == t.Number {
			l.runs = append(l.runs, Range{Prefix: string(ticketKey(n)), Desc: true})
		}
	}
	found := l.part(r.src, p)
	withText(r.src, found.Rows)
	return found
}

// entryAt finds the place of a seq among a ticket's entries, whose seqs rise with their numbers.
func (r Reader) entryAt(run Range, place string) string {
	var most uint64
	if end := scanFirst[TicketEntry](r.src, Range{Prefix: run.Prefix, Desc: true}); end != nil {
		most = end.N
	}
	n := sort.Search(int(most), func(i int) bool { // the entries before number n+1 are older than the place
		e := scanFirst[TicketEntry](r.src, Range{Prefix: run.Prefix, After: string(key(run.Prefix).num(uint64(i)))})
		return e == nil || string(key("").num(e.Seq)) >= place
	})
	if run.Desc {
		n++
	}
	return string(key(run.Prefix).num(uint64(n)))
}

// Entries returns the entries of a ticket after a number, at most limit (0 = all). Those of merged tickets stay there.
func (r Reader) Entries(ticket, after uint64, limit int) ([]*TicketEntry, error) {
	if _, err := r.TicketItself(ticket); err != nil {
		return nil, err
	}
	found := scan[TicketEntry](r.src, Range{Prefix: string(ticketKey(ticket)), After: string(entryKey(ticket, after)), Limit: limit})
	return withText(r.src, found), nil
}

// Draft returns what the actor has written in a ticket and not sent, NotFound if there is nothing.
func (r Reader) Draft(ticket uint64) (*Draft, error) {
	if r.who.Kind != StaffKind {
		return nil, refuseField(NotFound, "draft")
	}
	t, err := r.Ticket(ticket)
	if err != nil {
		return nil, err
	}
	d, err := one[Draft](r, draftKey(r.who.ID, t.Number), "draft")
	if err == nil && d.empty() {
		return nil, refuseField(NotFound, "draft")
	}
	return d, err
}

// Drafts lists the actor's drafts by the numbers of their tickets, at most limit (0 = all).
func (r Reader) Drafts(limit int) (out []*Draft) {
	if r.who.Kind != StaffKind {
		return nil
	}
	for d := range each[Draft](r.src, Range{Prefix: string(staffKey(r.who.ID))}) {
		if d.empty() {
			continue
		}
		if out = append(out, d); len(out) == limit {
			break
		}
	}
	return out
}
