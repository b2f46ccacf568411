// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
)

// diskFullReason is the mailbox's problem while not even small messages can be stored.
const diskFullReason = "the desk's disk is nearly full, so new email waits in the mailbox; free up space"

// isDiskFull reports whether err is caused by a lack of space for the spool, the files or the log.
func isDiskFull(err error) bool {
	refusal, ok := errors.AsType[*desk.Error](err)
	return (ok && refusal.Field == desk.FieldDisk) || disk.IsFull(err)
}

// smallerMayFit reports whether smaller messages may succeed after err. If it is the followers that
// lack space, the leader sees only that replication timed out.
func smallerMayFit(err error, size int64) bool {
	notReplicated := errors.Is(err, &desk.Error{Code: desk.NoQuorum}) || errors.Is(err, context.DeadlineExceeded)
	return size > disk.SmallFile && (isDiskFull(err) || notReplicated)
}

// waitForSpace leaves a message in the folder without counting a failure against it. The delay grows,
// because each attempt downloads it again.
func (b *Mailbox) waitForSpace(uid imap.UID, err error) {
	retry := b.retries[uid]
	retry.next = b.inbox.cfg.Now().Add(retryDelays[min(retry.waits, maxRetries-1)])
	retry.waits++
	b.retries[uid] = retry

	b.inbox.cfg.Log.Warn("a large message can't be stored yet; it stays in the mailbox", "uid", uid, "err", err)
}
