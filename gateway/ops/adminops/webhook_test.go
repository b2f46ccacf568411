// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"testing"

	"refdesk/cluster/desk"
)

// fakeWebhooks returns the first event type as the new webhook's ID.
type fakeWebhooks struct{ Webhooks }

func (fakeWebhooks) AddWebhook(_ context.Context, _ desk.Actor, x desk.NewWebhook) (id, secret string, err error) {
	return string(x.Types[0]), "", nil
}

func TestAddWebhookKeepsCallersSlice(t *testing.T) {
	types := []desk.WebhookType{"ALARM"}
	stored, _, err := newManager(t).AddWebhook(t.Context(), fakeWebhooks{}, desk.NewWebhook{Types: types})
	if err != nil || stored != "alarm" || types[0] != "ALARM" {
		t.Errorf("got stored %q, caller's %q, %v; want alarm and ALARM", stored, types[0], err)
	}
}
