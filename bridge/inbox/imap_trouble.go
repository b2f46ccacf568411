// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"
)

// trouble is what is wrong with a mailbox, for those who manage the desk.
type trouble struct {
	why     string        // "" = nothing that the desk has words for
	lasting bool          // somebody has to do something
	pause   time.Duration // before the next connection; 0 = a short one
}

const (
	// longPause is the pause after trouble that somebody has to end.
	longPause = 5 * time.Minute
	// longestPause is the longest that a server may ask for.
	longestPause = time.Hour
)

// backoff is how long Exchange asks a client to wait that it finds too busy.
var backoff = regexp.MustCompile(`(?i)suggested backoff time: (\d{1,12}) milliseconds`)

// explain says what an error means, by the words of those servers that use no response codes.
func explain(err error) trouble {
	var gone errNoFolder
	var said *imap.Error
	switch {
	case errors.Is(err, errSignIn):
		return trouble{lasting: true, pause: longPause}
	case errors.Is(err, errNoDepartment):
		return trouble{why: errNoDepartment.Error(), lasting: true}
	case errors.As(err, &gone):
		return trouble{gone.Error(), true, longPause}
	case !errors.As(err, &said):
		return trouble{}
	}
	text := strings.ToLower(said.Text)
	has := func(words string) bool { return strings.Contains(text, words) }
	switch asked := backoff.FindStringSubmatch(text); {
	case asked != nil:
		ms, _ := strconv.Atoi(asked[1]) // digits
		pause := min(time.Duration(ms)*time.Millisecond, longestPause)
		return trouble{fmt.Sprintf("the mail provider finds the desk too busy, and has it wait for %d min", int(pause.Minutes())+1), false, max(pause, time.Second)}
	case has(strings.ToLower(notConnected)): // for a mailbox that has been open before, see dial
		return trouble{"the mail server doesn't open the mailbox: it has too many connections, or whoever has signed in may no longer open it", false, longPause}
	case has("not enabled for imap"), has("imap access is disabled"): // Gmail
		return trouble{"IMAP is off for this mailbox; turn it on in the mailbox's settings, or ask the mail administrators", true, longPause}
	case has("too many simultaneous connections"), has("maximum number of connections"): // Gmail, Dovecot
		return trouble{"the mailbox has as many connections as the mail provider allows; close other programs that read it", false, time.Minute}
	case has("server unavailable") || said.Code == imap.ResponseCodeUnavailable || said.Code == imap.ResponseCodeInUse: // the first is Exchange
		return trouble{why: "the mail server says that the mailbox isn't available at the moment"}
	case has("bandwidth limits"): // Gmail, for up to a day
		return trouble{"the mailbox has used up what the mail provider allows in a day; the desk goes on reading as soon as it may", false, longestPause / 4}
	}
	return trouble{}
}
