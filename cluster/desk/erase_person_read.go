// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// NumbersByEmail lists the chats and tickets that contain records of the person with an email address
// or phone number, in ascending order. It scans all ticket entries and requires EraseRecords. Some of
// the tickets may be other patrons', so read them with PersonTicket.
func (r Reader) NumbersByEmail(email string) (chats, tickets []uint64, err error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return nil, nil, err
	}
	if !IsPersonAddress(email) {
		return nil, nil, refuseField(Invalid, FieldEmail)
	}

	person := PersonByContact(email)
	withAddress := Range{Index: byEmail, Prefix: string(key("").word(lower(email)))}
	for _, chat := range scan[Chat](r.src, withAddress) {
		chats = append(chats, chat.Number)
		if t := ticketOf(r.src, chat.Number); t != nil && person.ownsTicket(r.src, t) {
			tickets = append(tickets, t.Number)
		}
	}
	for _, t := range scan[Ticket](r.src, withAddress) {
		tickets = append(tickets, t.Number)
		if t.Chat != 0 && !person.inheritedChat(r.src, t) {
			chats = append(chats, t.Chat)
		}
	}
	for _, number := range PhoneSpellings(person.Phone) {
		for _, t := range scan[Ticket](r.src, Range{Index: byEmail, Prefix: string(key("").word(number))}) {
			tickets = append(tickets, t.Number)
		}
	}

	for e := range each[TicketEntry](r.src, Range{}) {
		if person.ownsEntry(e) {
			tickets = append(tickets, e.Ticket)
		}
	}

	slices.Sort(chats)
	slices.Sort(tickets)
	return slices.Compact(chats), slices.Compact(tickets), nil
}

// IsPersonAddress reports whether address is a valid email address, or a phone number with its country code.
func IsPersonAddress(address string) bool {
	return ValidEmail(address) || isPersonalPhone(PersonByContact(address).Phone)
}

// PersonTicket returns the part of a ticket that belongs to the person with an email address. It does
// not follow merges. Of another patron's ticket it returns only the number, department, state and
// opening time, with the person's own entries. It leaves out their JointEntries, and requires
// EraseRecords.
func (r Reader) PersonTicket(email string, number uint64) (*Ticket, []*TicketEntry, error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return nil, nil, err
	}
	t, err := r.UnmergedTicket(number)
	if err != nil {
		return nil, nil, err
	}

	person := PersonByContact(email)
	isRequester := person.ownsTicket(r.src, t)
	merges := person.patron().mergesWithOthers(r.src, t)
	joint := person.patron().jointEntries(r.src, t)

	var entries []*TicketEntry
	for _, e := range scan[TicketEntry](r.src, Range{Prefix: string(ticketKey(number))}) {
		private := isRequester && !merges.covers(e)
		included := private || person.ownsEntry(e) || (isRequester && !person.concernsOthers(r.src, e))
		if !included || slices.ContainsFunc(joint, func(j jointEntry) bool { return j.key() == e.key() }) {
			continue
		}
		if !private && !person.hasAddress(e.Email) {
			e.Blob = "" // a staff member's original email may quote the other patron
			e.Trimmed = ""
			e.Saved = nil
		}

		entries = append(entries, e)
	}

	if isRequester && person.inheritedChat(r.src, t) {
		entries = person.withoutChat(r.src, t, entries)
	}
	if !isRequester {
		t = &Ticket{Number: t.Number, Department: t.Department, State: t.State, Opened: t.Opened}
	}
	return t, r.personForwards(withText(r.src, entries), merges), nil
}

// withoutChat removes what t and its entries have taken from another patron's chat.
func (p Person) withoutChat(src ReadTx, t *Ticket, entries []*TicketEntry) []*TicketEntry {
	t.Subject = "" // by default, the chat's question
	t.OtherNames = nil
	if t.Name == loadOr(src, &Chat{Number: t.Chat}).Name {
		t.Name = ""
	}

	for _, e := range entries {
		if e.requesterAddresses() != nil {
			e.Text = ""
		}
	}
	return slices.DeleteFunc(entries, func(e *TicketEntry) bool { return e.Kind == EntryPublic && e.Ref == t.Chat && !p.ownsEntry(e) })
}

// InheritedTicket is a person's ticket that began under another email address.
type InheritedTicket struct {
	Number uint64
	Chat   uint64 // its chat, if that does not count as the person's
}

// InheritedTickets lists the tickets whose earlier messages may be another patron's. tickets is the
// result of NumbersByEmail. It requires EraseRecords.
func (r Reader) InheritedTickets(email string, tickets []uint64) (out []InheritedTicket, err error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return nil, err
	}

	person := PersonByContact(email)
	for _, number := range tickets {
		switch t := load[Ticket](r.src, ticketKey(number)); {
		case t == nil || !person.ownsTicket(r.src, t):
		case person.inheritedChat(r.src, t):
			out = append(out, InheritedTicket{number, t.Chat})
		case person.replacedRequester(r.src, t):
			out = append(out, InheritedTicket{Number: number})
		}
	}
	return out, nil
}

// RelayedTickets lists other people's tickets with an email that passes on the words of the person with
// an email address. It scans all ticket entries and requires EraseRecords.
func (r Reader) RelayedTickets(email string) (tickets []uint64, err error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return nil, err
	}

	person := PersonByContact(email)
	for e := range each[TicketEntry](r.src, Range{}) {
		if person.relayedBy(e) && !person.ownsTicket(r.src, loadOr(r.src, &Ticket{Number: e.Ticket})) {
			tickets = append(tickets, e.Ticket)
		}
	}
	return slices.Compact(tickets), nil
}

// JointEntries lists the notes and forwards that may be about either the person with an email address
// or another patron, oldest first. tickets is the result of NumbersByEmail. It requires EraseRecords.
func (r Reader) JointEntries(email string, tickets []uint64) ([]MergedPatronsEntry, error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return nil, err
	}

	person := PersonByContact(email)
	var joint []jointEntry
	for _, number := range tickets {
		if t := load[Ticket](r.src, ticketKey(number)); t != nil && person.ownsTicket(r.src, t) {
			joint = append(joint, person.patron().jointEntries(r.src, t)...)
		}
	}
	return describeJoint(joint, jointEntry.describe), nil
}

// personForwards adds the messages of the person's forwards as notes. In a thread with other patrons
// it leaves out their original emails, which may quote those patrons.
func (r Reader) personForwards(entries []*TicketEntry, merges mergeHistory) []*TicketEntry {
	all := r.WithForwardNotes(entries)
	for _, e := range all {
		if len(merges.tickets) > 0 && !slices.Contains(entries, e) {
			e.Blob = ""
			e.Trimmed = ""
			e.Saved = nil
		}
	}
	return all
}

// ChatsByEmail lists up to limit readable chats that have this email address and no ticket, newest
// first. The address is as typed in the chat, and may not be the patron's own.
func (r Reader) ChatsByEmail(email string, limit int) []*Chat {
	var out []*Chat
	withAddress := Range{Index: byEmail, Prefix: string(key("").word(lower(email))), Desc: true, Limit: 20}
	for chat := range each[Chat](r.src, withAddress) {
		if !r.readable(chat) || chat.State == Ticketed || ticketOf(r.src, chat.Number) != nil {
			continue
		}
		out = append(out, chat)
		if len(out) == limit {
			break
		}
	}

	// Sort by time, because imported chats are older than their numbers suggest.
	slices.SortStableFunc(out, func(a, b *Chat) int { return cmp.Compare(b.Opened, a.Opened) })
	return out
}

// SameAddress reports whether two non-empty email addresses are equal, ignoring case and
// surrounding space.
func SameAddress(a, b string) bool {
	return a != "" && strings.EqualFold(strings.TrimSpace(a), strings.TrimSpace(b))
}
