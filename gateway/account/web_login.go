// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"context"
	"errors"
	"net/netip"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
)

// WebStore looks up the web passwords of accounts.
type WebStore interface {
	// WebPassword returns the hash of an account's password, or "" if it has none or may not sign in. The account is
	// normalised.
	WebPassword(ctx context.Context, account string) (hash string, err error)
}

// WebAttempt is one attempt to sign in to the staff pages.
type WebAttempt struct {
	Username, Password string
	From               netip.Addr
	Share              int       // how many times the usual limits its network has; 0 means 1
	Browser            string    // the cookie that RememberBrowser made, "" if there is none
	Link               string    // the token of NewWaitLink, if the browser came by one
	Now                time.Time // for that link
}

// The rate at which unknown browsers of one network may try, whatever names they give.
const (
	tryEvery = time.Second
	tryBurst = 60
)

// maxName is the longest name that attempts are counted by. No account has a longer one.
const maxName = 256

// WebLogin checks a sign-in to the staff pages and returns the account, and whose password it was: desk.ByPassword or desk.ByDirectory. A
// wrong name and a wrong password are the same *Failure. A source has one attempt at a time, and those who fail wait longer with each; too
// many are refused before anything is hashed.
func (s *Service) WebLogin(ctx context.Context, store WebStore, t WebAttempt) (account, way string, err error) {
	name, ok := s.Normalise(strings.TrimSpace(t.Username))
	if !ok || len(name) > maxName {
		name = ""
	}
	typed := name
	if address := strings.ToLower(strings.TrimSpace(t.Username)); !ok && s.cfg.Directory != nil && len(address) <= maxName {
		typed = address // a directory knows people by their e-mail addresses, too
	}
	network := limit.Network(t.From)
	browser := s.knownBrowser(t, name)
	from := source{typed, "browser " + browser}
	if browser == "" {
		from.from = network.String()
		if ok, wait := s.tries.TakeShare(network.String(), max(1, t.Share)); !ok {
			return "", "", tryLater(&throttledError{wait})
		}
	}
	try, err := s.web.begin(ctx, from)
	if err != nil {
		return "", "", tryLater(err)
	}
	defer try.end()
	hash := ""
	if name != "" {
		if hash, err = store.WebPassword(ctx, name); err != nil {
			return "", "", &Failure{Condition: TemporaryFailure, Err: err}
		}
	}
	match := false
	if hash != "" || typed == "" || s.cfg.Directory == nil {
		release, err := s.hashing.take(ctx, network, browser != "")
		if err != nil {
			return "", "", tryLater(err)
		}
		match = matches(t.Password, hash)
		release()
	}
	if account, way = name, desk.ByPassword; !match {
		way = desk.ByDirectory
		account, err = s.askDirectory(ctx, typed, t.Password, hash != "")
	}
	switch {
	case account != "":
		try.succeeded()
		return account, way, nil
	case err != nil && hash == "": // no password was found wrong
		if browser == "" && errors.Is(err, ErrNoAnswer) {
			s.tries.GiveBack(network.String(), max(1, t.Share))
		}
		return "", "", err
	}
	try.failed()
	s.logFailure(typed, hash != "", network)
	if hash != "" && browser == "" {
		s.guesses.add(name, 1)
	}
	return "", "", cmp.Or(err, error(fail(NotAuthorized)))
}

// tryLater returns the failure of an attempt that has to be repeated later.
func tryLater(err error) *Failure {
	var many *throttledError
	f := &Failure{Condition: TemporaryFailure, Err: err}
	switch {
	case errors.As(err, &many):
		f.Wait = cmp.Or(many.wait, time.Second)
	case errors.Is(err, errBusy):
		f.Wait = time.Second
	}
	return f
}
