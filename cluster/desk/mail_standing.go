// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// MailAccountStatus says whether a mail account works, as the leading node has found.
type MailAccountStatus struct {
	Account string // a MailAccount's id, or ConfiguredMail
	Problem string // in one line; "" = it works
	Lasting bool   // somebody has to do something about it
	Since   Time
	Told    uint64 // the last warning that its secret ends: days before
}

func (x *MailAccountStatus) table() Table { return "mailstanding" }
func (x *MailAccountStatus) key() key     { return key(x.Account) }

// ReportMailAccount reports whether a mail account works. Everyone who manages the desk is told of a new problem, and of a secret that
// expires soon.
type ReportMailAccount struct {
	Account string
	Problem string // "" = it works
	Lasting bool
	Days    uint64 // its secret ends in so many; 0 = nothing to tell
}

func (x *ReportMailAccount) apply(s *state) (Reply, error) {
	if checkShort(x.Problem, "trouble", 1000) != nil {
		return Reply{}, refuseField(Invalid, "trouble")
	}
	if !s.isMailAccount(x.Account) {
		return Reply{}, refuseField(NotFound, "account")
	}
	v := loadOr(s.tx, &MailAccountStatus{Account: x.Account})
	var reply Reply
	tell := func(days uint64) {
		reply = s.emit(Event{Kind: MailAccountProblem, Value: x.Account, N: days, Audience: Audience{Staff: administrators(s.tx)}})
	}
	if x.Problem != "" && v.Problem == "" {
		v.Since = s.now
		tell(0)
	}
	if x.Problem == "" && v.Problem != "" {
		v.Since = s.now
		reply = s.mailAccountChanged(x.Account)
	}
	if x.Days != v.Told && x.Days != 0 {
		tell(x.Days)
	}
	v.Problem, v.Lasting, v.Told = x.Problem, x.Lasting, x.Days
	put(s, v)
	return reply, nil
}

func (s *state) isMailAccount(id string) bool {
	return id == ConfiguredMail || get[MailAccount](s, key(id)) != nil
}

// MailFindings is the result of a mail account's test.
type MailFindings struct {
	Account       string
	At            Time
	Sent, Arrived bool     // the mail to itself left, and arrived
	Why           string   // what went wrong, in one line
	Envelope      string   // the only envelope sender that the server allows; "" = any of the desk's
	From          string   // the only From that it allows; "" = any of the desk's
	Plus          MailFact // mail for NAME+ANYTHING arrives
	Copies        MailFact // the provider keeps copies of sent mail
	AuthServID    string   // the provider's name in Authentication-Results; NoAuthServID = it writes them without one; "" = not known
	Hosts         []string // the provider's servers, by their domains
	Advice        []string // what to ask the mail's administrators for
}

// NoAuthServID stands for a provider that names nobody in Authentication-Results, such as Microsoft 365.
const NoAuthServID = "-"

// MailFact is the answer to a yes-or-no question of a test.
type MailFact uint8

// The answers.
const (
	MailFactUnknown MailFact = iota
	MailFactYes
	MailFactNo
)

func (x *MailFindings) table() Table { return "mailfindings" }
func (x *MailFindings) key() key     { return key(x.Account) }

// SetMailFindings stores the result of a mail account's test.
type SetMailFindings struct{ Findings MailFindings }

func (x *SetMailFindings) apply(s *state) (Reply, error) {
	f := x.Findings
	if !s.isMailAccount(f.Account) {
		return Reply{}, refuseField(NotFound, "account")
	}
	long := func(a string) bool { return checkShort(a, "advice", 1000) != nil }
	if err := firstError(checkShort(f.Why, "why", 1000), checkShort(f.Envelope, "envelope", 320), checkShort(f.From, "from", 320), checkShort(f.AuthServID, "verdicts", 300)); err != nil {
		return Reply{}, err
	}
	if len(f.Advice) > 20 || slices.ContainsFunc(f.Advice, long) || len(f.Hosts) > 20 || slices.ContainsFunc(f.Hosts, long) || f.Plus > MailFactNo || f.Copies > MailFactNo {
		return Reply{}, refuseField(Invalid, "advice")
	}
	f.At = s.now
	put(s, &f)
	if f.Sent { // the test has found out more
		remove(s, &MailObservations{Account: f.Account})
	}
	return s.mailAccountChanged(f.Account), nil
}

// MailAccountStatus returns whether a mail account works; the zero value if nothing was ever wrong. Those who manage the desk only.
func (r Reader) MailAccountStatus(account string) MailAccountStatus {
	return forAdmins(r, &MailAccountStatus{Account: account})
}

// MailFindings returns the result of the account's last test; At is 0 if there was none. Those who manage the desk only.
func (r Reader) MailFindings(account string) MailFindings {
	return forAdmins(r, &MailFindings{Account: account})
}

// forAdmins is loadOr for those who manage the desk. For others the View is refused.
func forAdmins[T any, P pointer[T]](r Reader, blank P) T {
	if !r.may(ManageDesk) {
		return *blank
	}
	return *loadOr(r.src, blank)
}

// MailObservations is what the desk has learnt from the mails of an account since the account's last test.
type MailObservations struct {
	Account     string // a MailAccount's id, or ConfiguredMail
	PlainSender bool   // the server takes a mail's own From alone as the envelope's sender
	Copies      string // why copies of sent mails are missing in the mailbox, in one line; "" = they aren't
	At          Time
}

func (x *MailObservations) table() Table { return "mail-learnt" }
func (x *MailObservations) key() key     { return key(x.Account) }

// SetMailObservations stores what the desk has learnt from the mails of an account.
type SetMailObservations struct{ Observations MailObservations }

func (*SetMailObservations) loggedAs() string { return "SetMailLearnt" }

func (x *SetMailObservations) apply(s *state) (Reply, error) {
	v := x.Observations
	if !s.isMailAccount(v.Account) {
		return Reply{}, refuseField(NotFound, "account")
	}
	if err := checkShort(v.Copies, "copies", 1000); err != nil {
		return Reply{}, err
	}
	v.At = s.now
	put(s, &v)
	return s.mailAccountChanged(v.Account), nil
}

// MailObservations returns what the desk has learnt from the mails of an account. Those who manage the desk only.
func (r Reader) MailObservations(account string) MailObservations {
	return forAdmins(r, &MailObservations{Account: account})
}

// activityPrecision is how exact the times of MailActivity are.
const activityPrecision = time.Hour

// MailActivity says when mail last left the desk and when it last came in, to the hour; 0 = never.
type MailActivity struct{ Out, In Time }

func (p *MailActivity) table() Table { return "mail-pulse" }
func (p *MailActivity) key() key     { return key("pulse") }

// noteMail records that a mail left or came in.
func (s *state) noteMail(in bool) {
	if s.meta.Level < level3 {
		return
	}
	p := loadOr(s.tx, &MailActivity{})
	at := &p.Out
	if in {
		at = &p.In
	}
	if s.now.Sub(*at) >= activityPrecision {
		*at = s.now
		put(s, p)
	}
}

// MailActivity returns when mail last left and came in. Those who manage the desk only.
func (r Reader) MailActivity() MailActivity { return forAdmins(r, &MailActivity{}) }
