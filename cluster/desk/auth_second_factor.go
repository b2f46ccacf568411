// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// SecondFactor holds an account's TOTP (RFC 6238) credentials for the staff pages.
type SecondFactor struct {
	Account  string   `departure:"own"`
	Secret   []byte   // sealed; the front ends decrypt it
	Recovery []string // hashes of the unused recovery codes
	Step     uint64   // last TOTP time step used; codes up to and including it are rejected
	Since    Time

	Wrong      []Time `since:"4"` // times of failed attempts within the last day
	WrongKnown []Time `since:"4"` // like Wrong, for browsers that have submitted a correct code before
}

func (f *SecondFactor) table() Table { return "second-factor" }
func (f *SecondFactor) key() key     { return staffKey(f.Account) }

// Limits on a second factor.
const (
	maxFactorSecret  = 1000
	maxRecoveryCodes = 20
)

// SetSecondFactor turns on or replaces the second factor of the actor's own account.
type SetSecondFactor struct {
	Account  string
	Secret   []byte
	Recovery []string
	Step     uint64
}

func (x *SetSecondFactor) apply(s *state) (Result, error) {
	if err := s.authorize(OwnAccount, AccessObject{Owner: x.Account}); err != nil {
		return Result{}, err
	}

	switch {
	case get[Staff](s, staffKey(x.Account)) == nil:
		return Result{}, refuseField(NotFound, FieldAccount)
	case len(x.Secret) == 0 || len(x.Secret) > maxFactorSecret:
		return Result{}, refuseField(Invalid, "secret")
	case len(x.Recovery) > maxRecoveryCodes || slices.ContainsFunc(x.Recovery, func(h string) bool { return !isHexHash(h) }):
		return Result{}, refuseField(Invalid, "recovery")
	}

	s.auditChange("second step of " + x.Account)
	kind := TwoFactorOn
	if get[SecondFactor](s, staffKey(x.Account)) != nil {
		kind = TwoFactorNew
	}

	put(s, &SecondFactor{Account: x.Account, Secret: x.Secret, Recovery: x.Recovery, Step: x.Step, Since: s.now})
	return s.accountChanged(x.Account, kind, "", s.env.Actor.Session), nil
}

// RemoveSecondFactor turns off an account's second factor. It does nothing if there is none.
type RemoveSecondFactor struct{ Account string }

func (x *RemoveSecondFactor) apply(s *state) (Result, error) {
	if err := s.authorize(OwnAccount, AccessObject{Owner: x.Account}); err != nil {
		return Result{}, err
	}

	if f := get[SecondFactor](s, staffKey(x.Account)); f != nil {
		remove(s, f)
		s.auditChange("second step of " + x.Account)
		return s.accountChanged(x.Account, TwoFactorOff, "", s.env.Actor.Session), nil
	}
	return Result{}, nil
}

// RequiredCodes is how many codes an account's next sign-in requires.
type RequiredCodes uint8

// After a few failed attempts in a day, signing in requires two codes at once. Guessing both is
// infeasible, but the owner always has them, so a brute-force attack cannot lock the owner out.
const (
	OneCode  RequiredCodes = iota
	TwoCodes               // two consecutive TOTP codes, or two recovery codes
)

const (
	maxWrongCodes   = 5
	wrongCodeWindow = 24 * time.Hour
)

// failures returns the list of failed attempts that applies to a browser. A browser is known if it has
// submitted a correct code before.
func (f *SecondFactor) failures(known bool) *[]Time {
	if known {
		return &f.WrongKnown
	}
	return &f.Wrong
}

// requiredCodes returns how many codes are required to sign in with a browser.
func (f *SecondFactor) requiredCodes(known bool, now Time) RequiredCodes {
	recent := 0
	for _, at := range *f.failures(known) {
		if now.Sub(at) < wrongCodeWindow {
			recent++
		}
	}

	if recent >= maxWrongCodes {
		return TwoCodes
	}
	return OneCode
}

// UseSecondFactor consumes a code that a front end has checked: a TOTP time step, or the hash of a
// recovery code. It fails with Ended if the code was already used or the recovery code is unknown.
type UseSecondFactor struct {
	Account  string
	Step     uint64
	Recovery string

	Count  bool   `since:"4"` // count a wrong code instead of refusing it; the result's Value is WrongCode
	Known  bool   `since:"4"` // the browser is known: a correct code was typed there before
	InARow bool   `since:"4"` // the code for Step-1 was also correct
	Second string `since:"4"` // the hash of another recovery code
}

// WrongCode is the Value of the result for a wrong code that was counted. It is LastWrongCode if two
// codes are required from now on.
const (
	WrongCode     = "wrong"
	LastWrongCode = "last"
)

func (x *UseSecondFactor) apply(s *state) (Result, error) {
	f := get[SecondFactor](s, staffKey(x.Account))
	if f == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}

	wanted := OneCode
	if x.Count {
		wanted = f.requiredCodes(x.Known, s.now)
	}

	accepted := x.consume(f, wanted)
	switch {
	case !accepted && !x.Count:
		return Result{}, refuseField(Ended, FieldCode)
	case !accepted && wanted == TwoCodes: // not counted: guessing two codes is infeasible
		return Result{Value: WrongCode}, nil
	case !accepted:
		return x.countWrong(s, f), nil
	case x.Known:
		f.WrongKnown = nil
	}

	if x.Step == 0 {
		s.accountChanged(x.Account, RecoveryUsed, "", "")
	}

	put(s, f)
	return Result{}, nil
}

func (x *UseSecondFactor) countWrong(s *state, f *SecondFactor) Result {
	times := f.failures(x.Known)
	*times = append(slices.DeleteFunc(*times, func(at Time) bool { return s.now.Sub(at) >= wrongCodeWindow }), s.now)
	put(s, f)
	if f.requiredCodes(x.Known, s.now) == TwoCodes {
		return Result{Value: LastWrongCode}
	}
	return Result{Value: WrongCode}
}

// consume reports whether the codes are accepted, and if so marks them as used in f.
func (x *UseSecondFactor) consume(f *SecondFactor, wanted RequiredCodes) bool {
	if x.Step != 0 {
		if x.Step <= f.Step || (wanted == TwoCodes && !x.InARow) {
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

// RequiredCodes returns how many codes are required to sign in with a browser. A browser is known
// if a correct code was typed there before. Nodes only.
func (r Reader) RequiredCodes(f *SecondFactor, known bool, now Time) RequiredCodes {
	if !r.require(NodeOperations) {
		return OneCode
	}
	return f.requiredCodes(known, now)
}

// SecondFactor returns an account's second factor; nil if it has none. Only for nodes, admins and
// the account itself.
func (r Reader) SecondFactor(account string) *SecondFactor {
	if !r.requireAccount(account) {
		return nil
	}
	return load[SecondFactor](r.src, staffKey(account))
}

// The values of SecondFactorSetting.
const (
	TwoFactorForAdmins   = "admins"
	TwoFactorForEveryone = "everyone"
)

// NeedsSecondFactor reports whether people with a role need a second factor.
func (r Reader) NeedsSecondFactor(role Role) bool {
	who := r.Setting(SecondFactorSetting)
	return who == TwoFactorForEveryone || (who == TwoFactorForAdmins && role >= RoleAdmin)
}
