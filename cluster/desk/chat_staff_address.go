// SPDX-License-Identifier: Apache-2.0

package desk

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
