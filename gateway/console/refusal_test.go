// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestRefusalInErasedTicket(t *testing.T) {
	for _, line := range []string{"sally: !claim 2", "sally@t2: !claim", "sally@t2: !note Hm.", "sally@t2: Hello."} {
		t.Run(line, func(t *testing.T) {
			sr := newScriptRunner(t)
			sr.assertTalk(openChatAndTicket + "sally@t2: !release")
			sr.s.admin(&desk.Erase{Ticket: 2})
			sr.s.mustDo(desk.NodeActor("n0"), &desk.ContinueErasure{})

			sr.assertTalk(line, "this conversation was erased")
			if got := sr.out.String(); strings.Contains(got, "chat 0") {
				t.Errorf("got\n%swant no chat", got)
			}
		})
	}
}
