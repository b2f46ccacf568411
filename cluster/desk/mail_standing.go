// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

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
