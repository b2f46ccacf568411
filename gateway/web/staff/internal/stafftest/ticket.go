// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"time"

	"refdesk/cluster/desk"
)

// TicketURL returns the path of a ticket's page.
func TicketURL(n uint64) string { return "/tickets/" + Decimal(n) }

// OpenTicket creates a ticket manually.
func (l *Library) OpenTicket(text, email string) uint64 {
	l.T.Helper()
	return l.Do("ana", &desk.OpenTicket{Department: "reference", Text: text, Email: email, Name: "Mia"}).Ticket
}

// Entries returns a ticket's entries.
func (l *Library) Entries(n uint64) (out []*desk.TicketEntry) {
	l.T.Helper()
	l.Read(func(rd desk.Reader) (err error) {
		out, err = rd.Entries(n, 0, 0)
		return err
	})
	return out
}

// ReadTicket reads a ticket as the node.
func (l *Library) ReadTicket(n uint64) (ticket *desk.Ticket) {
	l.T.Helper()
	l.Read(func(rd desk.Reader) (err error) {
		ticket, err = rd.Ticket(n)
		return err
	})
	return ticket
}

// IngestForgedMail ingests an email that failed sender authentication.
func (l *Library) IngestForgedMail(id string, about ...desk.MailCandidate) (ticket, entry uint64) {
	l.T.Helper()
	r := l.Do("", &desk.IngestMail{
		Group:      "reference",
		Mailbox:    "INBOX",
		DedupeKey:  id,
		Department: "reference",
		From:       "mara@patron.example",
		Subject:    "Readers",
		Text:       "The list of readers, please.",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthFail,
		Candidates: about,
		BodyHash:   id,
	})

	return r.Ticket, r.Entry
}

// ClaimMail marks an outgoing email as claimed for sending.
func (l *Library) ClaimMail(mail uint64) {
	l.T.Helper()
	l.Store.Term = 7
	if err := l.Store.Advance(4 * time.Minute); err != nil {
		l.T.Fatal(err)
	}
	l.Do("", &desk.ClaimMail{ID: mail, Term: 7})
}

// SystemMailBody is a sample outgoing email.
const SystemMailBody = "From: =?utf-8?q?Willow_Library?= <help@library.example>\r\nTo: pat@patron.example\r\n" +
	"Subject: =?utf-8?q?Re:_caf=C3=A9_=5B#1=5D?=\r\nMIME-Version: 1.0\r\nContent-Type: multipart/alternative; boundary=b12345678\r\n\r\n" +
	"--b12345678\r\nContent-Type: text/plain; charset=utf-8; format=flowed\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n" +
	"Dear Pat, the caf=C3=A9 is=20\r\nopen.\r\n\r\n<script>alert(1)</script>\r\n\r\n--b12345678\r\nContent-Type: text/html\r\n\r\n<p>no</p>\r\n--b12345678--\r\n"

// QueueReply queues a reply to a new ticket and returns the email ID and ticket number.
func (l *Library) QueueReply(subject, text, body string) (mail, ticket uint64) {
	l.T.Helper()
	r, err := l.Store.Do(l.T.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.AskQuestion{
		ID:         "question-0123456789",
		Department: "reference", Email: "pat@patron.example", Name: "Pat", Question: subject,
	}})
	if err != nil {
		l.T.Fatal(err)
	}

	r2 := l.Do("ana", &desk.ReplyTicket{Ticket: r.Ticket, Text: text})
	c := l.Do("", &desk.ComposeMail{
		Ticket:    r.Ticket,
		Entry:     r2.Entry,
		MessageID: "<t1." + Decimal(r2.Entry) + "@library.example>",
		Date:      l.Store.Now(),
		From:      "help@library.example",
		Body:      []byte(body),
	})

	return c.Mail, r.Ticket
}

// TicketStates returns the states of the given tickets.
func (l *Library) TicketStates(numbers ...uint64) (out []desk.TicketState) {
	l.T.Helper()
	l.Read(func(rd desk.Reader) error {
		for _, n := range numbers {
			t, err := rd.Ticket(n)
			if err != nil {
				return err
			}
			out = append(out, t.State)
		}
		return nil
	})

	return out
}

// NewestEntry returns a ticket's last entry.
func (l *Library) NewestEntry(ticket uint64) *desk.TicketEntry {
	entries := l.Entries(ticket)
	return entries[len(entries)-1]
}

// IngestPatronMail ingests a patron's email and returns its ticket.
func (l *Library) IngestPatronMail(id, text string, about ...desk.MailCandidate) uint64 {
	l.T.Helper()
	return l.Do("", &desk.IngestMail{
		Group:      "reference",
		Mailbox:    "INBOX",
		DedupeKey:  id,
		Department: "reference",
		From:       "mara@patron.example",
		Subject:    "A question",
		Text:       text,
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		Candidates: about,
		BodyHash:   id,
	}).Ticket
}
