// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// Limits on the history that quotes are compared with.
const (
	maxThreads = 3
	maxHistory = 30 // newest outgoing messages per ticket
)

// thread is the content of a message's candidate tickets, used to recognise quotes.
type thread struct {
	mail.Thread
	subjects    []string
	addresses   []string // of the participants
	redrafted   []string // the texts from Config.Redraft
	seq         uint64   // the last event when it was read
	withNotices bool     // Texts include the notifications to staff
}

// readThread loads the candidate tickets. If that fails, the message is treated as the first of its
// thread.
func (ib *Inbox) readThread(ctx context.Context, x *ingest, withNotices bool) thread {
	t := thread{withNotices: withNotices}
	err := ib.store.View(ctx, desk.NodeActor(ib.cfg.Node), func(r desk.Reader) (err error) {
		t.seq = r.Cursor().Seq

		var tickets []uint64
		for _, c := range x.Candidates {
			n := c.Ticket
			if c.Kind == desk.ByForeignID {
				n = r.TicketOfMail(c.MessageID, x.Group)
			}
			tickets = append(tickets, n)
		}

		var found []*desk.Ticket
		seen := map[uint64]bool{0: true}
		for _, n := range append(tickets, r.TicketOfThread(&x.IngestMail)) {
			if seen[n] || len(seen) > maxThreads {
				continue
			}

			seen[n] = true
			ticket, err := r.UnmergedTicket(n)
			if err != nil {
				continue // the ticket was deleted
			}

			found = append(found, ticket)
			if err := ib.readTicket(ctx, r, ticket, &t); err != nil {
				return err
			}
		}

		t.Removals, err = r.RemovedContent(found...)
		if t.Removals.Any {
			t.Removals.Texts = append(t.Removals.Texts, t.redrafted...)
		}
		return err
	})
	if err != nil {
		ib.cfg.Log.Debug("thread lookup failed; parsing message without it", "err", err)
	}

	return t
}

// readTicket adds a ticket's entries and outgoing emails to t.
func (ib *Inbox) readTicket(ctx context.Context, r desk.Reader, ticket *desk.Ticket, t *thread) error {
	entries, errEntries := r.Entries(ticket.Number, 0, 0)
	mails, errMails := r.TicketMails(ticket.Number)
	if err := errors.Join(errEntries, errMails); err != nil {
		return err
	}

	t.subjects = append(t.subjects, ticket.Subject)
	t.addresses = slices.Concat(t.addresses, ticket.Recipients(), ticket.Listed)
	for _, e := range entries {
		t.Texts = append(t.Texts, e.Text)
		if e.Kind != desk.EntryNote {
			t.Messages = append(t.Messages, e.Text)
		}
		if e.Trimmed != "" {
			t.Texts = append(t.Texts, e.FullText())
		}
		t.subjects = append(t.subjects, e.Subject)
		t.Headers = append(t.Headers, e.Name, e.Email)
		t.Flagged = t.Flagged || e.MayRepeat
		if !e.MayRepeat {
			t.Subjects = append(t.Subjects, e.Subject)
		}
	}

	stored := map[uint64]bool{}
	for _, o := range mails[max(0, len(mails)-maxHistory):] {
		if len(o.Body) > 0 && !o.Redacted {
			sent := mail.Parse(ctx, bytes.NewReader(o.Body))
			t.addSent(sent.FromAddress(), sent.Subject, quotable(o.Purpose, sent.Text, sent.HTML))
			stored[o.ID] = true
		}
	}

	emailed := slices.DeleteFunc(entries, func(e *desk.TicketEntry) bool {
		return e.Mail == desk.OutNone && (!t.withNotices || e.From != desk.FromPatron)
	})
	for _, e := range emailed[max(0, len(emailed)-maxHistory):] {
		if !stored[e.MailID] && ib.cfg.Redraft != nil {
			for _, d := range ib.cfg.Redraft(r, e) {
				t.addSent(d.From, d.Subject, quotable(e.Purpose, d.Text, d.HTML))
				t.redrafted = append(t.redrafted, d.Text)
			}
		}
	}
	return nil
}

// quotable returns the text that a reply may quote. Only an acknowledgement's HTML has more than its plain
// part: a band with the library's name.
func quotable(purpose desk.MailPurpose, text, html string) string {
	if purpose == desk.MailAck {
		return mail.WithHeading(text, html)
	}
	return text
}

func (t *thread) addSent(from mimeparse.Address, subject, text string) {
	t.Texts = append(t.Texts, text)
	t.subjects = append(t.subjects, subject)

	// Split display names such as "Lena (Main Library)".
	for name := range strings.FieldsFuncSeq(from.Name, func(r rune) bool { return r == '(' || r == ')' }) {
		t.Own = append(t.Own, strings.TrimSpace(name))
	}
}
