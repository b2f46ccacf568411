// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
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

	b.filed.Lock()
	defer b.filed.Unlock()

	state, err = b.detectMigration(ctx, c)
	if err != nil {
		return err
	}

	var missing desk.SkippedMail
	search := missingSearch{
		required: func(x messageInfo) bool { // reported before
			return state.Restored.Covers(desk.TimeOf(x.received)) || state.Lost.Covers(desk.TimeOf(x.received))
		},
		isKnown: func(x messageInfo) (bool, error) { return b.isInBackup(ctx, c, x) },
	}
	err = c.eachOwnFolder(ownFolders, func(all []messageInfo) error {
		found, err := search.run(slices.DeleteFunc(all, func(x messageInfo) bool { return x.handled(state) }))
		for _, x := range found {
			missing.Add(desk.TimeOf(x.received))
		}
		return err
	})
	if err != nil {
		return err
	}

	return b.updateState(ctx, func(s *desk.MailboxState) {
		s.Epoch = now.Epoch
		s.Restored = missing
		s.Lost = desk.SkippedMail{}
		s.Importing = false
	})
}

// isInBackup reports whether the restored desk has received an email of the selected folder. One that
// the server cannot deliver is unknown, not an error.
func (b *Mailbox) isInBackup(ctx context.Context, c *imapConn, x messageInfo) (bool, error) {
	in, err := b.fetch(c, x.uid)
	if errors.Is(err, errUnreadable) {
		return false, nil
	}
	if err != nil || in == nil {
		return false, err
	}
	defer in.spool.close()

	return b.recognises(ctx, in.spool)
}

// missingSearch looks for filed emails that are missing from the records.
type missingSearch struct {
	required func(messageInfo) bool // selects the emails to inspect even beyond knownRun
	isKnown  func(messageInfo) (bool, error)
}

// run returns the unknown emails in all. It searches backwards in both filing order and arrival
// order, which differ after an import or a resync.
func (s missingSearch) run(all []messageInfo) (missing []messageInfo, err error) {
	byArrival := slices.Clone(all)
	slices.SortStableFunc(byArrival, func(x, y messageInfo) int { return x.received.Compare(y.received) })

	known := map[imap.UID]bool{}
	for _, order := range [][]messageInfo{all, byArrival} {
		run := 0
		for _, x := range slices.Backward(order) {
			if run >= knownRun && !s.required(x) {
				continue
			}

			if _, seen := known[x.uid]; !seen {
				known[x.uid], err = s.isKnown(x)
				if err != nil {
					return nil, err
				}
				if !known[x.uid] {
					missing = append(missing, x)
				}
			}

			run++
			if !known[x.uid] {
				run = 0
			}
		}
	}
	return missing, nil
}

// ownFolders are the folders in which the desk files mail.
var ownFolders = []string{folderDone, folderTooLarge, folderFailed}

// ownPaths returns the full names that some of our folders may have.
func (c *imapConn) ownPaths(folders ...string) (paths []string) {
	for _, prefix := range []string{"", "INBOX" + c.delim} {
		for _, folder := range folders {
			paths = append(paths, prefix+parentFolder+c.delim+folder)
		}
	}
	return paths
}

// eachOwnFolder selects each of the given folders that is not empty, read-only, and calls visit with
// its emails.
func (c *imapConn) eachOwnFolder(folders []string, visit func([]messageInfo) error) error {
	for _, path := range c.ownPaths(folders...) {
		hasMail, err := c.examine(path)
		if err != nil {
			return err
		}
		if !hasMail {
			continue
		}

		all, err := c.listMessages(1)
		if err != nil {
			return err
		}
		if err := visit(all); err != nil {
			return err
		}
	}
	return nil
}

// examine selects a folder read-only, and reports whether it exists and has emails.
func (c *imapConn) examine(folder string) (bool, error) {
	box, err := c.selectReadOnly(folder)
	return box != nil && box.NumMessages > 0, err
}

// selectReadOnly selects a folder read-only. It returns nil if the folder does not exist.
func (c *imapConn) selectReadOnly(folder string) (*imap.SelectData, error) {
	return c.selectExisting(folder, &imap.SelectOptions{ReadOnly: true})
}

// selectExisting selects a folder. It returns nil if the folder does not exist.
func (c *imapConn) selectExisting(folder string, options *imap.SelectOptions) (box *imap.SelectData, err error) {
	err = c.do("open the folder "+folder, func() error {
		exists, err := c.folderExists(folder)
		if err == nil && exists {
			box, err = c.client.Select(folder, options).Wait()
		}
		return err
	})
	if err != nil || box == nil {
		return nil, err
	}

	c.folder = folder
	c.validity = box.UIDValidity
	return box, nil
}
