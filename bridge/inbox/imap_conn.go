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

	"refdesk/bridge/mailserver"
	"refdesk/cluster/lifetime"
)

// errSignIn is a mailbox that doesn't take the password: trying soon would only lock the account.
var errSignIn = errors.New("the mailbox doesn't accept the sign-in")

// notConnected is what Exchange answers to every command of somebody whom it knows, but who may not open the mailbox
// (github.com/simonrob/email-oauth2-proxy/issues/74), and to one connection too many (github.com/mscdex/node-imap/issues/523).
const notConnected = "User is authenticated but not connected"

// errSilent is a server that didn't answer in time.
var errSilent = errors.New("the mail server is silent")

// imapConn is one connection to the mailbox. go-imap has no timeouts: every command here has a watchdog that closes the
// connection.
type imapConn struct {
	c      *imapclient.Client
	conn   net.Conn
	limit  time.Duration
	silent atomic.Bool
	wake   lifetime.Flag

	validity uint32 // of the folder that is read

	idles, moves, expunges bool   // what the server can
	delim                  string // between folders
	prefix                 string // of folders that we make
}

// guard runs a command under the watchdog.
func (l *imapConn) guard(f func() error) error {
	_, err := l.guarded(func(func()) error { return f() })
	return err
}

// guarded gives f a way to say that something still comes.
func (l *imapConn) guarded(f func(alive func()) error) (time.Duration, error) {
	dog := time.AfterFunc(l.limit, func() {
		l.silent.Store(true)
		_ = l.conn.Close()
	})
	defer dog.Stop()
	err := f(func() { dog.Reset(l.limit) })
	if err != nil && l.silent.Load() {
		err = errors.Join(errSilent, err)
	}
	return 0, err
}

func (l *imapConn) close() { _ = l.c.Close() }

// dial connects and signs in.
func (b *Mailbox) dial(ctx context.Context) (*imapConn, error) {
	conn, err := b.cfg.server().Connect(ctx)
	if err != nil {
		return nil, fmt.Errorf("reach the mailbox: %w", err)
	}
	l := &imapConn{conn: conn, limit: b.cfg.Watchdog, wake: lifetime.NewFlag()}
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	defer stop()
	err = l.guard(func() error { return b.greet(ctx, l) })
	if err == nil {
		err = l.guard(func() error { return b.signIn(ctx, l) })
	}
	if err == nil {
		err = l.guard(l.learn)
		if err != nil && !b.opened && strings.Contains(err.Error(), notConnected) {
			err = fmt.Errorf("%w: whoever has signed in may not open the mailbox %s; ask its administrators to give them full access to it", errSignIn, b.cfg.User)
		}
	}
	if err != nil {
		if l.c != nil {
			l.close()
		}
		_ = conn.Close() // perhaps once more
		return nil, err
	}
	return l, nil
}

// greet opens the protocol, over TLS unless that is off.
func (b *Mailbox) greet(ctx context.Context, l *imapConn) error {
	server := b.cfg.server()
	conn, err := server.Encrypt(ctx, l.conn)
	if err != nil {
		return fmt.Errorf("no TLS with the mailbox: %w", err)
	}
	o := &imapclient.Options{TLSConfig: server.TLSConfig(), UnilateralDataHandler: &imapclient.UnilateralDataHandler{
		// No command may be given in here: a signal, nothing else.
		Mailbox: func(*imapclient.UnilateralDataMailbox) {
			l.wake.Set()
		},
	}}
	if server.TLS == mailserver.TLS || server.TLS == mailserver.NoTLS {
		l.c = imapclient.New(conn, o)
	} else if l.c, err = imapclient.NewStartTLS(conn, o); err != nil {
		l.c = nil
		return fmt.Errorf("no TLS with the mailbox: %w", err)
	}
	if err := l.c.WaitGreeting(); err != nil {
		return fmt.Errorf("the mailbox didn't greet: %w", err)
	}
	return nil
}

// signIn proves whose mailbox it is.
func (b *Mailbox) signIn(ctx context.Context, l *imapConn) error {
	err := b.authenticate(ctx, l)
	var said *imap.Error
	if explain(err).why != "" {
		return err
	}
	if errors.As(err, &said) && said.Type == imap.StatusResponseTypeNo && said.Code != "UNAVAILABLE" && said.Code != "LIMIT" && said.Code != "INUSE" ||
		mailserver.Lasting(err) {
		return fmt.Errorf("%w: %w", errSignIn, err)
	}
	if err != nil {
		return fmt.Errorf("sign in to the mailbox: %w", err)
	}
	return nil
}

// authenticate signs in by a mechanism that the server offers, or by LOGIN if it has none for passwords.
func (b *Mailbox) authenticate(ctx context.Context, l *imapConn) error {
	caps := l.c.Caps()
	login := !caps.Has(imap.AuthCap(sasl.Plain)) && !caps.Has(imap.AuthCap(sasl.Login)) && !caps.Has(imap.CapLoginDisabled)
	offers := func(mechanism string) bool {
		return caps.Has(imap.AuthCap(mechanism)) || mechanism == sasl.Login && login
	}
	authenticate := func(client sasl.Client) error {
		if p, ok := client.(interface {
			Login() (user, password string)
		}); ok && login {
			return l.c.Login(p.Login()).Wait()
		}
		return l.c.Authenticate(client)
	}
	server := b.cfg.server()
	return server.SignIn(ctx, server.TLS != mailserver.NoTLS, offers, authenticate, func(err error) bool {
		var said *imap.Error
		return errors.As(err, &said) || mailserver.Lasting(err)
	})
}

// learn reads the server's capabilities and how its folders are named.
func (l *imapConn) learn() error {
	caps, err := l.c.Capability().Wait()
	if err != nil {
		return fmt.Errorf("ask what the mailbox can: %w", err)
	}
	l.idles, l.moves, l.expunges = caps.Has(imap.CapIdle), caps.Has(imap.CapMove), caps.Has(imap.CapUIDPlus)
	list, err := l.c.List("", "", nil).Collect()
	if err != nil {
		return fmt.Errorf("ask for the mailbox's folders: %w", err)
	}
	l.delim = "/"
	if len(list) > 0 && list[0].Delim != 0 {
		l.delim = string(list[0].Delim)
	}
	return nil
}

// idle begins IDLE; stop ends it. go-imap starts it again by itself after 28 minutes; nobody waits here that long.
func (l *imapConn) idle() (stop func() error, err error) {
	var cmd *imapclient.IdleCommand
	err = l.guard(func() (err error) {
		cmd, err = l.c.Idle()
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("wait for mail: %w", err)
	}
	return func() error {
		err := l.guard(func() error {
			if err := cmd.Close(); err != nil {
				return err
			}
			return cmd.Wait()
		})
		if err != nil {
			return fmt.Errorf("wait for mail: %w", err)
		}
		return nil
	}, nil
}
