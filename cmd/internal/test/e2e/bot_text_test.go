// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"net/http"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// An operator looks up an answer, replies to a ring and finds her reply again, all in the bot's window.
func TestShiftAtTheBot(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()

	r, ana, number := ringInProfanity(t, "Where are the tithe maps?")
	bot := "desk@" + r.ChatDomain

	ana.Say(bot, "how do I renew a book")
	ana.waitMessage(bot, `FAQ "How do I renew`)

	ana.Say(bot, number+" They are in the Quenby room.")
	ana.waitMessage(bot, "Claim chat "+number+" and send it")
	ana.Say(bot, "!ok")
	ana.waitMessage("c"+number+"@"+r.ChatDomain, "You wrote: They are in the Quenby room.")

	r.waitIndexed(t, 0, "tithe", "<mark>tithe</mark>")
	ana.Say(bot, "!find tithe")
	ana.waitMessage(bot, `Ana: "They are in the Quenby room."`)
}

// ringInProfanity starts a desk, signs Ana in, and waits for the ring of a patron's question. It returns
// the chat's number.
func ringInProfanity(t *testing.T, question string) (r *runningDemo, ana onProfanity, number string) {
	t.Helper()
	r = start(t, 1)
	ana = onProfanity{xmpptest.StartProfanity(t, r.Login("ana", 0))}
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })
	if err := demotest.NewPatron([]string{r.Nodes[0].HTTP}, 0).Open(t.Context(), "reference", question); err != nil {
		t.Fatal(err)
	}
	return r, ana, numberIn(t, ana.waitMessage("desk@"+r.ChatDomain, question))
}
