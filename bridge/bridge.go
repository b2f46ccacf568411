// SPDX-License-Identifier: Apache-2.0

// Package bridge connects the desk to email. Its loops run on the Raft leader, so that each message
// is composed, sent and fetched by one node only.
//
// An outgoing message is composed once, and its stored bytes never change. The sender claims due
// messages for its term, submits them through package smtpclient, and commits each step, so that a new
// leader knows what its predecessor may have sent. Package inbox receives email, over IMAP on the
// leader and over SMTP or LMTP on every node. Without a mail server, messages stay queued, and
// Reply simulates the patron's reply.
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
	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/sms"
	"refdesk/bridge/smtpclient"
	"refdesk/bridge/webhook"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Config configures a Bridge.
type Config struct {
	Node   string
	Domain string // domain of the desk's email addresses
	LocalConfig
	// Alerts are the targets of alerts. Board, if not nil, returns the URL of the Chats page, to
	// which alerts link.
	Alerts []target.Target
	Board  func() string
	// InnerNetworks returns the private networks that webhooks and mail accounts created in the web
	// interface may connect to. If nil, none are allowed.
	InnerNetworks func() []netip.Prefix
	// FileURL returns the patron's download link for a file that staff sent in a chat. It may be
	// nil.
	FileURL func(*desk.File) string

	// PublicURL returns the URL of the patron host, which SMS gateways call. If nil, SMS is off.
	PublicURL func() string
	// TicketWarning returns a subject prefix for staff notifications about a ticket, such as
	// "May be in danger: ", or "" for none. It may be nil.
	TicketWarning func(desk.Reader, *desk.Ticket) string
	// SuggestsDanger reports whether the author of a text may be in danger. It may be nil.
	SuggestsDanger func(text string) bool
	// CheckStaffReply returns the reason why a text seems unfinished or not meant for the patron, or "".
	// r reads as the author. It may be nil.
	CheckStaffReply func(r desk.Reader, author string, ticket uint64, text string) desk.NotSentReason
	// DeskKeys are the current desk key followed by its predecessors. The mail keys derive from
	// them.
	DeskKeys []mail.Key
	// KeyExpired reports whether the tokens of one of DeskKeys are no longer accepted; nil = never.
	KeyExpired func(id byte, now time.Time) bool
	// SecretBox encrypts the stored secrets of mail accounts and webhooks, and SignInBox the state
	// of an OAuth sign-in. Both must generate their own nonces. The default is a cipher derived from
	// the last of DeskKeys.
	SecretBox, SignInBox cipher.AEAD

	Listen   net.Listener // for incoming SMTP or LMTP; may be nil
	LMTP     bool         // serve LMTP instead of SMTP on Listen
	StartTLS *tls.Config  // enables STARTTLS on Listen if not nil
	Trust    mimeparse.AuthTrust
	// Shared is set if ShareConfiguredAccount has already copied LocalConfig.Account to the store.
	Shared bool
	// NoAccounts disables the stored mail accounts: no sending, fetching or token refreshes.
	NoAccounts bool
	// Capture is for the demo: without a mail server, messages are marked as captured and never
	// sent. Otherwise they stay queued until there is one.
	Capture bool
	// DNS resolves the desk's domain in self-tests, and senders' SPF, DKIM and DMARC records for
	// email that arrives directly from the internet. If nil, these checks are skipped.
	DNS     inbox.DNS
	MaxSize int64  // maximum incoming message size; 0 = 40 MiB
	Dir     string // spool directory; "" = os.TempDir

	IndexDir string // see inbox.Config

	// Test overrides: the TLS configuration for mail servers, the IMAP poll interval, and the
	// maximum reconnect delay.
	TLS      *tls.Config
	Poll     time.Duration
	MaxPause time.Duration

	Now func() time.Time // nil = time.Now

	// Forks returns the desk's restores and forced recoveries; see mail.Keyring.WithForks. Optional.
	Forks func() []desk.Fork
	Log   *slog.Logger
}

// Bridge sends and receives the mail of one node.
type Bridge struct {
	derivedKeys
	cfg           Config
	store         desk.Store
	leader        desk.Leader
	blobs         desk.Blobs
	notifier      *webhook.Notifier
	alertTargets  *alertTargets
	webhooks      *webhooks
	sms           *sms.Service
	inbox         *inbox.Inbox
	inboxConfig   inbox.Config
	local         atomic.Pointer[LocalConfig]
	shared        atomic.Bool // see Config
	accounts      *mailAccounts
	testTransport func() smtpclient.Transport // replaces the SMTP client in tests

	extractor mail.Extractor // for attachments of stored emails
}

// New returns a Bridge. The caller must call Run.
func New(cfg Config, store desk.Store, leader desk.Leader, blobs desk.Blobs) (*Bridge, error) {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}

	keys, err := deriveKeys(cfg)
	if err != nil {
		return nil, err
	}

	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	client := webhook.NewClient(cfg.allowsPrivate)
	b := &Bridge{
		derivedKeys: keys,
		cfg:         cfg,
		store:       store,
		leader:      leader,
		blobs:       blobs,
		notifier:    webhook.NewNotifier(client, cfg.Alerts, cfg.Log),
	}

	b.alertTargets = &alertTargets{b: b, own: cfg.Alerts}
	b.webhooks = &webhooks{b: b, client: client, wake: lifetime.NewFlag()}
	b.sms = b.newSMS()
	b.accounts = &mailAccounts{b: b, tests: make(chan string, 10), testing: map[string]bool{}}
	b.accounts.none = &mailAccount{MailAccount: desk.MailAccount{ID: desk.ConfiguredMail}, owner: b.accounts}
	b.inboxConfig = inbox.Config{
		Node:     cfg.Node,
		Domain:   cfg.Domain,
		Keys:     b.keys,
		Instance: b.instance,
		Trust:    cfg.Trust,
		MaxSize:  cfg.MaxSize,
		Dir:      cfg.Dir,
		IndexDir: cfg.IndexDir,
		Now:      cfg.Now,
		Log:      cfg.Log,
		Learnt:   b.accounts.listenerTrust,
		DNS:      cfg.DNS,
		Redraft:  b.redraft,

		CheckStaffReply: cfg.CheckStaffReply,
		SuggestsDanger:  cfg.SuggestsDanger,
	}

	b.inbox = inbox.New(b.inboxConfig, store, b.blobs)
	b.local.Store(newLocal(cfg.LocalConfig))
	b.shared.Store(cfg.Shared)
	for _, a := range b.withLocal(nil) { // the first reload adds the stored accounts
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
	start := func(what string, f func(context.Context) error) {
		wg.Go(func() {
			if err := f(ctx); err != nil && ctx.Err() == nil {
				stop(fmt.Errorf("%s: %w", what, err))
			}
		})
	}

	if b.cfg.Listen != nil {
		l := inbox.NewListener(b.inbox, b.cfg.LMTP)
		l.TLS = b.cfg.StartTLS
		start("mail listener", func(ctx context.Context) error { return l.Run(ctx, b.cfg.Listen) })
	}

	start("alert targets", b.alertTargets.run)
	start("mail accounts", b.accounts.reloadLoop)
	start("mail account tests", b.accounts.runSelfTests)
	start("mail", func(ctx context.Context) error { return b.leader.Lead(ctx, b.lead) })
	<-ctx.Done()
	wg.Wait()
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}

	return nil
}

// lead runs the leader's loops for one Raft term.
func (b *Bridge) lead(ctx context.Context, term desk.Term) error {
	// Load the accounts first, so that no message is sent through the wrong one.
	for err := b.accounts.reload(ctx); err != nil && ctx.Err() == nil; err = b.accounts.reload(ctx) {
		b.warn(ctx, "read the mail accounts", err)
		lifetime.Sleep(ctx, reloadInterval)
	}

	// This must finish before the loops start: a concurrent alert would be missed by both the
	// webhook queue and the notifier.
	b.alertTargets.load(ctx)
	b.webhooks.configure(ctx)

	var wg sync.WaitGroup
	wg.Go(func() { b.accounts.lead(ctx) })
	wg.Go(func() { b.webhooks.lead(ctx, term.Number) })
	wg.Go(func() { b.sms.Lead(ctx) })
	wg.Go(func() { newSender(b, term.Number).run(ctx, term.Start) })
	wg.Wait()
	return nil
}

// SetAlerts replaces this node's alert targets. The other nodes use them too.
func (b *Bridge) SetAlerts(to []target.Target) { b.alertTargets.setOwn(to) }

// Captured reports whether the desk has no mail server, so that its messages stay in the Outbox.
func (b *Bridge) Captured() bool { return b.accounts.forAddress("") == b.accounts.none }

// node returns the actor for this node's commands and reads.
func (b *Bridge) node() desk.Actor { return desk.NodeActor(b.cfg.Node) }

func (b *Bridge) propose(ctx context.Context, c desk.Command) (desk.Result, error) {
	return b.store.Do(ctx, desk.Request{Actor: b.node(), Command: c})
}

func (b *Bridge) view(ctx context.Context, f func(desk.Reader) error) error {
	return b.store.View(ctx, b.node(), f)
}

// read runs f in a read transaction with the node's permissions.
func read[T any](ctx context.Context, b *Bridge, f func(desk.Reader) (T, error)) (T, error) {
	return desk.Read(ctx, b.store, b.node(), f)
}

// pending iterates over the work items that list returns, until ctx is cancelled. A read error is
// logged, and left to the next pass to retry.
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

// warn logs err unless ctx is cancelled.
func (b *Bridge) warn(ctx context.Context, what string, err error, more ...any) {
	if ctx.Err() == nil {
		b.cfg.Log.Warn(what, append(more, "err", err)...)
	}
}

// readBlob reads at most limit bytes of a blob.
func (b *Bridge) readBlob(ctx context.Context, hash string, limit int64) ([]byte, error) {
	r, _, err := b.blobs.Open(ctx, hash)
	if err != nil {
		return nil, err
	}
	defer func() { _ = r.Close() }()
	return io.ReadAll(io.LimitReader(r, limit))
}
