// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	"mellium.im/xmpp/stream"

	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/auth"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// xmlStream is a client connection, across stream restarts. Until a session is bound, one goroutine
// does all reading and writing.
type xmlStream struct {
	srv          *Server
	raw          net.Conn
	conn         net.Conn // raw, or the TLS connection wrapping it
	rd           *element.Reader
	remote       netip.Addr
	secure       bool
	opened       bool // we have written the header of the current stream
	failedLogins int
	lastRead     atomic.Int64 // time of the last read, in nanoseconds since the epoch

	login   auth.Login
	session *Session // passed to the handler, which may have refused it

	clientState string // "active" or "inactive", if the client said so before binding

	released lifetime.Flag // set when the session no longer uses this connection
}

func newStream(s *Server, conn net.Conn) *xmlStream {
	st := &xmlStream{srv: s, raw: conn, conn: conn, released: lifetime.NewFlag()}
	if ap, err := netip.ParseAddrPort(conn.RemoteAddr().String()); err == nil {
		st.remote = ap.Addr().Unmap()
	}

	_, st.secure = conn.(secureConn)
	st.lastRead.Store(time.Now().UnixNano())
	st.rd = element.NewReader(st, element.Limits{Bytes: maxPreAuthBytes})
	conn.SetReadDeadline(time.Now().Add(s.cfg.Negotiation)) // for the whole negotiation
	return st
}

// Read reads from the connection for the element reader.
func (st *xmlStream) Read(p []byte) (int, error) {
	n, err := st.conn.Read(p)
	if n > 0 {
		st.lastRead.Store(time.Now().UnixNano())
	}
	return n, err
}

// interrupt makes the pending read and all later reads fail.
func (st *xmlStream) interrupt() { st.raw.SetReadDeadline(time.Unix(1, 0)) }

// chunkSize is how much is written at a time, so that the time limit for a write doesn't depend on
// how much is queued.
const chunkSize = 32 << 10

// write writes data synchronously, with a deadline for each chunk.
func (st *xmlStream) write(data []byte) error {
	for chunk := range slices.Chunk(data, chunkSize) {
		st.conn.SetWriteDeadline(time.Now().Add(st.srv.cfg.Write))
		if _, err := st.conn.Write(chunk); err != nil {
			return err
		}
	}
	return nil
}

// send writes an element immediately.
func (st *xmlStream) send(el *element.Element) error {
	return st.write(element.AppendXML(nil, el, xmpp.NSClient))
}

// open reads the client's stream header, and responds with ours and the stream features (RFC 6120
// §4.7, §4.3.2).
func (st *xmlStream) open() error {
	st.opened = false
	root, content, err := st.rd.Open()
	if err != nil {
		return err
	}

	switch {
	case root.Space != xmpp.NSStream || (root.Local == "stream" && content != xmpp.NSClient):
		return stream.InvalidNamespace
	case root.Local != "stream":
		return withText(stream.BadFormat, "a stream was expected")
	case root.Attr("to") == "":
		return withText(stream.ImproperAddressing, "the stream header has no to attribute")
	}

	if to, err := xmpp.ParseJID(root.Attr("to")); err != nil || to.String() != st.srv.cfg.Domain {
		return stream.HostUnknown
	}
	if v := root.Attr("version"); len(v) < 3 || v[0] < '1' || v[0] > '9' {
		return stream.UnsupportedVersion
	}
	return st.writeHeader(root.Attr("from"), st.features())
}

// writeHeader writes our stream header and the element that follows it. from is the value in the
// client's header; it is echoed only if it is a valid address.
func (st *xmlStream) writeHeader(from string, next *element.Element) error {
	st.opened = true
	b := []byte("<?xml version='1.0'?><stream:stream xmlns='jabber:client' xmlns:stream='" + xmpp.NSStream +
		"' id='" + xmpp.NewID() + "' from='")
	b = element.AppendAttr(b, st.srv.cfg.Domain)
	if j, err := xmpp.ParseJID(from); err == nil {
		b = append(b, "' to='"...)
		b = element.AppendAttr(b, j.String())
	}

	return st.write(element.AppendXML(append(b, "' version='1.0' xml:lang='en'>"...), next, xmpp.NSClient))
}

// fail ends a stream that has no session: it sends the reason, if the connection still works, and closes.
func (st *xmlStream) fail(ctx context.Context, err error) {
	if errors.Is(err, element.ErrEnd) {
		st.write(appendEnd(nil, nil))
		st.linger()
		return
	}

	if ctx.Err() != nil {
		err = stream.SystemShutdown
	}

	e, ok := toStreamError(err)
	if !ok {
		return
	}

	st.srv.log.Debug("xmpp stream refused", "condition", e.Err, "text", e.Text)
	if !st.opened && st.writeHeader("", nil) != nil { // the error needs a stream around it (RFC 6120 §4.9.1.2)
		return
	}
	if st.write(appendEnd(nil, &e)) == nil {
		st.linger()
	}
}

// The limits of linger.
const (
	lingerTime  = 5 * time.Second
	lingerBytes = 32 << 20
)

// linger half-closes the connection and discards what still arrives, for a while. Closing a socket
// with unread bytes would reset it, and a client that sends too much would never see the error that
// explains why the stream ended.
func (st *xmlStream) linger() {
	if c, ok := st.conn.(interface{ CloseWrite() error }); ok && st.conn != st.raw {
		st.conn.SetWriteDeadline(time.Now().Add(lingerTime))
		c.CloseWrite() // the close_notify of TLS
	}

	c, ok := st.raw.(interface{ CloseWrite() error })
	if !ok || c.CloseWrite() != nil {
		return
	}

	st.raw.SetReadDeadline(time.Now().Add(lingerTime))
	io.CopyN(io.Discard, st.raw, lingerBytes)
}
