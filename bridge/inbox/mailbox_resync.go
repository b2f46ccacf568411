// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

const (
	// A resync ingests at most maxUnknown emails, none older than maxUnknownAge. Anything else may
	// be the history of a restored or different mailbox, so an admin decides.
	maxUnknown    = 50
	maxUnknownAge = 14 * 24 * time.Hour

	// maxClockSkew is how far the mail server's clock may be behind the desk's.
	maxClockSkew = 24 * time.Hour
)

// resync builds a cursor for the selected folder when no stored one applies: at the first login, on
// another server, or after a new UIDVALIDITY. Each unknown email that arrived after the account was
// added is either left for receiveAll or reported as skipped.
func (b *Mailbox) resync(ctx context.Context, c *imapConn, box *imap.SelectData, state desk.MailboxState) (*cursor, error) {
	clear(b.retries)
	m := &cursor{
		Validity:   box.UIDValidity,
		From:       1,
		Since:      state.Since.Std().Truncate(time.Second), // the precision of INTERNALDATE
		Renumbered: state.Cursor != "",
	}

	var all []messageInfo
	if box.NumMessages > 0 {
		var err error
		all, err = c.listMessages(1)
		if err != nil {
			return nil, err
		}
	}
	// Mail that has arrived since SELECT is new in any case.
	all = slices.DeleteFunc(all, func(x messageInfo) bool { return box.UIDNext != 0 && x.uid >= box.UIDNext })

	unknown, err := b.findUnknown(ctx, c, m, all, state)
	if err != nil {
		return nil, err
	}
	wanted, skipped := b.triage(unknown, state)

	previous, err := b.previousCursor(ctx, box, state)
	if err != nil {
		return nil, err
	}
	if previous != nil {
		m.Renumbered = previous.Renumbered
		for _, x := range oldMail(all, unknown, m.Since) {
			movedIn := x.uid >= previous.From && !previous.Handled.Contains(x.uid)
			if movedIn {
				skipped.Add(desk.TimeOf(x.received))
			}
		}
	}

	if len(all) > 0 {
		m.skipAllBut(wanted, all[len(all)-1].uid)
	}

	// The report is committed first, so a crash cannot leave the cursor past unreported mail.
	err = b.updateState(ctx, func(s *desk.MailboxState) {
		s.Cursor = b.cursorSetting()
		s.Folder = b.folderID()
		s.Importing = s.Importing && s.Unknown == skipped
		s.Unknown = skipped
	})
	if err != nil {
		return nil, err
	}

	b.inbox.cfg.Log.Info("mailbox synchronised", "account", b.cfg.AccountID,
		"uidvalidity", m.Validity, "new", len(wanted), "skipped", skipped.Count)
	return m, b.writeCursor(ctx, m)
}

// findUnknown returns the emails that arrived after the account was added and were neither ingested
// nor dismissed. It files those that were ingested.
func (b *Mailbox) findUnknown(ctx context.Context, c *imapConn, m *cursor, all []messageInfo, state desk.MailboxState) ([]messageInfo, error) {
	earliest := m.Since
	if !b.justAdded {
		earliest = earliest.Add(-maxClockSkew)
	}

	var unknown []messageInfo
	for _, x := range all {
		tooOld := !x.received.IsZero() && x.received.Before(earliest)
		if x.marked || tooOld || x.dismissed(state) {
			continue
		}

		known, date, err := b.inspect(ctx, c, x.uid)
		if err != nil {
			return nil, err
		}
		if known {
			if err := b.archive(ctx, c, m, x.uid, folderDone); err != nil {
				return nil, err
			}
		} else if !predates(x.received, date, m.Since) {
			unknown = append(unknown, x)
		}
	}
	return unknown, nil
}

// triage divides unknown emails into those to ingest and those to report.
func (b *Mailbox) triage(unknown []messageInfo, state desk.MailboxState) (wanted []imap.UID, skipped desk.SkippedMail) {
	earliest := b.inbox.cfg.Now().Add(-maxUnknownAge)
	if b.justAdded && state.Since.Std().After(earliest) {
		earliest = state.Since.Std() // mail from the same second may predate the account
	}

	var recent []messageInfo
	for _, x := range unknown {
		if x.received.Before(earliest) || state.Unknown.Covers(desk.TimeOf(x.received)) {
			skipped.Add(desk.TimeOf(x.received))
		} else {
			recent = append(recent, x)
		}
	}

	// What is already in another user's mailbox or another folder may not be meant for the desk.
	otherFolder := state.Folder != "" && state.Folder != b.folderID()
	for _, x := range recent {
		if otherFolder || len(recent) > maxUnknown {
			skipped.Add(desk.TimeOf(x.received))
		} else {
			wanted = append(wanted, x.uid)
		}
	}
	return wanted, skipped
}

// predates reports whether both an email's arrival time and its Date header, if any, are before
// since. The header protects against a server whose clock is slow.
func predates(received, date, since time.Time) bool {
	return received.Before(since) && date.Before(since)
}

func (x messageInfo) dismissed(state desk.MailboxState) bool {
	return state.Dismissed != 0 && desk.TimeOf(x.received) <= state.Dismissed
}

// inspect fetches an email and returns whether it needs no ingesting, and its Date header. An email
// that the server cannot deliver is unknown, not an error.
func (b *Mailbox) inspect(ctx context.Context, c *imapConn, uid imap.UID) (known bool, date time.Time, err error) {
	in, err := b.fetch(c, uid)
	if errors.Is(err, errUnreadable) {
		return false, date, nil
	}
	if err != nil || in == nil {
		return false, date, err
	}
	defer in.spool.close()

	m := in.spool.parse(ctx)
	if b.inbox.isTest(m) {
		return true, m.Date, nil
	}

	known, _, err = b.hasReceived(ctx, m, in.spool)
	return known, m.Date, err
}

// hasReceived reports whether the desk has a record of this mailbox's copy of an email, and returns the
// department that would receive it now. A copy in another department's mailbox does not count.
func (b *Mailbox) hasReceived(ctx context.Context, m *mail.Message, s *spool) (known bool, current string, err error) {
	_, departments, err := b.inbox.readOwn(ctx)
	if err != nil {
		return false, "", err
	}
	current = cmp.Or(b.inbox.cfg.Department, departments.forMessage(m, b.inbox.cfg.Domain))

	// The dedupe key includes the department, and the account may have served another one before.
	known, err = desk.Get(ctx, b.inbox.store, desk.NodeActor(b.inbox.cfg.Node), func(r desk.Reader) bool {
		return slices.ContainsFunc(departments, func(group string) bool {
			record := findRecord(r, group, m, s)
			return record != nil && b.isOwnCopy(record, current)
		})
	})
	return known, current, err
}

// isOwnCopy reports whether a record is that of this mailbox's copy of an email. current is the department
// that would receive the email now.
func (b *Mailbox) isOwnCopy(record *desk.MailIn, current string) bool {
	return record.Group == current || strings.EqualFold(record.Mailbox, b.cfg.User)
}
