// SPDX-License-Identifier: Apache-2.0

package desk

// withholdsMail reports whether replies to a patron who has left are not emailed, even if their
// address is known. Emailing them would create a ticket, which stores a NoStore chat's question, name
// and address. Only a person's request creates such a ticket.
func withholdsMail(src Source, chat *Chat) bool {
	return chat.NoStore && featureStrictNoStore.enabledAt(FeatureLevel(src)) && answerTicket(src, chat) == nil
}

// WithholdsMail reports whether replies in a chat are not emailed, because it must not be stored and
// has no ticket.
func (r Reader) WithholdsMail(chat *Chat) bool { return withholdsMail(r.src, chat) }

// deleteOptedOutText deletes the entries and subject of a masked ticket or forward if the patron asked
// not to keep its chat. A merged thread keeps its text, because it also holds other questions.
func (s *state) deleteOptedOutText(t *Ticket) {
	if !s.has(featureUnkeptChatTickets) || t.Erased() || t.Entries == 0 {
		return
	}

	own := t
	if t.Parent != 0 {
		own = loadOr(s.tx, &Ticket{Number: t.Parent})
	}

	merged := own.Merged != 0 || len(own.Parts) > 0
	if own.Chat != 0 && !merged && loadOr(s.tx, &Chat{Number: own.Chat}).OptedOut {
		removeText(s, t, entrySeq, clearTicketText)
	}
}

// DeletesOptedOutText reports whether the desk's feature level includes Chat.OptedOut.
func (r Reader) DeletesOptedOutText() bool {
	return featureUnkeptChatTickets.enabledAt(FeatureLevel(r.src))
}
