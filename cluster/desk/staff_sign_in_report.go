// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// SignInReport is what an issuer said about somebody at their last sign-in, whether or not they were let in. From these reports admins
// choose which groups may work at the desk. A report doesn't name people who weren't let in: they may be patrons.
type SignInReport struct {
	Issuer, Subject string
	At              Time
	Account         string   // of the desk; "" = they weren't let in
	Claims          []string // the names of the claims that came
	Groups          []string
	More            uint64      // how many groups are missing in Groups because there are too many to keep
	Answer          GroupsClaim // whether the issuer sent all groups
	TooMany         bool        // it sent none because they are in too many
}

func (a *SignInReport) table() Table { return "sign-in-report" }
func (a *SignInReport) key() key     { return identityKey(a.Issuer, a.Subject) }
func (a *SignInReport) entries() []Entry {
	return []Entry{{byTime, string(key("").num(uint64(a.At)))}}
}

// The limits of sign-in reports. Anybody with an account at the issuer can sign in there, students too.
const (
	maxSignInReports = 50
	signInReportLife = 30 * 24 * time.Hour

	MaxReportedGroups = 300 // in one report
	MaxReportedClaims = 100
	MaxReportedText   = 1000 // bytes of a group or a claim
)

// ReportSignIn records what an issuer said about somebody who has signed in there. It replaces their previous report.
type ReportSignIn struct{ Report SignInReport }

func (x *ReportSignIn) apply(s *state) (Reply, error) {
	a := x.Report
	unfit := func(text string) bool { return !plain(text, MaxReportedText) }
	switch {
	case !plain(a.Issuer, maxIdentity):
		return Reply{}, refuseField(Invalid, "issuer")
	case !plain(a.Subject, maxIdentity):
		return Reply{}, refuseField(Invalid, "subject")
	case a.Account != "" && get[Staff](s, staffKey(a.Account)) == nil:
		return Reply{}, refuseField(NotFound, "account")
	case len(a.Claims) > MaxReportedClaims || slices.ContainsFunc(a.Claims, unfit):
		return Reply{}, refuseField(Invalid, "claims")
	case len(a.Groups) > MaxReportedGroups || slices.ContainsFunc(a.Groups, unfit):
		return Reply{}, refuseField(Invalid, "groups")
	}
	a.At = s.now
	put(s, &a)
	if newest := find[SignInReport](s, Range{Index: byTime, Desc: true, Limit: maxSignInReports + 1}); len(newest) > maxSignInReports {
		remove(s, newest[maxSignInReports])
	}
	return Reply{}, nil
}

// SignInReports lists what issuers said at the last sign-ins, newest first. Only for those who manage staff.
func (r Reader) SignInReports() []*SignInReport {
	if !r.may(ManageStaff) {
		return nil
	}
	return scan[SignInReport](r.src, Range{Index: byTime, Desc: true})
}
