// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// SMSGateway is the kind of service that carries a number's texts.
type SMSGateway string

// The gateways. The demo's delivers texts to the Outbox page.
const (
	SMSTwilio SMSGateway = "twilio"
	SMSKannel SMSGateway = "kannel"
	SMSDemo   SMSGateway = "demo"
)

// Limits of SMS.
const (
	MaxSMSLength       = 1600 // UTF-16 code units in an outgoing text
	MaxSMSNumbers      = 200
	DefaultSMSDailyCap = 500
	MaxSMSDailyCap     = 100_000
)

// DefaultSMSReply is the automatic reply of a new number.
const DefaultSMSReply = "The library is closed now. We will reply when we open. Text STOP to opt out."

// Values of Error.Field that concern SMS.
const (
	FieldPhone       = "phone"
	FieldSMSNumber   = "sms_number"   // the library's number is malformed or not connected
	FieldSMSOnly     = "sms_only"     // an SMS ticket takes no email addresses
	FieldSMSLength   = "sms_length"   // the text exceeds MaxSMSLength
	FieldSMSOptOut   = "sms_opt_out"  // the patron texted STOP
	FieldSMSRestored = "sms_restored" // see SMSNumber.mayHaveLostStop
	FieldSMSNoPhone  = "sms_no_phone" // the ticket has no number that can receive texts
	FieldSMSCap      = "sms_cap"      // the daily cap is reached
	FieldSMSExpired  = "sms_expired"  // the text was queued for longer than smsQueueTTL
	FieldSMSMerge    = "sms_merge"    // see Ticket.sameChannel
	DepartmentHasSMS = "department_sms"
)

// SMSNumberChanged is emitted when a number is added, edited or removed.
const SMSNumberChanged EventKind = "sms-number"

// SMSSettings are the properties of a number that an admin chooses.
type SMSSettings struct {
	Number     string // as ParsePhone returns it
	Display    string // as patrons see it
	Gateway    SMSGateway
	Department string `departure:"redirect"`
	URL        string // of the gateway's API; "" = Twilio's
	User       string // Twilio's account SID, or Kannel's sendsms user
	DailyCap   uint64 // outgoing texts per UTC day
	AutoReply  string // sent outside opening hours; "" = none
}

// SMSNumber is a library's number that patrons can text.
type SMSNumber struct {
	Settings     SMSSettings
	Sealed       []byte // the gateway's secrets
	UntrustedURL bool   // the URL was entered in the web interface, so SSRF protection applies
	Added        Time

	LastReceived Time
	LastSent     Time
	SentThatDay  uint64 // on the UTC day of LastSent
	Problem      string // why carriers reject its texts; cleared by the next delivery
	LostAfter    Time   // a restore lost the texts received after this; 0 = none

	Recent []SMSRef `since:"8"` // the last texts submitted since its settings changed; see Reader.SMSFault
}

func smsNumberKey(number string) key { return key("").word(PhoneDigits(number)) }
func (n *SMSNumber) table() Table    { return "sms-number" }
func (n *SMSNumber) key() key        { return smsNumberKey(n.Settings.Number) }

// SentToday returns how many texts count towards the daily cap.
func (n *SMSNumber) SentToday(now Time) uint64 {
	const day = 24 * time.Hour
	if !n.LastSent.Std().Truncate(day).Equal(now.Std().Truncate(day)) {
		return 0
	}
	return n.SentThatDay
}

// CapReached reports whether the number may send no more texts today.
func (n *SMSNumber) CapReached(now Time) bool { return n.SentToday(now) >= n.Settings.DailyCap }

// SMSRoute is the number that a patron texted, and the department that it belonged to then.
type SMSRoute struct {
	Number     string
	Department string `departure:"history"`
}

// smsNumberOf returns the number that carries a ticket's texts. It returns nil if the number was
// removed or now belongs to another library, which would get the patron's answers.
func smsNumberOf(src ReadTx, t *Ticket) *SMSNumber {
	n := load[SMSNumber](src, smsNumberKey(t.Via.Number))
	if n == nil {
		return nil
	}

	then := libraryOf(src, t.Via.Department)
	now := libraryOf(src, n.Settings.Department)
	if (then == nil) != (now == nil) || (then != nil && then.ID != now.ID) {
		return nil
	}
	return n
}

// SetSMSNumber connects a number, or changes a connected one.
type SetSMSNumber struct {
	Settings SMSSettings
	Sealed   []byte
	New      bool
}

func (x *SetSMSNumber) check() error {
	set := x.Settings
	number, ok := ParsePhone(set.Display)
	switch {
	case !ok || number != set.Number || !isPlainText(set.Display, 40):
		return refuseField(Invalid, FieldSMSNumber)
	case !slices.Contains([]SMSGateway{SMSTwilio, SMSKannel, SMSDemo}, set.Gateway):
		return refuseField(Invalid, "gateway")
	case set.DailyCap == 0 || set.DailyCap > MaxSMSDailyCap:
		return refuseField(Invalid, "cap")
	case SMSLength(set.AutoReply) > MaxSMSLength:
		return refuseField(Invalid, "reply")
	case len(x.Sealed) == 0 || len(x.Sealed) > 4096:
		return refuseField(Invalid, "secret")
	}

	return firstError(checkShort(set.URL, "url", 2000), checkShort(set.User, "user", 200), checkBody(set.AutoReply, "reply", true))
}

func (x *SetSMSNumber) apply(s *state) (Result, error) {
	if err := x.check(); err != nil {
		return Result{}, err
	}

	n := get[SMSNumber](s, smsNumberKey(x.Settings.Number))
	switch {
	case get[Department](s, departmentKey(x.Settings.Department)) == nil:
		return Result{}, refuseField(NotFound, FieldDepartment)
	case n != nil && x.New:
		return Result{}, refuseField(Exists, FieldSMSNumber)
	case n == nil && !x.New:
		return Result{}, refuseField(NotFound, FieldSMSNumber)
	case exceedsLimit(s, &SMSNumber{Settings: x.Settings}, "", MaxSMSNumbers):
		return Result{}, refuseField(Busy, FieldSMSNumber)
	case n == nil:
		n = &SMSNumber{Added: s.now}
	}

	if n.Settings.URL != x.Settings.URL {
		n.UntrustedURL = s.env.Actor.Kind == StaffKind && x.Settings.URL != ""
	}
	n.Settings = x.Settings
	n.Sealed = x.Sealed
	n.Problem = ""
	n.Recent = nil
	put(s, n)
	return s.smsNumberChanged(n), nil
}

// RemoveSMSNumber disconnects a number. Its queued texts fail, and its opt-outs are kept.
type RemoveSMSNumber struct{ Number string }

func (x *RemoveSMSNumber) apply(s *state) (Result, error) {
	n := get[SMSNumber](s, smsNumberKey(x.Number))
	if n == nil {
		return Result{}, refuseField(NotFound, FieldSMSNumber)
	}

	for _, m := range find[SMSOut](s, Range{Index: byState, Prefix: string(n.key())}) {
		if m.State == OutClaimed {
			s.setSMSState(m, OutUnconfirmed)
		} else {
			s.refuseSMS(m, FieldSMSNumber)
		}
	}

	remove(s, n)
	return s.smsNumberChanged(n), nil
}

func (s *state) smsNumberChanged(n *SMSNumber) Result {
	s.auditChange("SMS number " + n.Settings.Number)
	return s.emit(Event{Kind: SMSNumberChanged, Staff: s.staffActor()})
}

// SMSNumbers lists the connected numbers. It requires ManageDesk.
func (r Reader) SMSNumbers() []*SMSNumber { return scanAuthorized[SMSNumber](r, ManageDesk, Range{}) }

// SMSNumber returns a connected number, however it is punctuated. It requires ManageDesk.
func (r Reader) SMSNumber(number string) (*SMSNumber, error) {
	number, _ = ParsePhone(number)
	return readOneAuthorized[SMSNumber](r, ManageDesk, smsNumberKey(number), FieldSMSNumber)
}

// PublicSMSNumbers maps departments to the number that their patrons are shown.
func (r Reader) PublicSMSNumbers() map[string]string {
	numbers := map[string]string{}
	for _, n := range scanAuthorized[SMSNumber](r, ReadPublic, Range{Desc: true}) {
		numbers[intakeDepartment(r.src, n.Settings.Department)] = n.Settings.Display
	}
	return numbers
}
