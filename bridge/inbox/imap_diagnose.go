// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk/lazyregexp"
)

// diagnosis explains a mailbox error to admins.
type diagnosis struct {
	reason    string        // empty if there is no specific explanation
	permanent bool          // an admin must fix it
	pause     time.Duration // reconnect delay; 0 = default backoff
}

const (
	// longPause is the reconnect delay after an error that an admin must fix.
	longPause = 5 * time.Minute
	// maxPause caps the delay that a server can request.
	maxPause = time.Hour
)

// exchangeBackoff matches the delay in Exchange's throttling response.
var exchangeBackoff = lazyregexp.New(`(?i)suggested backoff time: (\d{1,12}) milliseconds`)

// diagnose classifies an error, using the response text for servers that send no response codes.
func diagnose(err error) diagnosis {
	var gone noFolderError
	var response *imap.Error
	switch {
	case errors.Is(err, errSignIn):
		return diagnosis{permanent: true, pause: longPause}
	case errors.Is(err, errNoDepartment):
		return diagnosis{reason: errNoDepartment.Error(), permanent: true}
	case isDiskFull(err):
		return diagnosis{reason: diskFullReason, permanent: true}
	case errors.As(err, &gone):
		return diagnosis{gone.Error(), true, longPause}
	case !errors.As(err, &response):
		return diagnosis{}
	}

	text := strings.ToLower(response.Text)
	has := func(words string) bool { return strings.Contains(text, words) }
	switch asked := exchangeBackoff().FindStringSubmatch(text); {
	case asked != nil:
		ms, _ := strconv.Atoi(asked[1]) // digits
		pause := min(time.Duration(ms)*time.Millisecond, maxPause)
		return diagnosis{fmt.Sprintf("the mail provider is throttling the desk for %d min", int(pause.Minutes())+1), false, max(pause, time.Second)}
	case has(strings.ToLower(notConnected)): // dial handles this for a mailbox never opened before
		return diagnosis{"the mail server refused to open the mailbox: it has too many connections, or the signed-in user no longer has access", false, longPause}
	case has("not enabled for imap"), has("imap access is disabled"): // Gmail
		return diagnosis{"IMAP is off for this mailbox; turn it on in the mailbox's settings, or ask the mail administrators", true, longPause}
	case has("too many simultaneous connections"), has("maximum number of connections"): // Gmail, Dovecot
		return diagnosis{"the mailbox has too many connections open; close other mail clients that use it", false, time.Minute}
	case has("server unavailable"), // Exchange
		response.Code == imap.ResponseCodeUnavailable, response.Code == imap.ResponseCodeInUse:
		return diagnosis{reason: "the mail server says that the mailbox isn't available at the moment"}
	case has("bandwidth limits"): // Gmail, for up to a day
		return diagnosis{"the mailbox has reached the provider's daily bandwidth limit; the desk will resume when the limit resets", false, maxPause / 4}
	}

	return diagnosis{}
}
