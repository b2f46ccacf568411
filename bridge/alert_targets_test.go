// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"slices"
	"testing"

	"refdesk/bridge/webhook/target"
)

func TestAlertTargetsAreSharedBetweenNodes(t *testing.T) {
	r := newHookRig(t)
	first := r.b
	common := target.Target{Kind: target.Mail, Address: "desk@staff.example"}
	hook := target.Target{Kind: target.Hook, URL: newListener(t).url, Department: "reference"}

	r.cfg.Node = "other"
	r.cfg.Alerts = []target.Target{common}
	r.newBridge()

	for _, step := range []struct{ published, want []target.Target }{
		{[]target.Target{hook, common}, []target.Target{common, hook}},
		{nil, []target.Target{common}},
	} {
		if err := first.alertTargets.publish(t.Context(), step.published); err != nil {
			t.Fatal(err)
		}

		r.b.alertTargets.load(t.Context())
		if got := r.b.notifier.Targets(); !slices.Equal(got, step.want) {
			t.Errorf("got targets %v, want %v", got, step.want)
		}
	}
}
