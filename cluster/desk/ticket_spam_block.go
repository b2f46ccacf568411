// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"time"
)

const (
	spammerTTL   = 365 * 24 * time.Hour // at most, after the sender's last email
	formBlockTTL = 30 * 24 * time.Hour  // short, because anyone can type any address into a form
)

// spammer is an address whose new emails or form posts to one department are filed in a ticket marked
// as spam. Its replies in other threads are not affected.
type spammer struct {
	Email   string // lower case
	Checked bool   // the spam was authenticated; if not, authenticated mail is exempt
	Ticket  uint64
	Last    Time // spammerTTL before the block ends; for email, the time of the last one

	Department string `since:"8" departure:"own"` // "" in older blocks, which apply to the department of Ticket
	Form       bool   `since:"8"`                 // it blocks form posts instead of email
}

func (m *spammer) table() Table { return "spammer" }
func (m *spammer) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(m.Last)))}}
}
func (m *spammer) ends() Time { return m.Last.Add(spammerTTL) }

func (m *spammer) key() key {
	k := key("").word(m.Email)
	if m.Department != "" {
		k = k.word(m.Department)
	}
	if m.Form {
		k = k.word(string(ChannelForm))
	}
	return k
}

// blocksOf selects all blocks of an address.
func blocksOf(address string) Range { return Range{Prefix: string(key("").word(lower(address)))} }

// findBlock returns the block of an address for a department's email or form, or nil.
func findBlock(src ReadTx, address, department string, form bool) (found *spammer) {
	for _, m := range scan[spammer](src, blocksOf(address)) {
		if m.appliesTo(src, department, form) {
			found = m // an older block without a department sorts first
		}
	}
	return found
}

func (m *spammer) appliesTo(src ReadTx, department string, form bool) bool {
	owner := loadOr(src, &Ticket{Number: m.Ticket}).Department
	return m.Form == form && owner == department && (m.Department == "" || m.Department == department)
}

// spamSender returns the block for the author of t's first email or form post. It returns nil if
// there is neither, or the email was forwarded, or the address is a staff member's.
func (s *state) spamSender(t *Ticket) *spammer {
	e := get[TicketEntry](s, entryKey(t.Number, 1))
	if e == nil || e.From != FromPatron || e.PassedOn {
		return nil
	}

	id := authorAddress(e.Email, e.Others)
	if id == "" || s.staffWithAddress(e.Email) != "" {
		return nil
	}

	m := &spammer{
		Email:      id,
		Checked:    e.Auth == AuthPass && id == lower(e.Email),
		Ticket:     t.Number,
		Last:       s.now,
		Department: t.Department,
		Form:       t.Channel == ChannelForm,
	}

	if m.Form {
		m.Last = s.now.Add(formBlockTTL - spammerTTL) // both kinds expire through one index
	} else if e.Kind != EntryMailIn {
		return nil
	}
	return m
}

// blockSender blocks the sender of a ticket that has become spam, unless they are exempt.
func (s *state) blockSender(t *Ticket) {
	m := s.spamSender(t)
	if m == nil || (m.Form && libraryHasAnswered(s.tx, m.Email, t.Department)) {
		return
	}

	s.unblockSender(t)
	put(s, m)
}

// unblockSender lifts the block on a ticket's sender in its department, whichever ticket caused it.
func (s *state) unblockSender(t *Ticket) {
	own := s.spamSender(t)
	if own == nil {
		return
	}

	for _, m := range find[spammer](s, blocksOf(own.Email)) {
		if m.Ticket == t.Number || m.appliesTo(s.tx, t.Department, own.Form) {
			remove(s, m)
		}
	}
}

// forgetSpammer unblocks the sender whose messages are filed in a ticket that is being masked. Each
// message restarts its retention period, so they have been silent for that long.
func (s *state) forgetSpammer(t *Ticket) {
	own := s.spamSender(t)
	if own == nil {
		return
	}

	for _, m := range find[spammer](s, blocksOf(own.Email)) {
		if m.Ticket == t.Number {
			remove(s, m)
		}
	}
}

// libraryHasAnswered reports whether staff of a department's library have answered a ticket from an
// address.
func libraryHasAnswered(src ReadTx, address, department string) bool {
	libraryID := func(department string) string { return cmp.Or(libraryOf(src, department), &Library{}).ID }

	for t := range each[Ticket](src, Range{Index: byEmail, Prefix: string(key("").word(address))}) {
		answered := t.AnsweredAt != 0 || t.FirstReply != 0
		if answered && libraryID(t.Department) == libraryID(department) {
			return true
		}
	}
	return false
}

// spamTicket returns the spam ticket for an email from a blocked sender, or nil if the email is not
// spam.
func (s *state) spamTicket(x *IngestMail) *Ticket {
	department := intakeDepartment(s.tx, x.Department)
	m := s.blockOf(x, department)
	if m == nil {
		return nil
	}

	t := s.resolveTicket(m.Ticket)
	if t == nil || t.Masked() || s.hasCollectedEnough(t) {
		t = s.newTicket(Ticket{
			Department: department,
			Subject:    x.Subject,
			Name:       x.FromName,
			Email:      x.From,
			Others:     x.Others,
			Spam:       true,
		})
		m.Ticket = t.Number
	}

	t.ClosedAt = s.now // restart the retention period
	m.Last = s.now
	put(s, m)
	return t
}

// blockOf returns a department's block that applies to an email, or nil.
func (s *state) blockOf(x *IngestMail, department string) *spammer {
	id := authorAddress(x.From, x.Others)
	m := findBlock(s.tx, id, department, false)
	if m == nil || x.PassedOn || s.isSpamElsewhere(m.Ticket, department) {
		return nil
	}

	if t := s.resolveTicket(m.Ticket); t != nil && !t.Masked() && !t.Spam { // merged into a ticket that isn't spam
		return nil
	}

	// Forged spam must not block the address's real owner.
	fromRealOwner := !m.Checked && x.Auth == AuthPass && id == lower(x.From)
	if fromRealOwner || s.staffWithAddress(x.From) != "" {
		return nil
	}
	return m
}

// hasCollectedEnough reports whether a spam ticket is older than the retention period. Further email
// goes to a new one, or a sender who never stops would keep it from expiring.
func (s *state) hasCollectedEnough(t *Ticket) bool {
	period := loadOr(s.tx, &Department{ID: t.Department}).RetentionPeriod()
	return t.Spam && s.now.Sub(t.Opened) >= period
}

// fileBlockedPost adds a form post from a blocked address to its spam ticket. It returns nil if the
// department that the post is routed to has not blocked the address. Posts do not extend a block.
func (s *state) fileBlockedPost(x *AskQuestion, form *Department) *Ticket {
	department, _, _ := s.routeOf(form, s.preChatAnswers(form.ID, x.Answers))
	m := findBlock(s.tx, x.Email, department, true)
	if m == nil || m.ends() <= s.now || libraryHasAnswered(s.tx, m.Email, department) {
		return nil
	}

	// The post stays with its own address, even if that ticket was merged into other spam.
	t := s.loadTicket(m.Ticket)
	root := s.resolveTicket(m.Ticket)
	if root == nil || !root.Spam || root.Masked() || root.Department != department || !sameAddress(t.Email, x.Email) {
		return nil
	}

	root.Unread++
	root.ClosedAt = s.now // restart the retention period
	put(s, root)

	e := x.entry(s, form)
	e.Subject = x.Subject
	e.NewSubject = x.Subject != "" && x.Subject != t.Subject
	s.addEntry(t, e)
	return t
}

// blockFiledIn returns the block that files messages in a spam ticket, or nil.
func blockFiledIn(src ReadTx, t *Ticket) *spammer {
	e := load[TicketEntry](src, entryKey(t.Number, 1))
	if e == nil || !t.Spam {
		return nil
	}

	m := findBlock(src, authorAddress(e.Email, e.Others), t.Department, t.Channel == ChannelForm)
	if m == nil || m.Ticket != t.Number || (m.Form && libraryHasAnswered(src, m.Email, t.Department)) {
		return nil
	}
	return m
}

// SpamSender returns the blocked address whose emails or texts are filed in a spam ticket, or "".
func (r Reader) SpamSender(t *Ticket) string {
	if t.Spam && t.BySMS() {
		return t.Phone
	}
	if m := blockFiledIn(r.src, t); m != nil && !m.Form {
		return m.Email
	}
	return ""
}

// BlockedFormSender returns the address whose form posts are filed in a spam ticket, and until when. The
// address is "" if there is none.
func (r Reader) BlockedFormSender(t *Ticket, now Time) (address string, until Time) {
	if m := blockFiledIn(r.src, t); m != nil && m.Form && m.ends() > now && sameAddress(t.Email, m.Email) {
		return m.Email, m.ends()
	}
	return "", 0
}
