// SPDX-License-Identifier: Apache-2.0

package account

import (
	"strconv"
	"strings"
	"time"
)

// Change is a kind of change for which an open browser is not enough.
type Change uint8

// The kinds.
const (
	// OwnSignIn changes how somebody signs in themselves: their password, their second step, or their account at a provider. Erasing, which
	// nobody can undo, takes the same proof.
	OwnSignIn Change = iota
	// NewAccess gives a way in that outlasts the browser: a password for a chat program, and whatever an admin does that opens an account,
	// raises its role, or decides where its mail and its chats go.
	NewAccess
)

// Shown is what somebody has lately shown in a browser, within ProofLife.
type Shown string

// What can be shown.
const (
	ShownNothing    Shown = ""
	ShownSignIn     Shown = "sign-in"  // all that signing in takes
	ShownAtProvider Shown = "provider" // they were sent to the provider to sign in anew, and have made no change since
)

// ProofLife is how long the same person is taken to be at a browser.
const ProofLife = 15 * time.Minute

// Proof is what somebody has to show along with a change.
type Proof struct {
	SignIn bool // the password that opens the account, or a new sign-in at the provider
	Code   bool // a code of its second step
}

// ProofFor is the rule: a change takes all that signing in takes, and only NewAccess may rely on what was shown minutes ago.
func ProofFor(c Change, shown Shown, secondStep bool) Proof {
	if c == NewAccess && shown != ShownNothing {
		return Proof{}
	}
	return Proof{SignIn: shown != ShownAtProvider, Code: secondStep}
}

// Seal encrypts what a form or a cookie carries from one page to the next. It opens for the same holder, such as a web session, until a
// time.
func (s *Service) Seal(holder, text string, until time.Time) string {
	return sealText(s.cfg.FormBox, "form of "+holder, strconv.FormatInt(until.Unix(), 10)+" "+text)
}

// Open returns what Seal has encrypted, or "" if it has expired, is somebody else's or is damaged.
func (s *Service) Open(holder, sealed string, now time.Time) string {
	opened, _ := openText(s.cfg.FormBox, "form of "+holder, sealed)
	end, text, _ := strings.Cut(opened, " ")
	if until, err := strconv.ParseInt(end, 10, 64); err != nil || now.Unix() >= until {
		return ""
	}
	return text
}
