// SPDX-License-Identifier: Apache-2.0

package auth

import "time"

// SASLCondition is a defined condition of a SASL failure (RFC 6120 §6.5).
type SASLCondition string

// The conditions that a sign-in can fail with.
const (
	Aborted           SASLCondition = "aborted"
	EncryptionNeeded  SASLCondition = "encryption-required"
	IncorrectEncoding SASLCondition = "incorrect-encoding"
	InvalidAuthzid    SASLCondition = "invalid-authzid"
	InvalidMechanism  SASLCondition = "invalid-mechanism"
	MalformedRequest  SASLCondition = "malformed-request"
	NotAuthorized     SASLCondition = "not-authorized"
	TemporaryFailure  SASLCondition = "temporary-auth-failure"
)

// Failure is a failed sign-in. It does not distinguish unknown usernames, wrong passwords and
// disabled accounts.
type Failure struct {
	Condition SASLCondition
	Err       error // the cause, for the log; may be nil
	// Wait is the time until the next attempt is allowed, if this one was throttled.
	Wait time.Duration
}

// Error names the condition.
func (f *Failure) Error() string {
	if f.Err == nil {
		return "sign-in: " + string(f.Condition)
	}
	return "sign-in: " + string(f.Condition) + ": " + f.Err.Error()
}

// Unwrap returns the cause.
func (f *Failure) Unwrap() error { return f.Err }

func fail(c SASLCondition) *Failure { return &Failure{Condition: c} }
