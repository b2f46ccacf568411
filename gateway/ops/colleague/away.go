// SPDX-License-Identifier: Apache-2.0

package colleague

import (
	"time"

	"refdesk/cluster/desk"
)

// AwaySuffix returns what follows a name in an assignee or deputy picker, such as " (away until 8 Jan)". It
// returns "" if the account has no return date.
func AwaySuffix(rd desk.Reader, account string, now desk.Time, zone *time.Location) string {
	until := rd.OutOfOffice(account, now).Until
	if until == 0 {
		return ""
	}
	return " (away until " + until.Std().In(zone).Format("2 Jan") + ")"
}
