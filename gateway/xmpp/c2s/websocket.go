// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"bytes"
	"context"
	"errors"
	"net"
	"strings"
	"sync"

	"github.com/coder/websocket"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Subprotocol is the WebSocket subprotocol of XMPP (RFC 7395 §3.1).
const Subprotocol = "xmpp"

// secureConn marks a connection that needs no STARTTLS, because its transport is encrypted or
// local.
type secureConn struct {
	net.Conn
	remote net.Addr
}

// RemoteAddr implements net.Conn.
func (c secureConn) RemoteAddr() net.Addr { return c.remote }

// ServeWebSocket is like Serve, for XMPP over WebSocket (RFC 7395). The caller must have accepted
// the handshake over TLS or loopback.
func (s *Server) ServeWebSocket(ctx context.Context, ws *websocket.Conn, remote net.Addr) {
	streamSide, socketSide := net.Pipe()
	ws.SetReadLimit(int64(s.cfg.After.Bytes))
	reading, stop := context.WithCancel(context.WithoutCancel(ctx))
	var wg sync.WaitGroup
	wg.Go(func() {
		defer socketSide.Close()
		receiveFrames(reading, ws, socketSide)
	})

	wg.Go(func() {
		defer stop()
		s.sendFrames(reading, ws, socketSide)
	})

	s.Serve(ctx, secureConn{streamSide, remote}, false)
	wg.Wait()
	_ = ws.CloseNow()
}

// receiveFrames writes the client's messages to a connection as one stream.
func receiveFrames(ctx context.Context, ws *websocket.Conn, to net.Conn) {
	for {
		kind, data, err := ws.Read(ctx)
		if err != nil || kind != websocket.MessageText {
			return
		}

		if bytes.Contains(data, []byte(xmpp.NSFraming)) {
			if el, err := element.Parse(data, element.Limits{}); err == nil && el.Space == xmpp.NSFraming {
				data = streamTag(el)
			}
		}

		if _, err := to.Write(data); err != nil {
			return
		}
	}
}

// streamTag converts <open/> or <close/> to the equivalent stream tag.
func streamTag(el *element.Element) []byte {
	if el.Local == "close" {
		return []byte("</stream:stream>")
	}

	b := []byte("<stream:stream xmlns='jabber:client' xmlns:stream='" + xmpp.NSStream + "'")
	for _, name := range []string{"to", "from", "version"} {
		if v := el.Attr(name); v != "" {
			b = append(element.AppendAttr(append(b, " "+name+"='"...), v), '\'')
		}
	}
	return append(b, '>')
}

// sendFrames sends each element of our stream as a message.
func (s *Server) sendFrames(ctx context.Context, ws *websocket.Conn, from net.Conn) {
	defer from.Close()
	send := func(data []byte) error {
		ctx, cancel := context.WithTimeout(ctx, s.cfg.Write)
		defer cancel()
		return ws.Write(ctx, websocket.MessageText, data)
	}

	rd := element.NewReader(from, element.Limits{Bytes: s.cfg.QueueBytes, Elements: s.cfg.QueueBytes})
	for {
		root, _, err := rd.Open()
		if err != nil {
			return
		}

		root.Space = xmpp.NSFraming
		root.Local = "open"
		if send(element.AppendXML(nil, root, "")) != nil {
			return
		}

		for restart := false; !restart; {
			el, err := rd.Next()
			if errors.Is(err, element.ErrEnd) {
				_ = send(element.AppendXML(nil, element.New(xmpp.NSFraming, "close"), ""))
				_ = ws.Close(websocket.StatusNormalClosure, "")
				return
			}

			if err != nil || send(frame(el)) != nil {
				return
			}
			restart = el.Is(xmpp.NSSASL, "success")
		}

		rd.Restart()
	}
}

// frame serialises el as a standalone document. Stream-level elements keep their prefix, which some
// clients require.
func frame(el *element.Element) []byte {
	if el.Space != xmpp.NSStream {
		return element.AppendXML(nil, el, "")
	}
	name := "<stream:" + el.Local
	xml := string(element.AppendXML(nil, el, xmpp.NSClient))
	return []byte(name + " xmlns:stream='" + xmpp.NSStream + "'" + strings.TrimPrefix(xml, name))
}
