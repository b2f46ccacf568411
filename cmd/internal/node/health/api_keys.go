// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
)

// apiKeyProblems reports API keys that are about to expire, or recently have.
func (m *Monitor) apiKeyProblems(ctx context.Context, now time.Time) (out []problem) {
	keys, _ := desk.Get(ctx, m.Store, m.Store.Actor(), desk.Reader.APIKeys) // other checks report a failing store
	for _, k := range keys {
		if !k.NearExpiry(desk.TimeOf(now)) {
			continue
		}

		verb := "expires"
		if k.Expired(desk.TimeOf(now)) {
			verb = "expired"
		}

		title := fmt.Sprintf("The API key %s %s on %s", k.Name, verb, k.Expires.Std().In(now.Location()).Format("2 January 2006"))
		remedy := ". If it is still needed, replace it using refdesk api-key add. Then run: refdesk api-key revoke " + k.Name
		out = append(out, problem{title: title, text: title + remedy})
	}
	return out
}
