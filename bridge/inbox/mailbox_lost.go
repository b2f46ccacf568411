// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// A clone of the desk, or a desk that is later reverted to a snapshot, files emails in Done that the
// records lack. Neither starts a new epoch, so the reader has to keep looking for them.

const (
	lostCheckInterval = time.Hour
	lostCheckRetry    = 5 * time.Minute
)

// filedKeyword marks the emails that a desk moved to Done, as opposed to those that people put there.
const filedKeyword imap.Flag = "$RefdeskFiled"

// lostCheck is the progress of checkLost. It is not stored, so each new reader starts again.
type lostCheck struct {
	due     time.Time
	folders map[string]checkedFolder // by full name
}

// checkedFolder is the result of all passes over a folder so far.
type checkedFolder struct {
	validity uint32
	last     imap.UID  // the highest UID that was listed
	newest   desk.Time // see newestArrival
	missing  []messageInfo
}

func (b *Mailbox) lostJob() lifetime.Job {
	return lifetime.Job{
		Name: "check for lost email for " + cmp.Or(b.cfg.AccountAddress, b.cfg.User),
		Impact: "Emails still become tickets, but the desk would not notice any that a clone or a reverted snapshot took. " +
			"Check the permissions of the folder Refdesk/Done.",
	}
}

// checkLost reports the emails in Done that are missing from the records, if a check is due. A failed
// check is postponed, so that it cannot hold up new mail.
func (b *Mailbox) checkLost(ctx context.Context, c *imapConn, cur *cursor) error {
	now := b.inbox.cfg.Now()
	if now.Before(b.lost.due) {
		return nil
	}

	state, err := b.readState(ctx)
	if err != nil || state.Importing {
		return err
	}

	b.filed.Lock()
	defer b.filed.Unlock()

	state, err = b.detectMigration(ctx, c)
	if err == nil {
		err = b.findLost(ctx, c, state)
	}
	if err == nil {
		err = b.reportLost(ctx)
	}
	b.lostJob().Report(ctx, b.inbox.cfg.Log, err)

	b.lost.due = now.Add(lostCheckInterval)
	if err != nil {
		b.lost.due = now.Add(lostCheckRetry)
	}
	if diagnose(err).reason != "" {
		return err // it concerns the account, as throttling does
	}
	return b.returnToFolder(c, cur)
}

// findLost brings b.lost.folders up to date. It may leave any folder selected.
func (b *Mailbox) findLost(ctx context.Context, c *imapConn, state desk.MailboxState) error {
	folders := map[string]checkedFolder{}
	for _, path := range c.ownPaths(folderDone) {
		hasMail, err := c.examine(path)
		if err == nil && hasMail {
			folders[path], err = b.continueCheck(ctx, c, b.lost.folders[path], state)
		}
		if err != nil {
			return err
		}
	}

	b.lost.folders = folders
	return nil
}

// continueCheck inspects the emails that were filed in the selected folder since the last pass. The
// first pass searches backwards, as after a restore.
func (b *Mailbox) continueCheck(ctx context.Context, c *imapConn, f checkedFolder, state desk.MailboxState) (checkedFolder, error) {
	first := f.validity != c.validity
	if first {
		f = checkedFolder{validity: c.validity}
	}

	now := b.inbox.cfg.Now()
	all, err := c.listMessages(f.last + 1)
	if err != nil || len(all) == 0 {
		return f, err
	}
	f.last = all[len(all)-1].uid
	f.newest = max(f.newest, newestArrival(all, now))

	recent := now.Add(-2 * lostCheckInterval) // the previous reader may not have checked these
	search := missingSearch{
		required: func(x messageInfo) bool {
			return !first || x.received.After(recent) || state.Lost.Covers(desk.TimeOf(x.received))
		},
		isKnown: func(x messageInfo) (bool, error) { return b.isRecorded(ctx, c, x, state) },
	}

	found, err := search.run(slices.DeleteFunc(all, func(x messageInfo) bool { return !c.mayBeLost(x, state) }))
	f.missing = slices.Concat(f.missing, found)
	return f, err
}

// mayBeLost reports whether an email in Done is the concern of checkLost.
func (c *imapConn) mayBeLost(x messageInfo, state desk.MailboxState) bool {
	arrived := desk.TimeOf(x.received)
	switch {
	case x.received.Before(state.Since.Std().Truncate(time.Second)), x.handled(state), state.Restored.Covers(arrived):
		return false
	case c.hasKeywords:
		return x.filed
	}

	// Exchange stores no keywords. A desk leaves an email unread, whereas a person reads it before
	// filing it. An admin may read it once it has been reported.
	return !x.seen || state.Lost.Covers(arrived)
}

// isRecorded reports whether the desk has ever received an email of the selected folder. Unlike
// isInBackup, it returns true for one that is gone or cannot be compared, unless it was reported before.
func (b *Mailbox) isRecorded(ctx context.Context, c *imapConn, x messageInfo, state desk.MailboxState) (bool, error) {
	in, err := b.fetch(c, x.uid)
	if errors.Is(err, errUnreadable) {
		return !state.Lost.Covers(desk.TimeOf(x.received)), nil
	}
	if err != nil || in == nil {
		return true, err
	}
	defer in.spool.close()

	if in.Cut { // the size limit was lowered since
		return true, nil
	}
	return b.recognises(ctx, in.spool)
}

// reportLost stores the results if they differ from the state. An admin may have decided during the
// search: a pending import covers only the emails that they saw, and dismissed ones stay dismissed.
func (b *Mailbox) reportLost(ctx context.Context) error {
	before, err := b.readState(ctx)
	if err != nil || before.Importing {
		return err
	}

	state := before
	state.Lost = desk.SkippedMail{}
	for _, f := range b.lost.folders {
		state.Done.Checked = max(state.Done.Checked, f.newest)
		for _, x := range f.missing {
			if !x.dismissed(state) {
				state.Lost.Add(desk.TimeOf(x.received))
			}
		}
	}

	if state == before {
		return nil
	}
	if state.Lost != before.Lost {
		state.Revision = b.nextRevision(state)
	}
	return b.writeState(ctx, state)
}
