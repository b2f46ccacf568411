// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"strconv"
	"strings"
	"time"
)

// SensitiveChange is a kind of sensitive change that requires re-authentication.
type SensitiveChange uint8

// The kinds of change.
const (
	// ChangeOwnCredentials changes the user's own password, two-factor setup or single sign-on link. Erasure,
	// which is irreversible, requires the same proof.
	ChangeOwnCredentials SensitiveChange = iota
	// ChangeGrantsAccess grants access that outlasts the web session. That covers device passwords, and
	// admin actions that give access to an account, raise its role, or redirect its email or chats.
	ChangeGrantsAccess
)

// RecentAuth is the authentication that a web session has completed within ReauthTTL.
type RecentAuth string

// The kinds of recent authentication.
const (
	RecentAuthNone       RecentAuth = ""
	RecentAuthSignIn     RecentAuth = "sign-in"  // a full sign-in
	RecentAuthAtProvider RecentAuth = "provider" // re-authenticated at the identity provider, with no change made since
)

// ReauthTTL is how long an authentication counts as recent.
const ReauthTTL = 15 * time.Minute

// ReauthRequirement lists the credentials that must accompany a change.
type ReauthRequirement struct {
	SignIn bool // the password, or re-authentication at the identity provider
	Code   bool // a two-factor code
}

// ReauthFor returns the credentials that a change requires. These are the same as for signing in,
// except that ChangeGrantsAccess accepts a recent authentication instead.
func ReauthFor(c SensitiveChange, shown RecentAuth, twoFactor bool) ReauthRequirement {
	if c == ChangeGrantsAccess && shown != RecentAuthNone {
		return ReauthRequirement{}
	}
	return ReauthRequirement{SignIn: shown != RecentAuthAtProvider, Code: twoFactor}
}

// Seal encrypts state for a form or cookie. The result is bound to holder, such as a web session,
// and expires at until.
func (s *Service) Seal(holder, text string, until time.Time) string {
	return sealText(s.cfg.FormBox, "form of "+holder, strconv.FormatInt(until.Unix(), 10)+" "+text)
}

// Open decrypts the result of Seal. It returns "" if that has expired, is corrupt or belongs to
// another holder.
func (s *Service) Open(holder, sealed string, now time.Time) string {
	opened, _ := openText(s.cfg.FormBox, "form of "+holder, sealed)
	end, text, _ := strings.Cut(opened, " ")
	if until, err := strconv.ParseInt(end, 10, 64); err != nil || now.Unix() >= until {
		return ""
	}
	return text
}
