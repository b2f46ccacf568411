// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"math"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Every new chat checks whether its department is staffed. The number of records read must not grow
// with the number of chats that staff have.
func TestOpeningAChatReadsNoOtherChats(t *testing.T) {
	m := desktest.NewMemory()
	for _, env := range desktest.CurrentLibraryLog() {
		mustApply(t, m, env.Actor, env.Command)
	}

	mustApply(t, m, node, &desk.OpenSession{
		ID:       "the-session-of-ana",
		Account:  "ana",
		FrontEnd: "xmpp",
		Node:     "n0",
		Resource: "desk",
	})

	mustApply(t, m, node, &desk.SetShow{ID: "the-session-of-ana", Show: desk.ShowOnline})
	var reads []int
	for i := range 20 {
		counted := &corruptStore{m, math.MaxInt}
		result := mustApply(t, counted, desk.PatronActor(fmt.Sprint("token", i)), &desk.OpenChat{
			Department: "reference",
			ID:         "1",
			Question:   "Hello?",
		})
		reads = append(reads, math.MaxInt-counted.sound)
		mustApply(t, m, desk.StaffActor("ana", "the-session-of-ana"), &desk.ClaimChat{Chat: result.Chat})
	}

	if reads[19] > reads[1] {
		t.Errorf("records read for one chat after the other: %v", reads)
	}
}

func mustApply(t *testing.T, tx desk.Tx, actor desk.Actor, c desk.Command) desk.Result {
	t.Helper()
	result, _, err := desk.Apply(tx, desk.Envelope{Request: desk.Request{Actor: actor, Command: c}, Stamp: desktest.Start})
	must(t, err)
	return result
}
