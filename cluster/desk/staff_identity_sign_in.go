// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"errors"
	"slices"
	"time"
)

// GroupsClaim says what an issuer told about somebody's groups when they signed in.
type GroupsClaim uint8

// The answers.
const (
	GroupsListed   GroupsClaim = iota // all of them
	GroupsAbsent                      // nothing: they are in none, or the issuer is misconfigured
	GroupsWithheld                    // the issuer has them but didn't send them
)

// SignInResult is the result of somebody's last sign-in at an issuer.
type SignInResult uint8

// The results.
const (
	SignInUnclear      SignInResult = iota // it proves nothing about the issuer
	SignInListed                           // the issuer named their groups
	SignInOutside                          // it named only groups that may not work here
	SignInGroupsAbsent                     // it named no groups, and they lost their rights
	SignInDoubted                          // it named no groups; they kept their rights, because it had named none for others either
)

// unsaid reports whether somebody signed in without the groups that they had before.
func (e SignInResult) unsaid() bool { return e == SignInGroupsAbsent || e == SignInDoubted }

// NotVouched is the Value of the reply if an AdmitIdentity with SignIn doesn't let the person in. It isn't a refusal, because that
// would undo what the command has written.
const NotVouched = "not-vouched"

const (
	recentSignIn = 30 * 24 * time.Hour
	// maxOutside is how many people in a row can be disabled for being in none of the groups. If nobody was let in between them,
	// the groups have probably been renamed.
	maxOutside = 3
)

// signIn decides whether somebody who has signed in at an issuer is let in. Somebody who has left the groups that may work here is
// disabled. An issuer that doesn't tell groups disables nobody.
func (x *AdmitIdentity) signIn(s *state) (Reply, error) {
	others := recentSignIns(s.tx, x.Issuer, s.now)
	others = slices.DeleteFunc(others, func(i *Identity) bool { return i.Subject == x.Subject })
	var reply Reply
	var ended SignInResult
	var err error
	if id := get[Identity](s, identityKey(x.Issuer, x.Subject)); id == nil {
		reply, err = x.admit(s) // somebody new can't have left
		if x.Managed && x.Groups == GroupsListed {
			ended = SignInListed
		}
	} else {
		ended = x.ended(s, id, others)
		reply, err = x.signInAgain(s, id, ended, others)
	}
	if err != nil {
		return Reply{}, err
	}
	id := get[Identity](s, identityKey(x.Issuer, x.Subject))
	id.Came, id.Ended = s.now, ended
	put(s, id)
	return reply, nil
}

// ended returns what the issuer's answer means for somebody whom the desk knows.
func (x *AdmitIdentity) ended(s *state, id *Identity, others []*Identity) SignInResult {
	p := get[Staff](s, staffKey(id.Account))
	switch {
	case x.Groups == GroupsWithheld || !x.Managed || p == nil:
		return SignInUnclear
	case x.Groups == GroupsListed && x.outside():
		return SignInOutside
	case x.Groups == GroupsListed:
		return SignInListed
	case !x.outside() && p.Role <= x.Role && !slices.ContainsFunc(p.Departments, func(d string) bool { return !slices.Contains(x.Departments, d) }):
		return SignInUnclear // they have never had any
	case saysGroups(id, others, s.now):
		return SignInGroupsAbsent
	}
	return SignInDoubted
}

func (x *AdmitIdentity) signInAgain(s *state, id *Identity, ended SignInResult, others []*Identity) (Reply, error) {
	p := get[Staff](s, staffKey(id.Account))
	if p != nil && (x.Groups == GroupsWithheld || ended == SignInDoubted) {
		switch {
		case p.Disabled && id.Missing: // nothing says that they are back
			return Reply{}, refuseField(NotAllowed, "role")
		case p.Disabled:
			return Reply{}, refuse(NotAllowed)
		}
		return Reply{Seq: s.meta.Seq, Staff: id.Account}, nil
	}
	reply, err := x.admit(s)
	if errors.Is(err, refuseField(NotAllowed, "role")) {
		reply, err = s.leftGroups(id, p, ended, others), nil
		reply.Value = NotVouched
	}
	return reply, err
}

// leftGroups disables somebody who was let in because of their groups and has left them all. It doesn't affect people whom an admin
// added.
func (s *state) leftGroups(id *Identity, p *Staff, ended SignInResult, others []*Identity) Reply {
	if !p.enabled() || id.ByHand || id.Missing || ended == SignInOutside && alike(others, SignInOutside) >= maxOutside {
		return Reply{}
	}
	return s.identityMissing(id, p)
}

// recentSignIns lists the recent sign-ins at an issuer that say something about its groups, newest first.
func recentSignIns(src Source, issuer string, now Time) []*Identity {
	found := scan[Identity](src, Range{Prefix: string(key("").word(issuer))})
	found = slices.DeleteFunc(found, func(i *Identity) bool { return i.Ended == SignInUnclear || now.Sub(i.Came) > recentSignIn })
	slices.SortStableFunc(found, func(a, b *Identity) int { return cmp.Compare(b.Came, a.Came) })
	return found
}

// saysGroups reports whether an issuer normally names groups, so that somebody who signs in without any has left them. It does if
// it named some for the previous person or, if there is none, for this one before.
func saysGroups(id *Identity, others []*Identity, now Time) bool {
	last := id
	if len(others) > 0 {
		last = others[0]
	}
	return last.Ended != SignInUnclear && !last.Ended.unsaid() && now.Sub(last.Came) <= recentSignIn
}

// alike counts how many of the last sign-ins in a row had one of some results.
func alike(last []*Identity, ways ...SignInResult) int {
	n := slices.IndexFunc(last, func(i *Identity) bool { return !slices.Contains(ways, i.Ended) })
	if n < 0 {
		return len(last)
	}
	return n
}

// GroupsProblem is a problem with an issuer's groups that the last sign-ins suggest.
type GroupsProblem uint8

// The problems.
const (
	GroupsOK      GroupsProblem = iota
	GroupsMissing               // people sign in without the groups that they had
	GroupsRenamed               // the last people who signed in are all in none of the groups that may work here
)

// GroupsProblem returns whether an issuer seems to be misconfigured, and whose accounts were disabled before that was clear. Only
// for those who manage staff.
func (r Reader) GroupsProblem(issuer string, now Time) (t GroupsProblem, disabled []string) {
	if !r.may(ManageStaff) {
		return GroupsOK, nil
	}
	last := recentSignIns(r.src, issuer, now)
	if len(last) == 0 {
		return GroupsOK, nil
	}
	n := 0
	if last[0].Ended.unsaid() {
		n = alike(last, SignInGroupsAbsent, SignInDoubted)
		if slices.ContainsFunc(last[:n], func(i *Identity) bool { return i.Ended == SignInDoubted }) {
			t = GroupsMissing
		}
	} else if n = alike(last, SignInOutside); n > maxOutside {
		t = GroupsRenamed
	}
	for _, i := range last[:n] {
		if i.Missing && t != GroupsOK {
			disabled = append(disabled, i.Account)
		}
	}
	return t, disabled
}
