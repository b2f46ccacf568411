// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"slices"
	"strings"
	"time"
)

// A browser that has signed in before carries a cookie with a MAC for each account used there; a
// shared computer has several. Its failures are counted separately, so that an attacker on the same
// network cannot lock the owner out. The cookie does not authenticate anyone.
const (
	browserIDBytes     = 16
	browserMACBytes    = 12 // per account
	maxBrowserAccounts = 12 // older accounts are dropped
)

// MAC purposes, by the factor that was verified in the browser.
const (
	withPassword = "browser"
	withCode     = "browser with code"
)

// RememberBrowser returns the cookie to set after a sign-in. cookie is the one that the browser sent.
func (s *Service) RememberBrowser(cookie, account string) string {
	return s.rememberBrowser(cookie, account, withPassword)
}

// RememberCode returns the cookie to set after a correct two-factor code. Only such browsers count
// as known for two-factor authentication.
func (s *Service) RememberCode(cookie, account string) string {
	return s.rememberBrowser(cookie, account, withCode)
}

func (s *Service) rememberBrowser(cookie, account, purpose string) string {
	id, macs := parseBrowserCookie(cookie)
	if id == "" {
		raw := make([]byte, browserIDBytes)
		rand.Read(raw) // never fails
		id = base64.RawURLEncoding.EncodeToString(raw)
		macs = nil
	}

	mac := s.browserMAC(id, account, purpose)
	passwordMAC := s.browserMAC(id, account, withPassword)
	macs = slices.DeleteFunc(macs, func(m string) bool { return m == mac || m == passwordMAC })
	macs = append([]string{mac}, macs...)
	return id + "." + strings.Join(macs[:min(len(macs), maxBrowserAccounts)], ".")
}

// knownBrowser returns the browser's ID if the account has signed in from it, or "". All browsers
// that present a NewWaitLink token share one ID.
func (s *Service) knownBrowser(t WebAttempt, account string) string {
	id := cmp.Or(s.codeBrowser(t.Browser, account), s.browserWith(t.Browser, account, withPassword))
	if id == "" && account != "" && s.WaitLinkOf(t.Link, t.Now) == account {
		return waitLink
	}
	return id
}

// A wait link lets an account's owner bypass throttling caused by an attacker's guesses. It does
// not authenticate them.
const (
	waitLink    = "link past the wait"
	WaitLinkTTL = 24 * time.Hour
)

// NewWaitLink returns a wait link token, to be emailed to the account's owner.
func (s *Service) NewWaitLink(account string, now time.Time) string {
	return s.Seal(waitLink, account, now.Add(WaitLinkTTL))
}

// WaitLinkOf returns the account of a wait link token, or "" if it is invalid or has expired.
func (s *Service) WaitLinkOf(token string, now time.Time) string { return s.Open(waitLink, token, now) }

// codeBrowser returns the browser's ID if the account has passed two-factor authentication in it,
// or "".
func (s *Service) codeBrowser(cookie, account string) string {
	return s.browserWith(cookie, account, withCode)
}

func (s *Service) browserWith(cookie, account, purpose string) string {
	id, macs := parseBrowserCookie(cookie)
	want := []byte(s.browserMAC(id, account, purpose))
	if account == "" || !slices.ContainsFunc(macs, func(m string) bool { return hmac.Equal([]byte(m), want) }) {
		return ""
	}
	return id
}

func (s *Service) browserMAC(id, account, purpose string) string {
	return base64.RawURLEncoding.EncodeToString(s.deriveBytes(purpose+" "+id, account)[:browserMACBytes])
}

// parseBrowserCookie splits a cookie into its ID and MACs. id is empty if the cookie is malformed.
func parseBrowserCookie(cookie string) (id string, macs []string) {
	parts := strings.Split(cookie, ".")
	raw, err := base64.RawURLEncoding.DecodeString(parts[0])
	if err != nil || len(raw) != browserIDBytes || len(parts) > maxBrowserAccounts+1 {
		return "", nil
	}
	return parts[0], parts[1:]
}
