// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// smsProblems reports numbers that are capped or whose texts fail. An unreachable gateway is a failing job.
func (m *Monitor) smsProblems(ctx context.Context, now time.Time) []problem {
	// Other checks report a failing store.
	problems, _ := desk.Get(ctx, m.Store, m.Store.Actor(), func(r desk.Reader) (out []problem) {
		for _, n := range r.SMSNumbers() {
			if why := wording.SMSFailure(r, n, desk.TimeOf(now)); why != "" {
				title := "The SMS number " + n.Settings.Number + " can't send"
				out = append(out, problem{title: title, text: title + ". " + why, userCaused: n.Problem == ""})
			}
		}
		return out
	})
	return problems
}
