// SPDX-License-Identifier: Apache-2.0

// Package converse drives the XMPP client Converse.js in tests. It is apart from xmpptest, so that the
// tests which use that package need not compile a browser driver.
package converse

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/security"
	"github.com/chromedp/chromedp"

	"refdesk/gateway/web/webtest"
	"refdesk/gateway/xmpp/xmpptest"
)

// Client drives a signed-in Converse.js in Chromium.
type Client struct {
	*webtest.Browser
	tb testing.TB
}

// pageTemplate signs in automatically and exposes the client's state as window.staff.
const pageTemplate = `<!doctype html>
<meta charset="utf-8"><title>Staff</title>
<link rel="stylesheet" href="converse.min.css">

<body>
<script type="module">
import "/converse.min.js";
converse.plugins.add("staff", { initialize() {
  window.staff = this._converse;
  staff.api.listen.on("contactRequest", async (contact) => { // as its dialogue does
    await staff.state.roster.sendContactAddIQ({ jid: contact.get("jid"), name: contact.get("nickname"), groups: [] });
    contact.authorize().subscribe();
  });
} });
converse.initialize({
  jid: %s, password: %s, websocket_url: %s, auto_login: true, authentication: "login", view_mode: "fullscreen", assets_path: "/",
  whitelisted_plugins: ["staff"], discover_connection_methods: false, show_controlbox_by_default: true, play_sounds: false, i18n: "en",
});
</script>
`

// Start signs in over a WebSocket. login.Addr is the desk's HTTP listener, which Chromium
// considers secure on this machine. The page is at login.Site. It stops when the test ends.
func Start(tb testing.TB, login xmpptest.Login) *Client {
	tb.Helper()
	dist := xmpptest.NodeModule(tb, "converse.js/dist")

	socketURL := "ws://" + login.NamedAddr(tb) + "/xmpp-websocket"
	page := fmt.Sprintf(pageTemplate, xmpptest.ToJSON(tb, login.JID), xmpptest.ToJSON(tb, login.Password), xmpptest.ToJSON(tb, socketURL))
	mux := http.NewServeMux()
	mux.Handle("/", http.FileServer(http.Dir(dist)))
	mux.HandleFunc("/staff", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, page) })

	l, err := net.Listen("tcp", login.Site)
	if err != nil {
		tb.Fatal(err)
	}

	site := &httptest.Server{Listener: l, Config: &http.Server{Handler: mux}}
	site.Start()
	tb.Cleanup(site.Close)
	c := &Client{webtest.Start(tb), tb}

	tb.Cleanup(func() {
		if tb.Failed() {
			text, err := chromedp.Run(c.Ctx, chromedp.Evaluate[string](`document.body.innerText`))
			tb.Logf("Converse shows: %v\n%s", err, text)
		}
	})

	// Uploads use HTTPS, and Chromium cannot be given the test CA.
	c.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		params := security.SetIgnoreCertificateErrorsParams{Ignore: true}
		_, err := cdp.Call(ctx, target, security.SetIgnoreCertificateErrors, params)
		return err
	}))

	c.Do(chromedp.Navigate("http://" + login.Site + "/staff"))
	if err := c.Until(`staff.state.session && staff.api.connection.connected() && staff.state.roster`); err != nil {
		tb.Fatalf("Converse is not signed in: %v", err)
	}
	return c
}

// evalJS calls a JavaScript function with one argument, as a user's click would, and returns the
// result of its promise.
func evalJS[T any](c *Client, function string, arg any) T {
	c.tb.Helper()
	got, err := chromedp.Run(c.Ctx, chromedp.Evaluate[T]("("+function+")("+xmpptest.ToJSON(c.tb, arg)+")", chromedp.EvalAwaitPromise))
	if err != nil {
		c.tb.Fatalf("Converse: %v", err)
	}
	return got
}

// Say sends one message to a bare JID.
func (c *Client) Say(jid, text string) {
	c.tb.Helper()
	evalJS[bool](c, `async ([jid, body]) => { const chat = await staff.api.chats.open(jid, {}, true); await chat.sendMessage({ body }); return true; }`, []string{jid, text})
}

// Join joins a room.
func (c *Client) Join(room, nick string) {
	c.tb.Helper()
	evalJS[bool](c, `async ([room, nick]) => { await staff.api.rooms.open(room, { nick }, true); return true; }`, []string{room, nick})
}

// SendFile sends a file to a bare JID.
func (c *Client) SendFile(jid, path string) {
	c.tb.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		c.tb.Fatal(err)
	}

	evalJS[bool](c, `async ([jid, name, content]) => {
		const file = new File([Uint8Array.from(atob(content), (c) => c.charCodeAt(0))], name, { type: "text/plain" });
		(await staff.api.chats.open(jid, {}, true)).sendFiles([file]);
		return true;
	}`, []string{jid, filepath.Base(path), base64.StdEncoding.EncodeToString(content)})
}

// Received returns the messages from a bare JID.
func (c *Client) Received(jid string) []string {
	c.tb.Helper()
	return evalJS[[]string](c, `(jid) => (staff.state.chatboxes.get(jid)?.messages ?? []).filter((m) => m.get("sender") === "them" && m.get("body")).map((m) => m.get("body"))`, jid)
}
