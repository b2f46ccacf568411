// SPDX-License-Identifier: Apache-2.0

package auth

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
	// WebPassword returns the hash of an account's password, or "" if it has none or may not sign
	// in. The account is normalised.
	WebPassword(ctx context.Context, account string) (hash string, err error)
}

// WebAttempt is one attempt to sign in to the staff pages.
type WebAttempt struct {
	Username, Password string
	From               netip.Addr
	Share              int       // multiplier for the network's rate limit; 0 means 1
	Browser            string    // the cookie from RememberBrowser, if any
	Link               string    // the token from NewWaitLink, if any
	Now                time.Time // for checking Link's expiry
}

// Per-network rate limit for unknown browsers, across all usernames.
const (
	attemptInterval = time.Second
	attemptBurst    = 60
)

// maxName limits the length of usernames in throttle keys. No account name is longer.
const maxName = 256

// WebLogin verifies a sign-in to the staff pages. It returns the account and the method,
// desk.ByPassword or desk.ByDirectory. Unknown usernames and wrong passwords yield the same
// *Failure. Attempts are throttled per source before any hashing.
func (s *Service) WebLogin(ctx context.Context, store WebStore, t WebAttempt) (account, method string, err error) {
	name, ok := s.Normalise(strings.TrimSpace(t.Username))
	if !ok || len(name) > maxName {
		name = ""
	}

	username := name
	address := strings.ToLower(strings.TrimSpace(t.Username))
	if !ok && s.cfg.Directory != nil && len(address) <= maxName {
		username = address // directories also accept email addresses
	}

	network := limit.Network(t.From)
	browser := s.knownBrowser(t, name)
	from := source{username, "browser " + browser}
	if browser == "" {
		from.from = network.String()
		if ok, wait := s.networkLimit.TakeShare(network.String(), max(1, t.Share)); !ok {
			return "", "", tryLater(&throttledError{wait})
		}
	}

	try, err := s.webThrottle.begin(ctx, from)
	if err != nil {
		return "", "", tryLater(err)
	}
	defer try.end()

	hash := ""
	if name != "" {
		hash, err = store.WebPassword(ctx, name)
		if err != nil {
			return "", "", &Failure{Condition: TemporaryFailure, Err: err}
		}
	}

	match := false
	if hash != "" || username == "" || s.cfg.Directory == nil {
		release, err := s.hashing.acquire(ctx, network, browser != "")
		if err != nil {
			return "", "", tryLater(err)
		}
		match = verifyPassword(t.Password, hash)
		release()
	}

	account = name
	method = desk.ByPassword
	if !match {
		method = desk.ByDirectory
		account, err = s.checkDirectory(ctx, username, t.Password, hash != "")
	}

	switch {
	case account != "":
		try.succeeded()
		return account, method, nil
	case err != nil && hash == "": // no password was rejected, so don't count a failure
		if browser == "" && errors.Is(err, ErrDirectoryUnavailable) {
			s.networkLimit.Refund(network.String(), max(1, t.Share))
		}
		return "", "", err
	}

	try.failed()
	s.logFailure(username, hash != "", network)
	if hash != "" && browser == "" {
		s.guesses.add(name, 1)
	}
	return "", "", cmp.Or(err, error(fail(NotAuthorized)))
}

// tryLater wraps err as a temporary failure, with a retry time if one is known.
func tryLater(err error) *Failure {
	var throttled *throttledError
	f := &Failure{Condition: TemporaryFailure, Err: err}
	switch {
	case errors.As(err, &throttled):
		f.Wait = cmp.Or(throttled.wait, time.Second)
	case errors.Is(err, errBusy):
		f.Wait = time.Second
	}

	return f
}
