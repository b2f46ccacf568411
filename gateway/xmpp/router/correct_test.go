// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

// A librarian corrects a message and then retracts it. The patron gets the new text, and colleagues in
// the chat see it replace the old.
func TestCorrectionAndRetraction(t *testing.T) {
	h := newTestDesk(t, 2)
	ana, p := h.claimedChat()
	ben := h.online("ben", 1)
	ben.write(c1, "!join")
	ben.receive(c1, "Hello?")
	write := func(id, inside string) {
		t.Helper()
		ana.Send("<message type='chat' id='" + id + "' to='" + c1 + "'>" + inside + "</message>")
		ana.ask("", "get", "<ping xmlns='urn:xmpp:ping'/>")
	}
	check := func(want ...string) {
		t.Helper()
		if diff := cmp.Diff(append([]string{"Hello?"}, want...), h.transcript(p, 1)); diff != "" {
			t.Errorf("the patron reads (-want +got):\n%s", diff)
		}
	}
	write("m1", "<body>We open at 9</body>")
	old := ben.receive(c1, "We open at 9")
	write("m2", "<body>We open at 10</body><replace xmlns='urn:xmpp:message-correct:0' id='m1'/>")
	check("We open at 10")
	if id := ben.receive(c1, "We open at 10").Child(xmpp.NSCorrect, "replace").Attr("id"); id != old.Attr("id") {
		t.Errorf("ben sees it in the place of %q, not of %q", id, old.Attr("id"))
	}
	write("m3", "<body>!note We open at 11</body><replace xmlns='urn:xmpp:message-correct:0' id='m1'/>")
	ana.receive(c1, "Not corrected:")
	ben.Send("<message type='chat' id='b1' to='" + c1 + "'><body>Never</body><replace xmlns='urn:xmpp:message-correct:0' id='m1'/></message>")
	ben.receive(c1, "Not corrected:")
	check("We open at 10")
	write("m4", "<body>I took back a message</body><retract xmlns='urn:xmpp:message-retract:1' id='m1'/>")
	check("[redacted]")

	h.do(desk.StaffActor("ana", ""), &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}})
	write("m5", "<body>Too late</body><replace xmlns='urn:xmpp:message-correct:0' id='m1'/>")
	ana.receive(c1, "Not corrected")
	check("[redacted]")
}

// sendPayload sends a message with an id, and waits until it has been handled.
func (s *staffClient) sendPayload(to, id, inside string) {
	s.t.Helper()
	s.Send("<message type='chat' id='" + id + "' to='" + to + "'>" + inside + "</message>")
	s.ask("", "get", "<ping xmlns='urn:xmpp:ping'/>")
}

func correction(of, text string) string {
	return "<body>" + text + "</body><replace xmlns='urn:xmpp:message-correct:0' id='" + of + "'/>"
}

func retraction(of string) string {
	return "<body>I took back a message</body><retract xmlns='urn:xmpp:message-retract:1' id='" + of + "'/>"
}

func TestCorrectionOfUnsentTextIsNewInput(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	ana.sendPayload(c1, "m1", "<body>!clsoe</body>")
	ana.sendPayload(c1, "m2", correction("m1", "!cloes"))
	ana.sendPayload(c1, "m3", correction("m2", "Hello Zed, yes you can"))
	h.assertTranscript(p, "Hello?", "Hello Zed, yes you can")
	ana.sendPayload(c1, "m4", "<body>!send</body>")
	ana.sendPayload(c1, "m5", correction("m1", "Hello Ida, yes you can"))
	h.assertTranscript(p, "Hello?", "Hello Ida, yes you can")

	// A message that is retracted before it was sent stays unsent.
	ana.sendPayload(c1, "m6", "<body>!oops</body>")
	ana.sendPayload(c1, "m7", retraction("m6"))
	ana.sendPayload(c1, "m8", "<body>!send</body>")
	h.assertTranscript(p, "Hello?", "Hello Ida, yes you can")

	ana.sendPayload(c1, "m9", "<body>!c renewals</body>")
	ana.sendPayload(c1, "m10", correction("m9", "!close renewals"))
	ana.receive(c1, "is closed and tagged renewals")
}

// In a chat slot, a message that the desk doesn't know may have gone to the patron before.
func TestCorrectionDoesNotReachNextPatronInSlot(t *testing.T) {
	const line = "line1@chat.desk.example"
	h := newTestDesk(t, 1)
	h.do(desk.StaffActor("ana", ""), &desk.SetSlotMode{Fixed: true})
	ana := h.online("ana", 0)
	p := h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ana.write(bot, "1")
	h.confirm(ana, ana.receive(line, "Hello?"))
	ana.sendPayload(line, "m1", correction("earlier", "Your PIN is 4711"))
	ana.receive(line, "Not corrected:")
	ana.sendPayload(line, "m2", "<body>!clsoe</body>")
	ana.sendPayload(line, "m3", correction("m2", "Yes, you can"))
	h.assertTranscript(p, "Hello?", "Yes, you can")
}

// Profanity names the last correction, not the first message. Any node knows which message that is.
func TestCorrectingACorrection(t *testing.T) {
	h := newTestDesk(t, 2)
	ana, p := h.claimedChat()
	ana.sendPayload(c1, "m1", "<body>We open at 9</body>")
	ana.sendPayload(c1, "m2", correction("m1", "We open at 10"))
	h.disconnect(ana)
	ana = h.online("ana", 1)
	ana.sendPayload(c1, "m3", correction("m2", "We open at 11"))
	h.assertTranscript(p, "Hello?", "We open at 11")
	ana.sendPayload(c1, "m4", retraction("m3"))
	h.assertTranscript(p, "Hello?", "[redacted]")
}

func TestRetractionAtTheBotOffersRedact(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, _ := h.claimedChat()
	ana.sendPayload(bot, "n1", "<body>!note 1 Owes a fine</body>")
	ana.receive(bot, "Owes a fine")
	ana.sendPayload(bot, "n2", retraction("n1"))
	ana.receive(bot, "Remove a note: !redact NUMBER")
}

func TestRetractionReachesAllClients(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, _ := h.claimedChat()
	phone := h.device("ana", "phone", 0)
	ben := h.online("ben", 0)
	lena := h.online("lena", 0)
	phone.ask("", "set", "<enable xmlns='urn:xmpp:carbons:2'/>")
	ben.write(c1, "!join")
	ben.receive(c1, "Hello?")
	ana.sendPayload(c1, "m1", "<body>Card 1234 of another patron</body>")
	line := ben.receive(c1, "Card 1234").Attr("id")
	lena.write(c1, "!join")
	intro := lena.receive(c1, "Card 1234").Attr("id")
	changes := func(who string, msg *element.Element, id string, gone bool) {
		t.Helper()
		body := xmpp.Body(msg)
		retracted := msg.Child(xmpp.NSRetract, "retract").Attr("id") == id
		if msg.Child(xmpp.NSCorrect, "replace").Attr("id") != id || retracted != gone || strings.Contains(body, "1234") {
			t.Errorf("in place of %s, %s gets %s", id, who, msg)
		}
	}
	copied := func(part string) *element.Element {
		for {
			msg := phone.Next().Child(xmpp.NSCarbons, "sent").Child(xmpp.NSForward, "forwarded").Child(xmpp.NSClient, "message")
			if strings.Contains(xmpp.Body(msg), part) {
				return msg
			}
		}
	}
	copied("Card 1234") // a copy that is made after the redaction would be redacted itself

	ana.sendPayload(c1, "m2", "<body>!redact 1234</body>")
	changes("the phone", copied("[redacted]"), "m1", false)
	changes("Ben", ben.receive(c1, "Card [redacted] of"), line, false)
	changes("Lena", lena.receive(c1, "Hello?"), intro, false)

	ana.sendPayload(c1, "m3", retraction("m1"))
	changes("the phone", copied("[redacted]"), "m1", true)
	changes("Ben", ben.receive(c1, "[redacted]"), line, true)
	if msg := lena.receive(c1, "Hello?"); strings.Contains(msg.String(), "another patron") {
		t.Errorf("Lena gets %s", msg)
	}
}

func TestExclamationMarksGoOutAsTyped(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	for _, text := range []string{"!!", "!!!", "！！！", "!!close"} {
		ana.write(c1, text)
	}
	ana.sync()
	h.assertTranscript(p, "Hello?", "!!", "!!!", "！！！", "!close")
}

// Profanity writes second corrections in its own way, and reads them so.
func TestCorrectionIDsForProfanity(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := xmpptest.StartProfanity(t, h.login("ana"))
	ben := xmpptest.StartProfanity(t, h.login("ben"))
	p := h.openChat("p1", "Hello?")
	ana.Say(bot, "1")
	ana.WaitMessage(c1, "Hello?")
	ben.Say(c1, "!join")
	ben.WaitMessage(c1, "Hello?")
	ana.Say(c1, "We open at 9")
	for _, text := range []string{"We open at 10", "We open at 11"} {
		ana.Type("/correct " + text)
		ben.WaitScreen("Ana: " + text)
	}

	h.assertTranscript(p, "Hello?", "We open at 11")
	ana.Type("!redact last")
	ben.WaitScreen("Ana: [redacted]")
	if screen := ben.Screen(); strings.Contains(screen, "We open") {
		t.Errorf("Ben reads:\n%s", screen)
	}
}

func TestDraftCorrection(t *testing.T) {
	h := newTestDesk(t, 1)
	h.ticket()
	ana := h.online("ana", 0)
	ana.sendPayload(t1, "m1", "<body>Fine is 400</body>")
	ana.sendPayload(t1, "m2", "<body>Rude line</body>")
	ana.sendPayload(t1, "m3", "<body>Kind regards</body>")
	ana.sendPayload(t1, "m4", correction("m1", "Fine is 4"))
	ana.sendPayload(t1, "m5", retraction("m2"))
	ana.write(t1, "!reply")
	ana.receive(t1, "ida@example.org:\nFine is 4\nKind regards\n")
}

func TestFastenedRetractionIsAppliedAndArchived(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	ana.sendPayload(c1, "m1", "<body>We open at 9</body>")
	phone := h.signIn("ana", 0)
	synced := phone.archive("").ids
	after := "<after>" + synced[len(synced)-1] + "</after>"

	ana.sendPayload(c1, "m2", "<apply-to xmlns='urn:xmpp:fasten:0' id='m1'><retract xmlns='urn:xmpp:message-retract:0'/></apply-to>"+
		"<fallback xmlns='urn:xmpp:fallback:0'/><body>Retracted</body>")
	h.assertTranscript(p, "Hello?", "[redacted]")

	for _, got := range []found{phone.archive(after), phone.archive(after, "with", c1)} {
		if len(got.own) != 1 || got.own[0].Child(xmpp.NSRetract, "retract").Attr("id") != "m1" {
			t.Errorf("archive: got %v, want the retraction of m1", got.own)
		}
	}
}

func TestFallbackBodyIsNotSent(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	for _, scope := range []string{"", "<body/>", "<body start='0' end='6'/>"} {
		ana.sendPayload(c1, "m1", "<body>A poll</body><fallback xmlns='urn:xmpp:fallback:0' for='urn:example:poll'>"+scope+"</fallback>")
		h.assertTranscript(p, "Hello?")
		ana.receive(c1, "it wasn't sent")
	}
}

func TestCorrectionsAtTheBot(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, _ := h.claimedChat()
	ana.sendPayload(c1, "m0", "<body>!release</body>")
	ana.sendPayload(bot, "m1", "<body>11</body>")

	const replace = "<replace xmlns='urn:xmpp:message-correct:0' id='m1'/>"
	ana.sendPayload(bot, "m2", "<body>!off</body>"+replace)
	ana.receive(bot, "Not changed")
	ana.sendPayload(bot, "m3", "<body>1</body>"+replace)
	ana.write(bot, "!mine")
	ana.receive(bot, "You have 1 chat")

	ana.write(bot, "!ticket #reference mia@example.org Loans")
	ana.receive(bot, "created ticket 2")
	ana.sendPayload(bot, "r1", "<body>!reply 2 Due on 3 March.</body>")
	ana.receive(bot, "Draft to mia@example.org")
	ana.sendPayload(bot, "r2", "<body>!reply 2 Due on 9 March.</body><replace xmlns='urn:xmpp:message-correct:0' id='r1'/>")
	ana.receive(bot, "Corrected line 1")
}
