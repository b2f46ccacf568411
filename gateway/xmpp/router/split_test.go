// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"unicode/utf16"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

func assertDisplayable(t testing.TB, body string) {
	t.Helper()
	if n := len(utf16.Encode([]rune(body))); n > 4096 || !utf8.ValidString(body) {
		t.Errorf("got %d code units, want valid text of at most 4096", n)
	}
}

// receiveParts reads the messages from a JID up to the one that contains end. It checks their length, and
// that their IDs differ.
func (s *staffClient) receiveParts(from, end string) (parts []*element.Element, text string) {
	s.t.Helper()
	ids := map[string]bool{}
	for !strings.Contains(text, end) {
		msg := s.receive(from, " ")
		assertDisplayable(s.t, xmpp.Body(msg))
		if ids[msg.Attr("id")] {
			s.t.Errorf("got the ID %s twice", msg.Attr("id"))
		}

		ids[msg.Attr("id")] = true
		parts = append(parts, msg)
		text += xmpp.Body(msg)
	}
	return parts, text
}

func FuzzSplitText(f *testing.F) {
	for _, seed := range []string{"a", "👋", "word ", "a line\n", "\n", " ", "[Desk] é"} {
		for _, count := range []uint16{0, 2048, 4096, 4097, 9000} {
			f.Add(seed, count)
		}
	}

	f.Fuzz(func(t *testing.T, unit string, count uint16) {
		if len(unit) > 50 || !utf8.ValidString(unit) || strings.Contains(unit, "…") {
			return
		}

		text := strings.Repeat(unit, int(count))
		parts := new(Router).splitText(bot, text, 0)
		for i, part := range parts {
			assertDisplayable(t, part)
			if i > 0 {
				parts[i] = strings.TrimPrefix(strings.TrimPrefix(part, continued), "\n    …")
			}
		}

		if got := strings.Join(parts, ""); got != text {
			t.Errorf("got %q, want %q", got, text)
		}
		if len(text) <= maxBody && len(parts) != 1 {
			t.Errorf("got %d parts, want 1", len(parts))
		}
	})
}

func TestLongTicketIsSplit(t *testing.T) {
	h := newTestDesk(t, 1)
	h.ticket()
	for i := range 4 {
		h.mail("ida@example.org", fmt.Sprint(i, strings.Repeat(" atlas", 170)))
	}
	h.mail("ida@example.org", "Please cancel the request")

	ana := h.online("ana", 0)
	ana.write(bot, "!claim 1")
	_, text := ana.receiveParts(t1, "!send")
	if strings.Count(text, "atlas") != 4*170 || !strings.Contains(text, "Please cancel") {
		t.Errorf("got %q, want all five emails", text)
	}

	h.mail("ida@example.org", strings.Repeat("👋", 3000)+" Goodbye")
	ana.receiveParts(t1, "Goodbye")
}

func TestResentIntroductionKeepsItsIDs(t *testing.T) {
	h := newTestDesk(t, 2)
	h.ticket()
	h.mail("ida@example.org", strings.Repeat("atlas ", 660))
	h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: 1, To: "ana"})

	bodies := [2]map[string]string{{}, {}}
	for node := range bodies {
		ana := h.appear("ana", fmt.Sprint("pc", node), node)
		ana.Mute = true // acknowledges nothing
		parts, _ := ana.receiveParts(t1, "!send")
		for _, msg := range parts {
			bodies[node][msg.Attr("id")] = xmpp.Body(msg)
		}
	}

	if len(bodies[0]) < 3 || !maps.Equal(bodies[0], bodies[1]) {
		t.Errorf("got %q, want the same notice and parts twice", bodies)
	}
}

func TestConverseGetsOneMessage(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.device("ana", "converse.js-1", 0)
	h.ticket()
	h.mail("ida@example.org", strings.Repeat("atlas ", 660))
	h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: 1, To: "ana"})

	got := xmpp.Body(ana.receive(t1, "has assigned you")) // a lagging router delivers the email first
	if !strings.Contains(got, "atlas") || !strings.Contains(got, "!send") {
		t.Errorf("got %q, want the notice and the whole introduction", got)
	}
}

// longChat opens chat 1 with three long messages, the last of which ends in "Quux".
func (h *testDesk) longChat() desk.Actor {
	patron := h.openChat("p1", "Hello?")
	for _, end := range []string{"Foo", "Bar", "Quux"} {
		h.do(patron, &desk.PostChatMessage{Chat: 1, ID: end, Kind: desk.TextMessage, Text: strings.Repeat("atlas ", 500) + end})
	}
	return patron
}

func TestRedactionCorrectsEveryPart(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	patron := h.longChat()
	ana.write(bot, "1")
	parts, _ := ana.receiveParts(c1, "Quux")
	h.confirm(ana, parts[0])

	ana = h.online("ana", 1) // this node did not send the parts
	h.do(desk.StaffActor("ana", ""), &desk.RedactChatMessage{Chat: 1, MessageNumber: 4})
	h.say(patron, 1, "Thank you")
	corrections, text := ana.receiveParts(c1, "Thank you")
	if strings.Contains(text, "Quux") || !strings.Contains(text, "Bar") {
		t.Errorf("got %q, want all but the redacted message", text)
	}

	corrected := map[string]bool{}
	for _, msg := range corrections {
		id, _ := xmpp.ChangedMessage(msg)
		corrected[id] = true
	}
	for _, msg := range parts {
		if !corrected[msg.Attr("id")] {
			t.Errorf("got corrections of %v, want one of %s", corrected, msg.Attr("id"))
		}
	}
}

func TestReplyToPartAfterNoteIsHeld(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	lena := h.online("lena", 0)
	h.longChat()
	lena.write(bot, "1")
	lena.write(c1, "!note Owes a fine")
	lena.write(c1, "!release")
	lena.sync()

	for _, request := range [][2]string{{bot, "1"}, {c1, "!history"}} {
		ana.write(request[0], request[1])
		parts, _ := ana.receiveParts(c1, "Owes a fine")
		id := parts[len(parts)-1].Attr("id")
		ana.sendPayload(c1, "re-"+id, replyTo(id, "How much?"))
		ana.receive(c1, "only staff see")
	}
}
