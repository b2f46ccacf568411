// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// SignInReport records an issuer's claims at a user's last sign-in, admitted or not. Admins use the
// reports to choose the allowed groups. Rejected users are not named, because they may be patrons.
type SignInReport struct {
	Issuer, Subject string
	At              Time
	Account         string   `departure:"history"` // "" = not admitted
	Claims          []string // names of the claims received
	Groups          []string
	More            uint64      // number of groups omitted from Groups because of the limit
	Answer          GroupsClaim // whether the issuer sent all groups
	TooMany         bool        // the issuer sent no groups because the user has too many
}

func (a *SignInReport) table() Table { return "sign-in-report" }
func (a *SignInReport) key() key     { return identityKey(a.Issuer, a.Subject) }
func (a *SignInReport) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(a.At)))}}
}

// Limits on sign-in reports. Anyone with an account at the issuer can cause one, including
// students.
const (
	maxSignInReports = 50
	signInReportTTL  = 30 * 24 * time.Hour

	MaxReportedGroups = 300 // in one report
	MaxReportedClaims = 100
	MaxReportedText   = 1000 // bytes of a group or a claim
)

// ReportSignIn stores a SignInReport, replacing the user's previous one.
type ReportSignIn struct{ Report SignInReport }

func (x *ReportSignIn) apply(s *state) (Result, error) {
	a := x.Report
	invalid := func(text string) bool { return !isPlainText(text, MaxReportedText) }
	switch {
	case !isPlainText(a.Issuer, maxIdentityLen):
		return Result{}, refuseField(Invalid, "issuer")
	case !isPlainText(a.Subject, maxIdentityLen):
		return Result{}, refuseField(Invalid, FieldSubject)
	case a.Account != "" && get[Staff](s, staffKey(a.Account)) == nil:
		return Result{}, refuseField(NotFound, FieldAccount)
	case len(a.Claims) > MaxReportedClaims || slices.ContainsFunc(a.Claims, invalid):
		return Result{}, refuseField(Invalid, "claims")
	case len(a.Groups) > MaxReportedGroups || slices.ContainsFunc(a.Groups, invalid):
		return Result{}, refuseField(Invalid, FieldGroups)
	}

	a.At = s.now
	put(s, &a)

	newest := find[SignInReport](s, Range{Index: byTime, Desc: true, Limit: maxSignInReports + 1})
	if len(newest) > maxSignInReports {
		remove(s, newest[maxSignInReports])
	}
	return Result{}, nil
}

// SignInReports lists the sign-in reports, newest first. It requires ManageStaff.
func (r Reader) SignInReports() []*SignInReport {
	if !r.require(ManageStaff) {
		return nil
	}
	return scan[SignInReport](r.src, Range{Index: byTime, Desc: true})
}
