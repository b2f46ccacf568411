// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestHoldingReplyAsksBeforeClosing(t *testing.T) {
	testenv.SkipIfShort(t)
	const holding = "We are looking into this."
	d := newAgingDesk(t)
	d.playScenarios([]scenario{{name: "holding reply", run: func(p *patron) {
		p.askByForm()
		p.as("admin", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "looking", Text: holding, Holding: true}})
		p.as("admin", &desk.ReplyTicket{Ticket: p.ticket, Text: "Hello! " + holding})
	}}})

	for period, want := range []bool{true, false} {
		d.advance((desk.DefaultCloseAfter + 1) * day)
		if got := strings.Contains(d.staffPage("/tickets?whose=mine", nil), "Was this answered?"); got != want {
			t.Errorf("after %d closing periods, the list asks = %v, want %v", period+1, got, want)
		}
	}
}
