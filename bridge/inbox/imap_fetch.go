// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"refdesk/cluster/desk"
)

// beginning is how much of a mail over the limit is read.
const beginning = 256 << 10

// retryPauses are the pauses between the attempts for a mail that is itself at fault.
var retryPauses = [mostTries]time.Duration{time.Minute, 5 * time.Minute, 30 * time.Minute}

const mostTries = 3

// uids lists a folder's mails from a number on, the oldest first.
func (l *imapConn) uids(from imap.UID) (all []imap.UID, err error) {
	err = l.do("look for mail", func() error {
		data, err := l.c.UIDSearch(&imap.SearchCriteria{UID: []imap.UIDSet{{{Start: from}}}}, nil).Wait()
		if err == nil {
			all = data.AllUIDs()
		}
		return err
	})
	slices.Sort(all)
	// "57:*" gives the last mail even if its number is lower (RFC 9051 §9, seq-range).
	return slices.DeleteFunc(all, func(u imap.UID) bool { return u < from }), err
}

// receiveAll takes in every mail that is new.
func (b *Mailbox) receiveAll(ctx context.Context, l *imapConn, m *mark) error {
	// Some servers look for new mail at NOOP only (RFC 9051 §6.1.2).
	if err := l.do("look for mail", func() error { return l.c.Noop().Wait() }); err != nil {
		return err
	}
	there, err := l.uids(m.From)
	if err != nil {
		return err
	}
	b.opened = true
	recovered := func(h *Health) { *h = Health{Reading: true} }
	if b.Health().Why != errNoDepartment.Error() { // otherwise every retry would raise a new alert
		b.setHealth(recovered)
	}

	waiting, stay := m.waiting(there), m.Stay.String()
	for _, uid := range waiting {
		if b.inbox.cfg.Now().Before(b.tries[uid].next) {
			continue
		}
		if err = b.receiveOne(ctx, l, m, uid); err != nil {
			break
		}
	}
	if m.Stay.String() != stay {
		err = errors.Join(err, b.writeMark(ctx, m))
	}
	if err == nil {
		b.setHealth(recovered)
	}
	return err
}

// receiveOne takes one mail in and files it. An error is one of the connection, or of the desk as a whole: the mail stays.
func (b *Mailbox) receiveOne(ctx context.Context, l *imapConn, m *mark, uid imap.UID) error {
	in, err := b.fetch(l, uid)
	if errors.Is(err, errUnreadable) {
		if b.tries[uid].n < mostTries {
			return b.tryLater(ctx, l, m, uid, err)
		}
		in, err = b.fetchHeader(l, uid)
	}
	if err != nil || in == nil {
		return err
	}
	defer in.spool.close()
	if m.Renewed && b.old(ctx, in, m.Since) {
		m.Stay.AddNum(uid)
		return nil
	}

	err = b.ingest(ctx, l, in, uid)
	switch {
	case errors.Is(err, ErrLoop):
		b.inbox.cfg.Log.Warn("a mail goes round; it is put aside", "uid", uid)
		return b.fail(ctx, l, m, uid)
	case err == nil && in.Unreadable:
		delete(b.tries, uid)
		return b.fail(ctx, l, m, uid)
	case err == nil && in.Cut:
		return b.file(l, m, uid, tooLarge)
	case err == nil:
		delete(b.tries, uid)
		return b.file(l, m, uid, done)
	case outOfReach(err):
		return fmt.Errorf("take a mail in: %w", err)
	}
	return b.tryLater(ctx, l, m, uid, err)
}

// ingest commits an email that was fetched from the selected folder.
func (b *Mailbox) ingest(ctx context.Context, l *imapConn, in *incoming, uid imap.UID) error {
	ctx, cancel := context.WithTimeout(ctx, commitTime)
	defer cancel()

	in.Mailbox = b.cfg.User
	in.Department = b.inbox.cfg.Department
	in.UIDValidity = uint64(l.validity)
	in.UID = uint64(uid)

	_, err := b.inbox.receiveSpooled(ctx, in.Envelope, in.spool)
	return err
}

// tryLater has a mail wait that failed by itself; after a few tries it is put aside.
func (b *Mailbox) tryLater(ctx context.Context, l *imapConn, m *mark, uid imap.UID, err error) error {
	n := b.tries[uid].n
	if n == mostTries {
		delete(b.tries, uid)
		b.inbox.cfg.Log.Error("a mail could not be taken in; it is put aside", "uid", uid, "err", err)
		return b.fail(ctx, l, m, uid)
	}
	b.tries[uid] = try{n + 1, b.inbox.cfg.Now().Add(retryPauses[n])}
	b.inbox.cfg.Log.Warn("a mail could not be taken in; it is tried again", "uid", uid, "err", err)
	return nil
}

// fail reports an email that could not be ingested, and then files it.
func (b *Mailbox) fail(ctx context.Context, l *imapConn, m *mark, uid imap.UID) error {
	if err := b.updateState(ctx, func(s *desk.MailboxState) { s.Failed++ }); err != nil {
		return err
	}
	return b.file(l, m, uid, failed)
}

// outOfReach says whether the desk rather than the mail is at fault.
func outOfReach(err error) bool {
	var e *desk.Error
	return errors.As(err, &e) && (e.Code == desk.NoQuorum || e.Code == desk.Stopping) ||
		errors.Is(err, errNoDepartment) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}

// old says whether a mail is from before the desk, by the mailbox and by its own header.
func (b *Mailbox) old(ctx context.Context, in *incoming, since time.Time) bool {
	if in.Unreadable || !in.Received.Before(since) {
		return false
	}
	return predates(in.Received, in.spool.parse(ctx).Date, since)
}

// incoming is a mail fetched.
type incoming struct {
	Envelope
	spool *spool
}

// errUnreadable is a mail that the server lists and doesn't hand over.
var errUnreadable = errors.New("the mail server can't give out this mail")

// substitute is how the subject begins of what Exchange gives out for a mail that it can't convert, or is still scanning
// (github.com/freescout-help-desk/freescout/issues/3203).
const substitute = "Retrieval using the IMAP4 protocol failed for the following message"

// fetchHeader reads what there is of a mail that the server doesn't hand over.
func (b *Mailbox) fetchHeader(l *imapConn, uid imap.UID) (*incoming, error) {
	in, err := b.fetchAll(l, uid)
	if !errors.Is(err, errUnreadable) {
		if in != nil {
			in.Unreadable = true
		}
		return in, err
	}
	var header []byte
	err = l.guard(func() (err error) {
		if b.quarantined(l, uid) {
			return errUnreadable
		}
		header, err = l.header(uid)
		return err
	})
	if err != nil && !errors.Is(ofMail(err), errUnreadable) {
		return nil, err
	}
	in = &incoming{Envelope: Envelope{Unreadable: true}}
	in.spool, err = b.inbox.newSpool("", io.MultiReader(bytes.NewReader(header), strings.NewReader("\r\n")))
	return in, err
}

// fetch reads one mail to disk; nil if it is gone.
func (b *Mailbox) fetch(l *imapConn, uid imap.UID) (*incoming, error) {
	in, err := b.fetchAll(l, uid)
	if in != nil && in.spool.begins("\nSubject: "+substitute) {
		in.spool.close()
		return nil, errUnreadable
	}
	return in, err
}

// fetchAll reads whatever the server gives out for a mail. Nothing but these items is asked for: what servers say of a mail's structure is
// often broken, and then the connection is.
func (b *Mailbox) fetchAll(l *imapConn, uid imap.UID) (_ *incoming, err error) {
	if b.quarantined(l, uid) {
		return nil, errUnreadable
	}
	defer func() { b.recordFetch(l, uid, err) }()

	const what = "fetch a mail"
	set := imap.UIDSetNum(uid)
	about, err := l.describe(what, set, &imap.FetchOptions{UID: true, RFC822Size: true, InternalDate: true})
	if err != nil || len(about) == 0 {
		return nil, ofMail(err)
	}
	in := &incoming{Envelope: Envelope{Received: about[0].received, Size: about[0].size}}
	section := &imap.FetchItemBodySection{Peek: true}
	if in.Cut = in.Size > b.inbox.cfg.MaxSize; in.Cut {
		section.Partial = &imap.SectionPartial{Size: beginning}
	}
	err = l.do(what, func() (err error) {
		cmd := l.c.Fetch(set, &imap.FetchOptions{UID: true, BodySection: []*imap.FetchItemBodySection{section}})
		for msg := cmd.Next(); msg != nil; msg = cmd.Next() {
			for item := msg.Next(); item != nil; item = msg.Next() {
				if body, ok := item.(imapclient.FetchItemDataBodySection); ok && err == nil && in.spool == nil && body.Literal != nil {
					in.spool, err = b.inbox.newSpool("", &watchedReader{body.Literal, l.alive})
				}
			}
		}
		return cmp.Or(err, cmd.Close())
	})
	switch {
	case in.spool == nil:
		return nil, ofMail(cmp.Or(err, errUnreadable))
	case err != nil:
		in.spool.close()
		return nil, ofMail(err)
	}
	return in, nil
}

// ofMail tells a mail that the server doesn't hand over from trouble with the connection or the account.
func ofMail(err error) error {
	if said, ok := errors.AsType[*imap.Error](err); ok && said.Type != imap.StatusResponseTypeBye && explain(err).why == "" {
		return fmt.Errorf("%w: %w", errUnreadable, err)
	}
	return err
}

// watchedReader tells the watchdog of every byte.
type watchedReader struct {
	r     io.Reader
	alive func()
}

func (r *watchedReader) Read(p []byte) (int, error) {
	n, err := r.r.Read(p)
	if n > 0 {
		r.alive()
	}
	return n, err
}
