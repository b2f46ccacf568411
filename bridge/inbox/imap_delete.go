// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"errors"
	"fmt"
	"slices"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/lib/lifetime"
)

// capGmail identifies Gmail. An \All folder does not: other servers have one too, and expunge for good.
const capGmail imap.Cap = "X-GM-EXT-1"

// gmailTrash returns the Trash folder on Gmail, and otherwise "". There, an expunged message only loses its
// label and stays in All Mail.
func (c *imapConn) gmailTrash() (string, error) {
	if !c.client.Caps().Has(capGmail) {
		return "", nil
	}

	list, err := c.client.List("", "*", nil).Collect()
	if err != nil {
		return "", fmt.Errorf("list IMAP folders: %w", err)
	}

	i := slices.IndexFunc(list, func(f *imap.ListData) bool { return slices.Contains(f.Attrs, imap.MailboxAttrTrash) })
	if i < 0 || !c.hasMove {
		return "", lifetime.Permanent(errors.New("the Trash label is hidden; select Show in IMAP for it in Gmail's settings"))
	}
	return list[i].Mailbox, nil
}

// discard deletes messages from the selected folder. trash is the result of gmailTrash.
func (c *imapConn) discard(set imap.UIDSet, trash string) error {
	if trash == "" {
		return c.remove(set)
	}

	_, err := c.client.Move(set, trash).Wait()
	return err
}
