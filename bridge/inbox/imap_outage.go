// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"
)

// A server that is throttling or failing looks just like one that cannot read a particular message:
// it answers NO or closes the connection, and go-imap discards the text of a BYE. So a failure counts
// against a message only if the server returns another one.

const (
	// outageRetryDelay is the delay between attempts while no message can be fetched.
	outageRetryDelay = 5 * time.Minute
	// probeTTL is how long a successful probe also vouches for further failures.
	probeTTL = 10 * time.Second
)

const outageReason = "the mail server lists new email but doesn't return any, so it may be throttling the desk; " +
	"the email stays in the mailbox, and the desk keeps trying"

// fetchOutage tracks whether the server returns any messages.
type fetchOutage struct {
	active    bool
	nextProbe time.Time
}

// blamesMessage reports whether a failure to fetch uid is specific to that message.
func (b *Mailbox) blamesMessage(ctx context.Context, uid imap.UID) bool {
	now := b.inbox.cfg.Now()
	switch {
	case now.Before(b.outage.nextProbe):
	case !b.canFetchOther(ctx, uid):
		b.outage = fetchOutage{active: true, nextProbe: now.Add(outageRetryDelay)}
	case b.outage.active: // the failure may date from the outage
		b.endOutage()
		return false
	default:
		b.outage.nextProbe = now.Add(probeTTL)
	}
	return !b.outage.active
}

// endOutage gives all waiting messages a fresh start after an outage.
func (b *Mailbox) endOutage() {
	if b.outage.active {
		b.outage = fetchOutage{}
		clear(b.retries)
		clear(b.disconnects)
	}
}

// canFetchOther fetches the newest processed message or, failing that, the newest one in the source
// folder that has not failed. It uses a connection of its own, since the reader's may not survive.
func (b *Mailbox) canFetchOther(ctx context.Context, failed imap.UID) bool {
	c, err := b.dial(ctx)
	if err != nil {
		return false
	}
	defer c.close()

	hasFailed := func(uid imap.UID) bool {
		_, retried := b.retries[uid]
		return retried || uid == failed
	}

	done := c.ownFolder(folderDone)
	for _, folder := range []string{done, "INBOX" + c.delim + done, b.cfg.Folder} {
		uids := c.uidsIn(folder)
		if folder == b.cfg.Folder {
			uids = slices.DeleteFunc(uids, hasFailed)
		}
		if len(uids) == 0 {
			continue
		}

		if in, _ := withoutPlaceholder(b.download(c, uids[len(uids)-1])); in != nil {
			in.spool.close()
			return true
		}
	}
	return false
}

// uidsIn selects a folder read-only and lists its UIDs in ascending order. It returns none on failure.
func (c *imapConn) uidsIn(folder string) (uids []imap.UID) {
	err := c.withTimeout(func() error {
		_, err := c.client.Select(folder, &imap.SelectOptions{ReadOnly: true}).Wait()
		return err
	})
	if err == nil {
		uids, _ = c.uids(1)
	}
	return uids
}

// reportReading records that a poll has succeeded, which clears every problem but an outage.
func (b *Mailbox) reportReading() {
	b.setHealth(func(h *Health) {
		if !b.outage.active {
			*h = Health{Reading: true}
			return
		}

		if h.Why == "" {
			b.inbox.cfg.Log.Warn("failed to fetch any message; will retry")
			h.Since = time.Now()
		}
		*h = Health{Reading: true, Why: outageReason, Since: h.Since}
	})
}
