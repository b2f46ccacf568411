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

// partialFetchSize is how many bytes of an oversized message are fetched.
const partialFetchSize = 256 << 10

// retryDelays are the delays between attempts after a failure specific to one message.
var retryDelays = [maxRetries]time.Duration{time.Minute, 5 * time.Minute, 30 * time.Minute}

const maxRetries = 3

// uids lists the selected folder's UIDs starting at from, in ascending order.
func (c *imapConn) uids(from imap.UID) (all []imap.UID, err error) {
	err = c.do("check for new mail", func() error {
		data, err := c.client.UIDSearch(&imap.SearchCriteria{UID: []imap.UIDSet{{{Start: from}}}}, nil).Wait()
		if err == nil {
			all = data.AllUIDs()
		}
		return err
	})

	slices.Sort(all)
	// "57:*" matches the last message even if its UID is lower (RFC 9051 §9, seq-range).
	return slices.DeleteFunc(all, func(u imap.UID) bool { return u < from }), err
}

// receiveAll ingests all new messages.
func (b *Mailbox) receiveAll(ctx context.Context, c *imapConn, cur *cursor) error {
	// Some servers look for new mail at NOOP only (RFC 9051 §6.1.2).
	if err := c.do("check for new mail", func() error { return c.client.Noop().Wait() }); err != nil {
		return err
	}

	present, err := c.uids(cur.From)
	if err != nil {
		return err
	}

	b.opened = true
	why := b.Health().Why
	mayRecur := b.passFailed || why == errNoDepartment.Error() || why == diskFullReason
	if !mayRecur { // otherwise every retry would raise a new alert
		b.reportReading()
	}

	waiting := cur.advance(present)
	if len(waiting) == 0 {
		b.endOutage()
	}

	handled := cur.Handled.String()
	for _, uid := range waiting {
		if b.inbox.cfg.Now().Before(b.retries[uid].next) {
			continue
		}
		if err = b.receiveOne(ctx, c, cur, uid); err != nil {
			break
		}
	}

	if cur.Handled.String() != handled {
		err = errors.Join(err, b.writeCursor(ctx, cur))
	}

	b.passFailed = err != nil
	if err == nil {
		b.reportReading()
	}
	return err
}

// receiveOne ingests one message and moves it out of the folder. It returns only connection and
// cluster errors, after which the message stays in place.
func (b *Mailbox) receiveOne(ctx context.Context, c *imapConn, cur *cursor, uid imap.UID) error {
	in, err := b.fetch(c, uid)
	if in != nil {
		b.endOutage()
	}
	if errors.Is(err, errUnreadable) {
		if !b.blamesMessage(ctx, uid) {
			b.retries[uid] = retryState{next: b.outage.nextProbe}
			return nil
		}
		if b.retries[uid].n < maxRetries {
			return b.tryLater(ctx, c, cur, uid, err)
		}
		in, err = b.fetchHeader(c, uid)
	}
	if err != nil || in == nil {
		return err
	}
	defer in.spool.close()

	if cur.Renumbered && b.predatesAccount(ctx, in, cur.Since) {
		return b.skipOld(ctx, cur, uid, in.Received)
	}

	in.reportProbe = b.retries[uid].next.IsZero()
	err = b.ingest(ctx, c, in, uid)
	switch {
	case errors.Is(err, errSelfTest):
		b.retries[uid] = retryState{next: b.inbox.cfg.Now().Add(selfTestGrace)}
		return nil
	case errors.Is(err, ErrLoop):
		b.inbox.cfg.Log.Warn("mail loop detected; message set aside", "uid", uid)
		return b.fail(ctx, c, cur, uid)
	case err == nil && in.Unreadable:
		delete(b.retries, uid)
		return b.fail(ctx, c, cur, uid)
	case err == nil && in.Cut:
		return b.archive(ctx, c, cur, uid, folderTooLarge)
	case err == nil:
		delete(b.retries, uid)
		return b.archive(ctx, c, cur, uid, folderDone)
	case smallerMayFit(err, in.spool.size):
		b.waitForSpace(uid, err)
		return nil
	case deskUnavailable(err):
		return fmt.Errorf("ingest message: %w", err)
	}
	return b.tryLater(ctx, c, cur, uid, err)
}

// ingest commits an email that was fetched from the selected folder.
func (b *Mailbox) ingest(ctx context.Context, c *imapConn, in *incoming, uid imap.UID) error {
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()

	in.Mailbox = b.cfg.User
	in.Department = b.inbox.cfg.Department
	in.UIDValidity = uint64(c.validity)
	in.UID = uint64(uid)

	_, err := b.inbox.receiveSpooled(ctx, in.Envelope, in.spool)
	return err
}

// tryLater schedules a retry for a message, or moves it to the Failed folder after maxRetries.
func (b *Mailbox) tryLater(ctx context.Context, c *imapConn, cur *cursor, uid imap.UID, err error) error {
	n := b.retries[uid].n
	if n == maxRetries {
		delete(b.retries, uid)
		b.inbox.cfg.Log.Error("failed to ingest message; set aside", "uid", uid, "err", err)
		return b.fail(ctx, c, cur, uid)
	}

	b.retries[uid] = retryState{n: n + 1, next: b.inbox.cfg.Now().Add(retryDelays[n])}
	b.inbox.cfg.Log.Warn("failed to ingest message; will retry", "uid", uid, "err", err)
	return nil
}

// fail counts a message that could not be ingested, and moves it to the Failed folder.
func (b *Mailbox) fail(ctx context.Context, c *imapConn, cur *cursor, uid imap.UID) error {
	if err := b.updateState(ctx, func(s *desk.MailboxState) { s.Failed++ }); err != nil {
		return err
	}
	return b.archive(ctx, c, cur, uid, folderFailed)
}

// deskUnavailable reports whether err is caused by the desk's state rather than by the message.
func deskUnavailable(err error) bool {
	var e *desk.Error
	return (errors.As(err, &e) && (e.Code == desk.NoQuorum || e.Code == desk.Stopping)) || isDiskFull(err) ||
		errors.Is(err, errNoDepartment) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}

// predatesAccount reports whether a message is older than since, by INTERNALDATE and its Date
// header.
func (b *Mailbox) predatesAccount(ctx context.Context, in *incoming, since time.Time) bool {
	if in.Unreadable || !in.Received.Before(since) {
		return false
	}
	return predates(in.Received, in.spool.parse(ctx).Date, since)
}

// incoming is a fetched message.
type incoming struct {
	Envelope
	spool *spool
}

// errUnreadable means that the server lists a message but cannot return it.
var errUnreadable = errors.New("the mail server can't retrieve this message")

// exchangePlaceholder starts the subject of the placeholder that Exchange returns for a message
// that it cannot convert or is still scanning
// (github.com/freescout-help-desk/freescout/issues/3203).
const exchangePlaceholder = "Retrieval using the IMAP4 protocol failed for the following message"

// fetchHeader salvages the placeholder or the header of an unreadable message.
func (b *Mailbox) fetchHeader(c *imapConn, uid imap.UID) (*incoming, error) {
	in, err := b.fetchAll(c, uid)
	if !errors.Is(err, errUnreadable) {
		if in != nil {
			in.Unreadable = true
		}
		return in, err
	}

	var header []byte
	err = c.withTimeout(func() (err error) {
		if b.quarantined(c, uid) {
			return errUnreadable
		}
		header, err = c.header(uid)
		return err
	})
	if err != nil && !errors.Is(classifyFetchError(err), errUnreadable) {
		return nil, err
	}

	in = &incoming{Envelope: Envelope{Unreadable: true}}
	in.spool, err = b.inbox.newSpool("", io.MultiReader(bytes.NewReader(header), strings.NewReader("\r\n")))
	return in, err
}

// fetch spools one message to disk. It returns nil if the message no longer exists.
func (b *Mailbox) fetch(c *imapConn, uid imap.UID) (*incoming, error) {
	return withoutPlaceholder(b.fetchAll(c, uid))
}

// withoutPlaceholder turns Exchange's placeholder into errUnreadable.
func withoutPlaceholder(in *incoming, err error) (*incoming, error) {
	if in != nil && in.spool.headContains("\nSubject: "+exchangePlaceholder) {
		in.spool.close()
		return nil, errUnreadable
	}
	return in, err
}

// fetchAll is like download, but skips a message that keeps ending the connection.
func (b *Mailbox) fetchAll(c *imapConn, uid imap.UID) (*incoming, error) {
	if b.quarantined(c, uid) {
		return nil, errUnreadable
	}

	in, err := b.download(c, uid)
	b.recordFetch(c, uid, err)
	return in, err
}

// download spools whatever the server returns for a UID. It avoids BODYSTRUCTURE, which is often
// malformed and then breaks the connection.
func (b *Mailbox) download(c *imapConn, uid imap.UID) (*incoming, error) {
	const what = "fetch message"
	set := imap.UIDSetNum(uid)
	about, err := c.fetchInfo(what, set, &imap.FetchOptions{UID: true, RFC822Size: true, InternalDate: true})
	if err != nil || len(about) == 0 {
		return nil, classifyFetchError(err)
	}

	in := &incoming{Envelope: Envelope{Received: about[0].received, Size: about[0].size}}
	section := &imap.FetchItemBodySection{Peek: true}
	in.Cut = in.Size > b.inbox.cfg.MaxSize
	if in.Cut {
		section.Partial = &imap.SectionPartial{Size: partialFetchSize}
	}

	err = c.do(what, func() (err error) {
		cmd := c.client.Fetch(set, &imap.FetchOptions{UID: true, BodySection: []*imap.FetchItemBodySection{section}})
		for msg := cmd.Next(); msg != nil; msg = cmd.Next() {
			for item := msg.Next(); item != nil; item = msg.Next() {
				body, ok := item.(imapclient.FetchItemDataBodySection)
				// A failing server may return NIL, or an empty string for a message that is not empty.
				hasBody := ok && body.Literal != nil && (body.Literal.Size() > 0 || in.Size == 0)
				if hasBody && err == nil && in.spool == nil {
					in.spool, err = b.inbox.newSpool("", &watchedReader{body.Literal, c.resetWatchdog})
				}
			}
		}

		return cmp.Or(err, cmd.Close())
	})

	switch {
	case in.spool == nil:
		return nil, classifyFetchError(cmp.Or(err, errUnreadable))
	case err != nil:
		in.spool.close()
		return nil, classifyFetchError(err)
	}
	return in, nil
}

// classifyFetchError wraps err in errUnreadable unless it concerns the connection or the account.
func classifyFetchError(err error) error {
	response, ok := errors.AsType[*imap.Error](err)
	if ok && response.Type != imap.StatusResponseTypeBye && diagnose(err).reason == "" {
		return fmt.Errorf("%w: %w", errUnreadable, err)
	}
	return err
}

// watchedReader resets the watchdog whenever data arrives.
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
