// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"context"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// OwnText returns the text of an incoming email without what it quotes from its ticket's earlier emails.
// The caller must have checked that the user may read e.
func (b *Bridge) OwnText(ctx context.Context, e *desk.TicketEntry) (string, error) {
	earlier, err := read(ctx, b, func(r desk.Reader) (mail.Thread, error) { return b.emailsBefore(ctx, r, e) })
	if err != nil {
		return "", err
	}
	return mail.OwnText(e.Text, earlier), nil
}

// emailsBefore returns one text for each email that precedes an entry in its ticket.
func (b *Bridge) emailsBefore(ctx context.Context, r desk.Reader, last *desk.TicketEntry) (t mail.Thread, err error) {
	entries, err := r.Entries(last.Ticket, 0, 0)
	if err != nil {
		return t, err
	}

	mails, err := r.TicketMails(last.Ticket)
	if err != nil {
		return t, err
	}

	bodies := map[uint64][]byte{}
	for _, o := range mails {
		if !o.Redacted {
			bodies[o.ID] = o.Body
		}
	}

	for _, e := range entries {
		switch {
		case e.N >= last.N, e.Mail == desk.OutUndone:
		case e.Kind == desk.EntryMailIn:
			t.Texts = append(t.Texts, e.FullText())
			t.Headers = append(t.Headers, e.Name, e.Email, e.Subject)
		case len(bodies[e.MailID]) > 0:
			sent := mail.Parse(ctx, bytes.NewReader(bodies[e.MailID]))
			t.Texts = append(t.Texts, sent.Text)
			t.Headers = append(t.Headers, sent.FromAddress().String(), sent.Subject)
		case e.Mail != desk.OutNone:
			if versions := b.redraftOutgoing(r, e); len(versions) > 0 {
				sent := versions[len(versions)-1]
				t.Texts = append(t.Texts, sent.Text)
				t.Headers = append(t.Headers, sent.From.String(), sent.Subject)
			}
		}
	}
	return t, nil
}
