// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"errors"
	"strings"

	"refdesk/gateway/limit"
)

// Errors that a Directory returns, in addition to *desk.Error.
var (
	ErrCredentials          = errors.New("the directory rejected the username or password")
	ErrDirectoryUnavailable = errors.New("the directory is unavailable")
)

// Directory verifies passwords against an external directory such as LDAP.
type Directory interface {
	// SignIn verifies directory credentials and returns the linked account. If owner is set, the
	// entry is first linked to that account, whose own password the caller must have verified.
	SignIn(ctx context.Context, username, password, owner string) (account string, err error)
	// IsLinkedAccount reports whether account has a confirmed link to this directory. See Identities.IsLinked.
	IsLinkedAccount(ctx context.Context, account string) (bool, error)
}

// checkDirectory returns the account for directory credentials, or "" if they are wrong. An account
// with a local password is only checked if its link is confirmed, so that another person with the
// same username cannot sign in to it. Errors are *Failure.
func (s *Service) checkDirectory(ctx context.Context, username, password string, hasLocalPassword bool) (account string, err error) {
	ask := s.cfg.Directory != nil && username != ""
	if ask && hasLocalPassword {
		ask, err = s.cfg.Directory.IsLinkedAccount(ctx, username)
	}
	if ask && err == nil {
		account, err = s.cfg.Directory.SignIn(ctx, username, password, "")
	}
	return account, directoryFailure(err)
}

// directoryFailure turns an error of the Directory into a *Failure, or into nil for a wrong password.
func directoryFailure(err error) error {
	switch {
	case err == nil || errors.Is(err, ErrCredentials):
		return nil
	case AsRefusal(err) != nil:
		return &Failure{Condition: NotAuthorized, Err: err}
	}
	return &Failure{Condition: TemporaryFailure, Err: err}
}

// LinkDirectory links an account to the directory entry whose credentials are in t. The caller must
// have verified the account's own password. Failures are throttled as in WebLogin. Errors are
// *Failure.
func (s *Service) LinkDirectory(ctx context.Context, account string, t WebAttempt) error {
	username := strings.ToLower(strings.TrimSpace(t.Username))
	if s.cfg.Directory == nil || len(username) > maxName {
		return fail(NotAuthorized)
	}

	try, err := s.webThrottle.begin(ctx, source{account, "joins the directory"}) // one limit for all usernames
	if err != nil {
		return tryLater(err)
	}
	defer try.end()

	_, err = s.cfg.Directory.SignIn(ctx, username, t.Password, account)
	if errors.Is(err, ErrCredentials) {
		try.failed()
		s.logFailure(account, true, limit.Network(t.From))
		return fail(NotAuthorized)
	}
	return directoryFailure(err)
}
