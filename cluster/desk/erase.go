// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strconv"
)

// ErasureKind is the type of an erasure's target.
type ErasureKind string

// The kinds of erasure.
const (
	EraseChat   ErasureKind = "chat"
	EraseTicket ErasureKind = "ticket"
	ErasePerson ErasureKind = "person"
)

// ErasureTally counts what an erasure removes.
type ErasureTally struct {
	Chats, Messages  uint64
	Tickets, Entries uint64
	Mails            uint64 // outgoing emails
	Delivered        uint64 // those of Mails that a remote server has already accepted
	Files            uint64 // files sent in chats, and original emails with their attachments
	Mentions         uint64 // other people's records that mentioned the person

	EmailRules uint64 `since:"18"` // those that named the person's address
}

// Records returns how many records lose their content.
func (t ErasureTally) Records() uint64 {
	return t.Chats + t.Messages + t.Tickets + t.Entries + t.Mails + t.Mentions + t.EmailRules
}

// Erasure is the permanent record of an erasure. It never identifies the patron.
type Erasure struct {
	ID     uint64
	Kind   ErasureKind
	Number uint64 // of the chat or the ticket
	By     string `departure:"history"` // account; "" = an admin using the CLI
	At     Time
	Done   Time // when the last record was erased; 0 = in progress
	Tally  ErasureTally
	Staff  []string     `departure:"history"` // accounts whose clients had received erased messages
	Nodes  []ErasedNode // the cluster's members at Done

	// Flagged lists the tickets that kept inexact quotes of what was erased. Until Done, it has candidates.
	Flagged []uint64 `since:"9"`

	Kept ErasureKept `since:"9"`
}

// ErasedNode tracks whether a node has purged the erased records from its disk.
type ErasedNode struct {
	ID string
	At Time // when the node confirmed; 0 = not yet
}

func erasureKey(id uint64) key  { return key("").num(id) }
func (e *Erasure) table() Table { return "erasure" }
func (e *Erasure) key() key     { return erasureKey(e.ID) }

// PendingOn reports whether a node has yet to remove the erased records from its disk.
func (e *Erasure) PendingOn(node string) bool {
	return e.Done != 0 && slices.ContainsFunc(e.Nodes, func(n ErasedNode) bool { return n.ID == node && n.At == 0 })
}

// ErasureProgress is a node's progress with an erasure.
type ErasureProgress struct {
	ID   string
	Done Time // when the node confirmed; 0 = not yet
	Away Time // when the node went down; 0 = it is up
}

// Progress returns the progress of those nodes that are still part of the desk.
func (e *Erasure) Progress(nodes []*Node) (out []ErasureProgress) {
	for _, n := range e.Nodes {
		i := slices.IndexFunc(nodes, func(m *Node) bool { return m.ID == n.ID && !m.Gone })
		if i < 0 {
			continue
		}

		s := ErasureProgress{ID: n.ID, Done: n.At}
		if nodes[i].Down {
			s.Away = nodes[i].Since
		}
		out = append(out, s)
	}
	return out
}

// addStaff records members of staff whose clients had received erased messages.
func (e *Erasure) addStaff(accounts ...string) {
	for _, a := range accounts {
		if i, has := slices.BinarySearch(e.Staff, a); a != "" && !has && len(e.Staff) < maxErasureStaff {
			e.Staff = slices.Insert(e.Staff, i, a)
		}
	}
}

// maxErasureStaff limits the length of Erasure.Staff.
const maxErasureStaff = 500

// Erase permanently removes the content of a chat or ticket, or everything about a person. Exactly one
// of Chat, Ticket and Person is set. A chat and its tickets are erased together. Numbers, times,
// states and tags stay, so that statistics don't change. The result's Value is the ID of the Erasure;
// ContinueErasure does the work.
type Erase struct {
	Chat   uint64
	Ticket uint64
	Person Person

	// Kept has the chats and tickets to review afterwards, and perhaps keptAuditLog; see
	// Reader.ListKept. It is a string of words, so that Erase is comparable.
	Kept string `since:"9"`

	KeptTexts string `since:"18"` // the words for ErasureKept.Texts
}

// kind checks that exactly one thing is to be erased and returns its kind.
func (x *Erase) kind() (ErasureKind, error) {
	switch person := x.Person != (Person{}); {
	case x.Chat != 0 && x.Ticket == 0 && !person:
		return EraseChat, nil
	case x.Ticket != 0 && x.Chat == 0 && !person:
		return EraseTicket, nil
	case person && x.Chat == 0 && x.Ticket == 0:
		return ErasePerson, x.Person.check()
	}
	return "", refuseField(Invalid, "what")
}

// target returns the number of the chat or ticket to erase; 0 for a person. It refuses the address
// of a member of staff, which would be removed from their own records too.
func (x *Erase) target(src ReadTx) (uint64, error) {
	if x.Chat != 0 {
		if load[Chat](src, chatKey(x.Chat)) != nil {
			return x.Chat, nil
		}
		return 0, refuseField(NotFound, FieldChat)
	}

	if x.Ticket != 0 {
		if t := mergeRoot(src, x.Ticket); t != nil {
			return t.Number, nil
		}
		return 0, refuseField(NotFound, FieldTicket)
	}

	for _, p := range scan[Staff](src, Range{}) {
		if !p.Disabled && x.Person.hasAddress(p.Email) {
			return 0, &Error{Code: Conflict, Field: FieldStaff, Staff: p.Account}
		}
	}
	return 0, nil
}

// number returns t.Number, or 0 if t is nil.
func (t *Ticket) number() uint64 {
	if t == nil {
		return 0
	}
	return t.Number
}

func (x *Erase) apply(s *state) (Result, error) {
	kind, err := x.kind()
	if err != nil {
		return Result{}, err
	}

	number, err := x.target(s.tx)
	if err != nil {
		return Result{}, err
	}

	tickets, refusal := x.ownTickets(s.tx)
	if refusal != nil {
		return Result{}, refusal.Unwrap()
	}

	e := &Erasure{ID: 1, Kind: kind, Number: number, By: s.staffActor(), At: s.now, Kept: x.kept(s.tx)}
	if last := scanFirst[Erasure](s.tx, Range{Desc: true}); last != nil {
		e.ID = last.ID + 1
	}

	w := &erasing{ID: e.ID, Person: x.Person, Tickets: tickets, Contacts: contactsOf(s.tx, tickets)}
	if number != 0 {
		w.Queue = []uint64{number}
	}

	put(s, e)
	put(s, w)
	if kind == ErasePerson { // pending uploads aren't searched, so drop them all
		s.dropImports(s.now.Add(importTTL))
	}

	s.audit(AuditEntry{By: e.By, What: string(ErasureBegun), Of: string(kind), Ref: e.ID})
	result := s.emit(Event{Kind: ErasureBegun, Ref: e.ID})
	result.Value = strconv.FormatUint(e.ID, 10)
	return result, nil
}
