// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/lib/lifetime"
)

// Notices carry one-time links, so they cannot wait for the hourly pass. Any node may send one, and the
// provider files it later. The sweeper therefore watches Sent itself.
const (
	sentCheckInterval = 20 * time.Second
	sentRetry         = time.Minute

	// scanTime is how long a new email that is unreadable gets another try with each check. Exchange
	// returns a placeholder while it scans an email.
	scanTime = 10 * time.Minute
)

// sentCursor is how far sweepNewSent has got in Sent.
type sentCursor struct {
	validity uint32
	from     imap.UID // the first email to look at
}

// open makes the cursor valid for Sent, which was just selected. A new cursor starts at the newest few
// emails, and leaves the others to a full pass.
func (cur *sentCursor) open(box *imap.SelectData) {
	if cur.validity != box.UIDValidity {
		*cur = sentCursor{validity: box.UIDValidity, from: max(box.UIDNext, unpacedDownloads+1) - unpacedDownloads}
	}
}

// revisit has the next check look at an email again.
func (cur *sentCursor) revisit(uid imap.UID) { cur.from = min(cur.from, uid) }

func (s *sweeper) sentJob() lifetime.Job {
	return lifetime.Job{
		Name: "mailbox sweep of Sent for " + cmp.Or(s.box.cfg.AccountAddress, s.box.cfg.User),
		Impact: "The desk's notices may stay in the Sent folder, where anyone who can open the mailbox can use their " +
			"password-reset and invitation links. If this lasts, check the folder's permissions, or delete them yourself.",
	}
}

// checkSent connects and sweeps the new emails in Sent, unless there are none.
func (s *sweeper) checkSent(ctx context.Context) error {
	if s.index.Trashed == nil && s.isSentUnchanged(ctx) {
		return nil
	}

	hadTrashed := s.index.Trashed != nil
	err := s.withPass(ctx, 0, func(p *sweepPass) error { return p.sweepNewSent(ctx) })
	if hadTrashed || s.index.Trashed != nil { // the rest of the index can wait for the next pass
		s.saveIndex()
	}
	return err
}

// isSentUnchanged asks over the reader's connection, which saves a login. In doubt it returns false.
func (s *sweeper) isSentUnchanged(ctx context.Context) bool {
	cursor := s.sent
	unchanged := false
	err := s.reader.withConn(ctx, "check the Sent folder", func(c *imapConn) error {
		path, err := s.findSent(c)
		unchanged = err == nil && path == ""
		if path != "" {
			var status *imap.StatusData
			status, err = c.client.Status(path, &imap.StatusOptions{UIDNext: true, UIDValidity: true}).Wait()
			unchanged = err == nil && cursor == sentCursor{validity: status.UIDValidity, from: status.UIDNext}
		}

		if isServerError(err) { // no reason to end the reader's connection
			return nil
		}
		return err
	})
	return err == nil && unchanged
}

// sweepNewSent sweeps the emails in Sent from the cursor on.
func (p *sweepPass) sweepNewSent(ctx context.Context) error {
	defer func() { p.sentChecked = time.Now() }()
	if p.sentPath == "" {
		return nil
	}

	box, err := p.conn.selectExisting(p.sentPath, nil)
	if err != nil || box == nil {
		return err
	}

	p.sent.open(box)
	start := p.sent.from

	var emails []messageInfo
	if box.NumMessages > 0 {
		emails, err = p.conn.listMessages(start)
		if err != nil {
			return err
		}
	}

	p.sent.from = max(start, box.UIDNext)
	if err := p.sweepListed(ctx, emails); err != nil {
		p.sent.from = start
		return err
	}
	return p.purgeTrash(ctx) // in case an earlier attempt failed
}

// sweepListed sweeps some emails of Sent, which is selected. It leaves reporting the unreadable ones to a
// full pass, so that they do not slow the checks down.
func (p *sweepPass) sweepListed(ctx context.Context, emails []messageInfo) error {
	indexed, candidates := p.index.divide(p.conn, emails)
	v, err := p.judgeSent(ctx, indexed)
	if err != nil {
		return err
	}

	var identified []messageInfo
	for _, x := range append(candidates, v.removed...) {
		found, err := p.identifySent(ctx, x)
		switch {
		case found:
			identified = append(identified, x)
		case err != nil && !errors.Is(err, errUnreadable):
			return err
		case err != nil && p.box.inbox.cfg.Now().Sub(x.received).Abs() < scanTime:
			p.sent.revisit(x.uid)
		}
	}

	_, err = p.deleteRemoved(ctx, identified)
	return err
}
