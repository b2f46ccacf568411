// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// Newest returns the headlines of the newest e-mails in a mailbox's folder, at most n, the newest one first. It leaves the mailbox as it is.
func Newest(ctx context.Context, cfg IMAPConfig, n uint32) ([]desk.Headline, error) {
	b := NewMailbox(cfg, nil)
	l, err := b.dial(ctx)
	if err != nil {
		return nil, err
	}
	defer l.close()
	defer context.AfterFunc(ctx, func() { _ = l.conn.Close() })()
	var all []desk.Headline
	err = l.guard(func() error {
		box, err := l.c.Select(b.cfg.Folder, &imap.SelectOptions{ReadOnly: true}).Wait()
		if err != nil || box.NumMessages == 0 {
			return err
		}
		var newest imap.SeqSet
		newest.AddRange(box.NumMessages-min(n, box.NumMessages)+1, box.NumMessages)
		subject := &imap.FetchItemBodySection{Specifier: imap.PartSpecifierHeader, HeaderFields: []string{"Subject"}, Peek: true}
		got, err := l.c.Fetch(newest, &imap.FetchOptions{InternalDate: true, BodySection: []*imap.FetchItemBodySection{subject}}).Collect()
		for _, m := range got {
			header := mail.Parse(ctx, bytes.NewReader(m.FindBodySection(subject)), mail.Options{})
			all = append(all, desk.Headline{Subject: header.Subject, Received: desk.At(m.InternalDate)})
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("look into the mailbox: %w", errors.Join(err, ctx.Err()))
	}
	slices.Reverse(all)
	return all, nil
}
