// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"slices"
	"strings"
	"time"
)

// A browser that has signed in before carries a cookie that names its accounts. Its failures are counted separately, so that
// somebody who guesses from the same network can't lock its owner out. The cookie by itself signs nobody in. A shared computer
// at the desk has several accounts.
const (
	browserID       = 16 // bytes
	browserMark     = 12 // bytes of the MAC for each account
	browserAccounts = 12 // the newest
)

// What somebody has proved in a browser.
const (
	withPassword = "browser"
	withCode     = "browser with code"
)

// RememberBrowser returns the cookie to set after a sign-in. cookie is the one that the browser sent.
func (s *Service) RememberBrowser(cookie, account string) string {
	return s.rememberBrowser(cookie, account, withPassword)
}

// RememberCode returns the cookie to set after a right code. Only a browser that has it is known to the second step.
func (s *Service) RememberCode(cookie, account string) string {
	return s.rememberBrowser(cookie, account, withCode)
}

func (s *Service) rememberBrowser(cookie, account, with string) string {
	id, marks := parseBrowser(cookie)
	if id == "" {
		raw := make([]byte, browserID)
		rand.Read(raw) // never fails
		id, marks = base64.RawURLEncoding.EncodeToString(raw), nil
	}
	mark := s.browserMark(id, account, with)
	marks = slices.DeleteFunc(marks, func(m string) bool { return m == mark || m == s.browserMark(id, account, withPassword) })
	marks = append([]string{mark}, marks...)
	return id + "." + strings.Join(marks[:min(len(marks), browserAccounts)], ".")
}

// knownBrowser returns the id of a browser that the account has signed in from, or "". Browsers that come by a link from NewWaitLink
// count as one more.
func (s *Service) knownBrowser(t WebAttempt, account string) string {
	id := cmp.Or(s.codeBrowser(t.Browser, account), s.browserWith(t.Browser, account, withPassword))
	if id == "" && account != "" && s.WaitLinkOf(t.Link, t.Now) == account {
		return waitLink
	}
	return id
}

// The link that takes the owner of an account past the wait that somebody else's guesses have caused. It signs nobody in.
const (
	waitLink     = "link past the wait"
	WaitLinkLife = 24 * time.Hour
)

// NewWaitLink returns the token of such a link, for a mail to the account's owner.
func (s *Service) NewWaitLink(account string, now time.Time) string {
	return s.Seal(waitLink, account, now.Add(WaitLinkLife))
}

// WaitLinkOf returns the account of such a token, or "" if it is invalid or has expired.
func (s *Service) WaitLinkOf(token string, now time.Time) string { return s.Open(waitLink, token, now) }

// codeBrowser returns the id of a browser in which the account's owner has typed a right code, or "".
func (s *Service) codeBrowser(cookie, account string) string {
	return s.browserWith(cookie, account, withCode)
}

func (s *Service) browserWith(cookie, account, with string) string {
	id, marks := parseBrowser(cookie)
	want := []byte(s.browserMark(id, account, with))
	if account == "" || !slices.ContainsFunc(marks, func(m string) bool { return hmac.Equal([]byte(m), want) }) {
		return ""
	}
	return id
}

func (s *Service) browserMark(id, account, with string) string {
	return base64.RawURLEncoding.EncodeToString(s.decoyBytes(with+" "+id, account)[:browserMark])
}

// parseBrowser splits a cookie into its parts. The id of a malformed one is "".
func parseBrowser(cookie string) (id string, marks []string) {
	parts := strings.Split(cookie, ".")
	if raw, err := base64.RawURLEncoding.DecodeString(parts[0]); err != nil || len(raw) != browserID || len(parts) > browserAccounts+1 {
		return "", nil
	}
	return parts[0], parts[1:]
}
