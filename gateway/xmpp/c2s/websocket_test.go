// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"encoding/base64"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/coder/websocket"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

// A browser's client signs in, sends and gets stanzas, and leaves: each element is a message of its own.
func TestWebSocketFraming(t *testing.T) {
	h := newFakeHandler()
	r := start(t, h, nil)
	served := make(chan struct{})
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		defer close(served)
		ws, err := websocket.Accept(w, q, &websocket.AcceptOptions{Subprotocols: []string{Subprotocol}})
		if err != nil {
			t.Error(err)
			return
		}
		r.srv.ServeWebSocket(t.Context(), ws, &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 1})
	}))
	defer web.Close()

	ws, _, err := websocket.Dial(t.Context(), web.URL, &websocket.DialOptions{Subprotocols: []string{Subprotocol}})
	if err != nil {
		t.Fatal(err)
	}
	defer ws.CloseNow()

	send := func(xml string) {
		t.Helper()
		if err := ws.Write(t.Context(), websocket.MessageText, []byte(xml)); err != nil {
			t.Fatal(err)
		}
	}

	expect := func(space, local string) *element.Element {
		t.Helper()
		_, data, err := ws.Read(t.Context())
		if err != nil {
			t.Fatal(err)
		}

		el, err := element.Parse(data, element.Limits{})
		if err != nil || !el.Is(space, local) {
			t.Fatalf("got %s (%v), want %s", data, err, local)
		}
		return el
	}

	open := "<open xmlns='" + xmpp.NSFraming + "' to='" + domain + "' version='1.0'/>"
	send(open)
	if el := expect(xmpp.NSFraming, "open"); el.Attr("from") != domain {
		t.Errorf("got %s", el)
	}
	if f := expect(xmpp.NSStream, "features"); f.Child(xmpp.NSSASL, "mechanisms") == nil || f.Child(xmpp.NSStartTLS, "starttls") != nil {
		t.Errorf("got %s", f)
	}

	send("<auth xmlns='" + xmpp.NSSASL + "' mechanism='PLAIN'>" + base64.StdEncoding.EncodeToString([]byte("\x00ana\x00"+password)) + "</auth>")
	expect(xmpp.NSSASL, "success")
	send(open)
	expect(xmpp.NSFraming, "open")
	expect(xmpp.NSStream, "features")
	send("<iq xmlns='jabber:client' type='set' id='b'><bind xmlns='" + xmpp.NSBind + "'><resource>tab</resource></bind></iq>")
	if el := expect(xmpp.NSClient, "iq"); el.Child(xmpp.NSBind, "bind").ChildText(xmpp.NSBind, "jid") != "ana@"+domain+"/tab" {
		t.Errorf("got %s", el)
	}

	send(xmpptest.Message("c1@chat."+domain, "hello", "Grüße"))
	h.await(t, func() bool { return len(h.stanzas) == 1 })
	if err := h.session(t, 0).Send(xmpp.Message(xmpp.Chat, "c1@chat."+domain, "ana@"+domain, "m", "مرحبا"), nil); err != nil {
		t.Fatal(err)
	}
	if body := xmpp.Body(expect(xmpp.NSClient, "message")); body != "مرحبا" {
		t.Errorf("got %q", body)
	}

	send("<close xmlns='" + xmpp.NSFraming + "'/>")
	expect(xmpp.NSFraming, "close")
	_ = ws.Close(websocket.StatusNormalClosure, "")
	<-served
}
