// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"errors"
	"fmt"
	"slices"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/lib/lifetime"
)

// capGmail identifies Gmail even if its settings hide All Mail from IMAP.
const capGmail imap.Cap = "X-GM-EXT-1"

// gmailTrash returns the Trash folder if folders are labels, and otherwise "". On Gmail, an expunged
// message only loses its label and stays in All Mail.
func (c *imapConn) gmailTrash() (string, error) {
	list, err := c.client.List("", "*", nil).Collect()
	if err != nil {
		return "", fmt.Errorf("list IMAP folders: %w", err)
	}

	find := func(attr imap.MailboxAttr) int {
		return slices.IndexFunc(list, func(f *imap.ListData) bool { return slices.Contains(f.Attrs, attr) })
	}
	gmail := c.client.Caps().Has(capGmail)
	labels := gmail || find(imap.MailboxAttrAll) >= 0

	switch trash := find(imap.MailboxAttrTrash); {
	case labels && trash >= 0 && c.hasMove:
		return list[trash].Mailbox, nil
	case gmail:
		return "", lifetime.Permanent(errors.New("the Trash label is hidden; select Show in IMAP for it in Gmail's settings"))
	}
	return "", nil
}

// discard deletes messages from the selected folder. trash is the result of gmailTrash.
func (c *imapConn) discard(set imap.UIDSet, trash string) error {
	if trash == "" {
		return c.remove(set)
	}

	_, err := c.client.Move(set, trash).Wait()
	return err
}
