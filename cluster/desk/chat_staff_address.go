// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"unicode"
)

// Anyone can chat under any name, so an address that staff entered may be another person's. Only staff
// can replace it, even after a bounce or with a similar one: a typo looks the same as an impostor's
// lookalike address.

// noteStaffAddress sets HadStaffEmail unless the patron has given the chat's address by now. The caller
// stores the chat.
func (s *state) noteStaffAddress(chat *Chat) {
	if s.has(featureStaffAddresses) && chat.Email != "" && !chat.EmailFromPatron && !chat.HadStaffEmail {
		chat.HadStaffEmail = !patronWroteAddress(s.tx, chat)
	}
}

// patronWroteAddress reports whether one of the patron's lines has the chat's address as a whole word.
func patronWroteAddress(src Source, chat *Chat) bool {
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,;:<>()"`, r) }
	isAddress := func(word string) bool { return sameAddress(strings.TrimRight(word, ".!?"), chat.Email) }
	for l := range each[Line](src, Range{Prefix: string(chat.key())}) {
		if l.From == FromPatron && slices.ContainsFunc(strings.FieldsFunc(l.Text, isSeparator), isAddress) {
			return true
		}
	}
	return false
}

// keepStaffAddress is called before a patron sets a chat's address. If that replaces one from staff, it
// makes sure that a ticket has the old one, so that replies go there until staff decide.
func (s *state) keepStaffAddress(chat *Chat, email string) {
	s.noteStaffAddress(chat) // it may date from before featureStaffAddresses

	replaces := chat.HadStaffEmail && chat.Email != "" && !sameAddress(chat.Email, email)
	if replaces && !chat.Masked && chat.checkNotPractice() == nil && ticketOf(s.tx, chat.Number) == nil {
		s.newTicketFrom(chat, "", "", "")
		s.endMissed(chat, "")
	}
}

// mayRedirect reports whether the current command may give t its chat's new address.
func (s *state) mayRedirect(t *Ticket, chat *Chat, previous string) bool {
	if s.has(featureStaffAddresses) && s.env.Actor.Kind == PatronKind {
		setOnTicket := lastEntryAbout(s.tx, t, RequesterChanged) != 0
		return !chat.HadStaffEmail && !setOnTicket && chatControls(s.tx, t, previous)
	}

	// A ticket form that only repeats the chat's address does not approve it.
	_, explicit := s.env.Command.(*SetContact)
	if chat.HadStaffEmail && (explicit || !sameAddress(previous, chat.Email)) {
		previous = t.Email
	}
	return chatControls(s.tx, t, previous)
}

// openForNewAddress puts a ticket on the lists because its patron asked for another address.
func (s *state) openForNewAddress(t *Ticket) {
	if !s.has(featureStaffAddresses) || s.env.Actor.Kind != PatronKind {
		return
	}
	if root := s.resolveTicket(t.Number); root != nil && !root.Masked() {
		s.keepTicketOpen(root)
		s.returnToStaff(root)
		s.updateState(root)
	}
}

// lastEntryAbout returns the number of a ticket's last entry with the given What, or 0.
func lastEntryAbout(src Source, t *Ticket, what string) (n uint64) {
	for e := range each[TicketEntry](src, Range{Prefix: string(t.key())}) {
		if e.What == what {
			n = e.N
		}
	}
	return n
}

// AddressAwaitsStaff reports whether a chat's patron gave an address that its ticket did not take. It is
// false unless a node asks.
func (r Reader) AddressAwaitsStaff(number uint64) bool {
	chat := load[Chat](r.src, chatKey(number))
	t := ticketOf(r.src, number)
	if r.who.Kind != NodeKind || chat == nil || t == nil || !chat.EmailFromPatron || sameAddress(t.Email, chat.Email) {
		return false
	}
	return lastEntryAbout(r.src, t, RequesterKept) > lastEntryAbout(r.src, t, RequesterChanged)
}
