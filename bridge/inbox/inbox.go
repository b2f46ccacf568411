// SPDX-License-Identifier: Apache-2.0

// Package inbox receives email, over SMTP or LMTP on every node and over IMAP on the leader.
//
// Both paths end in receiveSpooled, which parses and classifies the message with bridge/mail,
// stores the original, and proposes IngestMail. The message is acknowledged only after the commit,
// with an SMTP 250 or an IMAP move. After an earlier failure it is redelivered, and deduplicated by
// content. A message that cannot be parsed still becomes a ticket entry.
package inbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// Config configures an Inbox.
type Config struct {
	Node   string
	Domain string // of the desk's own addresses: DEPARTMENT@Domain and help@Domain
	// Department is the group of all email, and receives what names none of Departments. If empty,
	// messages are routed by their recipients at Domain.
	Department string
	// Departments are those that the mail account lists, and Address is the account's.
	Departments []string
	Address     string

	Keys     mail.Keyring
	Instance string              // this desk's X-Refdesk-Instance value
	Trust    mimeparse.AuthTrust // which Authentication-Results to trust
	// Learnt, if not nil, returns the self-test's results, which are used if Trust is empty.
	Learnt func() mimeparse.AuthTrust
	// DNS, if not nil, enables SPF, DKIM and DMARC checks of email that arrives directly from the
	// internet.
	DNS     DNS
	MaxSize int64  // maximum message size; 0 = 40 MiB
	Dir     string // spool directory; "" = os.TempDir
	Now     func() time.Time
	Log     *slog.Logger

	// IndexDir is where a Mailbox stores its index of filed emails. If empty, it is kept in memory.
	IndexDir string

	// Redraft returns what the desk's emails for an entry may have said, so that quotes of them are
	// recognised after a redaction has deleted the stored copies. It may be nil.
	Redraft func(desk.Reader, *desk.TicketEntry) []mail.Draft

	// CheckStaffReply returns the reason why a text seems unfinished or not meant for the patron, or "".
	// r reads as the author. It may be nil.
	CheckStaffReply func(r desk.Reader, author string, ticket uint64, text string) desk.NotSentReason

	// SuggestsDanger reports whether the author of a text may be in danger. It may be nil.
	SuggestsDanger func(text string) bool
}

// defaultMaxSize is the default for Config.MaxSize.
const defaultMaxSize = 40 << 20

// Inbox ingests messages from any transport.
type Inbox struct {
	cfg   Config
	store desk.Store
	blobs desk.Blobs
}

// New returns an Inbox.
func New(cfg Config, store desk.Store, blobs desk.Blobs) *Inbox {
	if cfg.MaxSize <= 0 {
		cfg.MaxSize = defaultMaxSize
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	return &Inbox{cfg: cfg, store: store, blobs: blobs}
}

// Envelope is a message's delivery metadata.
type Envelope struct {
	Mailbox     string // source: "smtp", "lmtp", "outbox" or the IMAP user
	UIDValidity uint64
	UID         uint64
	Department  string    // "" = route by the header's recipients
	To          []string  // the envelope's recipients, if known
	From        *string   // the envelope's sender, if known; "" is the null sender
	Received    time.Time // when the mailbox got it; zero = now
	Cut         bool      // the message was too large and is truncated
	Size        int64     // original size, if Cut is set
	Unreadable  bool      // the fetch failed; the data is only the header or a placeholder
	Replayed    bool      // it was processed before a restore, so it must not cause mail to the patron again
	Imported    bool      // an admin is importing skipped mail, which causes no queue notifications

	reportProbe bool // return errSelfTest for a self-test's probe, instead of dropping it
}

// ErrLoop means that a message exceeded the hop limits.
var ErrLoop = errors.New("mail loop detected: too many hops")

// errNoDepartment means that a new desk cannot open tickets yet. The email is not at fault.
var errNoDepartment = errors.New("the desk has no department for new tickets; add one on the Departments page or with refdesk dept add")

// Receive ingests one message and returns once it is committed. A duplicate creates no entry and
// sets Replayed in the result. After any error but ErrLoop the outcome is unknown, and the caller must
// retry.
func (ib *Inbox) Receive(ctx context.Context, e Envelope, r io.Reader) (desk.Result, error) {
	s, err := ib.newSpool(trace(e, ib.cfg.Domain, ib.cfg.Now()), r)
	if err != nil {
		return desk.Result{}, err
	}
	defer s.close()
	return ib.receiveSpooled(ctx, e, s)
}

// receiveSpooled is like Receive for a message that is already spooled.
func (ib *Inbox) receiveSpooled(ctx context.Context, e Envelope, s *spool) (desk.Result, error) {
	x, err := ib.analyse(ctx, e, s)
	if errors.Is(err, errSelfTest) && !e.reportProbe {
		return desk.Result{}, nil
	}
	if err != nil {
		return desk.Result{}, err
	}

	if result, ok := ib.receivedBefore(ctx, x.Group, x.DedupeKey); ok {
		return result, nil
	}
	if warning := ib.bareDelayWarning(ctx, x); warning != nil {
		return ib.propose(ctx, warning)
	}
	if err := ib.revokeLinks(ctx, x); err != nil {
		return desk.Result{}, err
	}
	if err := ib.storeOriginal(ctx, x, s); err != nil {
		return desk.Result{}, err
	}

	result, err := ib.propose(ctx, x.command())
	if errors.Is(err, &desk.Error{Code: desk.Invalid}) || errors.Is(err, &desk.Error{Code: desk.Internal}) {
		// Content that is invalid or causes a panic must not block the mailbox. Retry with only the
		// stored original.
		ib.cfg.Log.Warn("message rejected by the desk; original kept", "err", err)
		result, err = ib.propose(ctx, x.stripped())
	}
	if err != nil {
		return desk.Result{}, fmt.Errorf("ingest message: %w", err)
	}
	return result, nil
}

// errSelfTest means that a message belongs to the test of a mail account, and becomes no ticket.
var errSelfTest = errors.New("the message is a self-test")

// analyse parses a message and builds its command. The parsed message does not outlive the parse slot.
func (ib *Inbox) analyse(ctx context.Context, e Envelope, s *spool) (*ingest, error) {
	own, departments, err := ib.readOwn(ctx)
	if err != nil {
		return nil, err
	}

	end, err := beginParse(ctx)
	if err != nil {
		return nil, err
	}
	defer end()

	m := s.parse(ctx)
	if ib.isTest(m) {
		return nil, errSelfTest
	}
	if servers, desks := m.Hops(); servers > maxServerHops || desks > maxDeskHops {
		return nil, ErrLoop
	}
	if len(departments) == 0 {
		return nil, errNoDepartment
	}

	shared, err := ib.sharedMailboxOf(ctx, e, departments)
	if err != nil {
		return nil, err
	}
	if e.Department == "" {
		e.Department = departments.forMessage(m, ib.cfg.Domain)
	}

	records := ib.newTokenRecords(ctx)
	own.Keys = own.Keys.WithRecords(records)

	x := ib.newIngest(ctx, e, m, s, own, shared)
	if err := ib.checkStaffReply(ctx, x, m, own); err != nil {
		return nil, fmt.Errorf("check staff reply: %w", err)
	}
	if records.err != nil {
		return nil, records.err
	}

	x.links, err = ib.findLinks(ctx, m, s)
	return x, err
}

// storeOriginal puts the original on a majority of the nodes.
func (ib *Inbox) storeOriginal(ctx context.Context, x *ingest, s *spool) error {
	hash, size, err := ib.blobs.Put(ctx, s.reader(), s.size)
	if err != nil {
		return fmt.Errorf("store original message: %w", err)
	}

	x.Blob = hash
	x.BlobSize = uint64(max(size, 0))
	if x.staff != nil {
		return ib.storeFiles(ctx, x.staff, s)
	}
	return nil
}

// receivedBefore returns the original reply for a duplicate, which avoids storing its blob again.
func (ib *Inbox) receivedBefore(ctx context.Context, group, key string) (desk.Result, bool) {
	in, err := desk.Read(ctx, ib.store, desk.NodeActor(ib.cfg.Node), func(r desk.Reader) (*desk.MailIn, error) {
		return r.MailIn(group, key)
	})
	if err != nil {
		return desk.Result{}, false // not found or unreadable; Apply deduplicates too
	}
	return desk.Result{Ticket: in.Ticket, Entry: in.Entry, Value: in.Outcome, Replayed: true}, true
}

func (ib *Inbox) propose(ctx context.Context, c desk.Command) (desk.Result, error) {
	return ib.store.Do(ctx, desk.Request{Actor: desk.NodeActor(ib.cfg.Node), Command: c})
}
