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

// sentEmail is what the header of an email in Sent says. It is empty unless the desk sent the email.
type sentEmail struct {
	Kind      mail.OwnCopyKind `json:"Kind"`
	MessageID string           `json:"MessageID"`
	Date      desk.Time        `json:"Date"` // 0 = unreadable
}

// findSent returns the Sent folder, or "" if there is none or the reader takes new mail from it.
func (s *sweeper) findSent(c *imapConn) (string, error) {
	path, err := c.findSpecialFolder(imap.MailboxAttrSent, "Sent")
	if strings.EqualFold(path, s.box.cfg.Folder) {
		return "", err
	}
	return path, err
}

// identifySent fetches the header of an email in Sent and indexes it. It returns false if it is gone.
func (p *sweepPass) identifySent(ctx context.Context, x messageInfo) (bool, error) {
	email, err := p.readSent(ctx, x.uid)
	if errors.Is(err, errUnreadable) {
		left, listErr := p.conn.fetchInfo("look for an email", imap.UIDSetNum(x.uid), &imap.FetchOptions{UID: true})
		if listErr == nil && len(left) == 0 {
			return false, nil
		}
	}
	if err != nil {
		return false, err
	}

	p.index.put(p.conn, x, filedEmail{Sent: email})
	return true, nil
}

// readSent fetches and classifies the header of an email in the selected folder.
func (p *sweepPass) readSent(ctx context.Context, uid imap.UID) (sentEmail, error) {
	if p.box.quarantined(p.conn, uid) {
		return sentEmail{}, errUnreadable
	}

	var header []byte
	err := classifyFetchError(p.conn.withTimeout(func() (err error) {
		header, err = p.conn.header(uid)
		return err
	}))
	p.box.recordFetch(p.conn, uid, err)
	switch {
	case errors.Is(err, errUnreadable):
		return sentEmail{}, err
	case err != nil:
		return sentEmail{}, fmt.Errorf("%w: %w", errDownload, err)
	}

	p.downloaded += int64(len(header))
	m := mail.Parse(ctx, bytes.NewReader(header))
	if len(header) == 0 || strings.HasPrefix(m.Subject, exchangePlaceholder) {
		return sentEmail{}, errUnreadable
	}

	var email sentEmail
	email.Kind, email.MessageID = m.OwnCopy(p.box.inbox.cfg.Instance)
	if email.Kind == mail.TicketCopy && !m.Date.IsZero() {
		email.Date = desk.TimeOf(m.Date)
	}
	return email, ctx.Err() // a cancelled Parse returns only part of the header
}

// judgeSent compares indexed emails in Sent with the records. A notice is removed unless the sender may
// still look for it, and a ticket's email if its entry is.
func (p *sweepPass) judgeSent(ctx context.Context, emails []messageInfo) (v verdict, err error) {
	records := p.box.inbox.newTokenRecords(ctx)
	keys := p.box.inbox.cfg.Keys.WithRecords(records)

	var notices, copies []messageInfo
	var entries []desk.SentMail // parallel to copies
	for _, x := range emails {
		switch email := p.index.get(p.conn, x).Sent; email.Kind {
		case mail.NoticeCopy:
			notices = append(notices, x)
		case mail.TicketCopy:
			id, ok := keys.ParseMessageID(email.MessageID)
			if !ok {
				v.unmatched++
				continue
			}

			copies = append(copies, x)
			entries = append(entries, desk.SentMail{Ticket: id.Ticket, Entry: id.Entry, MessageID: email.MessageID, Date: email.Date})
		}
	}
	if records.err != nil {
		return verdict{}, records.err
	}

	err = p.view(ctx, func(r desk.Reader) {
		unsettled := r.MailsClaimed()
		for _, x := range notices {
			id := p.index.get(p.conn, x).Sent.MessageID
			if slices.ContainsFunc(unsettled, func(m *desk.MailOut) bool { return strings.EqualFold(m.MessageID, id) }) {
				p.sent.revisit(x.uid) // if HasSentCopy missed it, it would be sent twice
			} else {
				v.removed = append(v.removed, x)
			}
		}

		for i, fate := range r.SentMailFates(entries) {
			switch fate {
			case desk.FateRemoved:
				v.removed = append(v.removed, copies[i])
			case desk.FateUnknown:
				v.unmatched++
			}
		}
	})
	if err != nil {
		return verdict{}, err
	}
	return v, nil
}
