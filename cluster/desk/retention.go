// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// keepEvents is how long events are stored; older cursors are TooOld.
const keepEvents = 7 * 24 * time.Hour

// Long work is split into several commands, so that others don't have to wait for it. Below level 3, each does four or five times
// as much.
const (
	pieceRecords = 100 // records that one command changes, approximately
	pieceChats   = 10  // chats and tickets of a department that one command reads
)

// expireAtOnce returns how many records of a table one Expire can remove.
func (s *state) expireAtOnce() int {
	if s.meta.Level < level3 {
		return 500
	}
	return pieceRecords
}

// maskAtOnce returns how many chats of a department one Expire can mask.
func (s *state) maskAtOnce() int {
	if s.meta.Level < level3 {
		return 50
	}
	return pieceChats
}

// Expire removes expired records, and masks whatever identifies patrons in chats and tickets whose retention period is over. The
// leader proposes it hourly, and again at once while the reply's Value is "more".
type Expire struct{}

func (x *Expire) apply(s *state) (Reply, error) {
	n := 0
	for _, t := range recordTypes {
		if t.expire != nil {
			n += t.expire(s)
		}
	}
	if n >= s.expireAtOnce() {
		return Reply{Value: "more"}, nil
	}
	return Reply{}, nil
}

// expireBy returns a function that removes expired records, oldest first. The index has to sort them by time; end returns when a
// record expires.
func expireBy[T any, P pointer[T]](index Index, end func(*state, P) Time) func(*state) int {
	return expireWith(index, end, remove[T, P])
}

// expireWith does the same, with another way to remove a record.
func expireWith[T any, P pointer[T]](index Index, end func(*state, P) Time, remove func(*state, P)) func(*state) int {
	return func(s *state) (n int) {
		if oldest := scanFirst[T, P](s.tx, Range{Index: index}); oldest == nil || end(s, oldest) > s.now {
			return 0 // as mostly
		}
		for _, r := range find[T, P](s, Range{Index: index, Limit: s.expireAtOnce()}) {
			if end(s, r) > s.now {
				break
			}
			remove(s, r)
			n++
		}
		return n
	}
}

// fromLevel returns a function that calls expire, or does nothing below a feature level.
func fromLevel(level uint64, expire func(*state) int) func(*state) int {
	return func(s *state) int {
		if s.meta.Level < level {
			return 0
		}
		return expire(s)
	}
}

// DefaultRetentionDays is how many days a department keeps what identifies a patron, unless it is set to something else.
const DefaultRetentionDays = 90

// MaxRetentionDays is the longest retention period, in days: a hundred years.
const MaxRetentionDays = 36525

// RetentionPeriod returns how long a department keeps what identifies a patron.
func (d *Department) RetentionPeriod() time.Duration {
	return time.Duration(cmp.Or(d.Retention, DefaultRetentionDays)) * 24 * time.Hour
}

// expireConversations masks the chats and tickets whose retention period is over, and removes the texts of those that ended years
// ago.
func (s *state) expireConversations() int {
	return s.maskExpired() + s.expireTexts() + s.sweepOld()
}

// maskExpired masks a limited number of chats and tickets. It returns how many records it changed.
func (s *state) maskExpired() (n int) {
	for _, d := range find[Department](s, Range{}) {
		if maskEnded(s, d, &n, (*Chat).EndTime, func(chat *Chat) bool { return s.keepsChat(chat, d) }, s.maskChat) ||
			maskEnded(s, d, &n, func(t *Ticket) Time { return t.ClosedAt }, func(t *Ticket) bool { return s.keepsTicket(t, d) }, s.maskTicket) {
			return s.expireAtOnce()
		}
	}
	return n
}

// maskEnded masks the next chats or tickets of a department whose retention period is over, except those that are still needed. It adds
// the number of records that it has changed to n, and reports whether there may be more to mask.
func maskEnded[T any, P pointer[T]](s *state, d *Department, n *int, end func(P) Time, needed func(P) bool, mask func(P) int) bool {
	expired := nextExpired(s, d, end, needed)
	for _, r := range expired {
		if *n >= s.expireAtOnce() {
			return false
		}
		*n += mask(r)
	}
	return len(expired) == s.maskAtOnce()
}

// nextExpired returns those chats or tickets, at most as many as one command can mask.
func nextExpired[T any, P pointer[T]](s *state, d *Department, end func(P) Time, needed func(P) bool) (out []P) {
	most := s.maskAtOnce()
	for x := range each[T, P](s.tx, Range{Index: byEnd, Prefix: string(key("").word(d.ID)), Limit: most}) {
		if s.now.Sub(end(x)) < d.RetentionPeriod() || len(out) == most {
			break
		}
		if !needed(x) {
			out = append(out, x)
		}
	}
	return out
}

// keepsTicket reports whether a ticket is kept longer than its own term: it belongs to an urgent chat, or continues in another ticket.
func (s *state) keepsTicket(t *Ticket, d *Department) bool {
	return t.Chat != 0 && s.urgent(t.Chat) != nil || t.Merged != 0 && s.meta.Level >= level4 && s.withinTerm(t, d)
}

// withinTerm reports whether a ticket, or the one that it was merged into, is open or was closed less than a department's term ago.
func (s *state) withinTerm(t *Ticket, d *Department) bool {
	on := s.resolveTicket(t.Number)
	return on != nil && (on.State != TicketClosed || on.ClosedAt != 0 && s.now.Sub(on.ClosedAt) < d.RetentionPeriod())
}

// Masked reports whether a ticket's retention period is over, so that everything that identified its patron was removed.
func (t *Ticket) Masked() bool { return t.State == TicketClosed && t.ClosedAt == 0 }

// maskTicket removes everything that identifies the patron of a ticket: names, addresses, the original mails. It returns how many
// records it changed.
func (s *state) maskTicket(t *Ticket) int {
	n := 1
	var files []string
	entries := withText(s.tx, find[TicketEntry](s, Range{Prefix: string(key("").num(t.Number))}))
	s.releaseAllMail(t)
	s.forgetDrafts(t)
	mask := masking{level: s.meta.Level, birth: birthWords.MatchString(t.Subject)}
	for _, e := range entries {
		n += 1 + s.forgetThread(e)
		s.removeAttached(e)
		files = append(files, e.files()...)
		e.Blob, e.BlobSize, e.Variants, e.Files = "", 0, nil, nil
		if e.requesterAddresses() != nil {
			e.Text = ""
		}
		mask.record(e)
		put(s, e)
	}
	for _, m := range find[MailOut](s, Range{Index: byChat, Prefix: string(key("").num(t.Number))}) {
		n++
		files = append(files, m.Blob)
		s.forgetDoubt(m.ID)
		remove(s, m)
	}
	s.releaseFiles(files...)
	mask.record(t)
	t.Verified, t.ClosedAt, t.Waiting = false, 0, nil
	put(s, t)
	s.emitTicket(t, Event{Kind: TicketChanged, Value: "masked"})
	return n
}

// maskChat removes everything that identifies the patron of a chat. It returns how many records it changed.
func (s *state) maskChat(chat *Chat) int {
	n, mask := 1, masking{level: s.meta.Level}
	for _, l := range find[Line](s, Range{Prefix: string(chatKey(chat.Number))}) {
		n++
		mask.record(l)
		if l.Kind == FileLine {
			l.Text = personalMask // a name says whose file it is in any words
		}
		put(s, l)
	}
	n += s.removeFiles(chat.Number) + s.forgetKeys(chat)
	s.anonymise(chat, "masked")
	return n
}

// purge deletes the lines of a chat that mustn't be stored.
func (s *state) purge(chat *Chat) Reply {
	if !chat.NoStore || chat.Masked || s.urgent(chat.Number) != nil || !slices.Contains([]ChatState{Closed, Dismissed, Ticketed}, chat.List()) {
		return Reply{}
	}
	removeAll[Line](s, Range{Prefix: string(chatKey(chat.Number))})
	s.removeFiles(chat.Number)
	s.forgetKeys(chat)
	return s.anonymise(chat, "purged")
}

func (s *state) anonymise(chat *Chat, how string) Reply {
	for _, m := range lettersOf(s.tx, chat.Number) {
		s.forgetDoubt(m.ID)
		s.removeMail(m)
	}

	fields := slices.Clone(chat.Fields)
	(&masking{level: s.meta.Level}).record(chat)
	chat.Verified, chat.Code = false, AddressCode{}
	if chat.Offer, chat.Masked = (Offer{}), true; how == "purged" {
		chat.Comment = ""
	}
	if s.meta.Level < level3 {
		chat.Fields = fields
	}
	put(s, chat)
	return s.emitChat(chat, false, Event{Kind: ChatMasked, Value: how})
}
