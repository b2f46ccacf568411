// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// Without custom fields the menu omits "set", but it still sets the patron's name and email address.
func TestUnlistedCommandRuns(t *testing.T) {
	const command = "<command xmlns='" + xmpp.NSCommands + "' "
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	patron := h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ana.ask(c1, "set", command+"node='claim'/>")

	for to, name := range map[string]string{c1: "Kim", bot: "Lou"} {
		menu := ana.ask(to, "get", "<query xmlns='http://jabber.org/protocol/disco#items' node='"+xmpp.NSCommands+"'/>")
		if strings.Contains(menu.String(), "Fill in a field") {
			t.Errorf("%s: got the menu %s, want it without set", to, menu)
		}
		info := ana.ask(to, "get", "<query xmlns='http://jabber.org/protocol/disco#info' node='set'/>")
		if !strings.Contains(info.String(), "Fill in a field") {
			t.Errorf("%s: got %s, want the command's identity", to, info)
		}

		id := ana.ask(to, "set", command+"node='set'/>").Child(xmpp.NSCommands, "command").Attr("sessionid")
		done := ana.ask(to, "set", command+"node='set' sessionid='"+id+"'><x xmlns='jabber:x:data' type='submit'>"+
			"<field var='chat'><value>1</value></field><field var='name'><value>name</value></field>"+
			"<field var='text'><value>"+name+"</value></field></x></command>")

		err := h.View(h.ctx, patron, func(r desk.Reader) error {
			chat, err := r.Chat(1)
			if err == nil && chat.Name != name {
				t.Errorf("%s: got the name %q after %s, want %q", to, chat.Name, done, name)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
