// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"errors"
	"slices"
	"time"
)

// GroupsClaim is the status of the groups claim in a sign-in.
type GroupsClaim uint8

// The values of GroupsClaim.
const (
	GroupsListed   GroupsClaim = iota // the issuer sent all groups
	GroupsAbsent                      // no claim: the user has no groups, or the issuer is misconfigured
	GroupsWithheld                    // the issuer has them but didn't send them
)

// SignInResult classifies a user's last sign-in at an issuer.
type SignInResult uint8

// The results.
const (
	SignInNoEvidence         SignInResult = iota // no evidence about the issuer's configuration
	SignInGroupsListed                           // the issuer sent the user's groups
	SignInNoAllowedGroup                         // none of the groups is allowed
	SignInGroupsAbsent                           // no groups were sent, and the user lost their permissions
	SignInGroupsInconclusive                     // no groups were sent for others either, so the account is unchanged
)

// lacksGroups reports whether the user signed in without the groups that they had before.
func (e SignInResult) lacksGroups() bool {
	return e == SignInGroupsAbsent || e == SignInGroupsInconclusive
}

// ResultAccessDenied is the result's Value if an AdmitIdentity with SignIn denies access. It is not an
// error, because an error would roll back the command's writes.
const ResultAccessDenied = "not-vouched"

const (
	recentSignInWindow = 30 * 24 * time.Hour
	// maxConsecutiveDisables limits how many users in a row are disabled for being in no allowed group. A
	// longer streak suggests that the groups were renamed.
	maxConsecutiveDisables = 3
)

// signIn decides whether to admit a user who has authenticated at an issuer. A user who has left
// the allowed groups is disabled. If the issuer may have stopped sending groups, they are only refused.
func (x *AdmitIdentity) signIn(s *state) (Result, error) {
	others := recentSignIns(s.tx, x.Issuer, s.now)
	others = slices.DeleteFunc(others, func(i *Identity) bool { return i.Subject == x.Subject })
	var res Result
	var result SignInResult
	var err error

	if id := get[Identity](s, identityKey(x.Issuer, x.Subject)); id == nil {
		res, err = x.admit(s) // a new user cannot have left a group
		if x.Managed && x.Groups == GroupsListed {
			result = SignInGroupsListed
		}
	} else {
		result = x.signInResult(s, id, others)
		res, err = x.signInAgain(s, id, result, others)
	}

	if err != nil {
		return Result{}, err
	}

	id := get[Identity](s, identityKey(x.Issuer, x.Subject))
	id.LastSignIn = s.now
	id.Ended = result
	id.Refused = res.Value == ResultAccessDenied
	if !id.Refused {
		id.IdleFrom = s.now
		id.ReplacedFrom = 0
	}

	put(s, id)
	return res, nil
}

// signInResult classifies the sign-in of a known user.
func (x *AdmitIdentity) signInResult(s *state, id *Identity, others []*Identity) SignInResult {
	p := get[Staff](s, staffKey(id.Account))
	notGranted := func(d string) bool { return !slices.Contains(x.Departments, d) }

	switch {
	case x.Groups == GroupsWithheld || !x.Managed || p == nil:
		return SignInNoEvidence
	case x.Groups == GroupsListed && x.outsideGroups():
		return SignInNoAllowedGroup
	case x.Groups == GroupsListed:
		return SignInGroupsListed
	case !x.outsideGroups() && p.Role <= x.Role && !slices.ContainsFunc(p.Departments, notGranted):
		return SignInNoEvidence // none of their permissions came from a group
	case issuerSendsGroups(id, others, s.now):
		return SignInGroupsAbsent
	}

	return SignInGroupsInconclusive
}

func (x *AdmitIdentity) signInAgain(s *state, id *Identity, result SignInResult, others []*Identity) (Result, error) {
	p := get[Staff](s, staffKey(id.Account))
	if p != nil && (x.Groups == GroupsWithheld || result == SignInGroupsInconclusive) {
		switch {
		case p.Disabled && id.Missing: // no evidence that they have rejoined a group
			return Result{}, refuseField(NotAllowed, FieldRole)
		case p.Disabled:
			return Result{}, refuse(NotAllowed)
		case result == SignInGroupsInconclusive && x.outsideGroups() && !s.isProtectedAdmin(p):
			return Result{Value: ResultAccessDenied}, nil
		}
		return Result{Seq: s.meta.Seq, Staff: id.Account}, nil
	}

	res, err := x.admit(s)
	if errors.Is(err, refuseField(NotAllowed, FieldRole)) {
		res = s.leftGroups(id, p, result, others)
		err = nil
		res.Value = ResultAccessDenied
	}
	return res, err
}

// leftGroups disables a user who was admitted through groups and has left them all. It doesn't
// affect accounts that an admin added.
func (s *state) leftGroups(id *Identity, p *Staff, result SignInResult, others []*Identity) Result {
	likelyRenamed := result == SignInNoAllowedGroup && countStreak(others, SignInNoAllowedGroup) >= maxConsecutiveDisables
	if !p.enabled() || id.CreatedByAdmin || id.Missing || likelyRenamed {
		return Result{}
	}
	return s.disableMissingIdentity(id, p)
}

// recentSignIns lists an issuer's recent sign-ins, except SignInNoEvidence ones, newest first.
func recentSignIns(src ReadTx, issuer string, now Time) []*Identity {
	found := scan[Identity](src, Range{Prefix: string(key("").word(issuer))})
	found = slices.DeleteFunc(found, func(i *Identity) bool {
		return i.Ended == SignInNoEvidence || now.Sub(i.LastSignIn) > recentSignInWindow
	})
	slices.SortStableFunc(found, func(a, b *Identity) int { return cmp.Compare(b.LastSignIn, a.LastSignIn) })
	return found
}

// issuerSendsGroups reports whether an issuer normally sends groups, so that a user without any must have
// left them. It looks at the latest sign-in of another user or, failing that, this user's previous
// one.
func issuerSendsGroups(id *Identity, others []*Identity, now Time) bool {
	last := id
	if len(others) > 0 {
		last = others[0]
	}
	return last.Ended != SignInNoEvidence && !last.Ended.lacksGroups() && now.Sub(last.LastSignIn) <= recentSignInWindow
}

// countStreak counts the consecutive sign-ins at the start of last that have one of the results.
func countStreak(last []*Identity, results ...SignInResult) int {
	n := slices.IndexFunc(last, func(i *Identity) bool { return !slices.Contains(results, i.Ended) })
	if n < 0 {
		return len(last)
	}
	return n
}

// GroupsProblem is a misconfiguration of an issuer's groups, inferred from recent sign-ins.
type GroupsProblem uint8

// The problems.
const (
	GroupsOK      GroupsProblem = iota
	GroupsMissing               // people sign in without the groups that they had
	GroupsRenamed               // several users in a row were in no allowed group
)

// GroupsProblem reports whether an issuer seems misconfigured, and which accounts were disabled
// before that was detected. It requires ManageStaff.
func (r Reader) GroupsProblem(issuer string, now Time) (t GroupsProblem, disabled []string) {
	if !r.require(ManageStaff) {
		return GroupsOK, nil
	}

	last := recentSignIns(r.src, issuer, now)
	if len(last) == 0 {
		return GroupsOK, nil
	}

	n := 0
	if last[0].Ended.lacksGroups() {
		n = countStreak(last, SignInGroupsAbsent, SignInGroupsInconclusive)
		if slices.ContainsFunc(last[:n], func(i *Identity) bool { return i.Ended == SignInGroupsInconclusive }) {
			t = GroupsMissing
		}
	} else {
		n = countStreak(last, SignInNoAllowedGroup)
		if n > maxConsecutiveDisables {
			t = GroupsRenamed
		}
	}

	for _, i := range last[:n] {
		if i.Missing && t != GroupsOK {
			disabled = append(disabled, i.Account)
		}
	}
	return t, disabled
}

// RefusedAccounts lists the accounts that are still enabled although an issuer's groups recently
// refused their owners. It requires ManageStaff.
func (r Reader) RefusedAccounts(issuer string, now Time) (accounts []string) {
	if !r.require(ManageStaff) {
		return nil
	}

	for _, id := range recentSignIns(r.src, issuer, now) {
		if id.Refused && !id.Missing && load[Staff](r.src, staffKey(id.Account)).enabled() {
			accounts = append(accounts, id.Account)
		}
	}

	slices.Sort(accounts)
	return accounts
}
