// SPDX-License-Identifier: Apache-2.0

// Package mailserver connects to mail servers and signs in there, for IMAP and SMTP alike. What the protocols do themselves, such as STARTTLS and
// the exchange of a sign-in, is the caller's.
package mailserver

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"time"
	"unicode"

	"github.com/emersion/go-sasl"

	"refdesk/cluster/desk"
	"refdesk/cluster/egress"
)

// How a connection is encrypted.
const (
	StartTLS = "starttls" // after a first word; without it nothing is sent
	TLS      = "tls"      // from the first byte
	NoTLS    = "none"
)

// Mode returns how a server's connection is encrypted. The ports 465 and 993 are for TLS from the first byte, whatever the mode says for other
// servers. Only on this machine may they go without.
func Mode(mode, address string) string {
	host, port, err := net.SplitHostPort(address)
	if err == nil && (port == "465" || port == "993") && !(mode == NoTLS && egress.IsLoopback(host)) {
		return TLS
	}
	return mode
}

// ConnectTime is how long a server may take to accept a connection.
const ConnectTime = 20 * time.Second

// Server is a mail server, and how the desk signs in there.
type Server struct {
	Address string      // host:port
	TLS     string      // StartTLS, TLS or NoTLS, as Mode gives it; "" = StartTLS
	Auth    Auth        // nil = nobody signs in
	Trust   *tls.Config // for tests: which certificates are trusted
	// Dial connects; nil = to whatever address the name leads.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// Auth returns what signs in, by a mechanism that the server offers. If that is a Settler, it hears of the outcome.
type Auth func(ctx context.Context, offers func(mechanism string) bool) (sasl.Client, error)

// Settler is a sasl.Client that wants to know whether the server has accepted what it showed.
type Settler interface{ Settle(accepted bool) }

// Connect opens a connection. It isn't encrypted yet.
func (s Server) Connect(ctx context.Context) (net.Conn, error) {
	dial := s.Dial
	if dial == nil {
		dial = (&net.Dialer{Timeout: ConnectTime}).DialContext
	}
	return dial(ctx, "tcp", s.Address)
}

// Encrypt starts TLS on a connection to a server that wants it from the first byte, and returns any other as it is.
func (s Server) Encrypt(ctx context.Context, conn net.Conn) (net.Conn, error) {
	if s.TLS != TLS {
		return conn, nil
	}
	secure := tls.Client(conn, s.TLSConfig())
	return secure, secure.HandshakeContext(ctx)
}

// WantsStartTLS reports whether the protocol has to ask for TLS.
func (s Server) WantsStartTLS() bool { return s.TLS != TLS && s.TLS != NoTLS }

// TLSConfig returns how the server's certificate is checked.
func (s Server) TLSConfig() *tls.Config {
	c := &tls.Config{MinVersion: tls.VersionTLS12}
	if s.Trust != nil {
		c = s.Trust.Clone()
	}
	c.ServerName = cmp.Or(c.ServerName, s.host())
	return c
}

func (s Server) host() string {
	host, _, err := net.SplitHostPort(s.Address)
	if err != nil {
		return s.Address
	}
	return host
}

// errPlain is a password that anybody on the way could have read.
var errPlain = errors.New("the password is not sent without TLS to another machine; set mail.tls")

// SignIn signs in by a mechanism that the server offers. Authenticate has the conversation, and refused reports whether its error is the
// server's verdict on what it was shown. Secrets leave this machine only encrypted.
func (s Server) SignIn(ctx context.Context, encrypted bool, offers func(mechanism string) bool, authenticate func(sasl.Client) error, refused func(error) bool) error {
	if s.Auth == nil {
		return nil
	}
	if !encrypted && !egress.IsLoopback(s.host()) {
		return &NotTriedError{errPlain}
	}
	client, err := s.Auth(ctx, offers)
	if err != nil {
		return &NotTriedError{err}
	}
	err = authenticate(client)
	if settler, ok := client.(Settler); ok && (err == nil || refused(err)) {
		settler.Settle(err == nil)
	}
	return err
}

// NotTriedError is a sign-in for which there was nothing to show to the server, or a connection that isn't allowed.
type NotTriedError struct{ Err error }

// Error returns the reason.
func (e *NotTriedError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *NotTriedError) Unwrap() error { return e.Err }

// Lasting reports whether somebody has to do something. That is so unless the cause says otherwise.
func (e *NotTriedError) Lasting() bool {
	var says interface{ Lasting() bool }
	return !errors.As(e.Err, &says) || says.Lasting()
}

// Lasting reports whether an error of a sign-in says that somebody has to do something.
func Lasting(err error) bool {
	var says interface{ Lasting() bool }
	return errors.As(err, &says) && says.Lasting()
}

// OneLine makes what a server said fit for a record: one line, at most 900 bytes.
func OneLine(s string) string {
	apart := func(r rune) bool { return r < ' ' || r == 0x7f || unicode.IsSpace(r) }
	s = strings.Join(strings.FieldsFunc(strings.ToValidUTF8(s, "?"), apart), " ")
	return desk.CutBytes(s, 900)
}
