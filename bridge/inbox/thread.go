// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// The bounds of what a quote is compared with.
const (
	mostThreads = 3
	mostKnown   = 30 // of each thread's entries and of its mails, the newest
)

// thread is what the tickets that a mail may belong to have already: what its writer quotes.
type thread struct {
	texts     []string // the last ones
	subjects  []string
	names     []string // in From of the desk's mails
	addresses []string // of the participants
}

// readThread reads the tickets that a mail may belong to. The mail is taken for a first one if they can't be read.
func (d *Inbox) readThread(ctx context.Context, x *ingest) (t thread) {
	err := d.store.View(ctx, desk.NodeActor(d.cfg.Node), func(r desk.Reader) error {
		var tickets []uint64
		for _, c := range x.Candidates {
			n := c.Ticket
			if c.Kind == desk.ByForeignID {
				n = r.TicketOfMail(c.MessageID, x.Group)
			}
			tickets = append(tickets, n)
		}
		seen := map[uint64]bool{0: true}
		for _, n := range append(tickets, r.TicketOfThread(&x.IngestMail)) {
			if seen[n] || len(seen) > mostThreads {
				continue
			}
			seen[n] = true
			entries, err := r.Entries(n, 0, 0)
			if err != nil {
				continue // it is gone
			}
			for _, e := range entries[max(0, len(entries)-mostKnown):] {
				t.texts, t.subjects = append(t.texts, e.Text), append(t.subjects, e.Subject)
			}
			if ticket, err := r.TicketItself(n); err == nil {
				t.subjects = append(t.subjects, ticket.Subject)
				t.addresses = slices.Concat(t.addresses, ticket.Recipients(), ticket.Listed)
			}
			mails, err := r.TicketMails(n)
			if err != nil {
				return err
			}
			for _, o := range mails[max(0, len(mails)-mostKnown):] {
				if len(o.Body) > 0 {
					sent := mail.Parse(ctx, bytes.NewReader(o.Body))
					t.texts, t.subjects = append(t.texts, sent.Text), append(t.subjects, sent.Subject)
					for name := range strings.FieldsFuncSeq(sent.FromAddress().Name, func(r rune) bool { return r == '(' || r == ')' }) { // Lena (Main Library)
						t.names = append(t.names, strings.TrimSpace(name))
					}
				}
			}
		}
		return nil
	})
	if err != nil {
		d.cfg.Log.Debug("a mail is read without its thread", "err", err)
	}
	return t
}
