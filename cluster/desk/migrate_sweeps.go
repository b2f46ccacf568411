// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Sweeps that apply today's retention rules to records from earlier feature levels, in batches.

// sweepOldRecords continues the sweeps that delete what earlier levels kept too long. It returns the
// number of records read.
func (s *state) sweepOldRecords() int {
	return s.sweepOld() + s.sweepOldTicketText() + s.sweepOldOptOuts()
}

// sweepOld removes the idempotency keys and email threading records of chats and tickets that were
// masked before level 3. It returns the number of records read.
func (s *state) sweepOld() int {
	n := sweepRecords(s, keyTable, func(k *keyRecord) bool {
		if k.Key.Kind != KeyPatron {
			return false
		}
		chat := get[Chat](s, chatKey(k.Reply.Chat))
		return k.Reply.Chat != 0 && (chat == nil || chat.Masked)
	})

	// Below level 8, undoing an import left drafts behind.
	n += sweepRecords(s, new(Draft).table(), func(d *Draft) bool { return get[Ticket](s, ticketKey(d.Ticket)) == nil })

	// Masking missed some of them up to level 7, so this is the second sweep of the table.
	return n + sweepRecords(s, "mail-id-again", func(m *mailID) bool {
		t := get[Ticket](s, ticketKey(m.Ticket))
		return t == nil || t.Masked()
	})
}

// summarizeOldTickets summarizes the next batch of tickets from before level 6, and reports whether
// there may be more.
func (s *state) summarizeOldTickets() (more bool) {
	const cursor = "ticket-summary" // migrateTicketBatch has the one that is named after the table
	n := sweepRecords(s, cursor, func(t *Ticket) (expired bool) {
		s.summarizeTicket(t)
		put(s, t)
		return false
	})
	return n == batchRecords
}

// findOldAdditions searches the next batch of chats and tickets for additions from before level 7, and
// for NoStore chats that were masked instead of purged. Their retention period starts now. It returns
// the number of records read.
func (s *state) findOldAdditions() int {
	pastRetention := func(department string, end, at Time) bool {
		return at.Sub(end) >= loadOr(s.tx, &Department{ID: department}).RetentionPeriod()
	}

	n := sweepRecords(s, "chat-additions", func(chat *Chat) (expired bool) {
		if !chat.Masked {
			return false
		}

		last := get[ChatMessage](s, chatMessageKey(chat.Number, chat.MessageCount))
		lateMessage := last != nil && (chat.NoStore || pastRetention(chat.Department, chat.Opened, last.At))
		if lateMessage || chat.Name != "" || chat.Email != "" {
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
	return sweepRecords(s, "spam-text", func(t *Ticket) (expired bool) {
		if get[lateAddition](s, key("").num(t.Number)) == nil { // otherwise it will be masked again
			s.deleteSpamText(t)
			s.deleteLoneSubject(t)
		}
		return false
	})
}

// sweepOldOptOuts gives the tickets from before level 17 their Origin, where a record proves
// it, and deletes the text that masked ones have kept despite an opt-out. It returns the number of
// records read.
func (s *state) sweepOldOptOuts() int {
	// In ascending order, so a ticket's origin has been dealt with before it.
	return sweepRecords(s, "opted-out-text", func(t *Ticket) (expired bool) {
		if t.Origin == 0 {
			t.Origin = recordedOrigin(s.tx, t)
			put(s, t)
		}

		maskedAgain := get[lateAddition](s, key("").num(t.Number)) != nil
		if t.Masked() && !maskedAgain {
			s.deleteOptedOutText(t)
		}
		return false
	})
}

// recordedOrigin returns the Origin of an older ticket, or 0 if there is no proof. There is none for a
// late reply, because staff and subject lines make links too.
func recordedOrigin(src ReadTx, t *Ticket) uint64 {
	if t.SplitFrom != 0 {
		return splitOrigin(src, t)
	}
	if first := loadOr(src, &TicketEntry{Ticket: t.Number, N: 1}); first.What == "reached" {
		return first.Ref
	}
	return 0
}

// splitOrigin finds the ticket whose message t began with. SplitFrom names only the root of that thread,
// and the entry that replaced the message may have been deleted with its ticket's text. In that case t
// inherits only if every ticket that can have lost the entry is opted out.
func splitOrigin(src ReadTx, t *Ticket) uint64 {
	var emptied []*Ticket
	numbers := []uint64{t.SplitFrom}

	for i := 0; i < len(numbers); i++ {
		candidate := loadOr(src, &Ticket{Number: numbers[i]})
		entries := scan[TicketEntry](src, Range{Prefix: string(candidate.key())})

		var parts []uint64
		for _, e := range entries {
			if e.What == split && e.Ref == t.Number {
				return candidate.Number
			}
			if e.What == mergedFrom {
				parts = append(parts, e.Ref)
			}
		}

		if len(entries) == 0 || entries[0].At > t.Opened {
			emptied = append(emptied, candidate)
			parts = append(parts, candidate.Links...) // any of them may have been merged into it
		}
		for _, n := range parts {
			if n < t.Number && !slices.Contains(numbers, n) {
				numbers = append(numbers, n)
			}
		}
	}

	doubtful := func(c *Ticket) bool { return !optedOut(src, c) || len(c.Links) == maxLinks }
	if len(emptied) == 0 || slices.ContainsFunc(emptied, doubtful) {
		return 0
	}
	return emptied[0].Number
}
