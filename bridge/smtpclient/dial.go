// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/maildial"
)

// Config configures an SMTP client.
type Config struct {
	maildial.Server
	User         string // login name, for error messages
	EnvelopeFrom string // the only envelope sender that the server allows, if restricted
	From         string // the only From address that the server allows, if restricted
	Hello        string // name in EHLO
	// DKIM holds the signing keys for Domain. Leave it empty if the server signs.
	DKIM   []DKIMKey
	Domain string
}

// dial opens a connection and signs in.
func dial(ctx context.Context, cfg Config) (*smtp.Client, net.Conn, error) {
	if _, _, err := net.SplitHostPort(cfg.Address); err != nil {
		return nil, nil, accountError("mail.server must be host:port", true, err)
	}

	raw, err := cfg.Connect(ctx)
	if err != nil {
		return nil, nil, accountError("the mail server can't be reached: "+err.Error(), maildial.IsPermanent(err), err)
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

// hello sets up TLS, if enabled, and sends EHLO.
func hello(ctx context.Context, cfg Config, raw net.Conn) (*smtp.Client, error) {
	handshakeCtx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()

	conn, err := cfg.Encrypt(handshakeCtx, raw)
	if err != nil {
		return nil, accountError(handshakeFailure(cfg, err), true, err)
	}

	name := helloName(cfg.Hello, raw)
	var replies *replyConn
	if !cfg.WantsStartTLS() {
		replies = newReplyConn(conn)
	} else if replies, err = startTLS(conn, name, cfg.TLSConfig()); err != nil {
		return nil, accountError(cmp.Or(greetingRefusal(err), handshakeFailure(cfg, err)), permanentTLSError(err), err)
	}

	c := smtp.NewClient(replies)
	c.CommandTimeout = commandTimeout
	c.SubmissionTimeout = dotTimeout
	if err := c.Hello(name); err != nil {
		if permanentTLSError(err) { // after STARTTLS, the handshake happens with the first command
			return nil, accountError(handshakeFailure(cfg, err), true, err)
		}

		e := accountError(cmp.Or(greetingRefusal(err), "no greeting from the mail server: "+err.Error()), false, err)
		e.broken = true
		return nil, e
	}
	return c, nil
}

// greetingRefusal explains an error reply in the greeting or to EHLO. It returns "" for other errors.
func greetingRefusal(err error) string {
	if reply, ok := errors.AsType[*smtp.SMTPError](err); ok {
		return "the mail server refused the connection: " + replyText(reply)
	}
	return ""
}

// handshakeFailure explains a TLS error. It names the server, because an account may have a relay too.
func handshakeFailure(cfg Config, err error) string {
	const prefix = "TLS handshake with the mail server failed: "
	if _, untrusted := errors.AsType[x509.UnknownAuthorityError](err); untrusted {
		return prefix + "the certificate of " + cfg.Address + " is not trusted; add its CA to the system's trust store and restart refdesk"
	}
	return prefix + cfg.Address + ": " + err.Error()
}

// permanentTLSError reports whether TLS failed because of the certificate or configuration, rather
// than a broken connection.
func permanentTLSError(err error) bool {
	var cert *tls.CertificateVerificationError
	var unknown x509.UnknownAuthorityError
	var record tls.RecordHeaderError
	return errors.As(err, &cert) || errors.As(err, &unknown) || errors.As(err, &record) ||
		errors.Is(err, errNoStartTLS)
}

// signIn performs SMTP AUTH and classifies any failure.
func signIn(ctx context.Context, c *smtp.Client, cfg Config) error {
	var reply *smtp.SMTPError
	refused := func(err error) bool {
		permanent := (errors.As(err, &reply) && reply.Code/100 == 5) || maildial.IsPermanent(err)
		return permanent && smtpDisabled(err, cfg.User) == ""
	}

	encrypted := cfg.TLS != maildial.NoTLS // in the other modes, hello fails without TLS
	err := cfg.SignIn(ctx, encrypted, c.SupportsAuth, c.Auth, refused)
	var notTried *maildial.NotTriedError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &notTried):
		return accountError(err.Error(), notTried.Permanent(), err)
	case !errors.As(err, &reply):
		return accountError("SMTP authentication failed: "+err.Error(), refused(err), err)
	}

	if advice := smtpDisabled(err, cfg.User); advice != "" {
		return accountError(statusCodes(reply)+": "+advice, true, err)
	}
	return accountError("SMTP authentication failed: "+replyText(reply), refused(err), err)
}

func accountError(why string, lasting bool, err error) *Error {
	return &Error{Kind: AccountFailure, Why: maildial.OneLine(why), Lasting: lasting, Err: err}
}
