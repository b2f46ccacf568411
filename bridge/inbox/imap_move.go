// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/lib/lifetime"
)

// Folders for processed messages.
const (
	folderDone     = "Done"
	folderFailed   = "Failed"
	folderTooLarge = "Too large"
	parentFolder   = "Refdesk"
)

func (b *Mailbox) moveJob() lifetime.Job {
	return lifetime.Job{
		Name: "mail filing for " + cmp.Or(b.cfg.AccountAddress, b.cfg.User),
		Impact: "Emails still become tickets, but stay in the inbox. Check the folder's permissions and the mailbox's quota. " +
			"This clears when the next email is moved.",
	}
}

// archive moves a processed message to one of our folders, or records it in the cursor if it cannot
// be moved. It must never lose a message: without MOVE the copy is verified before deleting, and
// without UIDPLUS nothing is deleted. (go-imap's Client.Move fallback deletes even if COPY failed.)
func (b *Mailbox) archive(ctx context.Context, c *imapConn, cur *cursor, uid imap.UID, folder string) error {
	set := imap.UIDSetNum(uid)
	if folder == folderDone && c.hasKeywords {
		err := c.do("mark message as filed", func() error { return c.flag(set, filedKeyword) })
		if err != nil && !isServerError(err) {
			return err
		}
	}

	err := c.withTimeout(func() error { return c.move(set, folder) })
	switch {
	case err == nil:
		b.moveJob().Report(ctx, b.inbox.cfg.Log, nil)
		return c.do("subscribe to folder", func() error { return c.subscribe(c.prefix+parentFolder, c.ownFolder(folder)) })
	case (!errors.Is(err, errNoMove) && !isServerError(err)) || diagnose(err).reason != "":
		return fmt.Errorf("move message: %w", err) // a connection or account error
	case isServerError(err): // not retried, because each half-finished move could leave another copy
		b.moveJob().Report(ctx, b.inbox.cfg.Log, fmt.Errorf("move an email to %s: %w", c.ownFolder(folder), err))
	}

	cur.Handled.AddNum(uid)
	// Show other users of the mailbox that the message was processed.
	if err := c.do("mark message as read", func() error { return c.flag(set, imap.FlagSeen) }); !isServerError(err) {
		return err
	}
	return nil
}

func (c *imapConn) flag(set imap.UIDSet, f imap.Flag) error {
	return c.client.Store(set, &imap.StoreFlags{Op: imap.StoreFlagsAdd, Silent: true, Flags: []imap.Flag{f}}, nil).Close()
}

// move moves messages to one of our folders.
func (c *imapConn) move(set imap.UIDSet, folder string) error {
	switch {
	case c.hasMove:
		return c.withFolder(folder, func(name string) error {
			_, err := c.client.Move(set, name).Wait()
			return err
		})
	case c.hasUIDPlus:
		return c.withFolder(folder, func(name string) error { return c.copyAndDelete(set, name) })
	}
	return errNoMove
}

var errNoMove = errors.New("the IMAP server can't move or expunge individual messages")

// copyAndDelete emulates MOVE. It deletes the originals only if COPYUID confirms the copy.
func (c *imapConn) copyAndDelete(set imap.UIDSet, name string) error {
	copied, err := c.client.Copy(set, name).Wait()
	if err != nil {
		return err
	}
	if len(copied.SourceUIDs) == 0 || copied.SourceUIDs.String() != set.String() {
		return errNoMove // the copy is unconfirmed
	}
	return c.remove(set)
}

// remove deletes messages with UID EXPUNGE, which requires UIDPLUS.
func (c *imapConn) remove(set imap.UIDSet) error {
	if !c.hasUIDPlus {
		return errNoMove
	}
	if err := c.flag(set, imap.FlagDeleted); err != nil {
		return err
	}
	return c.client.UIDExpunge(set).Close()
}

// withFolder calls f with the full name of one of our folders. If the folder is missing, it creates
// it and retries.
func (c *imapConn) withFolder(folder string, f func(name string) error) error {
	err := f(c.ownFolder(folder))
	if !isNo(err) {
		return err
	}
	if present, e := c.folderExists(c.ownFolder(folder)); present || e != nil {
		return errors.Join(err, e)
	}

	if createErr := c.create(c.ownFolder(folder)); createErr != nil {
		if !isNo(createErr) || c.prefix != "" {
			return errors.Join(err, createErr)
		}
		c.prefix = "INBOX" + c.delim // some servers keep all folders below INBOX
		if c.create(c.ownFolder(folder)) != nil {
			c.prefix = ""
			return errors.Join(err, createErr)
		}
	}

	return f(c.ownFolder(folder))
}

// ownFolder returns the full name of one of our folders.
func (c *imapConn) ownFolder(folder string) string { return c.prefix + parentFolder + c.delim + folder }

// folderExists reports whether LIST finds the folder.
func (c *imapConn) folderExists(name string) (bool, error) {
	list, err := c.client.List("", name, nil).Collect()
	return len(list) > 0, err
}

// create creates a folder unless it already exists.
func (c *imapConn) create(name string) error {
	if err := c.client.Create(name, nil).Wait(); !hasCode(err, imap.ResponseCodeAlreadyExists) {
		return err
	}
	return nil
}

// subscribe subscribes to folders once per connection, because many clients show no others. A
// refusal by the server is not an error.
func (c *imapConn) subscribe(names ...string) error {
	for _, name := range names {
		if slices.Contains(c.subscribed, name) {
			continue
		}

		c.subscribed = append(c.subscribed, name)
		if err := c.client.Subscribe(name).Wait(); err != nil && !isServerError(err) {
			return err
		}
	}
	return nil
}

// subscribeExisting subscribes to those of our folders that exist. Earlier releases did not.
func (c *imapConn) subscribeExisting() error {
	list, err := c.client.List("", c.ownFolder("%"), nil).Collect()
	if err != nil && !isServerError(err) {
		return err
	}

	for _, folder := range list {
		if err := c.subscribe(c.prefix+parentFolder, folder.Mailbox); err != nil {
			return err
		}
	}
	return nil
}

// sentFolder returns the name of the Sent folder, or "" if there is none.
func (c *imapConn) sentFolder() string { return c.specialFolder(imap.MailboxAttrSent, "Sent") }

// specialFolder is like findSpecialFolder, but returns "" after an error.
func (c *imapConn) specialFolder(use imap.MailboxAttr, usual string) string {
	name, _ := c.findSpecialFolder(use, usual)
	return name
}

// findSpecialFolder finds a folder by its special-use attribute (RFC 6154), or else by its usual name. It
// returns "" if there is none.
func (c *imapConn) findSpecialFolder(use imap.MailboxAttr, usual string) (string, error) {
	list, err := c.client.List("", "*", nil).Collect()
	if err != nil {
		return "", fmt.Errorf("list IMAP folders: %w", err)
	}

	name := ""
	for _, f := range list {
		if slices.Contains(f.Attrs, use) {
			return f.Mailbox, nil
		}
		if strings.EqualFold(f.Mailbox, usual) || strings.EqualFold(f.Mailbox, "INBOX"+c.delim+usual) {
			name = f.Mailbox
		}
	}

	return name, nil
}
