// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"crypto/tls"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// anasDevice is one of Ana's XMPP clients.
type anasDevice struct {
	*xmpptest.Client
	d      awayDesk
	domain string              // of the bot and the chats
	got    map[string][]string // bodies by the sender's localpart
}

func (d awayDesk) signInDevice(resource string) *anasDevice {
	c := xmpptest.Dial(d.t, d.cfg.XMPP.Listen, d.cfg.Desk.Domain)
	c.Login(&tls.Config{InsecureSkipVerify: true}, "ana", adminPassword, resource)
	return d.goOnline(c, d.cfg.ChatDomain())
}

func (d awayDesk) goOnline(c *xmpptest.Client, domain string) *anasDevice {
	d.t.Cleanup(func() { c.Conn.Close() })
	c.Send("<presence/>")
	return &anasDevice{Client: c, d: d, domain: domain, got: map[string][]string{}}
}

// await reads until a message in a window contains want.
func (a *anasDevice) await(window, want string) {
	a.T.Helper()
	for {
		el := a.Next()
		if el.Local == "iq" && el.Child(xmpp.NSPing, "ping") != nil { // the answer confirms delivery
			a.Send(fmt.Sprintf("<iq type='result' id='%s' to='%s'/>", el.Attr("id"), el.Attr("from")))
		}

		from, _, _ := strings.Cut(el.Attr("from"), "@")
		body := xmpp.Body(el)
		if body == "" {
			continue
		}

		a.T.Logf("%s: got %q, want %q in %s", from, body, want, window)
		a.got[from] = append(a.got[from], body)
		if from == window && strings.Contains(body, want) {
			return
		}
	}
}

func (a *anasDevice) say(window, body, want string) {
	a.T.Helper()
	a.sayWithID(a.d.newID(), window, body, want)
}

func (a *anasDevice) sayWithID(id, window, body, want string) {
	a.T.Helper()
	a.Send(xmpptest.Message(window+"@"+a.domain, id, body))
	a.await(window, want)
}

// claimNewChat opens a chat and claims it for Ana, who has answered it.
func (a *anasDevice) claimNewChat(name, question string) (chat uint64) {
	a.T.Helper()
	patron := desk.PatronActor(fmt.Sprintf("%064s", name))
	chat = a.d.do(patron, &desk.OpenChat{ID: name, Department: department, Name: name, Question: question}).Chat
	a.say("desk", fmt.Sprint(chat), "is yours")
	a.d.as("ana", &desk.PostChatMessage{Chat: chat, Text: "Hello"})
	return chat
}

func (d awayDesk) assertChatState(number uint64, want desk.ChatState) {
	d.t.Helper()
	for _, chat := range recordsOf[desk.Chat](d.agingDesk) {
		if chat.Number == number && chat.State != want {
			d.t.Errorf("chat %d: got %s, want %s", number, chat.State, want)
		}
	}
}

// assertOKStaysOnItsDevice checks !ok with two devices, a resent message and a delayed one. It leaves Ana with
// chat 1 and its ticket 2.
func assertOKStaysOnItsDevice(pc, phone *anasDevice) {
	d := pc.d
	d.t.Helper()
	chat := pc.claimNewChat("Mia", "Any maps? I am mia@patron.test")

	pc.say("c1", "!ticket", "Create the ticket for mia@patron.test: !ok")
	phone.say("c1", "!ok", "nothing is proposed here")
	if got := recordsOf[desk.Ticket](d.agingDesk); len(got) != 0 {
		d.t.Errorf("got %d tickets after the other device's !ok, want none", len(got))
	}

	pc.say("c1", "ok", `"ok" would go to Mia`)
	pc.sayWithID("first", "c1", "!ok", "is ticket 2")
	pc.say("c1", "!clsoe", "Run !close in chat 1 with Mia: !ok")
	pc.sayWithID("first", "c1", "!ok", "was not run again")

	stamp := xmpp.FormatTimestamp(d.now().Std().Add(-10 * time.Second))
	pc.Send("<message type='chat' id='late' to='c1@" + pc.domain + "'><body>!ok</body><delay xmlns='" + xmpp.NSDelay + "' stamp='" + stamp + "'/></message>")
	pc.await("c1", "arrived late")

	phone.say("c1", "!note From the phone", "From the phone")
	pc.say("c1", "!ok", "nothing is proposed here")
	d.assertChatState(chat, desk.Claimed)
}

func TestOKWithTwoDevices(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAwayDesk(t)
	pc := d.signInDevice("pc")
	pc.say("desk", "!status", "You are online")
	assertOKStaysOnItsDevice(pc, d.signInDevice("phone"))

	// The ticket's window would only repeat the chat.
	if got := pc.got["t2"]; len(got) > 0 {
		t.Errorf("got %q in the new ticket's window, want nothing", got)
	}
	pc.claimNewChat("Noor", "Any atlases?")
	pc.say("c3", "!email noor@patron.test", "is now noor@patron.test")
	pc.Send(xmpptest.Message("c3@"+pc.domain, "mail", "!mail Upstairs."))
	pc.await("t4", "Any atlases?")

	pc.say("c1", "!clsoe", ": !ok")
	pc.Conn.Close()
	d.signInDevice("pc").say("c1", "!ok", "nothing is proposed here")
	d.assertChatState(1, desk.Claimed)
}

func TestOKOnALibrarysOwnServer(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	lib := xmpptest.StartProsody(t, []string{"ana"}, xmpptest.Documented(t, "lua", 0), "")
	d := awayDesk{newAgingDesk(t, "xmpp.component.server="+lib.Component, "xmpp.component.domain="+xmpptest.ComponentDomain,
		"xmpp.component.secret="+xmpptest.ComponentSecret, "xmpp.component.staff_domain="+xmpptest.LibraryDomain)}
	d.setUpAna()
	d.as("admin", &desk.SetStaffAddress{Account: "ana"})
	d.as("ana", &desk.SetSlotMode{})

	signIn := func(resource string) *anasDevice {
		c := xmpptest.Dial(t, lib.Clients, xmpptest.LibraryDomain)
		c.Login(lib.Trust(), "ana", lib.Login("ana").Password, resource)
		device := d.goOnline(c, xmpptest.ComponentDomain)
		device.Send("<presence to='desk@" + xmpptest.ComponentDomain + "'/>")
		return device
	}
	testenv.Eventually(t, "the link is up", d.node.IsLinked)
	pc := signIn("pc")
	pc.say("desk", "!status", "You are online")
	assertOKStaysOnItsDevice(pc, signIn("phone"))

	// The phone keeps the session open while the PC reconnects under its old full JID.
	pc.say("c1", "!clsoe", "Run !close in chat 1 with Mia: !ok")
	pc.Conn.Close()
	pc = signIn("pc")
	pc.say("desk", "!status", "You are online")
	pc.say("c1", "!ok", "nothing is proposed here")
}

func TestOKInAReusedSlot(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAwayDesk(t)
	pc := d.signInDevice("pc")
	pc.say("desk", "!mode slots", "chat slots")
	pc.say("desk", "!queeu", "(!queue): !ok")
	pc.say("line1", "!ok", "nothing is proposed here") // a free slot is not the bot
	pc.say("desk", "!ok", "waiting")

	first := pc.claimNewChat("Mia", "Any maps?")
	pc.say("c1", "!clsoe", "with Mia: !ok")
	d.as("ana", &desk.ReleaseChat{Chat: first})
	d.advance(desk.SlotCooldown)

	pc = d.signInDevice("pc")
	pc.say("desk", "!status", "You are online")
	for _, name := range []string{"Ida", "Tia", "Leo"} {
		pc.claimNewChat(name, "Hello?")
	}
	next := pc.claimNewChat("Noor", "Any atlases?")
	pc.say("line1", "!ok", "Not done:")
	if got := strings.Join(pc.got["line1"], "\n"); !strings.Contains(got, "Noor") {
		t.Errorf("got %q on line 1, want Noor's chat", got)
	}
	d.assertChatState(next, desk.Claimed)
}

func TestForwardOpensItsWindowWhenTheTeamAnswers(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAwayDesk(t)
	pc := d.signInDevice("pc")
	pc.say("desk", "!ticket #"+department+" kim@patron.test Maps", "created ticket 1")
	d.as("admin", &desk.AssignTicket{Ticket: 1, To: "ben"})

	pc.say("t1", "!forward it@example.org Can you check?", "Send it to it@example.org: !ok")
	pc.say("t1", "It is urgent.", "Add it to the forward to it@example.org: !ok")
	pc.say("t1", "!ok", "Can you check?\nIt is urgent.\n")
	pc.say("t1", "!send", "Send the forward to it@example.org: !ok")
	pc.say("t1", "!ok", `Sending "Can you check?" (2 lines) to it@example.org`)
	if got := pc.got["t2"]; len(got) > 0 {
		t.Errorf("got %q in the forward's window, want nothing yet", got)
	}

	hash := strings.Repeat("a", 64)
	d.do(d.node.ReplicatedStore().Actor(), &desk.IngestMail{
		Group: department, Department: department, From: "it@example.org", Subject: "Re", Text: "Fixed.",
		Kind: desk.MailHuman, Auth: desk.AuthPass, BodyHash: hash, DedupeKey: hash,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 2}},
	})
	pc.await("t2", "Fixed.\nCopy the latest answer to your draft for the patron: !use")
	if slices.ContainsFunc(pc.got["t1"], func(body string) bool { return strings.Contains(body, "Fixed.") }) {
		t.Errorf("got %q in the patron's window, want the answer only in the forward's", pc.got["t1"])
	}
}

func TestForwardIsRecalledAfterRestart(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAwayDesk(t)
	pc := d.signInDevice("pc")
	pc.say("desk", "!ticket #"+department+" kim@patron.test Maps", "created ticket 1")
	pc.say("t1", "!forward it@example.org Can you check?", "Send it to it@example.org: !ok")

	d.advance(time.Second) // restarts the node
	pc = d.signInDevice("pc")
	pc.say("t1", "Kim has been abusive.", "Add it to the forward to it@example.org: !ok")
	pc.say("t1", "!ok", "Can you check?\nKim has been abusive.\n")
	pc.say("t1", "!ok", "(2 lines) to it@example.org")
}

func TestExchangeUseAtTheBot(t *testing.T) {
	withNodesConsole := func(d *exchangeDesk) { d.bot = d.node.Console() }
	sends := func(d *exchangeDesk) {
		d.act(func() {
			in := console.Input{Actor: desk.StaffActor("ana", ""), Body: "!send 1 noquote"}
			a, err := d.bot.Handle(d.t.Context(), in)
			d.must(err)
			d.assertPhrases("the response to !send", a.ForXMPP(), "Sending")
		})
	}

	runExchanges(t, []exchange{{"text and file", []route{atBot}, steps{
		withNodesConsole, alone, forwards(url.Values{"text": {sideQuestion}, "include": {"message-1-1"}}), gets(itTeam, "fines"),
		answersEmailTo(itTeam, email{text: "He can.", program: gmail, file: "policy.pdf"}),
		typesInForward("!use", "He can.", "policy.pdf", without("fines")), getsNothing(jon),
		sends, gets(jon, "He can.", "policy.pdf", without("fines")),
	}}})
}
