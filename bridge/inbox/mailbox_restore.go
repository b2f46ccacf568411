// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"slices"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk"
)

// knownRun is the number of consecutive known emails that ends the search for mail filed after a
// backup. Without a bound, a restore would download the whole history.
const knownRun = 50

// checkRestored reports filed mail that is missing from the records, once after each restore or
// recovery. It may leave any folder selected.
func (b *Mailbox) checkRestored(ctx context.Context, l *imapConn, state desk.MailboxState) error {
	now, err := desk.Get(ctx, b.inbox.store, desk.NodeActor(b.inbox.cfg.Node), desk.Reader.Cursor)
	if err != nil || now.Epoch == state.Epoch {
		return err
	}

	var missing desk.SkippedMail
	err = l.eachOwnFolder(func(all []overviewed) error {
		return b.countMissing(ctx, l, all, state, &missing)
	})
	if err != nil {
		return err
	}

	return b.updateState(ctx, func(s *desk.MailboxState) {
		s.Epoch = now.Epoch
		s.Restored = missing
		s.Importing = false
	})
}

// countMissing adds the unknown emails of the selected folder to missing. It searches backwards in
// both filing order and arrival order, which differ after an import or a resync.
func (b *Mailbox) countMissing(ctx context.Context, l *imapConn, all []overviewed, state desk.MailboxState, missing *desk.SkippedMail) error {
	byArrival := slices.Clone(all)
	slices.SortStableFunc(byArrival, func(x, y overviewed) int { return x.received.Compare(y.received) })

	known := map[imap.UID]bool{}
	for _, order := range [][]overviewed{all, byArrival} {
		run := 0
		for _, x := range slices.Backward(order) {
			reported := state.Restored.Covers(desk.At(x.received)) // after an earlier restore
			if x.dismissed(state) || (run >= knownRun && !reported) {
				continue
			}

			if _, seen := known[x.uid]; !seen {
				var err error
				if known[x.uid], _, err = b.inspect(ctx, l, x.uid); err != nil {
					return err
				}
				if !known[x.uid] {
					missing.Add(desk.At(x.received))
				}
			}

			run++
			if !known[x.uid] {
				run = 0
			}
		}
	}
	return nil
}

// eachOwnFolder selects each non-empty folder that the desk files mail in, read-only, and calls
// visit with its emails.
func (l *imapConn) eachOwnFolder(visit func([]overviewed) error) error {
	for _, prefix := range []string{"", "INBOX" + l.delim} {
		for _, folder := range []string{done, tooLarge, failed} {
			all, err := l.examine(prefix + above + l.delim + folder)
			if err == nil && len(all) > 0 {
				err = visit(all)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// examine selects a folder read-only and lists its emails. A missing folder has none.
func (l *imapConn) examine(folder string) ([]overviewed, error) {
	var box *imap.SelectData
	err := l.do("open the folder "+folder, func() error {
		exists, err := l.has(folder)
		if err == nil && exists {
			box, err = l.c.Select(folder, &imap.SelectOptions{ReadOnly: true}).Wait()
		}
		return err
	})
	if err != nil || box == nil || box.NumMessages == 0 {
		return nil, err
	}

	l.folder = folder
	l.validity = box.UIDValidity
	return l.overview(1)
}
