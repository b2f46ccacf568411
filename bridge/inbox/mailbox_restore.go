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
func (b *Mailbox) checkRestored(ctx context.Context, c *imapConn, state desk.MailboxState) error {
	now, err := desk.Get(ctx, b.inbox.store, desk.NodeActor(b.inbox.cfg.Node), desk.Reader.Cursor)
	if err != nil || now.Epoch == state.Epoch {
		return err
	}

	var missing desk.SkippedMail
	err = c.eachOwnFolder(func(all []messageInfo) error {
		return b.countMissing(ctx, c, all, state, &missing)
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
func (b *Mailbox) countMissing(ctx context.Context, c *imapConn, all []messageInfo, state desk.MailboxState, missing *desk.SkippedMail) error {
	byArrival := slices.Clone(all)
	slices.SortStableFunc(byArrival, func(x, y messageInfo) int { return x.received.Compare(y.received) })

	known := map[imap.UID]bool{}
	for _, order := range [][]messageInfo{all, byArrival} {
		run := 0
		for _, x := range slices.Backward(order) {
			reported := state.Restored.Covers(desk.At(x.received)) // after an earlier restore
			if x.dismissed(state) || (run >= knownRun && !reported) {
				continue
			}

			if _, seen := known[x.uid]; !seen {
				var err error
				known[x.uid], _, err = b.inspect(ctx, c, x.uid)
				if err != nil {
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
func (c *imapConn) eachOwnFolder(visit func([]messageInfo) error) error {
	for _, prefix := range []string{"", "INBOX" + c.delim} {
		for _, folder := range []string{folderDone, folderTooLarge, folderFailed} {
			all, err := c.examine(prefix + parentFolder + c.delim + folder)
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
func (c *imapConn) examine(folder string) ([]messageInfo, error) {
	var box *imap.SelectData
	err := c.do("open the folder "+folder, func() error {
		exists, err := c.folderExists(folder)
		if err == nil && exists {
			box, err = c.client.Select(folder, &imap.SelectOptions{ReadOnly: true}).Wait()
		}
		return err
	})
	if err != nil || box == nil || box.NumMessages == 0 {
		return nil, err
	}

	c.folder = folder
	c.validity = box.UIDValidity
	return c.listMessages(1)
}
