// SPDX-License-Identifier: Apache-2.0

package adminops

import "refdesk/gateway/wording"

// AlertRoute describes how problems reach an admin who is not signed in.
type AlertRoute struct {
	HasTarget bool     // an alert target receives them, so admins are not emailed
	EmailOff  bool     // by the setting, or because the desk is a demo or a trial copy
	CanSend   bool     // the desk has a mail account that sends
	Addresses []string // of the admins
}

// Summary explains the route, or why there is none.
func (a AlertRoute) Summary() string {
	var text string
	switch {
	case a.HasTarget:
		text = "Problems are sent to your alert targets."
	case a.EmailOff:
		text = "Emails about problems are off, and no alert target receives them."
	case len(a.Addresses) == 0:
		text = "Problems can’t be emailed until an admin has an email address that is not one of the desk’s own. Add yours on the Staff page."
	case !a.CanSend:
		text = "Problems can’t be emailed until a mail account can send."
	default:
		text = "Lasting problems are emailed to " + wording.List(a.Addresses) + ", at most once a day. For immediate alerts, add an alert target."
	}

	return text + " Only outside monitoring can report a dead node when no other is running: have it check /readyz."
}
