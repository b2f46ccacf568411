// SPDX-License-Identifier: Apache-2.0

package account

import (
	"context"
	"errors"
	"strings"

	"refdesk/gateway/limit"
)

// The errors of a Directory, besides the desk's refusals.
var (
	ErrCredentials = errors.New("the directory knows no such name and password")
	ErrNoAnswer    = errors.New("the directory can't be asked")
)

// Directory checks passwords that a directory keeps.
type Directory interface {
	// SignIn returns the account that a name and a password of the directory open. Unless owner is "", they are joined with that
	// account first: its owner has asked for it, with its password.
	SignIn(ctx context.Context, username, password, owner string) (account string, err error)
	// Opens is Identities.Joined for this directory.
	Opens(ctx context.Context, account string) (bool, error)
}

// askDirectory returns the account that the directory opens for a name and a password, or "" if they are wrong. An account that has a
// password of the desk is asked about only if it is joined with the directory for certain, so that no namesake's password proves
// anything about it. Errors are *Failure.
func (s *Service) askDirectory(ctx context.Context, typed, password string, ownPassword bool) (account string, err error) {
	ask := s.cfg.Directory != nil && typed != ""
	if ask && ownPassword {
		ask, err = s.cfg.Directory.Opens(ctx, typed)
	}
	if ask && err == nil {
		account, err = s.cfg.Directory.SignIn(ctx, typed, password, "")
	}
	return account, directoryFailure(err)
}

// directoryFailure turns an error of the Directory into a *Failure, or into nil for a wrong password.
func directoryFailure(err error) error {
	switch {
	case err == nil || errors.Is(err, ErrCredentials):
		return nil
	case Refused(err) != nil:
		return &Failure{Condition: NotAuthorized, Err: err}
	}
	return &Failure{Condition: TemporaryFailure, Err: err}
}

// JoinDirectory joins an account with the entry of the directory whose name and password t has. The caller has checked the account's own
// password. Errors are *Failure, and wrong passwords cost as much as in WebLogin.
func (s *Service) JoinDirectory(ctx context.Context, account string, t WebAttempt) error {
	typed := strings.ToLower(strings.TrimSpace(t.Username))
	if s.cfg.Directory == nil || len(typed) > maxName {
		return fail(NotAuthorized)
	}
	try, err := s.web.begin(ctx, source{account, "joins the directory"}) // whatever names they try
	if err != nil {
		return tryLater(err)
	}
	defer try.end()
	if _, err = s.cfg.Directory.SignIn(ctx, typed, t.Password, account); errors.Is(err, ErrCredentials) {
		try.failed()
		s.logFailure(account, true, limit.Network(t.From))
		return fail(NotAuthorized)
	}
	return directoryFailure(err)
}
