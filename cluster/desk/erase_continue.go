// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// erasing holds the remaining work of an erasure. It is the only record that identifies the person,
// and is deleted when the erasure finishes.
type erasing struct {
	ID     uint64
	Person Person
	Queue  []uint64 // chats and tickets to erase; the first is in progress
	Begun  bool     // Queue[0] has been started
	After  uint64   // the last erased message or entry of Queue[0]
	Table  uint64   // index of the current table search
	From   string   // cursor of that search: the last key visited

	// These are set for an erasure by number.
	Tickets  []uint64 `since:"17"` // see Erase.ownTickets
	Contacts []Person `since:"17"` // see contactsOf
}

// patron returns the patron who is being erased. An erasure by number that began below level 17 has none.
func (w *erasing) patron() patron {
	if w.Person != (Person{}) {
		return w.Person.patron()
	}

	p := patron{tickets: w.Tickets}
	for _, c := range w.Contacts {
		p.contacts = append(p.contacts, Person{Email: c.Email, Phone: c.Phone}) // another patron may have the same name
	}
	return p
}

func (w *erasing) table() Table { return "erasing" }
func (w *erasing) key() key     { return erasureKey(w.ID) }

// ContinueErasure runs the next batch of the oldest unfinished erasure. The leader proposes it as long
// as the result's Value is "more". Progress is replicated, so a new leader can resume.
type ContinueErasure struct{}

func (*ContinueErasure) apply(s *state) (Result, error) {
	pending := find[erasing](s, Range{Limit: 2})
	if len(pending) == 0 {
		return Result{}, nil
	}

	r := &eraser{state: s, work: pending[0], erasure: get[Erasure](s, erasureKey(pending[0].ID)), budget: batchRecords}
	if r.erasure == nil {
		remove(s, r.work)
		return Result{}, nil
	}

	more := true
	for more && r.budget > 0 && s.tx.Err() == nil {
		more = r.next()
	}
	s.markRedactedImports()
	s.removeOrphanedPictures(r.answers)

	if more {
		put(s, r.work)
		put(s, r.erasure)
	} else {
		remove(s, r.work)
		s.finishErasure(r.erasure)
	}

	result := Result{Seq: s.meta.Seq}
	if more || len(pending) > 1 {
		result.Value = ResultMore
	}
	return result, nil
}

// IsErasing reports whether an erasure is in progress.
func IsErasing(src ReadTx) bool { return scanFirst[erasing](src, Range{}) != nil }

// personErasedSince reports whether the erasure of a person has begun at or after a time.
func personErasedSince(src ReadTx, at Time) bool {
	for e := range each[Erasure](src, Range{Desc: true}) {
		if e.At < at || e.Kind == ErasePerson {
			return e.At >= at
		}
	}
	return false
}

// finishErasure marks an erasure as done in the records. The nodes still have to clear their disks.
func (s *state) finishErasure(e *Erasure) {
	e.Done = s.now
	e.Flagged = flaggedHosts(s.tx, e.Flagged)
	e.Nodes = nil
	for _, id := range nodeIDs(s.tx) {
		e.Nodes = append(e.Nodes, ErasedNode{ID: id})
	}
	put(s, e)
	s.audit(AuditEntry{By: e.By, What: string(ErasureDone), Of: string(e.Kind), Ref: e.ID, Count: e.Tally.Records()})
	s.emit(Event{Kind: ErasureDone, Ref: e.ID})
}

// eraser runs one batch of an erasure.
type eraser struct {
	*state
	work    *erasing
	erasure *Erasure
	person  Person // what is being searched for, escaped as in the table
	budget  int    // remaining budget of this batch, in records

	answers []string // of the old FAQ text and the proposals that this batch has removed
}

// next takes the next step and reports whether there may be more. It erases the queue first and
// then searches the tables page by page.
func (r *eraser) next() bool {
	if len(r.work.Queue) == 0 {
		return r.searchPage()
	}

	number := r.work.Queue[0]
	done := true
	if chat := get[Chat](r.state, chatKey(number)); chat != nil {
		done = r.eraseChat(chat)
	} else if t := get[Ticket](r.state, ticketKey(number)); t != nil {
		done = r.eraseTicket(t)
	}

	if done {
		r.work.Queue = r.work.Queue[1:]
		r.work.Begun = false
		r.work.After = 0
	}
	return true
}

// enqueue adds a chat or ticket to the queue, unless it is already there.
func (r *eraser) enqueue(number uint64) {
	if !slices.Contains(r.work.Queue, number) {
		r.work.Queue = append(r.work.Queue, number)
	}
}

// ConfirmErasure records that a node has purged its disk for all erasures up to and including
// Erasure.
type ConfirmErasure struct {
	Node    string
	Erasure uint64
}

func (x *ConfirmErasure) apply(s *state) (Result, error) {
	var result Result
	for _, e := range find[Erasure](s, Range{}) {
		if e.ID > x.Erasure || !e.PendingOn(x.Node) {
			continue
		}
		i := slices.IndexFunc(e.Nodes, func(n ErasedNode) bool { return n.ID == x.Node })
		e.Nodes[i].At = s.now
		put(s, e)
		result = s.emit(Event{Kind: ErasureConfirmed, Ref: e.ID, Node: x.Node})
	}

	return result, nil
}

// PendingErasure returns the newest erasure for which a node still has to clear its disk; 0 if
// there is none, or if original emails cannot be deleted yet because they await SaveAttachments.
func PendingErasure(src ReadTx, node string) (newest uint64) {
	if scanFirst[discardedMail](src, Range{}) != nil {
		return 0
	}

	for e := range each[Erasure](src, Range{}) {
		if e.PendingOn(node) {
			newest = e.ID
		}
	}
	return newest
}
