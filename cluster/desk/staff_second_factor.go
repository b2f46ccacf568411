// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// SecondFactor is an account's second factor for the staff pages: time-based codes (RFC 6238).
type SecondFactor struct {
	Account  string
	Secret   []byte   // sealed; the front ends decrypt it
	Recovery []string // hashes of the unused recovery codes
	Step     uint64   // the newest period whose code was used; codes of it and earlier ones are no longer accepted
	Since    Time

	Wrong      []Time `since:"4"` // when wrong codes were typed, within the last day
	WrongKnown []Time `since:"4"` // the same for browsers in which a correct code had been typed before
}

func (f *SecondFactor) table() Table { return "second-factor" }
func (f *SecondFactor) key() key     { return staffKey(f.Account) }

// Limits on a second factor.
const (
	maxFactorSecret = 1000
	maxRecovery     = 20
)

// SetSecondFactor turns on or replaces the second factor of the actor's own account.
type SetSecondFactor struct {
	Account  string
	Secret   []byte
	Recovery []string
	Step     uint64
}

func (x *SetSecondFactor) apply(s *state) (Reply, error) {
	if err := s.authorize(OwnAccount, Object{Owner: x.Account}); err != nil {
		return Reply{}, err
	}
	switch {
	case get[Staff](s, staffKey(x.Account)) == nil:
		return Reply{}, refuseField(NotFound, "account")
	case len(x.Secret) == 0 || len(x.Secret) > maxFactorSecret:
		return Reply{}, refuseField(Invalid, "secret")
	case len(x.Recovery) > maxRecovery || slices.ContainsFunc(x.Recovery, func(h string) bool { return !hexHash(h) }):
		return Reply{}, refuseField(Invalid, "recovery")
	}
	s.auditChange("second step of " + x.Account)
	kind := SecondStepOn
	if get[SecondFactor](s, staffKey(x.Account)) != nil {
		kind = SecondStepNew
	}
	put(s, &SecondFactor{Account: x.Account, Secret: x.Secret, Recovery: x.Recovery, Step: x.Step, Since: s.now})
	return s.accountChanged(x.Account, kind, "", s.env.Actor.Session), nil
}

// RemoveSecondFactor turns off an account's second factor. It does nothing if there is none.
type RemoveSecondFactor struct{ Account string }

func (x *RemoveSecondFactor) apply(s *state) (Reply, error) {
	if err := s.authorize(OwnAccount, Object{Owner: x.Account}); err != nil {
		return Reply{}, err
	}
	if f := get[SecondFactor](s, staffKey(x.Account)); f != nil {
		remove(s, f)
		s.auditChange("second step of " + x.Account)
		return s.accountChanged(x.Account, SecondStepOff, "", s.env.Actor.Session), nil
	}
	return Reply{}, nil
}

// RequiredCodes is how many codes an account's next sign-in requires.
type RequiredCodes uint8

// Somebody who guesses codes has a few tries a day. After that, signing in takes two codes at once, which can't be guessed, but
// which the account's owner always has. So nobody is locked out, no matter how long an attack lasts.
const (
	OneCode      RequiredCodes = iota
	TwoCodes                   // two consecutive ones of the app, or two recovery codes
	OneUncounted               // some nodes don't count wrong codes yet
)

const (
	wrongCodes  = 5
	wrongMemory = 24 * time.Hour
)

// wrong returns the list of wrong codes that counts for a browser. A browser is known if a correct code was typed there before.
func (f *SecondFactor) wrong(known bool) *[]Time {
	if known {
		return &f.WrongKnown
	}
	return &f.Wrong
}

// wants returns how many codes are required to sign in with a browser.
func (f *SecondFactor) wants(known bool, now Time) RequiredCodes {
	lately := 0
	for _, at := range *f.wrong(known) {
		if now.Sub(at) < wrongMemory {
			lately++
		}
	}
	if lately >= wrongCodes {
		return TwoCodes
	}
	return OneCode
}

// UseSecondFactor uses up a code that a front end has checked: the code of a period, or a recovery code by its hash. If it was used
// before, or there is no such recovery code, the refusal is Over.
type UseSecondFactor struct {
	Account  string
	Step     uint64
	Recovery string

	Count  bool   `since:"4"` // count a wrong code instead of refusing it; the reply's Value is WrongCode
	Known  bool   `since:"4"` // the browser is known: a correct code was typed there before
	InARow bool   `since:"4"` // the code of the period before Step was correct, too
	Second string `since:"4"` // the hash of another recovery code
}

// WrongCode is the Value of the reply to a wrong code that was counted. It is LastWrongCode if two codes are required from now on.
const (
	WrongCode     = "wrong"
	LastWrongCode = "last"
)

func (x *UseSecondFactor) apply(s *state) (Reply, error) {
	f := get[SecondFactor](s, staffKey(x.Account))
	if f == nil {
		return Reply{}, refuseField(NotFound, "account")
	}
	wanted := OneCode
	if x.Count {
		wanted = f.wants(x.Known, s.now)
	}
	right := x.use(f, wanted)
	switch {
	case !right && !x.Count:
		return Reply{}, refuseField(Over, "code")
	case !right && wanted == TwoCodes: // nobody finds two by trying
		return Reply{Value: WrongCode}, nil
	case !right:
		return x.countWrong(s, f), nil
	case x.Known:
		f.WrongKnown = nil
	}
	if x.Step == 0 {
		s.accountChanged(x.Account, RecoveryUsed, "", "")
	}
	put(s, f)
	return Reply{}, nil
}

func (x *UseSecondFactor) countWrong(s *state, f *SecondFactor) Reply {
	times := f.wrong(x.Known)
	*times = append(slices.DeleteFunc(*times, func(at Time) bool { return s.now.Sub(at) >= wrongMemory }), s.now)
	put(s, f)
	if f.wants(x.Known, s.now) == TwoCodes {
		return Reply{Value: LastWrongCode}
	}
	return Reply{Value: WrongCode}
}

// use uses up the codes and reports whether they are accepted.
func (x *UseSecondFactor) use(f *SecondFactor, wanted RequiredCodes) bool {
	if x.Step != 0 {
		if x.Step <= f.Step || wanted == TwoCodes && !x.InARow {
			return false
		}
		f.Step = x.Step
		return true
	}
	used := []string{x.Recovery}
	if wanted == TwoCodes {
		used = append(used, x.Second)
	}
	left := slices.DeleteFunc(slices.Clone(f.Recovery), func(h string) bool { return slices.Contains(used, h) })
	if len(f.Recovery)-len(left) < len(used) {
		return false
	}
	f.Recovery = left
	return true
}

// RequiredCodes returns how many codes are required to sign in with a browser. A browser is known if a correct code was typed there
// before. Nodes only.
func (r Reader) RequiredCodes(f *SecondFactor, known bool, now Time) RequiredCodes {
	if !r.may(RunNode) {
		return OneCode
	}
	if FeatureLevel(r.src) < level4 {
		return OneUncounted
	}
	return f.wants(known, now)
}

// SecondFactor returns an account's second factor; nil if it has none. Only for nodes, admins and the account itself.
func (r Reader) SecondFactor(account string) *SecondFactor {
	if !r.mayFor(account) {
		return nil
	}
	return load[SecondFactor](r.src, staffKey(account))
}

// The values of SecondFactorSetting.
const (
	FactorOfAdmins   = "admins"
	FactorOfEveryone = "everyone"
)

// NeedsSecondFactor reports whether people with a role need a second factor.
func (r Reader) NeedsSecondFactor(role Role) bool {
	who := r.Setting(SecondFactorSetting)
	return who == FactorOfEveryone || who == FactorOfAdmins && role >= RoleAdmin
}
