// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// MailAccountStatus is the health of a mail account, as observed by the leader.
type MailAccountStatus struct {
	Account   string // a MailAccount's id, or ConfiguredMail
	Problem   string // one-line error message; "" = healthy
	Permanent bool   // the problem needs an admin's action
	Since     Time
	Told      uint64 // days left at the last warning that the secret expires
}

func (x *MailAccountStatus) table() Table { return "mailstanding" }
func (x *MailAccountStatus) key() key     { return key(x.Account) }

// ReportMailAccount records the health of a mail account. Admins are notified of a new problem, and
// of a secret that expires soon.
type ReportMailAccount struct {
	Account   string
	Problem   string // "" = it works
	Permanent bool
	Days      uint64 // days until the secret expires; 0 = no warning
}

func (x *ReportMailAccount) apply(s *state) (Result, error) {
	if checkShort(x.Problem, "trouble", 1000) != nil {
		return Result{}, refuseField(Invalid, "trouble")
	}
	if !s.isMailAccount(x.Account) {
		return Result{}, refuseField(NotFound, FieldAccount)
	}

	status := loadOr(s.tx, &MailAccountStatus{Account: x.Account})
	var result Result
	notify := func(days uint64) {
		result = s.emit(Event{
			Kind:     MailAccountProblem,
			Value:    x.Account,
			N:        days,
			Audience: Audience{Staff: administrators(s.tx)},
		})
	}

	if x.Problem != "" && status.Problem == "" {
		status.Since = s.now
		notify(0)
	}
	if x.Problem == "" && status.Problem != "" {
		status.Since = s.now
		result = s.mailAccountChanged(x.Account)
	}
	if x.Days != status.Told && x.Days != 0 {
		notify(x.Days)
	}

	status.Problem = x.Problem
	status.Permanent = x.Permanent
	status.Told = x.Days
	put(s, status)
	return result, nil
}

func (s *state) isMailAccount(id string) bool {
	return id == ConfiguredMail || get[MailAccount](s, key(id)) != nil
}

// MailTestResult is the result of a mail account's test.
type MailTestResult struct {
	Account       string
	At            Time
	Sent, Arrived bool            // whether the test email to the account itself was sent, and arrived
	Why           string          // what went wrong, in one line
	Envelope      string          // the only envelope sender that the server allows; "" = any of the desk's
	From          string          // the only From that it allows; "" = any of the desk's
	Plus          MailTestOutcome // plus addressing works
	Copies        MailTestOutcome // the provider keeps copies of sent mail
	AuthServID    string          // the provider's authserv-id in Authentication-Results, or NoAuthServID; "" = unknown
	Hosts         []string        // domains of the provider's servers
	Advice        []string        // changes to request from the mail administrators

	// Readable says whether the mailbox could be opened although no test email was sent.
	Readable MailTestOutcome `since:"8"`
}

// ReceiveOutcome returns the result for receiving: whether the test email arrived or, if none was sent,
// whether the mailbox could be opened.
func (x *MailTestResult) ReceiveOutcome() MailTestOutcome {
	switch {
	case x.Arrived:
		return MailTestYes
	case x.Sent:
		return MailTestNo
	}
	return x.Readable
}

// NoAuthServID marks a provider that omits the authserv-id from Authentication-Results, such as
// Microsoft 365.
const NoAuthServID = "-"

// ChecksSenders reports whether the desk trusts the sender authentication of an account at a provider.
// Microsoft's and Google's is known without a test.
func (x *MailTestResult) ChecksSenders(provider string) bool {
	return x.AuthServID != "" || provider == ProviderMicrosoft || provider == ProviderGoogle
}

// MailTestOutcome is a test result: yes, no or unknown.
type MailTestOutcome uint8

// The values of MailTestOutcome.
const (
	MailTestUnknown MailTestOutcome = iota
	MailTestYes
	MailTestNo
)

func (x *MailTestResult) table() Table { return "mailfindings" }
func (x *MailTestResult) key() key     { return key(x.Account) }

// SetMailTestResult stores the result of a mail account's test.
type SetMailTestResult struct{ Result MailTestResult }

func (x *SetMailTestResult) apply(s *state) (Result, error) {
	f := x.Result
	if !s.isMailAccount(f.Account) {
		return Result{}, refuseField(NotFound, FieldAccount)
	}

	err := firstError(
		checkShort(f.Why, FieldWhy, 1000),
		checkShort(f.Envelope, "envelope", 320),
		checkShort(f.From, "from", 320),
		checkShort(f.AuthServID, "verdicts", 300),
	)
	if err != nil {
		return Result{}, err
	}

	badItem := func(a string) bool { return checkShort(a, "advice", 1000) != nil }
	badList := func(list []string) bool { return len(list) > 20 || slices.ContainsFunc(list, badItem) }
	if badList(f.Advice) || badList(f.Hosts) || f.Plus > MailTestNo || f.Copies > MailTestNo || f.Readable > MailTestNo {
		return Result{}, refuseField(Invalid, "advice")
	}

	f.At = s.now
	put(s, &f)
	if f.Sent { // the test supersedes earlier observations
		remove(s, &MailObservations{Account: f.Account})
	}
	return s.mailAccountChanged(f.Account), nil
}

// MailAccountStatus returns the health of a mail account, with no Problem if none was ever
// reported. It requires ManageDesk.
func (r Reader) MailAccountStatus(account string) MailAccountStatus {
	return loadForAdmin(r, &MailAccountStatus{Account: account})
}

// MailTestResult returns the result of the account's last test; At is 0 if there was none. It
// requires ManageDesk.
func (r Reader) MailTestResult(account string) MailTestResult {
	return loadForAdmin(r, &MailTestResult{Account: account})
}

// loadForAdmin is like loadOr, but fails the View unless the actor has ManageDesk.
func loadForAdmin[T any, P recordPointer[T]](r Reader, blank P) T {
	if !r.require(ManageDesk) {
		return *blank
	}
	return *loadOr(r.src, blank)
}

// MailObservations records server behaviour observed while sending since the account's last test.
type MailObservations struct {
	Account     string // a MailAccount's id, or ConfiguredMail
	PlainSender bool   // the server requires the envelope sender to equal From
	Copies      string // why sent emails are not being saved in the mailbox; "" = they are
	At          Time
}

func (x *MailObservations) table() Table { return "mail-learnt" }
func (x *MailObservations) key() key     { return key(x.Account) }

// SetMailObservations stores an account's MailObservations.
type SetMailObservations struct{ Observations MailObservations }

func (x *SetMailObservations) apply(s *state) (Result, error) {
	v := x.Observations
	if !s.isMailAccount(v.Account) {
		return Result{}, refuseField(NotFound, FieldAccount)
	}
	if err := checkShort(v.Copies, "copies", 1000); err != nil {
		return Result{}, err
	}

	v.At = s.now
	put(s, &v)
	return s.mailAccountChanged(v.Account), nil
}

// MailObservations returns the observed behaviour of an account's server. It requires ManageDesk.
func (r Reader) MailObservations(account string) MailObservations {
	return loadForAdmin(r, &MailObservations{Account: account})
}

// activityPrecision is the granularity of the times in MailActivity.
const activityPrecision = time.Hour

// MailActivity records when email was last sent and received, to the hour; 0 = never.
type MailActivity struct{ Out, In Time }

func (a *MailActivity) table() Table { return "mail-pulse" }
func (a *MailActivity) key() key     { return key("pulse") }

// recordMailActivity updates MailActivity for a received (in) or sent email.
func (s *state) recordMailActivity(in bool) {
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

// MailActivity returns when email was last sent and received. It requires ManageDesk.
func (r Reader) MailActivity() MailActivity { return loadForAdmin(r, &MailActivity{}) }
