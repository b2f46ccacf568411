// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// emailRE matches an email address in group 1, or a URL, whose parts must not be taken for one. It
// accepts only Latin letters, because Chinese text has no spaces around an address.
var emailRE = lazyregexp.New(`(?i)https?://\S+|` +
	`([\p{Latin}\d_][\p{Latin}\d_'+%=&-]*(?:\.[\p{Latin}\d_'+%=&-]+)*@(?:[\p{Latin}\d-]+\.)+\p{Latin}[\p{Latin}\d-]*\p{Latin})`)

// EmailsIn returns the email addresses in a message. Apply depends on it, so a change to what it
// matches needs a feature level.
func EmailsIn(text string) (addresses []string) {
	if !strings.ContainsAny(text, "@＠") {
		return nil
	}

	text = strings.Map(foldAddressRune, text)
	for _, match := range emailRE().FindAllStringSubmatch(text, -1) {
		if ValidEmail(match[1]) {
			addresses = append(addresses, match[1])
		}
	}
	return addresses
}

// foldAddressRune maps full-width forms and the curly apostrophe to ASCII.
func foldAddressRune(r rune) rune {
	switch {
	case r >= '！' && r <= '～':
		return r - '！' + '!'
	case r == '\u3000':
		return ' '
	case r == '’':
		return '\''
	}
	return r
}

// givenAddresses returns the addresses that a chat's patron has entered, verified or mentioned, in
// lower case.
func givenAddresses(src ReadTx, chat *Chat) (given []string) {
	if chat.EmailFromPatron || chat.Verified {
		given = append(given, lower(chat.Email))
	}

	for m := range each[ChatMessage](src, Range{Prefix: string(chat.key())}) {
		if m.From == FromPatron {
			given = append(given, EmailsIn(lower(m.Text))...)
		}
	}
	return given
}

// patronGaveAddress reports whether the patron of a ticket's chat gave the ticket's address.
func patronGaveAddress(src ReadTx, t *Ticket) bool {
	return containsAddress(givenAddresses(src, loadOr(src, &Chat{Number: t.Chat})), t.Email)
}

// PatronEmailAddresses returns the addresses that a chat's patron has entered, verified or mentioned, in
// lower case. Any other address may be another person's. Only nodes may read them.
func (r Reader) PatronEmailAddresses(number uint64) []string {
	if r.who.Kind != NodeKind {
		return nil
	}
	return givenAddresses(r.src, loadOr(r.src, &Chat{Number: number}))
}

// Anyone can chat under any name, so an address that staff entered may be another person's. Only staff
// can replace it, even after a bounce or with a similar one: a typo looks the same as an impostor's
// lookalike address.

// noteStaffAddress sets HadStaffEmail unless the patron has given the chat's address by now. The caller
// stores the chat.
func (s *state) noteStaffAddress(chat *Chat) {
	if chat.Email != "" && !chat.EmailFromPatron && !chat.HadStaffEmail {
		chat.HadStaffEmail = !containsAddress(givenAddresses(s.tx, chat), chat.Email)
	}
}

// keepStaffAddress is called before a patron sets a chat's address. If that replaces one from staff, it
// makes sure that a ticket has the old one, so that replies go there until staff decide.
func (s *state) keepStaffAddress(chat *Chat, email string) {
	s.noteStaffAddress(chat) // it may date from before level 9

	replaces := chat.HadStaffEmail && chat.Email != "" && !sameAddress(chat.Email, email)
	if replaces && !chat.Masked && chat.checkNotPractice() == nil && ticketOf(s.tx, chat.Number) == nil {
		s.newTicketFrom(chat, "", "", "")
		s.endMissed(chat, "")
	}
}
