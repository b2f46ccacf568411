// SPDX-License-Identifier: Apache-2.0

package router

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

// found is what a query of the archive was answered with.
type found struct {
	texts, ids []string // "> text" is one's own
	own        []*element.Element
	fin        *element.Element
}

// archive asks for messages: the fields of the form as name and value, then the page.
func (s *staffClient) archive(page string, fields ...string) (f found) {
	s.t.Helper()
	form := "<x xmlns='jabber:x:data' type='submit'><field var='FORM_TYPE'><value>urn:xmpp:mam:2</value></field>"
	for i := 0; i < len(fields); i += 2 {
		form += "<field var='" + fields[i] + "'><value>" + fields[i+1] + "</value></field>"
	}

	s.early = nil
	f.fin = s.ask("", "set", "<query xmlns='urn:xmpp:mam:2' queryid='q'>"+form+"</x><set xmlns='http://jabber.org/protocol/rsm'>"+page+"</set></query>")
	for _, el := range s.early {
		result := el.Child(xmpp.NSArchive, "result")
		msg := result.Child(xmpp.NSForward, "forwarded").Child(xmpp.NSClient, "message")
		if result.Attr("queryid") != "q" { // live ones come between
			continue
		}

		body := xmpp.Body(msg)
		if xmpp.Bare(msg.Attr("from")) == s.name+"@"+domain {
			body = "> " + body
			f.own = append(f.own, msg)
		}
		f.texts, f.ids = append(f.texts, body), append(f.ids, result.Attr("id"))
	}

	s.early = nil
	return f
}

// The phone gets the messages from the library's computer once, in order, and only those that the desk
// still has.
func TestSecondDeviceReadsChatFromArchive(t *testing.T) {
	h := newTestDesk(t, 2)
	ana, p := h.claimedChat()
	ben := h.online("ben", 1)
	h.say(p, 1, "I am Zelda Quux")
	live := ana.receive(c1, "Zelda").Child(xmpp.NSStanzaID, "stanza-id")
	ana.write(c1, "Welcome")
	ana.write(c1, "!note She seems nice")
	ana.write(bot, "help")
	ana.sync()
	ben.write("ana@"+domain, "Tea?")
	ana.receive("ben@"+domain, "Tea?")
	ana.write("ben@"+domain, "Yes")
	ana.sync()

	phone := h.signIn("ana", 1)
	all := phone.archive("")
	if len(all.texts) != 5 || !strings.Contains(all.texts[0], "Hello?") || strings.Contains(all.texts[0], "Zelda") {
		t.Fatalf("the archive has %q", all.texts)
	}
	if diff := cmp.Diff([]string{"Ida: I am Zelda Quux", "> Welcome", "Tea?", "> Yes"}, all.texts[1:]); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if live.Attr("by") != "ana@"+domain || live.Attr("id") != all.ids[1] {
		t.Errorf("live it came as %s, from the archive as %s", live, all.ids[1])
	}
	// A client recognises its own messages by the full address and its own id.
	for _, msg := range slices.Concat(all.own[:1], phone.archive("", "with", c1).own) {
		if msg.Attr("from") != ana.JID || xmpp.OriginID(msg) != msg.Attr("id") || xmpp.OriginID(msg) == "" {
			t.Errorf("its own message came as %s", msg)
		}
	}
	phone.Send("<presence/>")
	phone.sync()
	if len(phone.early) > 0 {
		t.Errorf("it comes again: %s", phone.early[0])
	}

	for name, tc := range map[string]struct {
		page   string
		fields []string
		want   []string
		more   bool
	}{
		"the last page":        {"<max>2</max><before/>", nil, all.texts[3:], true},
		"the page before":      {"<max>2</max><before>" + all.ids[3] + "</before>", nil, all.texts[1:3], true},
		"the first page":       {"<max>2</max>", nil, all.texts[:2], true},
		"the page after":       {"<max>3</max><after>" + all.ids[1] + "</after>", nil, all.texts[2:], false},
		"between two":          {"", []string{"after-id", all.ids[0], "before-id", all.ids[2]}, all.texts[1:2], false},
		"between one and it":   {"", []string{"after-id", all.ids[2], "before-id", all.ids[2]}, nil, false},
		"one by its id":        {"", []string{"ids", all.ids[3]}, all.texts[3:4], false},
		"the chat":             {"", []string{"with", c1}, []string{"Ida: Hello?", "Ida: I am Zelda Quux", "> Welcome"}, false},
		"its last line":        {"<max>1</max><before/>", []string{"with", c1}, []string{"> Welcome"}, true},
		"a colleague":          {"", []string{"with", "ben@" + domain}, []string{"Tea?", "> Yes"}, false},
		"the bot":              {"", []string{"with", bot}, nil, false},
		"before the beginning": {"", []string{"end", "2020-01-01T00:00:00Z"}, nil, false},
		"since the beginning":  {"", []string{"start", "2020-01-01T00:00:00Z", "end", "2099-01-01T00:00:00Z"}, all.texts, false},
	} {
		f := phone.archive(tc.page, tc.fields...)
		if diff := cmp.Diff(tc.want, f.texts); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		if complete := f.fin.Child(xmpp.NSArchive, "fin").Attr("complete") == "true"; complete == tc.more {
			t.Errorf("%s: got %s, want complete = %v", name, f.fin, !tc.more)
		}
	}

	if got := xmpptest.StartSlixmpp(t, h.login("ana")).Archive(c1); !slices.Equal(got, []string{"Ida: Hello?", "Ida: I am Zelda Quux", "Welcome"}) {
		t.Errorf("slixmpp reads %q", got)
	}

	// Others read nothing of it, also not by its ids; and what the desk has lost is lost here too.
	if f := ben.archive("", "with", c1); len(f.texts) > 0 {
		t.Errorf("ben reads %q", f.texts)
	}
	if f := ben.archive("", "after-id", all.ids[1]); xmpp.ReadError(f.fin) != stanza.ItemNotFound {
		t.Errorf("got %s", f.fin)
	}
	if f := ben.archive("", "colour", "red"); xmpp.ReadError(f.fin) != stanza.FeatureNotImplemented {
		t.Errorf("got %s", f.fin)
	}
	if el := phone.ask("", "get", "<metadata xmlns='urn:xmpp:mam:2'/>"); !strings.Contains(el.String(), all.ids[0]) || !strings.Contains(el.String(), all.ids[4]) {
		t.Errorf("the ends of the archive: %s", el)
	}

	h.do(desk.StaffActor("ana", ""), &desk.RedactChatMessage{Chat: 1, Word: "Quux"})
	if f := phone.archive("<max>1</max><after>" + all.ids[0] + "</after>"); slices.ContainsFunc(f.texts, func(s string) bool { return strings.Contains(s, "Quux") }) || len(f.texts) != 1 {
		t.Errorf("after its redaction: %q", f.texts)
	}
}
