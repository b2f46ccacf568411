// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// eventTTL is how long events are stored; older cursors are TooOld.
const eventTTL = 7 * 24 * time.Hour

// Batch sizes. Long work is split into several commands so that it does not block others.
const (
	batchRecords = 100 // records that one command changes, approximately
	batchChats   = 10  // chats and tickets of a department that one command reads
)

// Expire removes expired records, and masks personal data in chats and tickets whose retention
// period is over. The leader proposes it hourly, and repeats it immediately while the result's Value
// is "more".
type Expire struct{}

func (x *Expire) apply(s *state) (Result, error) {
	n := 0
	for _, t := range recordTypes {
		if t.expire != nil {
			n += t.expire(s)
		}
	}

	if n >= batchRecords {
		return Result{Value: ResultMore}, nil
	}
	return Result{}, nil
}

// expireBy returns a function that removes expired records, oldest first. The index has to sort
// them by time; end returns when a record expires.
func expireBy[T any, P recordPointer[T]](index Index, end func(*state, P) Time) func(*state) int {
	return expireWith(index, end, func(s *state, r P) { remove(s, r) })
}

// expireWith is like expireBy with a custom remove function.
func expireWith[T any, P recordPointer[T]](index Index, end func(*state, P) Time, remove func(*state, P)) func(*state) int {
	return func(s *state) (n int) {
		if oldest := scanFirst[T, P](s.tx, Range{Index: index}); oldest == nil || end(s, oldest) > s.now {
			return 0 // fast path: nothing has expired
		}

		for _, r := range find[T, P](s, Range{Index: index, Limit: batchRecords}) {
			if end(s, r) > s.now {
				break
			}
			remove(s, r)
			n++
		}
		return n
	}
}

// removeExpired removes a batch of expired records, and returns their number. It reads the whole
// range, so it suits only tables with a size limit.
func removeExpired[T any, P recordPointer[T]](s *state, r Range, expired func(P) bool) (n int) {
	for _, x := range find[T, P](s, r) {
		if n < batchRecords && expired(x) {
			remove(s, x)
			n++
		}
	}
	return n
}

// DefaultRetentionDays is a department's default retention period for personal data.
const DefaultRetentionDays = 90

// MaxRetentionDays is the longest retention period, in days: a hundred years.
const MaxRetentionDays = 36525

// RetentionPeriod returns how long the department keeps patrons' personal data.
func (d *Department) RetentionPeriod() time.Duration {
	return time.Duration(cmp.Or(d.Retention, DefaultRetentionDays)) * 24 * time.Hour
}

// expireConversations closes answered tickets, masks the chats and tickets whose retention period is
// over, and removes the texts of those that ended years ago.
func (s *state) expireConversations() int {
	if s.closeAnswered() {
		return batchRecords
	}

	return s.maskExpired() + s.expireTexts()
}

// maskExpired masks a limited number of chats and tickets. It returns how many records it changed.
func (s *state) maskExpired() (n int) {
	for _, d := range find[Department](s, Range{}) {
		keepChat := func(chat *Chat) bool { return s.keepsChat(chat, d) }
		if maskEnded(s, d, &n, (*Chat).EndTime, keepChat, s.maskChat) {
			return batchRecords
		}

		closedAt := func(t *Ticket) Time { return t.ClosedAt }
		keepTicket := func(t *Ticket) bool { return s.keepsTicket(t, d) }
		if maskEnded(s, d, &n, closedAt, keepTicket, s.maskTicket) {
			return batchRecords
		}
	}
	return n
}

// maskEnded masks the next chats or tickets of a department whose retention period is over, except
// those that are still needed. It adds the number of records that it has changed to n, and reports
// whether there may be more to mask.
func maskEnded[T any, P recordPointer[T]](
	s *state, d *Department, n *int, end func(P) Time, needed func(P) bool, mask func(P) int,
) bool {
	expired := nextExpired(s, d, end, needed)
	for _, r := range expired {
		if *n >= batchRecords {
			return false
		}
		*n += mask(r)
	}
	return len(expired) == batchChats
}

// nextExpired returns the next batch of chats or tickets for maskEnded.
func nextExpired[T any, P recordPointer[T]](s *state, d *Department, end func(P) Time, needed func(P) bool) (out []P) {
	for x := range each[T, P](s.tx, Range{Index: byEnd, Prefix: string(key("").word(d.ID)), Limit: batchChats}) {
		if s.now.Sub(end(x)) < d.RetentionPeriod() || len(out) == batchChats {
			break
		}
		if !needed(x) {
			out = append(out, x)
		}
	}

	return out
}

// keepsTicket reports whether a ticket is kept beyond its retention period, because it has
// unfinished work, belongs to an urgent chat or was merged into a ticket that is still retained.
func (s *state) keepsTicket(t *Ticket, d *Department) bool {
	// Its forwards are masked with it, and an unmerge may have left them in another thread.
	unfinished := func(number uint64) bool { return s.unfinished(s.hostTicket(number)) }
	if unfinished(t.Number) || slices.ContainsFunc(t.Forwards, unfinished) {
		return true
	}

	if chat := get[Chat](s, chatKey(t.Chat)); chat != nil {
		if _, over := chat.ended(); !over { // its patron may come to wait in the ticket again
			return true
		}
	}

	return (t.Chat != 0 && s.urgent(t.Chat) != nil) || (t.Merged != 0 && s.withinRetention(t, d))
}

// withinRetention reports whether a ticket, or its merge target, is open or was closed within d's
// retention period.
func (s *state) withinRetention(t *Ticket, d *Department) bool {
	root := s.resolveTicket(t.Number)
	if s.unfinished(root) {
		return true
	}
	return root != nil && (root.State != TicketClosed || (root.ClosedAt != 0 && s.now.Sub(root.ClosedAt) < d.RetentionPeriod()))
}

// Masked reports whether retention has removed the ticket's personal data.
func (t *Ticket) Masked() bool { return t.State == TicketClosed && t.ClosedAt == 0 }

// maskTicket removes a ticket's personal data: names, addresses and original emails. It returns the
// number of records changed.
func (s *state) maskTicket(t *Ticket) int {
	n := 1 + s.maskForwards(t)
	var files []string
	entries := find[TicketEntry](s, Range{Prefix: string(key("").num(t.Number))})
	s.releaseAllMail(t)
	s.forgetDrafts(t)
	s.forgetMailIDs(t)
	s.forgetSpammer(t)
	s.summarizeTicket(t)
	mask := s.ticketMasker(t)

	for _, e := range entries {
		e.dropAnswers(s.tx)
		n += 1 + s.forgetThread(e)
		s.removeAttached(e)
		s.dropSMS(e)
		files = append(files, e.blobHashes()...)
		e.Blob = ""
		e.BlobSize = 0
		e.Variants = nil
		e.Files = nil
		e.Saved = nil
		e.Copied = nil
		e.Trimmed = ""
		if e.requesterAddresses() != nil {
			e.Text = ""
		}

		mask.maskRecord(e)
		put(s, e)
	}

	for _, m := range find[MailOut](s, Range{Index: byChat, Prefix: string(key("").num(t.Number))}) {
		n++
		files = append(files, m.Blob)
		s.clearResendCount(m.ID)
		remove(s, m)
	}

	s.releaseFiles(files...)
	choices := s.choiceValues(t.Department, t.Fields)
	mask.maskRecord(t)
	t.Fields = choices
	t.Verified = false
	t.WasClosedAt = cmp.Or(t.ClosedAt, t.WasClosedAt)
	t.ClosedAt = 0
	t.Waiting = nil
	put(s, t)
	s.emitTicket(t, Event{Kind: TicketChanged, Value: ValueMasked})
	s.deleteSpamText(t)
	s.deleteOptedOutText(t)
	s.deleteLoneSubject(t)
	return n
}

// maskChat removes a chat's personal data. It returns the number of records changed.
func (s *state) maskChat(chat *Chat) int {
	if chat.NoStore { // it was still on a list when its purge was due
		s.deleteContent(chat)
		return 1 + int(chat.MessageCount)
	}

	n := 1
	mask := s.chatMasker(chat)
	for _, m := range find[ChatMessage](s, Range{Prefix: string(chatKey(chat.Number))}) {
		n++
		m.dropAnswers()
		mask.maskRecord(m)
		if m.Kind == FileMessage {
			m.Text = personalMask // any part of a file name may identify the patron
		}
		put(s, m)
	}

	n += s.removeFiles(chat.Number) + s.forgetKeys(chat)
	s.anonymise(chat, ValueMasked)
	return n
}

// purge deletes the content of an ended chat that has NoStore set.
func (s *state) purge(chat *Chat) Result {
	ended := slices.Contains([]ChatState{Closed, Dismissed, Ticketed}, chat.List()) && chat.FollowUp != WaitInWrapUp
	if !chat.NoStore || chat.Masked || s.urgent(chat.Number) != nil || !ended {
		return Result{}
	}
	return s.deleteContent(chat)
}

// deleteContent deletes a chat's messages and files, and anonymises it.
func (s *state) deleteContent(chat *Chat) Result {
	removeAll[ChatMessage](s, Range{Prefix: string(chatKey(chat.Number))})
	s.removeFiles(chat.Number)
	s.forgetKeys(chat)
	return s.anonymise(chat, ValuePurged)
}

func (s *state) anonymise(chat *Chat, how string) Result {
	for _, m := range systemMailsOf(s.tx, chat.Number) {
		s.clearResendCount(m.ID)
		s.removeMail(m)
	}

	fields := slices.Clone(chat.Fields)
	s.chatMasker(chat).maskRecord(chat)
	chat.Verified = false
	chat.Code = AddressCode{}
	chat.TranscriptLink = ""
	chat.RetiredEmails = nil
	chat.Danger = false
	chat.Offer = TransferOffer{}
	chat.Masked = true
	if how == ValuePurged {
		chat.Comment = ""
	}
	chat.Fields = s.choiceValues(chat.Department, fields)

	s.waivePendingTicket(chat)
	put(s, chat)
	return s.emitChat(chat, false, Event{Kind: ChatMasked, Value: how})
}
