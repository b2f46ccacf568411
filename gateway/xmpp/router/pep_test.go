// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strings"
	"testing"

	"mellium.im/xmpp/stanza"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// subscribePEP announces a client that wants notifications for some PEP nodes.
func (s *staffClient) subscribePEP(nodes ...string) {
	s.t.Helper()
	s.Send("<presence><c xmlns='http://jabber.org/protocol/caps' hash='sha-1' node='https://client.example' ver='" + s.JID + "'/></presence>")
	for {
		el := s.Skip(xmpp.NSClient, "iq")
		if el.Child(xmpp.NSDiscoInfo, "query") == nil {
			continue
		}

		features := ""
		for _, n := range nodes {
			features += "<feature var='" + n + "+notify'/>"
		}

		s.Send("<iq type='result' to='" + el.Attr("from") + "' id='" + el.Attr("id") + "'><query xmlns='http://jabber.org/protocol/disco#info'>" + features + "</query></iq>")
		return
	}
}

// expectNodeEvent reads up to an item of one of ana's nodes. An item that existed when the client
// subscribed may arrive twice.
func (s *staffClient) expectNodeEvent(node, id string) *element.Element {
	s.t.Helper()
	for {
		el := s.Skip(xmpp.NSClient, "message")
		items := el.Child(xmpp.NSPubSubEvent, "event").Child(xmpp.NSPubSubEvent, "items")
		if item := items.First(); el.Attr("from") == "ana@"+domain && items.Attr("node") == node && item.Attr("id") == id {
			return item
		}
	}
}

func publish(node, id, payload, options string) string {
	if options != "" {
		options = "<publish-options><x xmlns='jabber:x:data' type='submit'>" + options + "</x></publish-options>"
	}
	return "<pubsub xmlns='http://jabber.org/protocol/pubsub'><publish node='" + node + "'><item id='" + id + "'>" + payload + "</item></publish>" + options + "</pubsub>"
}

func itemsOf(node string) string {
	return "<pubsub xmlns='http://jabber.org/protocol/pubsub'><items node='" + node + "'/></pubsub>"
}

// Published items are stored on all nodes: bookmarks, in the old and new formats, for the user's other
// clients, and the avatar for colleagues.
func TestPEPNodes(t *testing.T) {
	const room = "<conference xmlns='urn:xmpp:bookmarks:1' name='Tea' autojoin='true'><nick>Ana</nick></conference>"
	const private = "<field var='pubsub#access_model'><value>whitelist</value></field><field var='pubsub#max_items'><value>max</value></field>"
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	phone := h.signIn("ana", 1)
	ben := h.signIn("ben", 1)
	ok := func(s *staffClient, to, kind, payload, want string) {
		t.Helper()
		if el := s.ask(to, kind, payload); el.Attr("type") != "result" || !strings.Contains(el.String(), want) {
			t.Errorf("got %s, want %q", el, want)
		}
	}
	refused := func(s *staffClient, to, kind, payload string, want stanza.Condition) {
		t.Helper()
		if el := s.ask(to, kind, payload); xmpp.ReadError(el) != want {
			t.Errorf("got %s, want %s", el, want)
		}
	}
	ok(ana, "", "set", publish(nodeBookmarks, "tea@rooms.example", room, private), "tea@rooms.example")
	phone.subscribePEP(nodeBookmarks)
	if item := phone.expectNodeEvent(nodeBookmarks, "tea@rooms.example"); item.First().Attr("name") != "Tea" {
		t.Errorf("the phone is told %s", item)
	}
	ok(phone, "", "get", "<query xmlns='jabber:iq:private'><storage xmlns='storage:bookmarks'/></query>", "<nick>Ana</nick>")
	ok(ana, "", "set", "<query xmlns='jabber:iq:private'><storage xmlns='storage:bookmarks'><conference jid='cake@rooms.example' name='Cake'/></storage></query>", "")
	if item := phone.expectNodeEvent(nodeBookmarks, "cake@rooms.example"); item.First().Attr("name") != "Cake" {
		t.Errorf("the phone is told %s", item)
	}
	ok(ana, "", "get", itemsOf(nodeBookmarks), "name='Cake'")
	if el := ana.ask("", "get", itemsOf(nodeBookmarks)); strings.Contains(el.String(), "Tea") {
		t.Errorf("taken off the list, and still there: %s", el)
	}
	refused(ben, "ana@"+domain, "get", itemsOf(nodeBookmarks), stanza.ItemNotFound)

	ok(ana, "", "set", publish(nodeAvatar, "old", "<metadata xmlns='urn:xmpp:avatar:metadata'/>", ""), "old")
	ben.subscribePEP(nodeAvatar)
	ben.expectNodeEvent(nodeAvatar, "old")
	ok(ana, "", "set", publish(nodeAvatar, "new", "<metadata xmlns='urn:xmpp:avatar:metadata'/>", ""), "new")
	ben.expectNodeEvent(nodeAvatar, "new")
	lena := h.signIn("lena", 0)
	lena.subscribePEP(nodeAvatar)
	lena.expectNodeEvent(nodeAvatar, "new")
	ok(lena, "ana@"+domain, "get", itemsOf(nodeAvatar), "new")
	refused(ana, "", "set", publish(nodeAvatar, "x", "<metadata xmlns='urn:xmpp:avatar:metadata'/>", private), stanza.Conflict)

	const devices = "eu.siacs.conversations.axolotl.devicelist"
	const open = "<field var='pubsub#access_model'><value>open</value></field>"
	ok(ana, "", "set", publish(devices, "current", "<list xmlns='eu.siacs.conversations.axolotl'><device id='31'/></list>", open), "current")
	ok(ben, "ana@"+domain, "get", itemsOf(devices), "31")
	refused(ben, bot, "get", itemsOf(devices), stanza.FeatureNotImplemented) // nobody encrypts to the desk
	refused(ben, "ana@"+domain, "set", publish(nodeAvatar, "x", "<metadata xmlns='urn:xmpp:avatar:metadata'/>", ""), stanza.ServiceUnavailable)
}

func TestPEPNodeLifecycle(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	ben := h.online("ben", 1)
	expect := func(s *staffClient, kind, payload string, want stanza.Condition) {
		t.Helper()
		got := s.ask("ana@"+domain, kind, payload)
		if failed := got.Attr("type") == xmpp.TypeError; failed != (want != "") || (failed && xmpp.ReadError(got) != want) {
			t.Errorf("%s: got %s, want condition %q", payload, got, want)
		}
	}
	request := func(action, node, account string) string {
		return "<pubsub xmlns='" + xmpp.NSPubSub + "'><" + action + " node='" + node + "' jid='" + account + "@" + domain + "'/></pubsub>"
	}

	info := ana.ask("", "get", "<query xmlns='"+xmpp.NSDiscoInfo+"'/>").String()
	for _, feature := range []string{"#subscribe", "#create-nodes", "#delete-nodes"} {
		if !strings.Contains(info, xmpp.NSPubSub+feature) {
			t.Errorf("got %s, want the feature %s", info, feature)
		}
	}

	expect(ben, "set", request("create", nodeNick, "ben"), stanza.ServiceUnavailable)
	expect(ana, "set", request("create", nodeNick, "ana"), "")
	expect(ana, "set", request("create", nodeNick, "ana"), stanza.Conflict)
	expect(ben, "get", itemsOf(nodeNick), "")

	expect(ben, "set", request("subscribe", nodeBookmarks, "ben"), stanza.ItemNotFound)
	expect(ben, "set", request("subscribe", nodeNick, "lena"), stanza.BadRequest)
	expect(ben, "set", request("subscribe", nodeNick, "ben"), "")
	expect(ana, "set", publish(nodeNick, "current", "<nick xmlns='"+nodeNick+"'>Ana</nick>", ""), "")
	ben.expectNodeEvent(nodeNick, "current")

	expect(ana, "set", "<pubsub xmlns='"+xmpp.NSPubSubOwner+"'><delete node='"+nodeNick+"'/></pubsub>", "")
	for deleted := false; !deleted; {
		deleted = ben.Next().Child(xmpp.NSPubSubEvent, "event").Child(xmpp.NSPubSubEvent, "delete") != nil
	}
	expect(ben, "get", itemsOf(nodeNick), stanza.ItemNotFound)

	expect(ben, "set", request("unsubscribe", nodeNick, "ben"), "")
	expect(ben, "set", request("unsubscribe", nodeNick, "ben"), stanza.UnexpectedRequest)
}
