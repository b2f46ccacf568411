// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"time"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// errRestart means that the client opens a new stream on the same connection.
var errRestart = errors.New("stream restart")

// negotiate prepares a connection until its session is bound: TLS, sign-in, resource (RFC 6120
// §4.3). The reader skips white space between elements; a deadline limits the whole negotiation.
func (st *xmlStream) negotiate(ctx context.Context, direct bool) (*Session, error) {
	if direct {
		if err := st.handshakeTLS(ctx, st.srv.direct, st.raw); err != nil {
			return nil, err
		}
	}
	for {
		if err := st.open(); err != nil {
			return nil, err
		}
		session, err := st.serveStream(ctx)
		if err != errRestart {
			return session, err
		}
	}
}

// features returns the stream features for the current negotiation step.
func (st *xmlStream) features() *element.Element {
	f := element.New(xmpp.NSStream, "features")
	if st.login.Account != "" {
		f.Add(element.New(xmpp.NSBind, "bind"),
			element.New(xmpp.NSSession, "session").Add(element.New(xmpp.NSSession, "optional")), // RFC 3921 §3
			element.New(xmpp.NSSM, "sm"),
			element.New(xmpp.NSCSI, "csi"))
		return f.Add(st.srv.cfg.Features...)
	}

	if !st.secure && st.srv.starttls != nil {
		tls := element.New(xmpp.NSStartTLS, "starttls")
		if !st.srv.cfg.PlainSASL {
			tls.Add(element.New(xmpp.NSStartTLS, "required"))
		}
		f.Add(tls)
	}

	if st.maySignIn() {
		m := element.New(xmpp.NSSASL, "mechanisms")
		for _, name := range st.srv.auth.Mechanisms() {
			m.Add(element.Text(xmpp.NSSASL, "mechanism", name))
		}
		f.Add(m)
	}
	return f
}

func (st *xmlStream) maySignIn() bool { return st.secure || st.srv.cfg.PlainSASL }

// serveStream serves one stream of the negotiation.
func (st *xmlStream) serveStream(ctx context.Context) (*Session, error) {
	for {
		el, err := st.rd.Next()
		if err != nil {
			return nil, err
		}

		var session *Session
		if st.login.Account == "" {
			err = st.beforeLogin(ctx, el)
		} else {
			session, err = st.afterLogin(ctx, el)
		}

		if session != nil || err != nil {
			return session, err
		}
	}
}

func (st *xmlStream) beforeLogin(ctx context.Context, el *element.Element) error {
	switch {
	case el.Is(xmpp.NSStartTLS, "starttls"):
		return st.startTLS(ctx)
	case el.Is(xmpp.NSSASL, "auth"):
		return st.signIn(ctx, el)
	case el.Space == xmpp.NSSASL: // <response/> or <abort/> outside an exchange
		return st.saslFailed("malformed-request")
	}
	return withText(stream.NotAuthorized, "sign in first")
}

// afterLogin handles an element between authentication and binding. After a failed resumption
// (XEP-0198 §5), the client can still bind.
func (st *xmlStream) afterLogin(ctx context.Context, el *element.Element) (*Session, error) {
	switch {
	case el.Is(xmpp.NSClient, "iq") && el.Attr("type") == xmpp.Set && el.Child(xmpp.NSBind, "bind") != nil:
		return st.bind(ctx, el)
	case el.Is(xmpp.NSSM, "resume"):
		return nil, st.resume(ctx, el)
	case el.Space == xmpp.NSSM:
		return nil, st.send(smFailed(stanza.UnexpectedRequest))
	case el.Is(xmpp.NSCSI, "active"), el.Is(xmpp.NSCSI, "inactive"): // Chatty sends it as soon as it is offered
		st.clientState = el.Local
		return nil, nil
	}
	return nil, withText(stream.NotAuthorized, "bind a resource first")
}

// passClientState gives a session the client state (XEP-0352) that arrived during negotiation. Without
// one, a stream starts as active, even if it resumes an inactive session.
func (st *xmlStream) passClientState(s *Session) {
	s.inactive.Store(st.clientState == "inactive")
}

// startTLS answers <starttls/> and performs the handshake. It discards plain text that arrived
// after <starttls/>, since an attacker may have injected it (RFC 6120 §5.3.1).
func (st *xmlStream) startTLS(ctx context.Context) error {
	if st.secure || st.srv.starttls == nil {
		st.send(element.New(xmpp.NSStartTLS, "failure"))
		return element.ErrEnd
	}
	if err := st.send(element.New(xmpp.NSStartTLS, "proceed")); err != nil {
		return err
	}
	if err := st.handshakeTLS(ctx, st.srv.starttls, &plaintextSkipper{Conn: st.raw}); err != nil {
		return err
	}

	return errRestart
}

// handshakeTLS performs the server's side of the TLS handshake. Afterwards it creates a new element
// reader, so that nothing that was read ahead survives.
func (st *xmlStream) handshakeTLS(ctx context.Context, cfg *tls.Config, transport net.Conn) error {
	if cfg == nil {
		return io.ErrUnexpectedEOF
	}

	conn := tls.Server(transport, cfg)
	conn.SetWriteDeadline(time.Now().Add(st.srv.cfg.Negotiation))
	if err := conn.HandshakeContext(ctx); err != nil {
		st.srv.log.Debug("xmpp tls handshake", "err", err)
		return io.ErrUnexpectedEOF // no stream error can be sent
	}

	st.conn = conn
	st.secure = true
	st.rd = element.NewReader(st, element.Limits{Bytes: maxPreAuthBytes})
	return nil
}

// plaintextSkipper discards everything before the first TLS record. A client sends its handshake
// only after <proceed/>; plain text sent after <starttls/> arrives before that. The two can't be
// confused: XML has no 0x16.
type plaintextSkipper struct {
	net.Conn
	begun   bool
	skipped int
}

const handshakeRecord = 0x16 // RFC 8446 §5.1

// Read implements net.Conn.
func (c *plaintextSkipper) Read(p []byte) (int, error) {
	for {
		n, err := c.Conn.Read(p)
		if c.begun || n == 0 {
			return n, err
		}
		if i := bytes.IndexByte(p[:n], handshakeRecord); i >= 0 {
			c.begun = true
			return copy(p, p[i:n]), err
		}

		c.skipped += n
		if c.skipped > 256<<10 {
			return 0, io.ErrUnexpectedEOF
		}
		if err != nil {
			return 0, err
		}
	}
}
