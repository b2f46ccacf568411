// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"testing"
	"time"

	"mellium.im/xmpp/disco"
	"mellium.im/xmpp/disco/items"
	"mellium.im/xmpp/form"
	"mellium.im/xmpp/stanza"

	"refdesk/gateway/format/xmpp/element"
)

// TestWireFormat pins the XML built from mellium's types, so that an upgrade cannot change it unnoticed.
func TestWireFormat(t *testing.T) {
	info := NewInfo(disco.StoreFile, "Files", "b", "a")
	info.Form = []form.Data{*form.New(form.Result, FormType("t"), form.Text("max", form.Value("1")))}

	for _, tt := range []struct {
		got  *element.Element
		want string
	}{
		{
			Caps("n", info), // SHA-1 of "store/file//Files<a<b<t<max<1<"
			"<c xmlns='" + NSCaps + "' hash='sha-1' node='n' ver='mFnwuZa0WIVHF28rsR2SUuA3sXo='/>",
		},
		{
			InfoResult("n", info),
			"<query xmlns='" + NSDiscoInfo + "' node='n'><identity category='store' type='file' name='Files'/>" +
				"<feature var='b'/><feature var='a'/><x xmlns='jabber:x:data' type='result'>" +
				"<field type='hidden' var='FORM_TYPE'><value>t</value></field>" +
				"<field type='text-single' var='max'><value>1</value></field></x></query>",
		},
		{
			ItemsResult("", []items.Item{NewItem("a@xn--bcher-kva.example/r", "A")}),
			"<query xmlns='" + NSDiscoItems + "'><item jid='a@xn--bcher-kva.example/r' name='A'/></query>",
		},
		{
			Delay(time.Date(2026, 9, 7, 10, 0, 0, 0, time.UTC), ""),
			"<delay xmlns='urn:xmpp:delay' stamp='2026-09-07T10:00:00.000Z'/>",
		},
		{
			(&StanzaError{Condition: stanza.Forbidden, Text: "no", App: element.New("app", "x")}).Element(),
			"<error xmlns='jabber:client' type='auth'><forbidden xmlns='" + NSStanzas + "'/>" +
				"<text xmlns='" + NSStanzas + "' xml:lang='en'>no</text><x xmlns='app'/></error>",
		},
	} {
		if got := tt.got.String(); got != tt.want {
			t.Errorf("got  %s\nwant %s", got, tt.want)
		}
	}
}
