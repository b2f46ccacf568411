// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"
	"github.com/emersion/go-sasl"

	"refdesk/bridge/maildial"
	"refdesk/cluster/lib/lifetime"
)

// errSignIn means that the server rejected the credentials. Quick retries could lock the account.
var errSignIn = errors.New("IMAP authentication failed")

// notConnected is Exchange's response to every command if the user has no access to the mailbox
// (github.com/simonrob/email-oauth2-proxy/issues/74) or has too many connections
// (github.com/mscdex/node-imap/issues/523).
const notConnected = "User is authenticated but not connected"

// errTimeout means that the server did not respond in time.
var errTimeout = errors.New("the IMAP server is not responding")

// imapConn is one connection to the mailbox. go-imap has no timeouts: every command here has a
// watchdog that closes the connection.
type imapConn struct {
	client   *imapclient.Client
	conn     net.Conn
	detach   func() bool // stops the context from closing the connection
	timeout  time.Duration
	watchdog *time.Timer // for the running command
	timedOut atomic.Bool
	wake     lifetime.Flag

	folder   string // from which mail is being fetched
	validity uint32 // its UIDVALIDITY

	hasIdle, hasMove, hasUIDPlus bool   // capabilities
	delim                        string // hierarchy delimiter
	prefix                       string // namespace prefix for the folders we create

	hasKeywords bool // the configured folder stores custom keywords

	subscribed []string // folders for which this connection has sent SUBSCRIBE
}

// withTimeout runs f under the watchdog.
func (c *imapConn) withTimeout(f func() error) error {
	c.watchdog = time.AfterFunc(c.timeout, func() {
		c.timedOut.Store(true)
		_ = c.conn.Close()
	})
	defer c.watchdog.Stop()

	err := f()
	if err != nil && c.timedOut.Load() {
		return errTimeout // err is only the result of closing the connection
	}
	return err
}

// do is like withTimeout, but prefixes errors with what.
func (c *imapConn) do(what string, f func() error) error {
	if err := c.withTimeout(f); err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	return nil
}

// resetWatchdog extends the timeout while data is flowing.
func (c *imapConn) resetWatchdog() { c.watchdog.Reset(c.timeout) }

func (c *imapConn) close() {
	c.detach()
	if c.client != nil {
		_ = c.client.Close()
	}
	_ = c.conn.Close() // may already be closed
}

// isServerError reports whether err is an IMAP status response rather than a connection failure.
func isServerError(err error) bool {
	_, ok := errors.AsType[*imap.Error](err)
	return ok
}

// isNo reports whether err is an IMAP NO response.
func isNo(err error) bool {
	response, ok := errors.AsType[*imap.Error](err)
	return ok && response.Type == imap.StatusResponseTypeNo
}

// hasCode reports whether the server answered with a response code.
func hasCode(err error, code imap.ResponseCode) bool {
	response, ok := errors.AsType[*imap.Error](err)
	return ok && response.Code == code
}

// dial connects and authenticates. Cancelling ctx closes the connection.
func (b *Mailbox) dial(ctx context.Context) (*imapConn, error) {
	conn, err := b.cfg.Connect(ctx)
	if err != nil {
		return nil, fmt.Errorf("connect to the IMAP server: %w", err)
	}

	c := &imapConn{conn: conn, timeout: b.cfg.Watchdog, wake: lifetime.NewFlag()}
	c.detach = context.AfterFunc(ctx, func() { _ = conn.Close() })
	err = c.withTimeout(func() error { return b.greet(ctx, c) })
	if err == nil {
		err = c.withTimeout(func() error { return b.signIn(ctx, c) })
	}

	if err == nil {
		err = c.withTimeout(c.discover)
		if err != nil && !b.opened && strings.Contains(err.Error(), notConnected) {
			err = fmt.Errorf("%w: the signed-in user may not open the mailbox %s; ask your mail administrator to grant them full access", errSignIn, b.cfg.User)
		}
	}

	if err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

// greet sets up TLS, if enabled, and waits for the server greeting.
func (b *Mailbox) greet(ctx context.Context, c *imapConn) error {
	conn, err := b.cfg.Encrypt(ctx, c.conn)
	if err != nil {
		return fmt.Errorf("TLS handshake with the IMAP server failed: %w", err)
	}

	o := &imapclient.Options{TLSConfig: b.cfg.TLSConfig(), UnilateralDataHandler: &imapclient.UnilateralDataHandler{
		// This handler must not issue commands.
		Mailbox: func(*imapclient.UnilateralDataMailbox) {
			c.wake.Set()
		},
	}}

	if !b.cfg.WantsStartTLS() {
		c.client = imapclient.New(conn, o)
	} else if c.client, err = imapclient.NewStartTLS(conn, o); err != nil {
		return fmt.Errorf("TLS handshake with the IMAP server failed: %w", err)
	}

	if err := c.client.WaitGreeting(); err != nil {
		return fmt.Errorf("no greeting from the IMAP server: %w", err)
	}
	return nil
}

// signIn authenticates, and wraps permanent failures in errSignIn.
func (b *Mailbox) signIn(ctx context.Context, c *imapConn) error {
	err := b.authenticate(ctx, c)
	switch {
	case err == nil, diagnose(err).reason != "":
		return err
	case isNo(err) && !hasCode(err, imap.ResponseCodeLimit), maildial.IsPermanent(err):
		return fmt.Errorf("%w: %w", errSignIn, err)
	}
	return fmt.Errorf("sign in to the mailbox: %w", err)
}

// authenticate uses SASL, or the LOGIN command if the server offers no password mechanism.
func (b *Mailbox) authenticate(ctx context.Context, c *imapConn) error {
	caps := c.client.Caps()
	login := !caps.Has(imap.AuthCap(sasl.Plain)) && !caps.Has(imap.AuthCap(sasl.Login)) && !caps.Has(imap.CapLoginDisabled)
	offers := func(mechanism string) bool {
		return caps.Has(imap.AuthCap(mechanism)) || (mechanism == sasl.Login && login)
	}

	authenticate := func(client sasl.Client) error {
		if p, ok := client.(interface {
			Login() (user, password string)
		}); ok && login {
			return c.client.Login(p.Login()).Wait()
		}
		return c.client.Authenticate(client)
	}

	refused := func(err error) bool { return isServerError(err) || maildial.IsPermanent(err) }
	return b.cfg.SignIn(ctx, b.cfg.TLS != maildial.NoTLS, offers, authenticate, refused)
}

// discover reads the server's capabilities and hierarchy delimiter.
func (c *imapConn) discover() error {
	caps, err := c.client.Capability().Wait()
	if err != nil {
		return fmt.Errorf("read IMAP capabilities: %w", err)
	}

	c.hasIdle = caps.Has(imap.CapIdle)
	c.hasMove = caps.Has(imap.CapMove)
	c.hasUIDPlus = caps.Has(imap.CapUIDPlus)

	list, err := c.client.List("", "", nil).Collect()
	if err != nil {
		return fmt.Errorf("list IMAP folders: %w", err)
	}

	c.delim = "/"
	if len(list) > 0 && list[0].Delim != 0 {
		c.delim = string(list[0].Delim)
	}
	return nil
}

// idle starts IDLE if the server supports it. Callers stop it long before go-imap's automatic
// restart after 28 minutes.
func (c *imapConn) idle() (stop func() error, err error) {
	if !c.hasIdle {
		return func() error { return nil }, nil
	}

	var cmd *imapclient.IdleCommand
	err = c.do("wait for mail", func() (err error) {
		cmd, err = c.client.Idle()
		return err
	})

	return func() error {
		return c.do("wait for mail", func() error {
			if err := cmd.Close(); err != nil {
				return err
			}
			return cmd.Wait()
		})
	}, err
}
