// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mail"
)

// TestHeader marks self-test messages, which create no ticket. Its value is Config.Instance.
const TestHeader = "X-Refdesk-Test"

// selfTestGrace is how long the reader leaves a probe to the self-test before filing it. If both moved
// or deleted it at once, a copy could remain, or either could report a failure to move mail.
const selfTestGrace = 5 * time.Minute

func (ib *Inbox) isTest(m *mail.Message) bool {
	return ib.cfg.Instance != "" && m.Header.Raw(TestHeader) == ib.cfg.Instance
}

// TestSession is an IMAP connection for an account's self-test. It performs the same operations as
// Mailbox, but only on test messages.
type TestSession struct {
	mailbox *Mailbox
	conn    *imapConn
}

// Open logs in and checks that the folder can be searched. Cancelling ctx closes the connection.
func Open(ctx context.Context, cfg IMAPConfig) (*TestSession, error) {
	b := NewMailbox(cfg, nil)
	c, err := b.dial(ctx)
	if err != nil {
		return nil, withDiagnosis(err)
	}

	box, err := b.selectFolder(c, true)
	if err == nil {
		_, err = c.uids(max(box.UIDNext, 1))
	}
	if err != nil {
		c.close()
		return nil, withDiagnosis(err)
	}

	return &TestSession{b, c}, nil
}

// withDiagnosis prefixes err with its explanation, if there is one.
func withDiagnosis(err error) error {
	if t := diagnose(err); t.reason != "" {
		return fmt.Errorf("%s (%w)", t.reason, err)
	}
	return err
}

// Close ends the connection.
func (s *TestSession) Close() { s.conn.close() }

// LookupResult is the result of FindMessages for one message.
type LookupResult struct {
	Header []byte // nil = it has not arrived
	Sent   bool   // the Sent folder has a copy
}

// FindMessages searches the inbox, Done and Sent folders for the given Message-IDs.
func (s *TestSession) FindMessages(ids []string) (map[string]LookupResult, error) {
	all := map[string]LookupResult{}
	err := s.forEachFolder(ids, func(_ string, sent bool, found map[string]imap.UID) error {
		for id, uid := range found {
			f := all[id]
			if sent {
				f.Sent = true
			} else {
				header, err := s.conn.header(uid)
				if errors.Is(classifyFetchError(err), errUnreadable) {
					continue // just moved; it will be found in the next folder or call
				}
				if err != nil {
					return err
				}
				f.Header = header
			}

			all[id] = f
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("inspect mailbox: %w", err)
	}

	return all, nil
}

// JunkFolder returns the name and message count of the Junk folder.
func (s *TestSession) JunkFolder() (folder string, mails uint32, err error) {
	err = s.conn.withTimeout(func() error {
		folder = s.conn.specialFolder(imap.MailboxAttrJunk, "Junk")
		if folder == "" {
			return nil
		}

		box, err := s.conn.client.Select(folder, &imap.SelectOptions{ReadOnly: true}).Wait()
		if err == nil {
			mails = box.NumMessages
		}
		return err
	})
	return folder, mails, err
}

// MoveToDone moves a message to the Done folder, as Mailbox does after ingesting it.
func (s *TestSession) MoveToDone(id string) error {
	return s.conn.do("file a mail", func() error {
		found, err := s.conn.find(s.mailbox.cfg.Folder, []string{id})
		if err != nil || found[id] == 0 {
			return err // already moved, unless err is set
		}
		if err := s.mailbox.reselect(s.conn); err != nil {
			return err
		}
		return s.conn.move(imap.UIDSetNum(found[id]), folderDone)
	})
}

// Remove deletes messages on a best-effort basis. On Gmail it moves them to Trash.
func (s *TestSession) Remove(ids []string) error {
	trash := ""
	err := s.conn.withTimeout(func() (err error) {
		trash, err = s.conn.gmailTrash()
		return err
	})
	if err == nil {
		err = s.forEachFolder(ids, func(folder string, _ bool, found map[string]imap.UID) error {
			set := imap.UIDSetNum(slices.Collect(maps.Values(found))...)
			if _, err := s.conn.client.Select(folder, nil).Wait(); err != nil {
				return err
			}
			return s.conn.discard(set, trash)
		})
	}

	if err != nil {
		return fmt.Errorf("remove the mails of a test: %w", err)
	}
	return nil
}

// forEachFolder calls f for each folder that contains any of the messages, with that folder
// selected.
func (s *TestSession) forEachFolder(ids []string, f func(folder string, sent bool, found map[string]imap.UID) error) error {
	var sent string
	err := s.conn.withTimeout(func() error {
		sent = s.conn.sentFolder()
		return nil
	})

	nestedDone := "INBOX" + s.conn.delim + parentFolder + s.conn.delim + folderDone
	for _, folder := range slices.Compact([]string{s.mailbox.cfg.Folder, s.conn.ownFolder(folderDone), nestedDone, sent}) {
		if err != nil {
			break
		}
		err = s.conn.withTimeout(func() error {
			found, err := s.conn.find(folder, ids)
			if err != nil || len(found) == 0 {
				return err
			}
			return f(folder, folder == sent, found)
		})
	}

	return err
}

// header fetches the header of a message in the selected folder.
func (c *imapConn) header(uid imap.UID) ([]byte, error) {
	section := &imap.FetchItemBodySection{
		Specifier: imap.PartSpecifierHeader,
		Peek:      true,
		Partial:   &imap.SectionPartial{Size: partialFetchSize},
	}

	options := &imap.FetchOptions{UID: true, BodySection: []*imap.FetchItemBodySection{section}}
	got, err := c.client.Fetch(imap.UIDSetNum(uid), options).Collect()
	if err != nil {
		return nil, err
	}

	for _, m := range got {
		if text := m.FindBodySection(section); text != nil {
			return text, nil
		}
	}
	return nil, errUnreadable
}
