// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

const reference = "reference@rooms." + domain

// codes are the status codes of a presence in a room.
func codes(el *element.Element) (out []string) {
	for c := range el.Child(xmpp.NSMUCUser, "x").Elements() {
		if c.Is(xmpp.NSMUCUser, "status") {
			out = append(out, c.Attr("code"))
		}
	}
	return out
}

// enter joins the reference room, and returns the texts of its history, with the subject last.
func (s *staffClient) enter(nick, history string) (said []string) {
	s.t.Helper()
	s.Send("<presence to='" + reference + "/" + nick + "'><x xmlns='http://jabber.org/protocol/muc'>" + history + "</x></presence>")
	for {
		el := s.Next()
		if xmpp.Bare(el.Attr("from")) != reference || el.Local != "message" {
			continue
		}
		if el.Child(xmpp.NSClient, "subject") != nil {
			return append(said, el.ChildText(xmpp.NSClient, "subject"))
		}

		body := xmpp.Body(el)
		if el.Child(xmpp.NSDelay, "delay").Attr("from") != reference {
			s.t.Errorf("without its time: %s", el)
		}
		said = append(said, body)
	}
}

// sendToRoom says something in the room of reference.
func (s *staffClient) sendToRoom(id, payload string) {
	s.t.Helper()
	s.Send("<message type='groupchat' to='" + reference + "' id='" + id + "'>" + payload + "</message>")
}

// Colleagues on two nodes see the same messages in the same order, latecomers get the history, and
// nicks are public names.
func TestColleaguesTalkInARoom(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	ben := h.online("ben", 1)
	ana.Send("<presence id='j1' to='" + reference + "/boss'><x xmlns='http://jabber.org/protocol/muc'/></presence>")
	own := ana.expectPresence(reference)
	if own.Attr("from") != reference+"/Ana" || !slices.Equal(codes(own), []string{"110", "210"}) || own.Attr("id") != "j1" {
		t.Errorf("Ana entered as %s", own)
	}
	if got := ana.Skip(xmpp.NSClient, "message").ChildText(xmpp.NSClient, "subject"); !strings.HasPrefix(got, "Colleagues only") {
		t.Errorf("the first subject is %q", got)
	}
	ben.Send("<presence to='" + reference + "/Ben'><x xmlns='http://jabber.org/protocol/muc'/></presence>")
	if first, second := ben.expectPresence(reference), ben.expectPresence(reference); first.Attr("from") != reference+"/Ana" || !slices.Equal(codes(second), []string{"110"}) {
		t.Errorf("Ben saw %s and %s", first, second)
	}
	if el := ana.expectPresence(reference); el.Attr("from") != reference+"/Ben" || strings.Contains(el.String(), "ben@") {
		t.Errorf("Ana saw %s", el)
	}
	for i := range 3 {
		ana.sendToRoom(fmt.Sprint("a", i), "<body>Question &amp; answer</body><occupant-id xmlns='urn:xmpp:occupant-id:0' id='forged'/>")
		ben.sendToRoom(fmt.Sprint("b", i), "<body>I'll ask.</body>")
	}
	read := func(s *staffClient) (all []string) {
		for len(all) < 6 {
			if el := s.Skip(xmpp.NSClient, "message"); el.Child(xmpp.NSClient, "body") != nil && el.Attr("type") == "groupchat" { // the bot may write meanwhile
				all = append(all, el.Set("to", "").String())
			}
		}
		return all
	}
	atAna := read(ana)
	atBen := read(ben)
	if !slices.Equal(atAna, atBen) || strings.Contains(strings.Join(atAna, ""), "forged") {
		t.Errorf("Ana read\n%s\nBen read\n%s", strings.Join(atAna, "\n"), strings.Join(atBen, "\n"))
	}
	ben.sendToRoom("s", "<subject>The key</subject>")
	if el := ana.Skip(xmpp.NSClient, "message"); el.ChildText(xmpp.NSClient, "subject") != "The key" || el.Attr("from") != reference+"/Ben" {
		t.Errorf("the subject came as %s", el)
	}
	ben.Skip(xmpp.NSClient, "message")
	id := parse(t, atAna[1]).Child(xmpp.NSStanzaID, "stanza-id").Attr("id")
	ben.Send("<iq type='set' id='q' to='" + reference + "'><query xmlns='urn:xmpp:mam:2' queryid='x'>" +
		"<set xmlns='http://jabber.org/protocol/rsm'><max>2</max><after>" + id + "</after></set></query></iq>")
	for _, want := range []string{atAna[2], atAna[3]} {
		result := ben.Skip(xmpp.NSClient, "message").Child(xmpp.NSArchive, "result")
		if msg := parse(t, want); result.Attr("id") != msg.Child(xmpp.NSStanzaID, "stanza-id").Attr("id") ||
			result.Child(xmpp.NSForward, "forwarded").Child(xmpp.NSClient, "message").Attr("id") != msg.Attr("id") {
			t.Errorf("the archive has %s, want %s", result, want)
		}
	}
	if fin := ben.expectResponse("q").Child(xmpp.NSArchive, "fin"); fin == nil || fin.Attr("complete") != "" {
		t.Errorf("the archive ends with %s", fin)
	}
	for with, want := range map[string]int{reference + "/ben": 3, "ben@" + domain: 3, reference: 6, "ana@" + domain: 0, reference + "/Nobody": 0} {
		ben.Send("<iq type='set' id='with' to='" + reference + "'><query xmlns='urn:xmpp:mam:2'><x xmlns='jabber:x:data' type='submit'>" +
			"<field var='with'><value>" + with + "</value></field></x></query></iq>")
		ben.early = nil
		ben.expectResponse("with")
		if got := len(ben.early); got != want {
			t.Errorf("with %s the archive has %d messages, want %d", with, got, want)
		}
	}
	for end, want := range map[string]string{"2101-01-01T00:00:00Z": xmpp.ResultType, "2001-01-01T00:00:00Z": xmpp.TypeError} {
		ben.Send("<iq type='set' id='ids' to='" + reference + "'><query xmlns='urn:xmpp:mam:2'><x xmlns='jabber:x:data' type='submit'>" +
			"<field var='ids'><value>" + id + "</value></field><field var='end'><value>" + end + "</value></field></x></query></iq>")
		if got := ben.expectResponse("ids"); got.Attr("type") != want {
			t.Errorf("a single message until %s: %s", end, got)
		}
		ben.early = nil
	}
	ben.sendToRoom("typing", "<composing xmlns='http://jabber.org/protocol/chatstates'/>")
	if el := ana.expectMessage("typing"); el.Attr("from") != reference+"/Ben" {
		t.Errorf("typing came as %s", el)
	}

	lena := h.online("lena", 1)
	for history, want := range map[string]int{
		"": 6, "<history maxstanzas='2'/>": 2, "<history maxchars='0'/>": 0, "<history maxchars='600'/>": 1, "<history seconds='60'/>": 6,
		"<history since='2001-01-01T00:00:00Z' maxstanzas='4'/>": 4, "<history since='2101-01-01T00:00:00Z'/>": 0,
	} {
		if said := lena.enter("Lena", history); len(said) != want+1 || said[want] != "The key" {
			t.Errorf("%s: Lena found %q, want %d", history, said, want)
		}
	}
}

// Each of one's devices is in the room by itself, under the one name; the others see one colleague.
func TestRoomJoinAndLeave(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	pc := h.online("ben", 0)
	phone := h.device("ben", "phone", 0)
	ana.enter("Ana", "")
	pc.enter("Ben", "")
	ana.expectPresence(reference + "/Ben")
	phone.enter("Ben", "")
	pc.sendToRoom("m1", "<body>Both of us</body>")
	phone.expectMessage("m1")
	gone := "<presence type='unavailable' to='" + reference + "/Ben'/>"
	phone.Send(gone)
	if el := phone.expectPresence(reference); el.Attr("type") != xmpp.Unavailable || !slices.Equal(codes(el), []string{"110"}) {
		t.Errorf("the phone left: %s", el)
	}

	pc.Send("<presence><show>away</show></presence>")
	if el := ana.expectPresence(reference); el.Attr("from") != reference+"/Ben" || el.ChildText(xmpp.NSClient, "show") != "away" {
		t.Errorf("Ana saw %s", el)
	}

	h.do(desk.NodeActor("n0"), &desk.SetStaff{Staff: desk.Staff{
		Account:     "ben",
		Name:        "Ben Okoro",
		PublicName:  "Benno",
		Role:        desk.RoleOperator,
		Departments: []string{"reference"},
	}})

	if el := ana.expectPresence(reference); !slices.Equal(codes(el), []string{"303"}) || el.Child(xmpp.NSMUCUser, "x").First().Attr("nick") != "Benno" {
		t.Errorf("Ana saw %s", el)
	}

	ana.expectPresence(reference + "/Benno")
	h.do(desk.NodeActor("n0"), &desk.SetStaff{Staff: desk.Staff{
		Account:     "ben",
		Name:        "Ben Okoro",
		PublicName:  "Benno",
		Role:        desk.RoleOperator,
		Departments: []string{"digital"},
	}})

	if el := ana.expectPresence(reference); el.Attr("from") != reference+"/Benno" || el.Attr("type") != xmpp.Unavailable {
		t.Errorf("Ana saw %s", el)
	}

	for {
		if el := pc.expectPresence(reference); slices.Contains(codes(el), "321") {
			break
		}
	}

	pc.sendToRoom("m2", "<body>Still here?</body>")
	if el := pc.expectMessage("m2"); xmpp.ReadError(el) != stanza.NotAcceptable {
		t.Errorf("from outside: %s", el)
	}

	lena := h.online("lena", 0)
	lena.enter("Lena", "")
	ana.expectPresence(reference + "/Lena")
	lena.Send("</stream:stream>")
	if el := ana.expectPresence(reference); el.Attr("from") != reference+"/Lena" || el.Attr("type") != xmpp.Unavailable {
		t.Errorf("Ana saw %s", el)
	}
}

// Commands and private messages are not broadcast, and only members can use a room.
func TestRoomResponses(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	dora := h.online("dora", 0)
	refused := func(s *staffClient, stanza string, want stanza.Condition) {
		t.Helper()
		s.Send(stanza)
		for {
			if el := s.Next(); el.Attr("type") == xmpp.TypeError {
				if xmpp.ReadError(el) != want {
					t.Errorf("%s: got %s, want %s", stanza, el, want)
				}
				return
			}
		}
	}
	const muc = "<x xmlns='http://jabber.org/protocol/muc'/>"
	refused(dora, "<presence to='"+reference+"/Dora'>"+muc+"</presence>", stanza.RegistrationRequired)
	refused(dora, "<presence to='none@rooms."+domain+"/Dora'>"+muc+"</presence>", stanza.ItemNotFound)
	refused(ana, "<presence to='"+reference+"'>"+muc+"</presence>", stanza.JIDMalformed)
	refused(dora, "<message type='groupchat' to='"+reference+"'><body>x</body></message>", stanza.NotAcceptable)
	refused(ana, "<iq type='get' id='p' to='"+reference+"/Ana'><ping xmlns='urn:xmpp:ping'/></iq>", stanza.NotAcceptable)
	ana.Send("<presence to='" + reference + "/Ana'/>")
	if el := ana.expectPresence(reference); !slices.Equal(codes(el), []string{"110", "307", "333"}) {
		t.Errorf("presence from outside: %s", el)
	}
	ana.enter("Ana", "")
	h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	for _, text := range []string{"!close", "!note he owes £5", "! tag renewals", "note: she owes £5", "claim 1", "/claim 1", "1", "Look:\n!n private", ">>he owes £5", "！close"} {
		refused(ana, "<message type='groupchat' to='"+reference+"'><body>"+xmpptest.Quote(text)+"</body></message>", stanza.NotAcceptable)
	}
	refused(ana, "<presence to='"+reference+"/Boss'/>", stanza.NotAcceptable)
	refused(ana, "<message type='chat' to='"+reference+"/Ben'><body>x</body></message>", stanza.ItemNotFound)
	refused(ana, "<message type='groupchat' to='"+reference+"'><body>"+strings.Repeat("x", desk.MaxStanza)+"</body></message>", stanza.NotAcceptable)
	refused(ana, "<message type='groupchat' to='"+reference+"'><encrypted xmlns='urn:xmpp:omemo:2'>QUJD</encrypted></message>", stanza.NotAcceptable)
	refused(ana, "<message to='"+reference+"'><x xmlns='http://jabber.org/protocol/muc#user'><invite to='dora@"+domain+"'/></x></message>", stanza.Forbidden)
	refused(ana, "<iq type='get' id='a' to='"+reference+"'><query xmlns='http://jabber.org/protocol/muc#admin'/></iq>", stanza.Forbidden)
	for _, text := range []string{"Note that we close at 5.", "Wait! I have it.", "help", "Is 42 yours?", "/me waves", "> quoted"} {
		ana.sendToRoom("ok", "<body>"+xmpptest.Quote(text)+"</body>")
		if got := xmpp.Body(ana.expectMessage("ok")); got != text {
			t.Errorf("%q came as %q", text, got)
		}
	}
	const info, items = "<query xmlns='http://jabber.org/protocol/disco#info'/>", "<query xmlns='http://jabber.org/protocol/disco#items'/>"
	for _, q := range [][3]string{
		{domain, items, "jid='rooms." + domain + "'"},
		{"rooms." + domain, info, "category='conference'"},
		{"rooms." + domain, items, "<item jid='" + reference + "' name='Reference'/></query>"},
		{reference, info, "muc_membersonly"},
		{reference, info, "urn:xmpp:occupant-id:0"},
		{reference, "<query xmlns='http://jabber.org/protocol/disco#info' node='x-roomuser_item'/>", "name='Ana'"},
		{reference + "/Ana", "<ping xmlns='urn:xmpp:ping'/>", "type='result'"},
	} {
		if got := ana.ask(q[0], "get", q[1]).String(); !strings.Contains(got, q[2]) {
			t.Errorf("%s: got %s, want %s", q[0], got, q[2])
		}
	}
	if got := dora.ask("rooms."+domain, "get", items).String(); strings.Contains(got, reference) {
		t.Errorf("Dora finds %s", got)
	}
	ana.write(bot, "help colleagues")
	ana.receive(bot, "join a department's room:\nxmpp:"+reference+"?join")

	ben := h.online("ben", 0)
	ana.Send("<message to='ben@" + domain + "' id='i1'><x xmlns='jabber:x:conference' jid='" + reference + "'/></message>")
	ana.Send("<message to='" + reference + "' id='i2'><x xmlns='http://jabber.org/protocol/muc#user'><invite to='ben@" + domain + "'/></x></message>")
	if el := ben.expectMessage("i1"); el.Child(xmpp.NSConference, "x").Attr("jid") != reference {
		t.Errorf("invited by %s", el)
	}
	if el := ben.expectMessage("i2"); el.Attr("from") != reference || el.Child(xmpp.NSMUCUser, "x").First().Attr("from") != "ana@"+domain {
		t.Errorf("invited by %s", el)
	}
}

func TestRoomMentionHasJoinLink(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	ben := h.online("ben", 0)

	ana.enter("Ana", "")
	ana.sendToRoom("m1", "<body>@ben can you cover?</body>")
	ben.receive("ana@"+domain, "room.\nJoin it: xmpp:"+reference+"?join")
}
