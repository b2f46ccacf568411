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
	detach func() bool // from the context that ends it
	limit  time.Duration
	dog    *time.Timer // of the command that runs
	silent atomic.Bool
	wake   lifetime.Flag

	folder   string // from which mail is being fetched
	validity uint32 // its UIDVALIDITY

	idles, moves, expunges bool   // what the server can
	delim                  string // between folders
	prefix                 string // of folders that we make
}

// guard runs a command under the watchdog.
func (l *imapConn) guard(f func() error) error {
	l.dog = time.AfterFunc(l.limit, func() {
		l.silent.Store(true)
		_ = l.conn.Close()
	})
	defer l.dog.Stop()
	err := f()
	if err != nil && l.silent.Load() {
		err = errors.Join(errSilent, err)
	}
	return err
}

// do is guard for a step whose failure says what it was.
func (l *imapConn) do(what string, f func() error) error {
	if err := l.guard(f); err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	return nil
}

// alive tells the watchdog that something still comes.
func (l *imapConn) alive() { l.dog.Reset(l.limit) }

func (l *imapConn) close() {
	l.detach()
	if l.c != nil {
		_ = l.c.Close()
	}
	_ = l.conn.Close() // perhaps once more
}

// answered reports whether an error is the server's answer to a command, rather than a failure of the connection.
func answered(err error) bool {
	_, ok := errors.AsType[*imap.Error](err)
	return ok
}

// isNo reports whether the server refused a command, rather than that the connection failed or the command wasn't understood.
func isNo(err error) bool {
	said, ok := errors.AsType[*imap.Error](err)
	return ok && said.Type == imap.StatusResponseTypeNo
}

// hasCode reports whether the server answered with a response code.
func hasCode(err error, code imap.ResponseCode) bool {
	said, ok := errors.AsType[*imap.Error](err)
	return ok && said.Code == code
}

// dial connects and signs in. The connection ends with ctx at the latest.
func (b *Mailbox) dial(ctx context.Context) (*imapConn, error) {
	conn, err := b.cfg.Connect(ctx)
	if err != nil {
		return nil, fmt.Errorf("reach the mailbox: %w", err)
	}
	l := &imapConn{conn: conn, limit: b.cfg.Watchdog, wake: lifetime.NewFlag()}
	l.detach = context.AfterFunc(ctx, func() { _ = conn.Close() })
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
		l.close()
		return nil, err
	}
	return l, nil
}

// greet opens the protocol, over TLS unless that is off.
func (b *Mailbox) greet(ctx context.Context, l *imapConn) error {
	conn, err := b.cfg.Encrypt(ctx, l.conn)
	if err != nil {
		return fmt.Errorf("no TLS with the mailbox: %w", err)
	}
	o := &imapclient.Options{TLSConfig: b.cfg.TLSConfig(), UnilateralDataHandler: &imapclient.UnilateralDataHandler{
		// No command may be given in here: a signal, nothing else.
		Mailbox: func(*imapclient.UnilateralDataMailbox) {
			l.wake.Set()
		},
	}}
	if !b.cfg.WantsStartTLS() {
		l.c = imapclient.New(conn, o)
	} else if l.c, err = imapclient.NewStartTLS(conn, o); err != nil {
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
	switch {
	case err == nil, explain(err).why != "":
		return err
	case isNo(err) && !hasCode(err, imap.ResponseCodeLimit), mailserver.Lasting(err):
		return fmt.Errorf("%w: %w", errSignIn, err)
	}
	return fmt.Errorf("sign in to the mailbox: %w", err)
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
	refused := func(err error) bool { return answered(err) || mailserver.Lasting(err) }
	return b.cfg.SignIn(ctx, b.cfg.TLS != mailserver.NoTLS, offers, authenticate, refused)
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

// idle begins IDLE if the server has it; stop ends it. go-imap starts it again by itself after 28 minutes; nobody waits here that long.
func (l *imapConn) idle() (stop func() error, err error) {
	if !l.idles {
		return func() error { return nil }, nil
	}
	var cmd *imapclient.IdleCommand
	err = l.do("wait for mail", func() (err error) {
		cmd, err = l.c.Idle()
		return err
	})
	return func() error {
		return l.do("wait for mail", func() error {
			if err := cmd.Close(); err != nil {
				return err
			}
			return cmd.Wait()
		})
	}, err
}
