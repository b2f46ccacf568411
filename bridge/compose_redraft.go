// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"time"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// redraft implements inbox.Config.Redraft.
func (b *Bridge) redraft(r desk.Reader, e *desk.TicketEntry) []mail.Draft {
	if e.From == desk.FromPatron {
		return b.redraftNotices(r, e)
	}
	return b.redraftOutgoing(r, e)
}

// redraftNotices returns the usual notifications to staff about a patron's message.
func (b *Bridge) redraftNotices(r desk.Reader, e *desk.TicketEntry) (drafts []mail.Draft) {
	t, err := r.UnmergedTicket(e.Ticket)
	if err != nil {
		return nil
	}

	notices := []desk.StaffNotice{{Kind: desk.StaffAssigned}, {Kind: desk.StaffReplied}, {Kind: desk.StaffSnoozeEnded}}
	const maxLater = 20
	later, _ := r.Entries(e.Ticket, e.N, maxLater) // the ticket was just read
	for _, event := range later {
		if event.What == desk.AssignedToStaff {
			notices = append(notices, desk.StaffNotice{Kind: desk.StaffAssigned, By: event.By})
		}
	}

	entries := []*desk.TicketEntry{e}
	who := r.EmailedReplyRecipients(t)
	who.ThirdPartyMessage = nil
	recipients, _ := recipientsText(t, entries, who)
	link := b.pageURL(fmt.Sprintf("/tickets/%d", t.Number))
	for _, notice := range notices {
		if text, err := staffText(r, &notice, t, entries); err == nil {
			drafts = append(drafts, mail.Draft{Subject: noticeSubject(r, t), Text: text + "\n\n" + recipients + "\n\n" + link})
		}
	}
	return append(drafts, mail.Draft{Subject: noticeSubject(r, t), Text: colleagueReplied + "\n\n" + colleagueNoted})
}

// redraftOutgoing returns each version of an entry's email. The wording depends on whether the
// patron's address was verified, and a reply date was promised, at the time. The token in the footer
// is unbound in emails from before feature level 14.
func (b *Bridge) redraftOutgoing(r desk.Reader, e *desk.TicketEntry) (drafts []mail.Draft) {
	t, err := b.readThread(r, e.Ticket, e.N)
	if err != nil {
		return nil // quotes of the email then count as new text
	}

	dates := []time.Time{{}}
	if d, err := r.Department(t.ticket.Department); err == nil && e.Purpose == desk.MailAck {
		due, _ := rota.ReplyDue(*d, rota.SpecialHoursOf(r, d.ID), e.At) // zero without a response target
		dates = append(dates, due)
	}

	signers := []mail.Keyring{t.keys}
	if t.needsFooter() {
		signers = append(signers, b.keys)
	}

	for _, verified := range []bool{false, true} {
		t.ticket.Verified = verified
		t.quote = r.QuoteOf(t.ticket, t.entry)
		for _, t.due = range dates {
			for _, t.keys = range signers {
				drafts = append(drafts, b.draft(t, &desk.ComposeMail{}))
			}
		}
	}
	return drafts
}
