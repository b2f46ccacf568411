// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// DescribeMailAccountProblem is like DescribeMailProblem, but also considers how the account signs in.
func DescribeMailAccountProblem(a *desk.MailAccount, s desk.MailAccountStatus) string {
	revoked := strings.Contains(s.Problem, "invalid_grant") // RFC 6749 §5.2
	if a.SignIn != desk.MailOAuth || !revoked {
		return DescribeMailProblem(a.Name(), s)
	}

	return stoppedText(a.Name(), s) + "Emails stay queued. The sign-in has expired or was revoked, for example by a password change. " +
		"Sign in again on the Mail accounts page, or run refdesk mail sign-in " + a.ID + "."
}

// SecretWarning announces that an account's client secret expires soon, or returns "".
func SecretWarning(a *desk.MailAccount, now time.Time) string {
	if secretWarningDays(a, now) == 0 {
		return ""
	}

	return "The client secret for " + a.Name() + " expires on " + a.SecretEnds.Std().UTC().Format("2 January 2006") +
		", and its email will stop. Create a new secret and enter it on the Mail accounts page, or run refdesk mail set " +
		a.ID + " --client-secret-file FILE --client-secret-ends DATE."
}

// secretWarningDays is like daysLeft, but returns 0 once the day of expiry is over. By then either
// the date was wrong, or the failing sign-in is reported.
func secretWarningDays(a *desk.MailAccount, now time.Time) uint64 {
	dayOver := now.Sub(a.SecretEnds.Std()) >= 24*time.Hour
	if dayOver {
		return 0
	}
	return daysLeft(a.SecretEnds, now)
}
