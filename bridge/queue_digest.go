// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

var digestJob = lifetime.Job{
	Name:   "queue notifications",
	Impact: "Staff are not being emailed about unassigned tickets.",
}

// These limits keep a digest within desk.MaxMail in any transfer encoding.
const (
	maxListedTickets = 25
	maxListedSubject = 200 // bytes
)

// digestIDPrefix starts the Message-ID of a queue notification.
const digestIDPrefix = "<queue."

// digestReplyText acknowledges a reply to a queue notification. Like the notification, it is in English.
const digestReplyText = "Your reply to a notification about waiting tickets was not sent to any patron. It was filed as ticket %d. " +
	"To answer a patron, follow the link in the notification."

func (b *Bridge) isDigestID(messageID string) bool {
	return strings.HasPrefix(messageID, digestIDPrefix) && strings.HasSuffix(messageID, "@"+b.cfg.Domain+">")
}

var digestHeadings = map[desk.QueueReason]string{
	desk.QueueNew:        "New ticket %d in %s",
	desk.QueueMovedIn:    "Ticket %d was moved to %s",
	desk.QueueReopened:   "Ticket %d was reopened in %s",
	desk.QueueUnassigned: "Ticket %d is now unassigned in %s",
	desk.QueueOverdue:    "Ticket %d is overdue in %s",
	desk.QueueAssigned:   "New ticket %d for you in %s",
	desk.QueueWaiting:    "Ticket %d is waiting in %s",
	desk.QueueTeamSilent: "A forward of ticket %d in %s is still unanswered",

	desk.QueueOwnAssigned: "Ticket %d was assigned to you in %s",
	desk.QueueOwnMessage:  "New message on your ticket %d in %s",
	desk.QueueOwnWaiting:  "Your ticket %d is waiting in %s",

	desk.QueueOwnTeamSilent: "A forward of your ticket %d in %s is still unanswered",
}

// writeDigests queues the emails for queue subscribers and team addresses.
func (b *Bridge) writeDigests(ctx context.Context) {
	due := func(r desk.Reader, limit int) []desk.DueDigest { return r.DigestsDue(desk.TimeOf(b.cfg.Now()), limit) }
	composeBatch(ctx, b, digestJob, due, func(d desk.DueDigest) error {
		x, err := read(ctx, b, func(r desk.Reader) (*desk.SendDigest, error) { return b.composeDigest(r, d) })
		if err == nil {
			_, err = b.propose(ctx, x)
		}
		if errors.Is(err, &desk.Error{Code: desk.Ended}) {
			return nil // a ticket has changed meanwhile, and the next pass composes the email again
		}
		return lifetime.ItemError("recipient", cmp.Or(d.To.Account, "team of "+d.To.Team), err)
	})
}

func (b *Bridge) composeDigest(r desk.Reader, d desk.DueDigest) (x *desk.SendDigest, err error) {
	x = &desk.SendDigest{To: d.To, Version: d.Version}
	if len(d.Tickets) == 0 {
		return x, nil
	}

	warnings := b.digestWarnings(r, d)
	d.Tickets = slices.Clone(d.Tickets)
	slices.SortStableFunc(d.Tickets, func(a, b desk.DigestTicket) int { // those with a warning come first
		return cmp.Compare(len(warnings[b.Number]), len(warnings[a.Number]))
	})

	listed := d.Tickets[:min(len(d.Tickets), maxListedTickets)]
	var paragraphs []string
	for _, t := range listed {
		x.Tickets = append(x.Tickets, t.Number)
		paragraphs = append(paragraphs, warnings[t.Number]+digestHeading(r, t)+"\n"+b.digestAction(r, t))
	}
	if len(listed) < len(d.Tickets) || d.Overflow {
		paragraphs = append(paragraphs, "More tickets are waiting than this email lists:\n"+b.pageURL("/tickets"))
	}

	department := listed[0].Department
	x.Mail = desk.QueueSystemMail{
		To:        d.Address,
		From:      b.fromAddress(r, department),
		MessageID: fmt.Sprintf("%s%s@%s>", digestIDPrefix, strings.ToLower(rand.Text()), b.cfg.Domain),
		Date:      desk.TimeOf(b.cfg.Now()),
	}
	x.Mail.Body, err = mail.Compose(mail.Draft{
		From:      mimeparse.Address{Name: b.libraryName(r, department), Addr: x.Mail.From},
		To:        []mimeparse.Address{{Addr: d.Address}},
		Subject:   warnings[listed[0].Number] + digestSubject(r, d),
		Date:      x.Mail.Date.Std(),
		MessageID: x.Mail.MessageID,
		Text:      strings.Join(append(paragraphs, b.digestFooter(d)), "\n\n"),
		Purpose:   mail.Notification,
		Instance:  b.instance,
	})
	return x, err
}

// digestWarnings returns Config.TicketWarning by ticket number. A warning reveals something of the
// patron's message, so it is left out wherever the subject is, and for another department's ticket.
func (b *Bridge) digestWarnings(r desk.Reader, d desk.DueDigest) map[uint64]string {
	if b.cfg.TicketWarning == nil {
		return nil
	}

	warnings := map[uint64]string{}
	for _, listed := range d.Tickets {
		if t, err := r.Ticket(listed.Number); err == nil && listed.Subject != "" && !isElsewhere(listed) {
			warnings[listed.Number] = b.cfg.TicketWarning(r, t)
		}
	}
	return warnings
}

func digestSubject(r desk.Reader, d desk.DueDigest) string {
	switch {
	case d.Overflow:
		return "Many tickets are waiting"
	case len(d.Tickets) > 1:
		return fmt.Sprintf("Updates on %d waiting tickets", len(d.Tickets))
	}
	return digestHeading(r, d.Tickets[0])
}

// isElsewhere reports whether t is another department's ticket, which the recipient may not be able to open.
func isElsewhere(t desk.DigestTicket) bool { return t.Reason == desk.QueueElsewhere }

func digestDepartment(r desk.Reader, id string) string {
	if d, err := r.Department(id); err == nil {
		return d.Name
	}
	return id
}

// digestAction returns the line below a ticket's heading.
func (b *Bridge) digestAction(r desk.Reader, t desk.DigestTicket) string {
	if isElsewhere(t) {
		return "It made no ticket in " + digestDepartment(r, t.Department) + ". If you have something to add, contact " +
			digestDepartment(r, t.Holder) + "."
	}
	return b.pageURL(desk.TicketPath(t.Number, t.Forward))
}

func digestHeading(r desk.Reader, t desk.DigestTicket) string {
	var heading string
	if name := digestDepartment(r, t.Department); isElsewhere(t) {
		heading = fmt.Sprintf("An email to %s is in ticket %d of %s", name, t.Number, digestDepartment(r, t.Holder))
	} else {
		heading = fmt.Sprintf(digestHeadings[t.Reason], t.Number, name)
	}

	if t.Subject != "" {
		heading += ": " + desk.CutBytes(t.Subject, maxListedSubject)
	}
	if len(t.Subject) > maxListedSubject {
		heading += "…"
	}
	return heading
}

func (b *Bridge) digestFooter(d desk.DueDigest) string {
	noReply := "A reply to this email does not reach the patron.\n"
	if slices.ContainsFunc(d.Tickets, func(t desk.DigestTicket) bool { return !isElsewhere(t) }) {
		noReply = "Please answer in the ticket. " + noReply
	}

	if d.To.Team != "" {
		return noReply + "A lead can stop these emails in the department's settings."
	}
	return noReply + "You can stop these emails on your account page. " + b.pageURL("/devices#queues")
}
