// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
)

// firstEpoch is the epoch of a desk that was never restored or recovered.
const firstEpoch = 1

// folderID identifies the folder that is read, regardless of the server.
func (b *Mailbox) folderID() string {
	sum := sha256.Sum256([]byte(strings.ToLower(b.cfg.User + "\n" + b.cfg.Folder)))
	return fmt.Sprintf("%x", sum[:12])
}

func (b *Mailbox) readState(ctx context.Context) (desk.MailboxState, error) {
	return desk.Get(ctx, b.inbox.store, desk.NodeActor(b.inbox.cfg.Node), func(r desk.Reader) desk.MailboxState {
		return r.MailboxState(b.cfg.AccountID, b.cfg.AccountAddress)
	})
}

// updateState applies change to the stored state and commits the result.
func (b *Mailbox) updateState(ctx context.Context, change func(*desk.MailboxState)) error {
	state, err := b.readState(ctx)
	if err != nil {
		return err
	}

	change(&state)
	state.Revision = b.nextRevision(state)
	return b.writeState(ctx, state)
}

func (b *Mailbox) nextRevision(state desk.MailboxState) desk.Time {
	return max(state.Revision+1, desk.TimeOf(b.inbox.cfg.Now()))
}

// writeState commits state. Unless its revision is new, an admin's decision still applies to it.
func (b *Mailbox) writeState(ctx context.Context, state desk.MailboxState) error {
	for _, c := range desk.SaveMailboxState(b.cfg.AccountID, b.cfg.AccountAddress, state) {
		if _, err := b.inbox.propose(ctx, c); err != nil {
			return fmt.Errorf("save the mailbox state: %w", err)
		}
	}
	return nil
}

// Register records when the desk became responsible for the mailbox, unless that is known. It does
// not connect. Run calls it before each login; call it directly if the mailbox may not be read yet.
func (b *Mailbox) Register(ctx context.Context) error {
	state, err := b.readState(ctx)
	b.justAdded = false
	if err != nil || state.Since != 0 {
		return err
	}

	cursor, err := b.readCursor(ctx)
	if err != nil {
		return err
	}

	state.Epoch = firstEpoch
	if cursor != nil { // stored by a release that kept no state
		state.Since = desk.TimeOf(cursor.Since)
		state.Cursor = b.cursorSetting()
		state.Folder = b.folderID()
	} else {
		state.Since, err = desk.Get(ctx, b.inbox.store, desk.NodeActor(b.inbox.cfg.Node), b.addedAt)
		if err != nil {
			return err
		}
		b.justAdded = true
	}
	return b.updateState(ctx, func(s *desk.MailboxState) { *s = state })
}

// addedAt returns when an account with neither state nor cursor was added. Accounts have no
// creation time, but their secret is stored along with them.
func (b *Mailbox) addedAt(r desk.Reader) desk.Time {
	added := desk.TimeOf(b.inbox.cfg.Now())
	secret, err := r.MailSecret(b.cfg.AccountID)
	if err != nil {
		return added
	}

	// If the configured server was changed during an upgrade, the old cursor's name is unknown.
	// Continue from when mail last came in.
	reconfigured := b.cfg.AccountID == desk.ConfiguredMail && secret.Version > 1
	if last := r.MailActivity().In; reconfigured && last != 0 {
		added = last
	}
	return min(added, secret.At)
}
