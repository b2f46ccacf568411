// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func TestErasureListSaysWhatStaysInAMailbox(t *testing.T) {
	for want, m := range map[string]adminapi.ErasedMailbox{
		"done":        {State: desk.SweepDone},
		"ask pending": {State: desk.SweepPending, Unmatched: 1},

		"ask done (1 email matches no record and stays)": {State: desk.SweepDone, Unmatched: 1},
	} {
		m.Name = "ask"
		if got := formatErasedMailboxes([]adminapi.ErasedMailbox{m}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
