// SPDX-License-Identifier: Apache-2.0

// Package inbox receives mail: over SMTP or LMTP on every node, from an IMAP mailbox on the node that leads.
//
// Both ways end in one function, receiveSpooled. It keeps the bytes, reads and judges them (bridge/mail), and proposes one
// IngestMail. Only when that is committed is the mail acknowledged: with an SMTP 250, or by moving the IMAP message to another
// folder. After a failure before that, the mail is offered again, and its content shows that it is the same one. A mail that can't
// be parsed becomes an entry all the same.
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
	"refdesk/cluster/desk"
)

// Config configures an Inbox.
type Config struct {
	Node   string
	Domain string // of the desk's own addresses: DEPARTMENT@Domain and help@Domain
	// Department is whose mail comes here; "" = by the addresses in its header.
	Department string
	Keys       mail.Keyring
	Instance   string         // the desk's name for itself in X-Refdesk-Instance
	Trust      mail.AuthTrust // whose word about a sender counts
	// Learnt is what a test has found out, in place of an empty Trust; nil = nothing.
	Learnt func() mail.AuthTrust
	// DNS checks the senders of mails that come straight from the internet; nil = nobody does.
	DNS     DNS
	MaxSize int64  // of one mail; 0 = 40 MiB
	Dir     string // where mails are put while they are read; "" = the system's
	Now     func() time.Time
	Log     *slog.Logger
}

// defaultSize is the largest mail that is taken whole.
const defaultSize = 40 << 20

// Inbox receives mails, whichever way they come.
type Inbox struct {
	cfg   Config
	store desk.Store
	blobs desk.Blobs
}

// New makes an Inbox.
func New(cfg Config, store desk.Store, blobs desk.Blobs) *Inbox {
	if cfg.MaxSize <= 0 {
		cfg.MaxSize = defaultSize
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	return &Inbox{cfg: cfg, store: store, blobs: blobs}
}

// Envelope is what is known of a mail beside its bytes.
type Envelope struct {
	Mailbox     string // where it came in: "smtp", "lmtp", "outbox", or the mailbox
	UIDValidity uint64
	UID         uint64
	Department  string    // "" = by the addresses in its header
	To          []string  // the envelope's recipients, if known
	From        *string   // the envelope's sender, if known; "" is the null sender
	Received    time.Time // when the mailbox got it; zero = now
	Cut         bool      // too large: the bytes are only its beginning
	Size        int64     // of the whole mail, if it was cut
	Unreadable  bool      // the server doesn't hand the mail over: the bytes are its header, or what the server writes in its place
	Replayed    bool      // it was processed before a restore, so it must not cause mail to the patron again
}

// ErrLoop is a mail in a loop between programs.
var ErrLoop = errors.New("the mail has been sent round too often")

// errNoDepartment means that a new desk cannot open tickets yet. The email is not at fault.
var errNoDepartment = errors.New("the desk has no department for new tickets; add one on the Departments page or with refdesk dept add")

// Receive takes one mail in and returns when its entry is committed. The same mail again makes no second entry; the reply says Again
// then. After an error nothing is known to be committed, and the mail must be offered again, except after ErrLoop.
func (d *Inbox) Receive(ctx context.Context, e Envelope, r io.Reader) (desk.Reply, error) {
	s, err := d.newSpool(trace(e, d.cfg.Domain, d.cfg.Now()), r)
	if err != nil {
		return desk.Reply{}, err
	}
	defer s.close()
	return d.receiveSpooled(ctx, e, s)
}

// receiveSpooled is Receive for a mail that is on disk.
func (d *Inbox) receiveSpooled(ctx context.Context, e Envelope, s *spool) (desk.Reply, error) {
	x, err := d.analyse(ctx, e, s)
	if errors.Is(err, errSelfTest) {
		return desk.Reply{}, nil
	}
	if err != nil {
		return desk.Reply{}, err
	}

	if reply, ok := d.receivedBefore(ctx, x.Group, x.DedupeKey); ok {
		return reply, nil
	}
	if err := d.storeOriginal(ctx, x, s); err != nil {
		return desk.Reply{}, err
	}
	reply, err := d.propose(ctx, x.command())
	if errors.Is(err, &desk.Error{Code: desk.Invalid}) {
		// What a stranger wrote must not stop the mailbox: the mail comes in without it, with the original.
		d.cfg.Log.Warn("a mail was refused by the desk; its original is kept", "err", err)
		reply, err = d.propose(ctx, x.stripped())
	}
	if err != nil {
		return desk.Reply{}, fmt.Errorf("take a mail in: %w", err)
	}
	return reply, nil
}

// errSelfTest means that a message belongs to the test of a mail account, and becomes no ticket.
var errSelfTest = errors.New("the message is a self-test")

// analyse parses a message and builds its command. The parsed message does not outlive the parse slot.
func (d *Inbox) analyse(ctx context.Context, e Envelope, s *spool) (*ingest, error) {
	own, departments, err := d.readOwn(ctx)
	if err != nil {
		return nil, err
	}

	end, err := beginParse(ctx)
	if err != nil {
		return nil, err
	}
	defer end()

	m := s.parse(ctx)
	if d.isTest(m) {
		return nil, errSelfTest
	}
	if servers, desks := m.Hops(); servers > mostServers || desks > mostDesks {
		return nil, ErrLoop
	}
	if len(departments) == 0 {
		return nil, errNoDepartment
	}
	if e.Department == "" {
		e.Department = departments.of(m, d.cfg.Domain)
	}
	return d.newIngest(ctx, e, m, s, own), nil
}

// storeOriginal puts the original on a majority of the nodes.
func (d *Inbox) storeOriginal(ctx context.Context, x *ingest, s *spool) error {
	hash, size, err := d.blobs.Put(ctx, s.reader(), s.size)
	if err != nil {
		return fmt.Errorf("keep a mail's original: %w", err)
	}
	x.Blob, x.BlobSize = hash, uint64(max(size, 0))
	if x.staff != nil {
		return d.storeFiles(ctx, x.staff, s)
	}
	return nil
}

// receivedBefore returns the reply that a mail got the first time; this saves storing its original once more.
func (d *Inbox) receivedBefore(ctx context.Context, group, key string) (desk.Reply, bool) {
	in, err := desk.Read(ctx, d.store, desk.NodeActor(d.cfg.Node), func(r desk.Reader) (*desk.MailIn, error) { return r.MailIn(group, key) })
	if err != nil {
		return desk.Reply{}, false // not there, or not to be seen now: Apply decides
	}
	return desk.Reply{Ticket: in.Ticket, Entry: in.Entry, Value: in.Outcome, Again: true}, true
}

func (d *Inbox) propose(ctx context.Context, c desk.Command) (desk.Reply, error) {
	return d.store.Do(ctx, desk.Request{Actor: desk.NodeActor(d.cfg.Node), Command: c})
}
