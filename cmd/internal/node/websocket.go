// SPDX-License-Identifier: Apache-2.0

package node

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"strings"

	"github.com/coder/websocket"

	"refdesk/gateway/web"
	"refdesk/gateway/xmpp/c2s"
)

const (
	socketPath = "/xmpp-websocket"
	socketRel  = "urn:xmpp:alt-connections:websocket"
)

// serveWebSockets lets XMPP clients in browsers connect (RFC 7395), and tells them where (XEP-0156).
func (n *Node) serveWebSockets() {
	type link struct {
		XMLName xml.Name `json:"-" xml:"Link"`
		Rel     string   `json:"rel" xml:"rel,attr"`
		Href    string   `json:"href" xml:"href,attr"`
	}
	type xrd struct {
		XMLName xml.Name `json:"-" xml:"http://docs.oasis-open.org/ns/xri/xrd-1.0 XRD"`
		Links   []link   `json:"links"`
	}
	meta := func(kind, head string, marshal func(any) ([]byte, error)) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			address := "ws" + strings.TrimPrefix(strings.TrimSuffix(n.web.PatronURL(n.cfg.HTTP.PublicURL), "/"), "http") + socketPath
			body, _ := marshal(xrd{Links: []link{{Rel: socketRel, Href: address}}}) // of strings
			w.Header().Set("Access-Control-Allow-Origin", "*")                      // XEP-0156 §3: clients are on other sites
			w.Header().Set("Content-Type", kind)
			_, _ = w.Write(append([]byte(head), body...))
		}
	}

	n.web.Patron().Mount(
		web.Public("GET "+socketPath, web.SmallBody, web.HighRate(), n.xmppSocket),
		web.Public("GET /.well-known/host-meta", web.SmallBody, web.HighRate(),
			meta("application/xrd+xml", xml.Header, xml.Marshal)),
		web.Public("GET /.well-known/host-meta.json", web.SmallBody, web.HighRate(),
			meta("application/json", "", json.Marshal)),
	)
}

// xmppSocket serves one client. Passwords pass here: off this machine only encrypted, and from pages of the listed sites alone.
func (n *Node) xmppSocket(w http.ResponseWriter, r *http.Request) {
	if o := r.Header.Get("Origin"); o != "" && !n.web.OriginAllowed(r, o) {
		n.web.WriteProblem(w, r, web.NewProblem(http.StatusForbidden, web.CodeOrigin, "Pages of this origin are not listed as sites of the desk."))
		return
	}
	remote := n.web.Address(r)
	if !n.web.Encrypted(r) && !remote.IsLoopback() {
		n.web.WriteProblem(w, r, web.NewProblem(http.StatusForbidden, web.CodeBadRequest, fmt.Sprintf("Staff sign in here: use wss://%s%s.", r.Host, socketPath)))
		return
	}
	ctx, done, ok := n.web.Hold(r.Context(), w)
	if !ok {
		n.web.WriteProblem(w, r, web.Unavailable(0, "This node is stopping."))
		return
	}
	defer done()
	ws, err := websocket.Accept(w, r, &websocket.AcceptOptions{
		Subprotocols: []string{c2s.Subprotocol}, InsecureSkipVerify: true, CompressionMode: websocket.CompressionDisabled, // the origin is checked
	})
	if err != nil {
		return // Accept has answered
	}
	if ws.Subprotocol() != c2s.Subprotocol {
		_ = ws.Close(websocket.StatusPolicyViolation, "the subprotocol is "+c2s.Subprotocol)
		return
	}
	n.streams.ServeWebSocket(ctx, ws, net.TCPAddrFromAddrPort(netip.AddrPortFrom(remote, 0)))
}
