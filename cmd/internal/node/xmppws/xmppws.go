// SPDX-License-Identifier: Apache-2.0

// Package xmppws serves XMPP over WebSocket (RFC 7395) and its discovery documents (XEP-0156).
package xmppws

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

type socketHandler struct {
	web     *web.Server
	streams *c2s.Server
}

// Mount adds the WebSocket endpoint and the host-meta documents that advertise it to server.
func Mount(server *web.Server, streams *c2s.Server, publicURL string) {
	type link struct {
		XMLName xml.Name `json:"-" xml:"Link"`
		Rel     string   `json:"rel" xml:"rel,attr"`
		Href    string   `json:"href" xml:"href,attr"`
	}
	type xrd struct {
		XMLName xml.Name `json:"-" xml:"http://docs.oasis-open.org/ns/xri/xrd-1.0 XRD"`
		Links   []link   `json:"links"`
	}

	meta := func(kind, prolog string, marshal func(any) ([]byte, error)) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			base := strings.TrimSuffix(server.PatronURL(publicURL), "/")
			address := "ws" + strings.TrimPrefix(base, "http") + socketPath
			body, _ := marshal(xrd{Links: []link{{Rel: socketRel, Href: address}}}) // cannot fail for strings
			// Clients run on other origins (XEP-0156 §3).
			w.Header().Set("Access-Control-Allow-Origin", "*")
			w.Header().Set("Content-Type", kind)
			_, _ = w.Write(append([]byte(prolog), body...))
		}
	}

	handler := &socketHandler{web: server, streams: streams}
	server.Patron().Mount(
		web.PublicRoute("GET "+socketPath, web.SmallBody, web.HighRateLimit(), handler.serve),
		web.PublicRoute("GET /.well-known/host-meta", web.SmallBody, web.HighRateLimit(),
			meta("application/xrd+xml", xml.Header, xml.Marshal)),
		web.PublicRoute("GET /.well-known/host-meta.json", web.SmallBody, web.HighRateLimit(),
			meta("application/json", "", json.Marshal)),
	)
}

// serve handles one client. Because the stream carries passwords, it requires an allowed origin,
// and TLS unless the client is on loopback.
func (h *socketHandler) serve(w http.ResponseWriter, r *http.Request) {
	if o := r.Header.Get("Origin"); o != "" && !h.web.OriginAllowed(r, o) {
		h.web.WriteProblem(w, r, web.NewProblem(http.StatusForbidden, web.CodeOrigin, "This origin is not one of the desk's allowed websites."))
		return
	}

	remote := h.web.Address(r)
	if !h.web.UsesTLS(r) && !remote.IsLoopback() {
		h.web.WriteProblem(w, r, web.NewProblem(http.StatusForbidden, web.CodeBadRequest,
			fmt.Sprintf("Staff sign in here: use wss://%s%s.", r.Host, socketPath)))
		return
	}

	ctx, done, ok := h.web.RegisterLongLived(r.Context(), w)
	if !ok {
		h.web.WriteProblem(w, r, web.Unavailable(0, "This node is stopping."))
		return
	}
	defer done()

	ws, err := websocket.Accept(w, r, &websocket.AcceptOptions{
		Subprotocols:       []string{c2s.Subprotocol},
		InsecureSkipVerify: true, // the origin was checked above
		CompressionMode:    websocket.CompressionDisabled,
	})
	if err != nil {
		return // Accept has written the response
	}
	if ws.Subprotocol() != c2s.Subprotocol {
		_ = ws.Close(websocket.StatusPolicyViolation, "the subprotocol must be "+c2s.Subprotocol)
		return
	}

	h.streams.ServeWebSocket(ctx, ws, net.TCPAddrFromAddrPort(netip.AddrPortFrom(remote, 0)))
}
