// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

const (
	// smsJoinWindow is how long after a ticket's last message a text still joins it.
	smsJoinWindow = 24 * time.Hour
	// smsReceiptTTL is how long the IDs of incoming texts are remembered.
	smsReceiptTTL = 30 * 24 * time.Hour
	// smsActiveWindow is how long a staff reply suppresses the automatic reply.
	smsActiveWindow = time.Hour
)

// ProblemMedia in TicketEntry.Problems means that part of a text could not be downloaded or decoded.
const ProblemMedia = "media"

// smsReceipt records that a text was ingested. It outlives erasure, so that the gateway's copy is not
// ingested again.
type smsReceipt struct {
	Number, ID string
	Expires    Time
}

func (m *smsReceipt) table() Table          { return "sms-receipt" }
func (m *smsReceipt) key() key              { return smsNumberKey(m.Number).word(m.ID) }
func (m *smsReceipt) entries() []IndexEntry { return expiry(m.Expires) }

// IngestSMS files an incoming text. A repeated ID changes nothing, and has the Value ResultExists.
type IngestSMS struct {
	Number    string // the library's
	ID        string // the gateway's
	Phone     string // the sender: a number, a short code or a name
	PhoneHash string // keyed hash of Number and Phone, in hex
	Text      string
	Sent      Time // when the gateway received it; 0 = just now

	Blob       string // as in AskQuestion
	BlobSize   uint64
	Files      []MailFile
	Incomplete bool // see ProblemMedia

	Aliases      []PhoneAlias `since:"8"`
	Confirmation string       `since:"8"` // what to text the sender if this text opts them out; "" = nothing
}

// PhoneAlias is another form of a sender's number, under which earlier texts may have been filed.
type PhoneAlias struct{ Phone, Hash string }

func (x *IngestSMS) fileHashes() []string { return []string{x.Blob} }

func (x *IngestSMS) check() error {
	switch {
	case !isPlainText(x.ID, 64):
		return refuseField(Invalid, FieldID)
	case !isPlainText(x.Phone, 64) || strings.Contains(x.Phone, "@") || !isHexHash(x.PhoneHash):
		return refuseField(Invalid, FieldPhone)
	case x.Blob != "" && !isHexHash(x.Blob), len(x.Files) > maxFiles:
		return refuseField(Invalid, FieldFile)
	case SMSLength(x.Confirmation) > MaxSMSLength:
		return refuseField(Invalid, FieldSMSLength)
	}
	return checkBody(cleanText(x.Text), FieldText, true)
}

func (x *IngestSMS) apply(s *state) (Result, error) {
	if err := x.check(); err != nil {
		return Result{}, err
	}

	n := get[SMSNumber](s, smsNumberKey(x.Number))
	if n == nil {
		return Result{}, refuseField(NotFound, FieldSMSNumber)
	}

	receipt := &smsReceipt{Number: x.Number, ID: x.ID, Expires: s.now.Add(smsReceiptTTL)}
	if get[smsReceipt](s, receipt.key()) != nil {
		return Result{Value: ResultExists}, nil
	}
	put(s, receipt)
	n.LastReceived = s.now
	put(s, n)

	for _, alias := range x.Aliases {
		s.adoptAlias(x, alias)
	}

	e := x.entry()
	t := s.ticketForSMS(n, x.Phone)
	if t == nil {
		t = s.newTicket(Ticket{
			Department: intakeDepartment(s.tx, n.Settings.Department),
			Subject:    cmp.Or(firstWords(e.Text), "Text message"),
			Phone:      x.Phone,
			PhoneHash:  x.PhoneHash,
			Via:        SMSRoute{n.Settings.Number, n.Settings.Department},
		})
	}

	if t.Spam {
		t.ClosedAt = s.now // restart the retention period
	}
	t.Unread++
	result := s.addEntry(t, e)
	s.notifyAssignee(t, StaffReplied, result.Entry)

	switch sent := cmp.Or(x.Sent, s.now); parseSMSKeyword(e.Text) {
	case smsStop:
		if s.optOut(t, sent) && !gatewayConfirms(n, e.Text) {
			s.confirmOptOut(t, x.Confirmation)
		}
	case smsStart:
		s.optIn(t, sent)
	}

	s.sendClosedReply(t, n)
	result.Seq = s.meta.Seq
	return result, nil
}

func (x *IngestSMS) entry() TicketEntry {
	e := TicketEntry{
		Kind:     EntryPublic,
		From:     FromPatron,
		Text:     strings.TrimSpace(cleanText(x.Text)),
		Sent:     x.Sent,
		Blob:     x.Blob,
		BlobSize: x.BlobSize,
		Files:    x.Files,
	}
	if x.Incomplete {
		e.Problems = []string{ProblemMedia}
	}
	return e
}

// adoptAlias moves an alias's opt-out and tickets to the sender's normalised number, so that one STOP
// or START applies to all of them.
func (s *state) adoptAlias(x *IngestSMS, alias PhoneAlias) {
	if !isPersonalPhone(alias.Phone) || !isHexHash(alias.Hash) {
		return
	}

	if old := get[smsOptOut](s, key("").word(alias.Hash)); old != nil {
		remove(s, old)
		current := loadOr(s.tx, &smsOptOut{PhoneHash: x.PhoneHash})
		current.At = max(current.At, old.At)
		put(s, current)
	}

	for _, found := range find[Ticket](s, ticketsOfPhone(alias.Phone)) {
		if t := s.loadTicket(found.Number); t.PhoneHash == alias.Hash {
			t.Phone = x.Phone
			t.PhoneHash = x.PhoneHash
			put(s, t)
		}
	}
}

// ticketForSMS returns the ticket that a text joins: the one with the latest message within
// smsJoinWindow, or else one that is marked as spam. It returns nil if there is neither.
func (s *state) ticketForSMS(n *SMSNumber, phone string) *Ticket {
	var recent, spam *Ticket
	latest := s.now.Add(-smsJoinWindow)

	for _, part := range find[Ticket](s, ticketsOfPhone(phone)) {
		t := s.resolveTicket(part.Number)
		if t == nil || t.Via.Number != n.Settings.Number || t.Masked() || smsNumberOf(s.tx, t) == nil {
			continue
		}

		if t.Spam {
			spam = t
		} else if at := lastSMSTime(s.tx, part, latest); at > latest && !s.staysArchived(t) {
			recent = t
			latest = at
		}
	}
	return cmp.Or(recent, spam)
}

// ticketsOfPhone selects a phone's newest tickets.
func ticketsOfPhone(phone string) Range {
	return Range{Index: byEmail, Prefix: string(key("").word(lower(phone))), Desc: true, Limit: patronTicketScanLimit}
}

// lastSMSTime returns when a ticket's last text was received or queued, or after if that is later.
func lastSMSTime(src ReadTx, t *Ticket, after Time) Time {
	if t.Updated <= after {
		return after
	}

	last := after
	for _, e := range newestEntries(src, t) {
		if e.needsAnswer() {
			last = max(last, e.At)
		} else if m := load[SMSOut](src, e.key()); m != nil {
			last = max(last, m.QueuedAt)
		}
	}
	return last
}

// textsFrom returns a phone's recent texts to one of the library's numbers.
func textsFrom(src ReadTx, number, phone string) (texts []*TicketEntry) {
	for _, t := range scan[Ticket](src, ticketsOfPhone(phone)) {
		if t.Via.Number == number {
			texts = append(texts, newestEntries(src, t)...)
		}
	}
	return slices.DeleteFunc(texts, func(e *TicketEntry) bool { return e.From != FromPatron })
}

// WrittenAt returns when an entry was written, which is before At for a text that arrived late.
func (e *TicketEntry) WrittenAt() Time { return min(cmp.Or(e.Sent, e.At), e.At) }

// sortTexts orders the entries of an SMS ticket, newest first, by when they were written. No text
// moves past an entry by staff, because it would then look answered.
func sortTexts(entries []*TicketEntry) {
	start := 0
	for end := range len(entries) + 1 {
		if end == len(entries) || entries[end].From == FromStaff {
			slices.SortStableFunc(entries[start:end], func(a, b *TicketEntry) int {
				return cmp.Compare(b.WrittenAt(), a.WrittenAt())
			})
			start = end + 1
		}
	}
}

// sendClosedReply sends a ticket's one automatic reply if its department is closed.
func (s *state) sendClosedReply(t *Ticket, n *SMSNumber) {
	text := closedReplyText(n.Settings.AutoReply, helplineOf(s.tx, t.Department))
	active := slices.ContainsFunc(s.withMerged(t), func(part *Ticket) bool {
		return part.AnsweredAt != 0 && s.now.Sub(part.AnsweredAt) < smsActiveWindow
	})
	if text == "" || t.Acked || t.Spam || active || checkSMS(s.tx, t, text) != nil {
		return
	}

	d := loadOr(s.tx, &Department{ID: t.Department})
	neverCloses := d.TicketsOnly && len(d.Hours) == 0
	if neverCloses || loadOr(s.tx, &Calendar{Department: d.ID}).OpenAt(s.now) {
		return
	}

	t.Acked = true
	s.sendAutomaticSMS(t, text)
}

func (s *state) sendAutomaticSMS(t *Ticket, text string) Result {
	return s.addEntry(t, TicketEntry{
		Kind: EntryMailOut, From: FromSystem, Text: text, Recipients: t.Recipients(), Mail: OutToCompose, Purpose: MailAck,
	})
}

// closedReplyText appends the helpline to the automatic reply, which is shortened if both do not fit.
// Like the closed widget, it offers the helpline to every patron instead of guessing who needs it.
func closedReplyText(reply, helpline string) string {
	if reply == "" || helpline == "" || strings.Contains(reply, helpline) {
		return reply
	}

	suffix := "\n" + helpline
	if SMSLength(reply+suffix) > MaxSMSLength {
		reply = CutBytes(reply, MaxSMSLength-SMSLength(suffix)) // no character takes more units than bytes
	}
	return reply + suffix
}

// SMSIngested reports whether a text with the gateway's ID was filed. Nodes only.
func (r Reader) SMSIngested(number, id string) bool {
	return r.require(NodeOperations) && load[smsReceipt](r.src, smsNumberKey(number).word(id)) != nil
}

// RecentSMSFrom returns a phone's recent texts to one of the library's numbers. Nodes only.
func (r Reader) RecentSMSFrom(number, phone string) []*TicketEntry {
	if !r.require(NodeOperations) {
		return nil
	}
	return textsFrom(r.src, number, phone)
}
