// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/coder/websocket"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// staffClient is a member of staff on a real client.
type staffClient interface {
	// Say sends one message to a bare JID.
	Say(jid, text string)
	// waitMessage waits for a message from a bare JID that contains part and returns its text, or what the client shows of it.
	waitMessage(jid, part string) string
}

type onProfanity struct{ *xmpptest.Profanity }

func (p onProfanity) waitMessage(jid, part string) string { return p.WaitMessage(jid, part) }

type onSlixmpp struct{ *xmpptest.Slixmpp }

func (s onSlixmpp) waitMessage(jid, part string) string { return s.WaitMessage(jid, part).Text }

func TestChatOnOneNode(t *testing.T)    { wholeChat(t, 1) }
func TestChatOnThreeNodes(t *testing.T) { wholeChat(t, 3) }

// wholeChat runs a chat from beginning to end: a patron in Chromium asks; staff on Profanity, slixmpp, mcabber and go-sendxmpp are rung;
// two of them want the chat and one gets it; messages go both ways byte for byte; it is tagged and
// closed. With three nodes the patron, and each of the clients' users, are on different ones.
func wholeChat(t *testing.T, nodes int) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, nodes, "--staff", "1")
	t.Logf("ready after %s", r.Took)
	for i := range r.Nodes {
		r.WaitReady(i)
	}
	bot := "desk@" + r.ChatDomain
	ana := onProfanity{xmpptest.StartProfanity(t, r.Login("ana", 0))}
	ben := onSlixmpp{xmpptest.StartSlixmpp(t, r.Login("ben", 1))}
	lena := xmpptest.StartMcabber(t, r.Login("lena", 1))
	op1 := xmpptest.StartSendxmpp(t, r.Login("op1", 2))

	r.signsInFromAPage(t)
	page := startBrowser(t, r.Nodes[len(r.Nodes)-1].HTTP)
	page.openWidget()
	page.ask("How do I renew a book? " + demotest.ManyScripts)

	number := numberIn(t, ben.waitMessage(bot, xmpptest.RingEnd))
	ana.waitMessage(bot, xmpptest.Ring(number))
	lena.WaitMessage(bot, xmpptest.Ring(number))
	op1.WaitMessage(xmpptest.Ring(number))

	winner, loser, name := claimAtOnce(t, page, number, bot, ana, ben)
	chat := "c" + number + "@" + r.ChatDomain
	winner.waitMessage(chat, demotest.ManyScripts)

	page.say("It is due today. " + demotest.ManyScripts)
	winner.waitMessage(chat, "It is due today. "+demotest.ManyScripts)
	winner.Say(chat, "I renewed it. "+demotest.ManyScripts)
	page.waitStaffMessage("I renewed it. " + demotest.ManyScripts)

	page.reload()
	page.waitPhase("talking")
	page.waitStaffMessage("I renewed it. " + demotest.ManyScripts)

	loser.Say(chat, "not mine")
	loser.waitMessage(chat, "Not sent")
	winner.Say(chat, "!tag renewals")
	winner.waitMessage(chat, "renewals")
	winner.Say(chat, "!faq how many books can I borow")
	winner.waitMessage(chat, "How many books can I borrow?")
	winner.Say(chat, "!close")
	page.waitPhase("closed")
	for node := range r.Nodes {
		r.waitIndexed(t, node, "due today tag:renewals", "Chat #"+number)
	}
	winner.Say(bot, "find due today tag:renewals")
	winner.waitMessage(bot, `: "I renewed it.`)

	staffMessages := 0
	for _, l := range page.lines() {
		if strings.Contains(l, "!") && strings.HasPrefix(l, "staff: ") || strings.Contains(l, "not mine") {
			t.Errorf("the patron reads %q", l)
		}
		if strings.HasPrefix(l, "staff: ") {
			staffMessages++
		}
	}
	if staffMessages != 1 {
		t.Errorf("the patron of %s has %d messages of staff: %q", name, staffMessages, page.lines())
	}
}

// claimAtOnce makes both claim at once, and returns who got the chat, as the patron's page says.
func claimAtOnce(t *testing.T, page *browser, number, bot string, ana, ben staffClient) (winner, loser staffClient, name string) {
	t.Helper()
	ana.Say(bot, number)
	ben.Say(bot, number)
	page.waitPhase("talking")
	status := page.try(`$("status").textContent`)
	switch {
	case strings.Contains(status, "Ana"):
		winner, loser, name = ana, ben, "Ana"
	case strings.Contains(status, "Ben"):
		winner, loser, name = ben, ana, "Ben"
	default:
		t.Fatalf("the page does not say who answers: %q", status)
	}
	t.Logf("%s won", name)
	loser.waitMessage(bot, name+" claimed chat")
	return winner, loser, name
}

// signsInFromAPage checks whether XMPP clients in a browser find the desk, and can sign in from its own pages alone.
func (r *runningDemo) signsInFromAPage(t *testing.T) {
	t.Helper()
	status, body := r.fetch(t, 0, r.Nodes[0].HTTP+"/.well-known/host-meta.json")
	var meta struct{ Links []struct{ Rel, Href string } }
	if err := json.Unmarshal([]byte(body), &meta); err != nil || status != http.StatusOK || len(meta.Links) != 1 {
		t.Fatalf("host-meta: %d %s", status, body)
	}
	for origin, welcome := range map[string]bool{r.Nodes[0].HTTP: true, "https://elsewhere.example": false} {
		ws, _, err := websocket.Dial(t.Context(), meta.Links[0].Href, &websocket.DialOptions{
			Subprotocols: []string{"xmpp"}, HTTPHeader: http.Header{"Origin": {origin}},
		})
		if (err == nil) != welcome {
			t.Errorf("from %s: %v", origin, err)
		}
		if err != nil {
			continue
		}
		err = ws.Write(t.Context(), websocket.MessageText, []byte("<open xmlns='urn:ietf:params:xml:ns:xmpp-framing' to='localhost' version='1.0'/>"))
		if err != nil {
			t.Error(err)
		}
		if _, data, err := ws.Read(t.Context()); err != nil || !strings.HasPrefix(string(data), "<open ") {
			t.Errorf("the stream begins with %s, %v", data, err)
		}
		_ = ws.CloseNow()
	}
}
