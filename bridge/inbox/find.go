// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// searchWindow is how many of a folder's newest messages find examines.
const searchWindow = 500

// idFields are the header fields that may hold our Message-ID. Outlook.com replaces it and keeps
// the original in a field of its own.
var idFields = []string{"Message-ID", "X-Microsoft-Original-Message-ID"}

// find selects a folder and looks up Message-IDs among its newest messages. A missing folder counts
// as empty. It fetches the headers, because SEARCH HEADER is inconsistent across servers.
func (c *imapConn) find(folder string, ids []string) (map[string]imap.UID, error) {
	if folder == "" {
		return nil, nil
	}

	box, err := c.client.Select(folder, &imap.SelectOptions{ReadOnly: true}).Wait()
	if isNo(err) || (err == nil && box.NumMessages == 0) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("open the folder %s: %w", folder, err)
	}

	fields := &imap.FetchItemBodySection{Specifier: imap.PartSpecifierHeader, HeaderFields: idFields, Peek: true}
	first := max(box.NumMessages, searchWindow) - searchWindow + 1
	options := &imap.FetchOptions{UID: true, BodySection: []*imap.FetchItemBodySection{fields}}
	got, err := c.client.Fetch(imap.SeqSet{{Start: first}}, options).Collect()
	if err != nil {
		return nil, fmt.Errorf("search folder %s: %w", folder, err)
	}

	found := map[string]imap.UID{}
	for _, m := range got {
		for _, section := range m.BodySection {
			for _, id := range ids {
				if bytes.Contains(section.Bytes, []byte(strings.Trim(id, "<>"))) {
					found[id] = m.UID
				}
			}
		}
	}

	return found, nil
}

// NewestMessages returns the subjects and dates of up to n messages, newest first. It does not modify the
// mailbox.
func NewestMessages(ctx context.Context, cfg IMAPConfig, n uint32) ([]desk.MailSummary, error) {
	b := NewMailbox(cfg, nil)
	c, err := b.dial(ctx)
	if err != nil {
		return nil, err
	}
	defer c.close()

	var all []desk.MailSummary
	err = c.withTimeout(func() error {
		box, err := c.client.Select(b.cfg.Folder, &imap.SelectOptions{ReadOnly: true}).Wait()
		if err != nil || box.NumMessages == 0 {
			return err
		}

		last := imap.SeqSet{{Start: max(box.NumMessages, n) - n + 1, Stop: box.NumMessages}}
		subject := &imap.FetchItemBodySection{
			Specifier:    imap.PartSpecifierHeader,
			HeaderFields: []string{"Subject"},
			Peek:         true,
		}

		options := &imap.FetchOptions{InternalDate: true, BodySection: []*imap.FetchItemBodySection{subject}}
		got, err := c.client.Fetch(last, options).Collect()
		for _, m := range slices.Backward(got) {
			header := mail.Parse(ctx, bytes.NewReader(m.FindBodySection(subject)))
			all = append(all, desk.MailSummary{Subject: header.Subject, Received: desk.TimeOf(m.InternalDate)})
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("inspect mailbox: %w", errors.Join(err, ctx.Err()))
	}

	return all, nil
}
