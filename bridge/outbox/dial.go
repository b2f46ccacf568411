// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"strings"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mailserver"
)

// Config says which server takes the mails.
type Config struct {
	mailserver.Server
	User         string // whoever signs in, for messages
	EnvelopeFrom string // the envelope's sender of every mail, on servers that allow no other; "" = not known
	From         string // the only address that the server allows in From; "" = not known
	Hello        string // name in EHLO
	// DKIM are the keys that sign mails for Domain; none = the server does it.
	DKIM   []DKIMKey
	Domain string
}

// dial opens a connection and signs in.
func dial(ctx context.Context, cfg Config) (*smtp.Client, net.Conn, error) {
	if _, _, err := net.SplitHostPort(cfg.Address); err != nil {
		return nil, nil, account("mail.server is no host:port", true, err)
	}
	raw, err := cfg.Connect(ctx)
	if err != nil {
		return nil, nil, account("the mail server can't be reached: "+err.Error(), mailserver.Lasting(err), err)
	}
	defer context.AfterFunc(ctx, func() { _ = raw.Close() })()
	c, err := hello(ctx, cfg, blockConn{raw})
	if err == nil {
		err = signIn(ctx, c, cfg)
	}
	if err != nil {
		_ = raw.Close()
		return nil, nil, err
	}
	return c, raw, nil
}

// hello greets the server, over TLS unless that is off.
func hello(ctx context.Context, cfg Config, raw net.Conn) (*smtp.Client, error) {
	within, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	conn, err := cfg.Encrypt(within, raw)
	if err != nil {
		return nil, account("no TLS with the mail server: "+err.Error(), true, err)
	}
	var c *smtp.Client
	if !cfg.WantsStartTLS() {
		c = smtp.NewClient(conn)
	} else if c, err = smtp.NewClientStartTLS(conn, cfg.TLSConfig()); err != nil {
		return nil, account("no TLS with the mail server: "+err.Error(), lastingTLS(err), err)
	}
	c.CommandTimeout, c.SubmissionTimeout = answerTime, dotTime
	if err := c.Hello(cmp.Or(cfg.Hello, "localhost")); err != nil {
		e := account("the mail server didn't greet: "+err.Error(), lastingTLS(err), err)
		e.broken = !e.Lasting
		return nil, e
	}
	return c, nil
}

// lastingTLS reports whether TLS failed for a certificate that can't be trusted, which somebody has to replace, rather than for a
// broken connection.
func lastingTLS(err error) bool {
	var cert *tls.CertificateVerificationError
	var unknown x509.UnknownAuthorityError
	var record tls.RecordHeaderError
	return errors.As(err, &cert) || errors.As(err, &unknown) || errors.As(err, &record) || strings.Contains(err.Error(), "doesn't support STARTTLS")
}

// signIn proves who sends.
func signIn(ctx context.Context, c *smtp.Client, cfg Config) error {
	var said *smtp.SMTPError
	refused := func(err error) bool {
		return (errors.As(err, &said) && said.Code/100 == 5 || mailserver.Lasting(err)) && smtpDisabled(err, cfg.User) == ""
	}
	_, encrypted := c.TLSConnectionState()
	err := cfg.SignIn(ctx, encrypted, c.SupportsAuth, c.Auth, refused)
	var nothing *mailserver.NotTriedError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &nothing):
		return account(err.Error(), nothing.Lasting(), err)
	}

	if advice := smtpDisabled(err, cfg.User); advice != "" {
		return account(advice, true, err)
	}
	return account("the mail server doesn't accept the sign-in: "+err.Error(), refused(err), err)
}

func account(why string, lasting bool, err error) *Error {
	return &Error{Kind: Account, Why: mailserver.OneLine(why), Lasting: lasting, Err: err}
}
