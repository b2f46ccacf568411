// SPDX-License-Identifier: Apache-2.0

// Package s2s sends IQs over outbound server-to-server XMPP streams.
//
// Streams use verified TLS and SASL EXTERNAL (XEP-0178). There is no listener and no dialback, so
// responses arrive only from servers that support bidirectional streams (XEP-0288).
package s2s

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"

	"mellium.im/sasl"
	"mellium.im/xmpp"
	"mellium.im/xmpp/dial"
	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/s2s"
	"mellium.im/xmpp/stream"
)

// maxInput limits the bytes read from one connection, because mellium has no stanza size limit.
const maxInput = 1 << 20

// maxServers limits the servers with which Dial tries to negotiate a stream.
const maxServers = 3

var (
	errSkipped    = errors.New("the server has already failed")
	errNoExternal = errors.New("the server did not offer SASL EXTERNAL")
	errTooLarge   = errors.New("the server sent more than 1 MiB")
)

// Dialer opens streams on behalf of a domain.
type Dialer struct {
	Origin      string
	Certificate *tls.Certificate // for Origin
	Net         *net.Dialer
	Roots       *x509.CertPool // nil = the system's
}

// Dial authenticates to the first working server in a domain's SRV records. Connections stay
// open until ctx ends, so the caller must cancel ctx.
func (d Dialer) Dial(ctx context.Context, domain string) (*Stream, error) {
	remote, err := jid.New("", domain, "")
	if err != nil {
		return nil, err
	}

	var failed []string // addresses that accepted a connection, but not a stream
	var firstErr error
	for range maxServers {
		conn, err := d.connect(ctx, remote, failed)
		if err != nil {
			return nil, cmp.Or(firstErr, err)
		}

		s, err := d.negotiate(ctx, conn, remote)
		if err == nil {
			return s, nil
		}
		failed = append(failed, conn.RemoteAddr().String())
		firstErr = cmp.Or(firstErr, err)
	}
	return nil, firstErr
}

// connect tries a domain's servers in order, except those in skip. mellium returns only the last
// error, usually that of a guessed fallback, so connect also reports the first address.
func (d Dialer) connect(ctx context.Context, remote jid.JID, skip []string) (net.Conn, error) {
	dialer := dial.Dialer{Dialer: *d.Net, S2S: true, TLSConfig: d.tlsConfig(remote.String())}
	dialer.TLSConfig.NextProtos = []string{"xmpp-server"} // XEP-0368 §3

	var first atomic.Pointer[error]
	dialer.Control = func(network, address string, c syscall.RawConn) (err error) {
		if slices.Contains(skip, address) {
			return errSkipped
		}
		if d.Net.Control != nil {
			err = d.Net.Control(network, address, c)
		}
		first.CompareAndSwap(nil, new(cmp.Or(err, errors.New("can't connect to "+address))))
		return err
	}

	conn, err := dialer.Dial(ctx, "tcp", remote)
	if cause := first.Load(); err != nil && cause != nil {
		return nil, fmt.Errorf("%w (last attempt: %v)", *cause, err)
	}
	return conn, err
}

func (d Dialer) tlsConfig(domain string) *tls.Config {
	return &tls.Config{
		ServerName: domain,
		RootCAs:    d.Roots,
		MinVersion: tls.VersionTLS12,
		// Unlike Certificates, this ignores the server's list of acceptable CAs.
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return d.Certificate, nil },
	}
}

func (d Dialer) negotiate(ctx context.Context, conn net.Conn, remote jid.JID) (*Stream, error) {
	context.AfterFunc(ctx, func() { _ = conn.Close() }) // mellium's own deadlines can miss a read

	origin, err := jid.New("", d.Origin, "")
	if err != nil {
		return nil, err
	}

	state := xmpp.S2S
	if _, direct := conn.(*tls.Conn); direct {
		state |= xmpp.Secure
	}

	s := &Stream{}
	negotiator := newNegotiator(requiredTLS(d.tlsConfig(remote.String())), s.bidiFeature(), external(d.Origin))
	s.session, err = xmpp.NewSession(ctx, remote, origin, &limitedConn{Conn: conn}, state, negotiator)
	switch {
	case err == nil:
		return s, nil
	case state&xmpp.Secure != 0, s.session.ConnectionState().HandshakeComplete:
		return nil, fmt.Errorf("authentication as %s failed: %w; %s", d.Origin, withText(err), d.certificateAdvice())
	}
	return nil, withText(err)
}

// certificateAdvice names the likely reason why a server has rejected the certificate.
func (d Dialer) certificateAdvice() string {
	advice := "the desk's certificate must cover that domain and come from a CA that the server trusts"
	leaf := d.Certificate.Leaf
	if leaf != nil && len(leaf.ExtKeyUsage) > 0 && !slices.Contains(leaf.ExtKeyUsage, x509.ExtKeyUsageClientAuth) {
		advice += ", and some servers require the clientAuth key usage, which it lacks"
	}
	return advice
}

// withText adds the server's explanation to a stream error.
func withText(err error) error {
	if e, ok := errors.AsType[stream.Error](err); ok && len(e.Text) > 0 {
		return fmt.Errorf("%w (%.200s)", err, e.Text[0].Value)
	}
	return err
}

// newNegotiator returns a negotiator that succeeds only after authentication.
func newNegotiator(features ...xmpp.StreamFeature) xmpp.Negotiator {
	next := xmpp.NewNegotiator(func(*xmpp.Session, *xmpp.StreamConfig) xmpp.StreamConfig {
		return xmpp.StreamConfig{Features: features}
	})

	return func(ctx context.Context, in, out *stream.Info, s *xmpp.Session, data any) (xmpp.SessionState, io.ReadWriter, any, error) {
		mask, rw, data, err := next(ctx, in, out, s, data)

		// mellium fails if it knows none of the features on offer, even if they are all optional.
		if err != nil && strings.Contains(err.Error(), "features advertised out of order") {
			mask = xmpp.Ready
			err = nil
		}
		if err == nil && mask&xmpp.Ready != 0 && s.State()&xmpp.Authn == 0 {
			err = errNoExternal
		}
		return mask, rw, data, err
	}
}

// requiredTLS is STARTTLS, treated as mandatory. If it were optional, mellium would end the
// negotiation right after it.
func requiredTLS(cfg *tls.Config) xmpp.StreamFeature {
	feature := xmpp.StartTLS(cfg)
	feature.Parse = func(_ context.Context, d *xml.Decoder, _ *xml.StartElement) (bool, any, error) {
		return true, nil, d.Skip()
	}
	return feature
}

// bidiFeature is XEP-0288. It records in s whether it was negotiated.
func (s *Stream) bidiFeature() xmpp.StreamFeature {
	feature := s2s.Bidi()
	negotiate := feature.Negotiate
	feature.Negotiate = func(ctx context.Context, session *xmpp.Session, data any) (xmpp.SessionState, io.ReadWriter, error) {
		s.Bidirectional = true
		return negotiate(ctx, session, data)
	}
	return feature
}

// external is SASL EXTERNAL with the domain as the authorization identity.
func external(domain string) xmpp.StreamFeature {
	return xmpp.SASL(domain, "", sasl.Mechanism{
		Name:  "EXTERNAL",
		Start: func(*sasl.Negotiator) (bool, []byte, any, error) { return false, []byte(domain), nil, nil },
		Next: func(*sasl.Negotiator, []byte, any) (bool, []byte, any, error) {
			return false, nil, nil, sasl.ErrTooManySteps
		},
	})
}

// limitedConn fails after reading maxInput bytes.
type limitedConn struct {
	net.Conn
	read int
}

func (c *limitedConn) Read(p []byte) (int, error) {
	if c.read >= maxInput {
		return 0, errTooLarge
	}

	n, err := c.Conn.Read(p)
	c.read += n
	return n, err
}
