// SPDX-License-Identifier: Apache-2.0

package system

import "refdesk/gateway/ops/adminops"

// alertTask returns the checklist's step about alerts. It is optional only if the emails are off.
func alertTask(a adminops.AlertRoute) setupTask {
	t := setupTask{Name: "Alerts and monitoring", Text: a.Summary(), Path: "/help/operations/monitoring", Page: "Alerts"}
	switch {
	case a.HasTarget:
		t.Done = true
	case a.EmailOff:
		t.Later = true
	case len(a.Addresses) == 0:
		t.Path = "/people"
		t.Page = "Staff"
	default:
		t.Done = a.CanSend
	}
	return t
}
