// SPDX-License-Identifier: Apache-2.0

// Package maildial holds the dialling, TLS and authentication logic shared by the IMAP and SMTP
// clients. Protocol commands such as STARTTLS and AUTH are left to the caller.
package maildial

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
	"refdesk/cluster/lib/egress"
)

// TLS modes.
const (
	StartTLS = "starttls" // mandatory STARTTLS
	TLS      = "tls"      // implicit TLS
	NoTLS    = "none"
)

// TLSMode returns the effective TLS mode for an address. Ports 465 and 993 always use implicit TLS,
// unless mode is NoTLS and the host is loopback.
func TLSMode(mode, address string) string {
	host, port, err := net.SplitHostPort(address)
	if err == nil && (port == "465" || port == "993") && !(mode == NoTLS && egress.IsLoopback(host)) {
		return TLS
	}
	return mode
}

// DialTimeout is the dial timeout.
const DialTimeout = 20 * time.Second

// Server holds the settings for connecting to a mail server.
type Server struct {
	Address string      // host:port
	TLS     string      // as returned by TLSMode; "" = StartTLS
	Auth    Auth        // nil = no authentication
	Trust   *tls.Config // for tests: which certificates are trusted
	// Dial overrides the default dialer if not nil.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// Auth returns a SASL client for a mechanism that the server offers. The client may implement
// Settler.
type Auth func(ctx context.Context, offers func(mechanism string) bool) (sasl.Client, error)

// AuthResultReceiver is implemented by SASL clients that need to know whether their credentials were accepted.
type AuthResultReceiver interface{ ReportAuthResult(accepted bool) }

// Connect opens a connection. It isn't encrypted yet.
func (s Server) Connect(ctx context.Context) (net.Conn, error) {
	dial := s.Dial
	if dial == nil {
		dial = (&net.Dialer{Timeout: DialTimeout}).DialContext
	}
	return dial(ctx, "tcp", s.Address)
}

// Encrypt performs the handshake for implicit TLS. In other modes it returns conn unchanged.
func (s Server) Encrypt(ctx context.Context, conn net.Conn) (net.Conn, error) {
	if s.TLS != TLS {
		return conn, nil
	}
	secure := tls.Client(conn, s.TLSConfig())
	return secure, secure.HandshakeContext(ctx)
}

// WantsStartTLS reports whether the caller must issue STARTTLS.
func (s Server) WantsStartTLS() bool { return s.TLS != TLS && s.TLS != NoTLS }

// TLSConfig returns the client TLS configuration for the server.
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

// errPlaintext means that credentials would have crossed the network unencrypted.
var errPlaintext = errors.New("refusing to send the password to a remote host without TLS; set mail.tls")

// SignIn authenticates with a mechanism that the server offers. authenticate runs the SASL
// exchange, and refused reports whether its error is a rejection of the credentials. TLS is
// required except on loopback.
func (s Server) SignIn(
	ctx context.Context,
	encrypted bool,
	offers func(mechanism string) bool,
	authenticate func(sasl.Client) error,
	refused func(error) bool,
) error {
	if s.Auth == nil {
		return nil
	}
	if !encrypted && !egress.IsLoopback(s.host()) {
		return &NotTriedError{errPlaintext}
	}

	client, err := s.Auth(ctx, offers)
	if err != nil {
		return &NotTriedError{err}
	}

	err = authenticate(client)
	if settler, ok := client.(AuthResultReceiver); ok && (err == nil || refused(err)) {
		settler.ReportAuthResult(err == nil)
	}
	return err
}

// NotTriedError means that no attempt was made, because credentials are unavailable or the
// connection is not allowed.
type NotTriedError struct{ Err error }

// Error returns the reason.
func (e *NotTriedError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *NotTriedError) Unwrap() error { return e.Err }

// Permanent reports whether the error is permanent. It defaults to true if Err has no Lasting method.
func (e *NotTriedError) Permanent() bool {
	var cause interface{ Permanent() bool }
	return !errors.As(e.Err, &cause) || cause.Permanent()
}

// IsPermanent reports whether an authentication error is permanent, so that an admin must act.
func IsPermanent(err error) bool {
	var cause interface{ Permanent() bool }
	return errors.As(err, &cause) && cause.Permanent()
}

// OneLine sanitises a server response for storage: one line of at most 900 bytes.
func OneLine(s string) string {
	isSeparator := func(r rune) bool { return r < ' ' || r == 0x7f || unicode.IsSpace(r) }
	s = strings.Join(strings.FieldsFunc(strings.ToValidUTF8(s, "?"), isSeparator), " ")
	return desk.CutBytes(s, 900)
}
