// SPDX-License-Identifier: Apache-2.0

// Package bridge connects the desk with e-mail. Its loops run on the leader, so that each mail is composed once, sent once
// and read once, whichever node leads.
//
// An entry that wants a mail gets its bytes here (compose), and they never change afterwards. The sender claims what is due
// in its term, gives it to a mail server (outbox), and reports every step as a command, so that a new leader knows what the
// old one may have done. Package inbox receives mail: from a mailbox on the leader, over SMTP or LMTP on every node. Without a
// mail server the mails stay queued, and Reply lets their reader answer as the patron would.
package bridge

import (
	"cmp"
	"context"
	"crypto/cipher"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"iter"
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mail"
	"refdesk/bridge/outbox"
	"refdesk/bridge/webhook"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// Config says who sends mail, and through which servers.
type Config struct {
	Node   string
	Domain string // of the desk's addresses
	Local
	// Alarms are who is told that a chat waits and nobody claims it, and Board returns the URL that they are told to look at; nil = none.
	Alarms []target.Target
	Board  func() string
	// InnerNetworks returns the networks without public addresses into which the webhooks and mail accounts of the pages may lead; nil = none.
	InnerNetworks func() []netip.Prefix
	// FileURL is where a patron reads a file that staff sent in a chat; nil = nowhere.
	FileURL func(*desk.File) string
	// DeskKeys are the desk's secret and those before it; the mail keys are made of them.
	DeskKeys []mail.Key
	// KeyExpired reports whether the tokens of one of DeskKeys are no longer accepted; nil = never.
	KeyExpired func(id byte, now time.Time) bool
	// SecretBox encrypts the stored secrets of mail accounts and webhooks, and SignInBox the state
	// of an OAuth sign-in. Both must generate their own nonces. The default is a cipher derived from
	// the last of DeskKeys.
	SecretBox, SignInBox cipher.AEAD

	Listen   net.Listener // nil = no mail comes over SMTP or LMTP
	LMTP     bool         // speak LMTP there
	StartTLS *tls.Config  // offered there; nil = nothing is
	Trust    mail.AuthTrust
	// Shared says that the records have had the account of Local, see ShareLocal.
	Shared bool
	// NoAccounts leaves the mail accounts of the desk's records alone: nothing is sent, read or renewed by them.
	NoAccounts bool
	// Capture is for the demo: without a mail server, messages are marked as captured and never
	// sent. Otherwise they stay queued until there is one.
	Capture bool
	// DNS looks up what the world knows of domains: the desk's own when an account is tested, and those of senders whose mail comes straight from
	// the internet. nil = nothing is looked up.
	DNS     inbox.DNS
	MaxSize int64  // of a mail that comes; 0 = 40 MiB
	Dir     string // for mails that are being read; "" = the system's

	// These are for tests: whose certificates mail servers may have, how often mailboxes are looked at, and the longest pause after trouble
	// with one.
	TLS       *tls.Config
	Poll      time.Duration
	MostPause time.Duration

	Now func() time.Time // nil = time.Now
	Log *slog.Logger
}

// Bridge sends and receives the mail of one node.
type Bridge struct {
	derivedKeys
	cfg           Config
	store         desk.Store
	leader        desk.Leader
	blobs         desk.Blobs
	notifier      *webhook.Notifier
	webhooks      *webhooks
	inbox         *inbox.Inbox
	inboxConfig   inbox.Config // of inbox
	local         atomic.Pointer[Local]
	shared        atomic.Bool // see Config
	accounts      *mailAccounts
	testTransport func() outbox.Transport // in place of a mail server, in tests
}

// New makes a Bridge. The caller must call Run.
func New(cfg Config, store desk.Store, leader desk.Leader, blobs desk.Blobs) (*Bridge, error) {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	keys, err := deriveKeys(cfg)
	if err != nil {
		return nil, err
	}
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	client := webhook.NewClient(cfg.inner)
	b := &Bridge{derivedKeys: keys, cfg: cfg, store: store, leader: leader, blobs: blobs, notifier: webhook.NewNotifier(client, cfg.Alarms, cfg.Log)}
	b.webhooks = &webhooks{b: b, client: client, wake: lifetime.NewFlag()}
	b.accounts = &mailAccounts{b: b, tests: make(chan string, 10), testing: map[string]bool{}}
	b.accounts.none = &mailAccount{MailAccount: desk.MailAccount{ID: desk.ConfiguredMail}, of: b.accounts}
	b.inboxConfig = inbox.Config{
		Node: cfg.Node, Domain: cfg.Domain, Keys: b.keys, Instance: b.instance, Trust: cfg.Trust, MaxSize: cfg.MaxSize, Dir: cfg.Dir,
		Now: cfg.Now, Log: cfg.Log, Learnt: b.accounts.listenerTrust, DNS: cfg.DNS,
	}
	b.inbox = inbox.New(b.inboxConfig, store, b.blobs)
	b.local.Store(newLocal(cfg.Local))
	b.shared.Store(cfg.Shared)
	for _, a := range b.withLocal(nil) { // those of the records follow with the first look at them
		b.accounts.all = append(b.accounts.all, b.accounts.account(accountRecords{MailAccount: a}))
	}
	return b, nil
}

// Run sends and receives mail until ctx ends.
func (b *Bridge) Run(ctx context.Context) error {
	defer b.notifier.Close()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var wg sync.WaitGroup
	part := func(what string, f func(context.Context) error) {
		wg.Go(func() {
			if err := f(ctx); err != nil && ctx.Err() == nil {
				stop(fmt.Errorf("%s: %w", what, err))
			}
		})
	}
	if b.cfg.Listen != nil {
		l := inbox.NewListener(b.inbox, b.cfg.LMTP)
		l.TLS = b.cfg.StartTLS
		part("mail listener", func(ctx context.Context) error { return l.Run(ctx, b.cfg.Listen) })
	}
	part("mail accounts", b.accounts.follow)
	part("tests of mail accounts", b.accounts.test)
	part("mail", func(ctx context.Context) error { return b.leader.Lead(ctx, b.lead) })
	<-ctx.Done()
	wg.Wait()
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}
	return nil
}

// lead runs what only the leader does, for one term.
func (b *Bridge) lead(ctx context.Context, term desk.Term) error {
	var wg sync.WaitGroup
	for err := b.accounts.read(ctx); err != nil && ctx.Err() == nil; err = b.accounts.read(ctx) { // nothing is sent by another account than its own
		b.warn(ctx, "read the mail accounts", err)
		lifetime.Sleep(ctx, readEvery)
	}
	b.webhooks.configure(ctx) // first: an alarm that overlaps with it is too early for the records, and too late for the notifier
	wg.Go(func() { b.accounts.lead(ctx) })
	wg.Go(func() { b.webhooks.lead(ctx, term.Number) })
	wg.Go(func() { newSender(b, term.Number).run(ctx, term.Start) })
	wg.Wait()
	return nil
}

// SetAlarms replaces the targets of alarms.
func (b *Bridge) SetAlarms(to []target.Target) {
	b.notifier.Change(to)
	b.webhooks.changed.Store(true)
	b.webhooks.wake.Set()
}

// Captured reports whether the desk has no mail server, so that its messages stay in the Outbox.
func (b *Bridge) Captured() bool { return b.accounts.from("") == b.accounts.none }

// node is this node as an actor.
func (b *Bridge) node() desk.Actor { return desk.NodeActor(b.cfg.Node) }

func (b *Bridge) propose(ctx context.Context, c desk.Command) (desk.Reply, error) {
	return b.store.Do(ctx, desk.Request{Actor: b.node(), Command: c})
}

func (b *Bridge) view(ctx context.Context, f func(desk.Reader) error) error {
	return b.store.View(ctx, b.node(), f)
}

// read reads one value as this node.
func read[T any](ctx context.Context, b *Bridge, f func(desk.Reader) (T, error)) (T, error) {
	return desk.Read(ctx, b.store, b.node(), f)
}

// pending yields what there is to do, until ctx ends. If that can't be read, the log says so, and the next pass tries again.
func pending[T any](ctx context.Context, b *Bridge, what string, list func(desk.Reader) []T) iter.Seq[T] {
	return func(yield func(T) bool) {
		all, err := desk.Get(ctx, b.store, b.node(), list)
		if err != nil {
			b.warn(ctx, "read "+what, err)
			return
		}
		for _, x := range all {
			if ctx.Err() != nil || !yield(x) {
				return
			}
		}
	}
}

// warn logs an error that isn't due to the end.
func (b *Bridge) warn(ctx context.Context, what string, err error, more ...any) {
	if ctx.Err() == nil {
		b.cfg.Log.Warn(what, append(more, "err", err)...)
	}
}

// readBlob reads a file of the desk's, up to a number of bytes.
func (b *Bridge) readBlob(ctx context.Context, hash string, most int64) ([]byte, error) {
	r, _, err := b.blobs.Open(ctx, hash)
	if err != nil {
		return nil, err
	}
	defer func() { _ = r.Close() }()
	return io.ReadAll(io.LimitReader(r, most))
}
