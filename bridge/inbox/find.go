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

// newest is how many of a folder's mails are looked through for one that the desk has sent.
const newest = 500

// idFields are where the Message-ID that the desk gave a mail may stand. The servers of outlook.com give it another one, and keep ours.
var idFields = []string{"Message-ID", "X-Microsoft-Original-Message-ID"}

// find opens a folder and looks for mails by their Message-IDs among its newest. A folder that isn't there has none. It reads the fields
// itself, because servers differ in what a search of headers finds.
func (l *imapConn) find(folder string, ids []string) (map[string]imap.UID, error) {
	if folder == "" {
		return nil, nil
	}
	box, err := l.c.Select(folder, &imap.SelectOptions{ReadOnly: true}).Wait()
	if isNo(err) || err == nil && box.NumMessages == 0 {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("open the folder %s: %w", folder, err)
	}
	fields := &imap.FetchItemBodySection{Specifier: imap.PartSpecifierHeader, HeaderFields: idFields, Peek: true}
	first := max(box.NumMessages, newest) - newest + 1
	got, err := l.c.Fetch(imap.SeqSet{{Start: first}}, &imap.FetchOptions{UID: true, BodySection: []*imap.FetchItemBodySection{fields}}).Collect()
	if err != nil {
		return nil, fmt.Errorf("look through the folder %s: %w", folder, err)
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

// Newest returns the headlines of the newest e-mails in a mailbox's folder, at most n, the newest one first. It leaves the mailbox as it is.
func Newest(ctx context.Context, cfg IMAPConfig, n uint32) ([]desk.Headline, error) {
	b := NewMailbox(cfg, nil)
	l, err := b.dial(ctx)
	if err != nil {
		return nil, err
	}
	defer l.close()
	var all []desk.Headline
	err = l.guard(func() error {
		box, err := l.c.Select(b.cfg.Folder, &imap.SelectOptions{ReadOnly: true}).Wait()
		if err != nil || box.NumMessages == 0 {
			return err
		}
		last := imap.SeqSet{{Start: max(box.NumMessages, n) - n + 1, Stop: box.NumMessages}}
		subject := &imap.FetchItemBodySection{Specifier: imap.PartSpecifierHeader, HeaderFields: []string{"Subject"}, Peek: true}
		got, err := l.c.Fetch(last, &imap.FetchOptions{InternalDate: true, BodySection: []*imap.FetchItemBodySection{subject}}).Collect()
		for _, m := range slices.Backward(got) {
			header := mail.Parse(ctx, bytes.NewReader(m.FindBodySection(subject)))
			all = append(all, desk.Headline{Subject: header.Subject, Received: desk.At(m.InternalDate)})
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("look into the mailbox: %w", errors.Join(err, ctx.Err()))
	}
	return all, nil
}
