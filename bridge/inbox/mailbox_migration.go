// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"slices"
	"time"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// A migration can re-encode filed emails, which changes their deduplication keys. They must not pass
// for lost, because importing them would undo erasures and retention.

// detectMigration returns the state, after recording any change of Done's UIDVALIDITY. It may leave any
// folder selected. The server's name and the login prove nothing: a migration may keep both, and a
// reverted desk may be given new ones.
func (b *Mailbox) detectMigration(ctx context.Context, c *imapConn) (desk.MailboxState, error) {
	var validities []uint32
	for _, path := range c.ownPaths(folderDone) {
		box, err := c.selectReadOnly(path)
		if err != nil {
			return desk.MailboxState{}, err
		}
		if box != nil {
			validities = append(validities, box.UIDValidity)
		}
	}
	if len(validities) == 0 {
		validities = []uint32{0}
	}

	state, err := b.readState(ctx)
	if err != nil || slices.Contains(validities, state.Done.UIDValidity) {
		return state, err
	}

	// The reports are copied because they change later: they shrink while a migration is still
	// copying, and a newly lost email extends their period over handled ones.
	if state.Done.UIDValidity != 0 {
		state.Done.Migrated = state.Done.Checked
		state.Done.Restored = state.Restored
		state.Done.Lost = state.Lost
	}
	state.Done.UIDValidity = validities[0]
	return state, b.writeState(ctx, state)
}

// handled reports whether a filed email must be neither reported nor imported, whatever it contains.
func (x messageInfo) handled(state desk.MailboxState) bool {
	return x.dismissed(state) || state.Done.Handled(desk.TimeOf(x.received))
}

// newestArrival returns the newest arrival time in all that no email can get after now.
func newestArrival(all []messageInfo, now time.Time) (newest desk.Time) {
	for _, x := range all {
		if x.received.Before(now.Truncate(time.Second)) { // the precision of INTERNALDATE
			newest = max(newest, desk.TimeOf(x.received))
		}
	}
	return newest
}

// recognises reports whether the desk has received a filed email, even if its body has changed since.
func (b *Mailbox) recognises(ctx context.Context, s *spool) (bool, error) {
	m := s.parse(ctx)
	if b.inbox.isTest(m) {
		return true, nil
	}

	known, department, err := b.hasReceived(ctx, m, s)
	if err != nil || known || m.MessageID == "" {
		return known, err
	}

	return desk.Get(ctx, b.inbox.store, desk.NodeActor(b.inbox.cfg.Node), func(r desk.Reader) bool {
		return hasEntryFor(r, department, m) || r.IsErasedMail(m.MessageID)
	})
}

// hasEntryFor reports whether a ticket has an email with the Message-ID and Date of m. An entry has no
// date if the header was missing or implausible, or if it is from before feature level 11.
func hasEntryFor(r desk.Reader, group string, m *mail.Message) bool {
	ticket := r.TicketOfMail(m.MessageID, group)
	if ticket == 0 {
		return false
	}

	entries, _ := r.Entries(ticket, 0, 0) // a storage error fails the View
	return slices.ContainsFunc(entries, func(e *desk.TicketEntry) bool {
		return e.MessageID == m.MessageID && (e.Date == 0 || e.Date == desk.TimeOf(m.Date))
	})
}
