// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"time"
	"unicode/utf16"
)

// OutDelivered is the state of a text whose delivery the gateway has reported. Its entry has OutSent.
const OutDelivered MailState = "delivered"

// smsQueueTTL is how long a text waits for its gateway before it fails.
const smsQueueTTL = time.Hour

// SMSRef identifies an outgoing text. Seq changes when staff resend the entry, so that late reports
// about the earlier text are ignored.
type SMSRef struct{ Ticket, Entry, Seq uint64 }

// SMSOut is the delivery state of an entry that is sent by SMS. The text and the patron's number stay
// in the entry and its ticket.
type SMSOut struct {
	Ref       SMSRef
	Number    string // the library's
	State     MailState
	QueuedAt  Time // the end of the undo period
	ClaimedAt Time
	Tries     uint64
	GatewayID string
	Why       string // the gateway's reason for a delay or failure
	Refusal   string // if the desk itself gave up, the Field of an Invalid error

	AtGateway      bool `since:"8"` // see ReportSMS
	Explained      bool `since:"8"` // see ReportSMS
	ConfirmsOptOut bool `since:"8"` // it is sent although the patron has opted out
	Redundant      bool `since:"9"` // with OutUndone: the gateway had recognised the opt-out itself
}

func (m *SMSOut) table() Table { return "sms-out" }
func (m *SMSOut) key() key     { return entryKey(m.Ref.Ticket, m.Ref.Entry) }

func (m *SMSOut) entries() (out []IndexEntry) {
	if m.unsent() || m.State == OutClaimed {
		out = append(out, IndexEntry{byState, string(smsNumberKey(m.Number).num(m.Ref.Seq))})
	}
	if m.GatewayID != "" {
		out = append(out, IndexEntry{byMessage, string(smsNumberKey(m.Number).word(m.GatewayID))})
	}
	return out
}

func (m *SMSOut) unsent() bool { return m.State == OutQueued || m.State == OutDeferred }

// Expired reports whether an unsent text has waited too long.
func (m *SMSOut) Expired(now Time) bool { return m.unsent() && now.Sub(m.QueuedAt) >= smsQueueTTL }

// WaitsAtGateway reports whether a claimed text is in the gateway's own queue, and may stay there.
func (m *SMSOut) WaitsAtGateway(now Time) bool {
	return m.AtGateway && now.Sub(m.QueuedAt) < smsQueueTTL
}

// SMSLength returns the length of a text as gateways count it, in UTF-16 code units.
func SMSLength(text string) int { return len(utf16.Encode([]rune(text))) }

// checkSMS returns the reason why a text cannot be sent in a ticket, or nil.
func checkSMS(src ReadTx, t *Ticket, text string) *Error {
	switch n := smsNumberOf(src, t); {
	case !isPersonalPhone(t.Phone):
		return refuseField(Invalid, FieldSMSNoPhone)
	case optOutOf(src, t) != nil:
		return refuseField(Invalid, FieldSMSOptOut)
	case n == nil:
		return refuseField(Invalid, FieldSMSNumber)
	case n.mayHaveLostStop(src, t.Phone):
		return refuseField(Invalid, FieldSMSRestored)
	case SMSLength(text) > MaxSMSLength:
		return refuseField(Invalid, FieldSMSLength)
	}
	return nil
}

// queueSMS queues an entry's text. The caller stores the entry and emits its new state.
func (s *state) queueSMS(t *Ticket, e *TicketEntry) {
	e.Mail = OutQueued
	e.Formatted = false
	put(s, &SMSOut{
		Ref:      SMSRef{e.Ticket, e.N, s.meta.Seq + 1},
		Number:   t.Via.Number,
		State:    OutQueued,
		QueuedAt: max(s.now, e.HoldUntil),
	})

	own := s.loadTicket(e.Ticket)
	own.Updated = s.now // for lastSMSTime, if this is a resend
	put(s, own)
}

// dropSMS deletes an entry's delivery state, which cancels an unsent text. The caller stores the entry.
func (s *state) dropSMS(e *TicketEntry) {
	m := get[SMSOut](s, e.key())
	if m == nil {
		return
	}

	if m.unsent() {
		e.Mail = OutUndone
	}
	remove(s, m)
}

func (s *state) smsOut(ref SMSRef) *SMSOut {
	m := get[SMSOut](s, entryKey(ref.Ticket, ref.Entry))
	if m == nil || m.Ref != ref {
		return nil
	}
	return m
}

// ClaimSMS grants the right to submit a text to the gateway once. If the text must not be sent any
// more, it fails instead. The result's Value is the new state.
type ClaimSMS struct {
	Ref   SMSRef
	Tries uint64 // SMSOut.Tries as read, which makes the claim a compare-and-swap
}

func (x *ClaimSMS) apply(s *state) (Result, error) {
	m := s.smsOut(x.Ref)
	if m == nil || !m.unsent() || m.Tries != x.Tries || s.now < m.QueuedAt {
		return Result{}, refuseField(Conflict, FieldState)
	}

	t := s.loadTicket(m.Ref.Ticket)
	switch err := checkSMS(s.tx, t, ""); {
	case m.ConfirmsOptOut && err == nil: // the patron has opted in again
		return s.setSMSState(m, OutUndone), nil
	case m.ConfirmsOptOut && err.Field == FieldSMSOptOut && smsNumberOf(s.tx, t) != nil:
	case err != nil:
		return s.refuseSMS(m, err.Field), nil
	}
	if m.Expired(s.now) {
		return s.refuseSMS(m, FieldSMSExpired), nil
	}
	if m.Tries == 0 && !s.countSMS(smsNumberOf(s.tx, t), m) {
		return s.refuseSMS(m, FieldSMSCap), nil
	}

	m.State = OutClaimed
	m.ClaimedAt = s.now
	m.Tries++
	put(s, m)
	return Result{Value: string(OutClaimed)}, nil
}

// countSMS counts a text against the daily cap, and reports whether it fits. Automatic replies stop
// at half of the cap, so that a flood cannot block staff. Confirmations of a STOP stop at 90%.
func (s *state) countSMS(n *SMSNumber, m *SMSOut) bool {
	sent := n.SentToday(s.now)
	limit := n.Settings.DailyCap / 2
	if m.ConfirmsOptOut {
		limit = n.Settings.DailyCap * 9 / 10
	}

	automatic := get[TicketEntry](s, m.key()).Purpose == MailAck
	if n.CapReached(s.now) || (automatic && sent >= limit) {
		return false
	}

	n.SentThatDay = sent + 1
	n.LastSent = s.now
	n.Recent = append(n.Recent[max(0, len(n.Recent)+1-maxRecentSMS):], m.Ref)
	put(s, n)
	return true
}

// ReportSMS records the outcome of a submission, or a delivery report. Reports may be repeated or out
// of order; those that are obsolete change nothing.
type ReportSMS struct {
	Ref       SMSRef
	Number    string    // the reporting number, which must be the sending one
	Tries     uint64    // for OutDeferred and OutUnconfirmed: SMSOut.Tries after the claim
	State     MailState // OutDeferred if it was certainly not accepted, OutUnconfirmed if that is unknown
	GatewayID string
	Why       string // never has patron data
	OptedOut  bool   // the gateway knows of a STOP
	Blocked   bool   // the failure affects all texts from the number

	// AtGateway, with OutSent, means that the gateway has queued the text because it cannot reach the
	// carrier. The text stays claimed, since the desk can neither recall nor repeat it.
	AtGateway bool `since:"8"`
	// Explained, with OutFailed, means that the reason blames this phone or text.
	Explained bool `since:"8"`
}

// Changes reports whether the report is news for a text.
func (x *ReportSMS) Changes(m *SMSOut) bool {
	switch x.State {
	case OutDeferred, OutUnconfirmed:
		return m.State == OutClaimed && m.Tries == x.Tries
	case OutSent:
		return m.State == OutClaimed || m.State == OutDeferred || m.State == OutUnconfirmed
	case OutDelivered, OutFailed:
		return m.State != x.State && m.State != OutFailed && m.State != OutQueued && !m.Redundant
	}
	return false
}

func (x *ReportSMS) apply(s *state) (Result, error) {
	if err := firstError(checkShort(x.GatewayID, FieldID, 64), checkShort(x.Why, FieldWhy, maxMailErrorLen)); err != nil {
		return Result{}, err
	}

	m := s.smsOut(x.Ref)
	if m == nil || m.Number != x.Number || !x.Changes(m) {
		return Result{}, nil
	}

	if t := s.loadTicket(m.Ref.Ticket); x.OptedOut && t.PhoneHash != "" {
		s.optOut(t, m.ClaimedAt)
	}
	if n := get[SMSNumber](s, smsNumberKey(m.Number)); n != nil && (x.Blocked || x.State == OutDelivered) {
		n.Problem = x.Why
		put(s, n)
	}

	m.GatewayID = cmp.Or(x.GatewayID, m.GatewayID)
	if x.OptedOut && m.ConfirmsOptOut {
		m.Redundant = true
		return s.setSMSState(m, OutUndone), nil
	}

	m.Why = x.Why
	m.Explained = x.Explained
	if x.AtGateway && m.State == OutClaimed {
		m.AtGateway = true
		put(s, m)
		return s.emitSMSDelay(m), nil
	}
	return s.setSMSState(m, x.State), nil
}

// emitSMSDelay tells the author of a text that it has not left the gateway.
func (s *state) emitSMSDelay(m *SMSOut) Result {
	t := s.resolveTicket(m.Ref.Ticket)
	e := get[TicketEntry](s, m.key())
	if t == nil || e == nil {
		return Result{}
	}

	e.Mail = OutDeferred
	put(s, e)
	return s.emitMailState(t, e)
}

func (s *state) refuseSMS(m *SMSOut, field string) Result {
	m.Refusal = field
	return s.setSMSState(m, OutFailed)
}

// setSMSState changes the state of a text and its entry. A reply that failed or is in doubt reopens
// the ticket.
func (s *state) setSMSState(m *SMSOut, to MailState) Result {
	m.State = to
	m.AtGateway = false
	put(s, m)

	result := Result{Value: string(to)}
	t := s.resolveTicket(m.Ref.Ticket)
	e := get[TicketEntry](s, m.key())
	if t == nil || e == nil || e.Mail == to {
		return result
	}

	wasInDoubt := e.Mail == OutUnconfirmed
	e.Mail = to
	if to == OutDelivered {
		e.Mail = OutSent
	}
	put(s, e)

	switch {
	case e.Purpose != MailAnswer || t.Masked():
	case to == OutFailed || to == OutUnconfirmed:
		t.Unread++
		s.replyFailed(t, e, nil)
		s.updateState(t)
	case wasInDoubt:
		s.restoreAnswer(e)
	}
	return result.and(s.emitMailState(t, e))
}

// doubtQueuedSMS treats the texts queued in a backup as claimed, since the old desk may have sent them.
func (s *state) doubtQueuedSMS() {
	for _, m := range find[SMSOut](s, Range{Index: byState}) {
		m.State = OutClaimed
		m.ClaimedAt = m.QueuedAt
		put(s, m)
	}
}

// SMSQueue lists a number's queued and claimed texts, oldest first. Nodes only.
func (r Reader) SMSQueue(number string) []*SMSOut {
	return scanAuthorized[SMSOut](r, NodeOperations, Range{Index: byState, Prefix: string(smsNumberKey(number)), Limit: pageSize})
}

// SMSDelay returns the gateway's reason for not taking a number's queued texts, or "". It requires
// ManageDesk.
func (r Reader) SMSDelay(number string) string {
	queue := Range{Index: byState, Prefix: string(smsNumberKey(number)), Limit: pageSize}
	for _, m := range scanAuthorized[SMSOut](r, ManageDesk, queue) {
		if m.State == OutDeferred {
			return m.Why
		}
	}
	return ""
}

// SMSByGatewayID returns the outgoing text with a gateway's ID, or nil. Nodes only.
func (r Reader) SMSByGatewayID(number, id string) *SMSOut {
	if !r.require(NodeOperations) {
		return nil
	}
	return scanFirst[SMSOut](r.src, Range{Index: byMessage, Prefix: string(smsNumberKey(number).word(id))})
}

// SMSOut returns the delivery state of an entry that was sent by SMS, or nil.
func (r Reader) SMSOut(e *TicketEntry) *SMSOut { return load[SMSOut](r.src, e.key()) }
