// SPDX-License-Identifier: Apache-2.0

package adminapi

import "refdesk/gateway/wording"

// Reloaded is the result of "reload". It lists configuration keys.
type Reloaded struct {
	Changed []string `json:"changed"`           // changed since the last reload
	Waiting []string `json:"waiting"`           // need a restart
	Unknown []string `json:"unknown,omitempty"` // one message per unknown key
}

// RestartNotice returns the message for keys that need a restart.
func RestartNotice(keys []string) string {
	return "These settings take effect at the next start: " + wording.List(keys) + "."
}
