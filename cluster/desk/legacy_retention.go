// SPDX-License-Identifier: Apache-2.0

package desk

// Sweeps that apply today's retention rules to records from earlier feature levels, in batches.

// sweepOld removes the idempotency keys and email threading records of chats and tickets that were
// masked before level 3. It returns the number of records read.
func (s *state) sweepOld() int {
	if !s.has(featureTextRetention) {
		return 0
	}

	n := sweepRecords(s, keyTable, func(k *keyRecord) bool {
		if k.Key.Kind != KeyPatron {
			return false
		}
		chat := get[Chat](s, chatKey(k.Reply.Chat))
		return k.Reply.Chat != 0 && (chat == nil || chat.Masked)
	})

	if s.has(featureCopyRetention) { // undoing an import used to leave drafts behind
		n += sweepRecords(s, new(Draft).table(), func(d *Draft) bool { return get[Ticket](s, ticketKey(d.Ticket)) == nil })
	}

	cursor := mailIDTable
	if s.has(featureMailIDRetention) {
		cursor = "mail-id-again" // for those that masking missed without forgetMailIDs
	}
	return n + sweepRecords(s, cursor, func(m *mailID) bool {
		t := get[Ticket](s, ticketKey(m.Ticket))
		return t == nil || t.Masked()
	})
}

// summarizeOldTickets summarizes the next batch of tickets from before featureStatistics, and
// reports whether there may be more.
func (s *state) summarizeOldTickets() (more bool) {
	if !s.has(featureStatistics) {
		return false
	}

	const cursor = "ticket-summary" // migrateTicketBatch has the one that is named after the table
	n := sweepRecords(s, cursor, func(t *Ticket) (expired bool) {
		s.summarizeTicket(t)
		put(s, t)
		return false
	})
	return n == batchRecords
}

// findOldAdditions searches the next batch of chats and tickets for additions from before
// featureLateRetention, and for NoStore chats that were masked instead of purged. Their retention
// period starts now. It returns the number of records read.
func (s *state) findOldAdditions() int {
	pastRetention := func(department string, end, at Time) bool {
		return at.Sub(end) >= loadOr(s.tx, &Department{ID: department}).RetentionPeriod()
	}

	n := sweepRecords(s, "chat-additions", func(chat *Chat) (expired bool) {
		if !chat.Masked {
			return false
		}

		last := get[Line](s, lineKey(chat.Number, chat.Lines))
		lateLine := last != nil && (chat.NoStore || pastRetention(chat.Department, chat.Opened, last.At))
		if lateLine || chat.Name != "" || chat.Email != "" {
			s.addOldAddition(chat.Number)
		}
		return false
	})

	return n + sweepRecords(s, "ticket-additions", func(t *Ticket) (expired bool) {
		named := t.Name != "" || t.Email != "" || len(t.Cc) > 0
		if t.Masked() && t.WasClosedAt == 0 && (named || pastRetention(t.Department, t.Opened, t.Updated)) {
			s.addOldAddition(t.Number)
		}
		return false
	})
}

func (s *state) addOldAddition(number uint64) {
	put(s, loadOr(s.tx, &lateAddition{Number: number, At: s.now}))
}

// sweepOldTicketText deletes text that tickets kept if they were masked before level 8: all the text
// of spam, and the subject of a ticket without entries. It returns the number of records read.
func (s *state) sweepOldTicketText() int {
	if !s.has(featureScopedSpam) {
		return 0
	}

	return sweepRecords(s, "spam-text", func(t *Ticket) (expired bool) {
		if get[lateAddition](s, key("").num(t.Number)) == nil { // otherwise it will be masked again
			s.deleteSpamText(t)
			s.deleteLoneSubject(t)
		}
		return false
	})
}
