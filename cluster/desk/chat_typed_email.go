// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

const (
	maxTypedEmails   = 3
	maxEmailLookback = 50 // messages
)

// TypedEmails returns the addresses that a patron has typed in a chat, newest message first. They may
// belong to someone else, so callers must only offer them to staff. It omits the address in use and those
// that staff have removed or replaced, and returns none for a verified chat.
func (r Reader) TypedEmails(chat *Chat) []string {
	if _, readsMessages := r.access(chat); !readsMessages {
		return nil
	}
	return typedEmails(r.src, chat.Number)
}

// TicketTypedEmails is TypedEmails for the chat that a ticket came from. It omits the ticket's participants.
func (r Reader) TicketTypedEmails(t *Ticket) []string {
	mayRead := r.canReadTicket(t) && r.who.Kind != APIKeyKind
	if t.Chat == 0 || t.Masked() || !mayRead || loadOr(r.src, &Chat{Number: t.Chat}).NoStore {
		return nil
	}
	return slices.DeleteFunc(typedEmails(r.src, t.Chat), t.HasParticipant)
}

func typedEmails(src ReadTx, number uint64) (typed []string) {
	chat := load[Chat](src, chatKey(number))
	if chat == nil || chat.Verified || chat.Masked {
		return nil
	}

	current := chat.Email
	if t := ticketOf(src, number); t != nil && t.Email != "" {
		if t.Verified {
			return nil
		}
		current = t.Email
	}

	// Staff who chose an address have ruled out those typed before it. If they took it from a message, the
	// later messages may correct it.
	undecided := 0
	for _, m := range scan[ChatMessage](src, Range{Prefix: string(chat.key()), Limit: maxEmailLookback, Desc: true}) {
		if m.From != FromPatron || m.Kind != TextMessage {
			continue
		}

		found := EmailsIn(m.Text)
		if m.Seq <= chat.StaffEmailSeq && containsAddress(found, current) {
			return typed
		}
		for _, address := range found {
			known := sameAddress(address, current) || sameAddress(address, chat.Email) || containsAddress(typed, address)
			if len(typed) < maxTypedEmails && !known && !chat.hasRetired(address) {
				typed = append(typed, address)
			}
		}
		if current == "" || m.Seq > chat.StaffEmailSeq {
			undecided = len(typed)
		}
	}
	return typed[:undecided]
}
