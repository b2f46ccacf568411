// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// An unanswered call for help keeps ringing after the leader is killed, and the caller is told who
// responds. The contact, the demo's admin, is offline.
func TestCallForHelpOutlivesTheLeader(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 3)
	for i := range r.Nodes {
		r.WaitReady(i)
	}
	leader := r.Leader()
	ana, ben := xmpptest.StartSlixmpp(t, r.Login("ana", leader+1)), xmpptest.StartSlixmpp(t, r.Login("ben", leader+2))
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[(leader+1)%3].HTTP) })
	p := demotest.NewPatron([]string{r.Nodes[(leader+1)%3].HTTP}, 0)
	if err := p.Open(t.Context(), "reference", "I can't go on."); err != nil {
		t.Fatal(err)
	}
	bot, chat := "desk@"+r.ChatDomain, "c"+p.Chat+"@"+r.ChatDomain
	ana.WaitMessage(bot, "can't go on")
	ana.Say(bot, p.Chat)
	ana.WaitMessage(chat, "can't go on")
	ana.Say(chat, "!urgent")
	t.Log(ana.WaitMessage(chat, "None of your contacts is signed in").Text)
	call := "URGENT in chat " + p.Chat + ": Ana needs your help."
	t.Log(ben.WaitMessage(bot, call).Text)
	t.Log(ana.WaitMessage(chat, "the call has reached Ben (XMPP client)").Text)
	calls := func() (n int) {
		for _, text := range ben.Received(bot) {
			if strings.Contains(text, call) {
				n++
			}
		}
		return n
	}
	r.Kill(leader)
	before := calls()
	r.Until("another call", func() error {
		if calls() == before {
			return errors.New("there is none")
		}
		return nil
	})
	ben.Say(bot, p.Chat)
	ben.WaitMessage(chat, "can't go on")
	t.Log(ana.WaitMessage(chat, "Ben has answered your call for help").Text)
}
