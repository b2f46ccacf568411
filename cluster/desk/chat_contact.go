// SPDX-License-Identifier: Apache-2.0

package desk

// RequestContact makes the widget ask the patron for an email address. The request lasts for
// ClockAddress, even if the chat ends. The answer arrives as SetContact.
type RequestContact struct{ Chat uint64 }

func (*RequestContact) loggedAs() string { return "WantContact" }

func (x *RequestContact) apply(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}

	switch {
	case s.env.Actor.Kind == PatronKind:
		return Reply{}, refuse(NotAllowed)
	case chat.Masked:
		return Reply{}, chat.refuseOver()
	}

	s.askContact(chat)
	return s.emitChat(chat, true, Event{Kind: ContactWanted, Staff: s.staffActor()}), nil
}

// askContact records that the widget should ask for an email address.
func (s *state) askContact(chat *Chat) {
	chat.ContactUntil = s.now.Add(s.timeout(ClockAddress))
	put(s, chat)
}
