// SPDX-License-Identifier: Apache-2.0

package console

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestFindSaysThatAnFAQAnswered(t *testing.T) {
	sr := newScriptRunner(t)
	sr.addFixtures()
	asPatron := func(c desk.Command) uint64 {
		result, err := sr.s.Do(t.Context(), desk.Request{Actor: desk.PatronActor("helped"), Command: c})
		if err != nil {
			t.Fatal(err)
		}
		return result.Chat
	}
	chat := asPatron(&desk.OpenChat{ID: "q", Department: "reference", Question: "Tithes?"})
	asPatron(&desk.LeaveChat{Chat: chat, Helped: true})

	sr.c.opts.Find = fakeSearcher{[]desk.SearchHit{{Number: chat, Name: "Mia", State: string(desk.Missed)}}}
	sr.assertTalk("sally: !find tithes", "Mia, answered by FAQ")
}
