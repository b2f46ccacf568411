// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// The simulation plays the leader's mail and SMS senders, and the servers behind them. An outage is a
// stretch of a history in which they do not run.

// undoPeriod is the default time for which replies are held.
const undoPeriod = time.Minute

// deliverAll sends everything that is queued, successfully.
func (s *simulation) deliverAll() {
	s.wait(undoPeriod)
	for _, e := range s.reader().MailsToCompose(0) {
		s.asNode(s.compose(e))
	}

	for _, m := range slices.Concat(s.reader().MailsClaimed(), s.reader().MailsDue(s.now, 0)) {
		s.asNode(&desk.ClaimMail{ID: m.ID, Term: s.term})
		s.asNode(&desk.MailSent{ID: m.ID, Term: s.term, QueueID: "accepted"})
	}

	for _, number := range matching[desk.SMSNumber](s, nil) {
		for _, m := range s.reader().SMSQueue(number.Settings.Number) {
			s.asNode(&desk.ClaimSMS{Ref: m.Ref, Tries: m.Tries})
			s.asNode(&desk.ReportSMS{Ref: m.Ref, Number: m.Number, State: desk.OutSent})
		}
	}
}

// content returns the text and the file names that the message of an entry carries.
func (s *simulation) content(ref desk.EntryRef) string {
	r := s.reader()
	e, err := r.Entry(ref.Ticket, ref.Entry)
	if err != nil {
		return ""
	}

	parts := []string{e.Text}
	files, _ := r.AttachedFiles(e.Ticket, e.N) // the entry is readable
	for _, f := range files {
		parts = append(parts, f.Name)
	}

	if copied := r.UnsentForwardEntry(s.storedTicket(e.Ticket), e.N); copied != nil {
		parts = append(parts, copied.Text)
		for _, f := range copied.Copied {
			parts = append(parts, f.Name)
		}
	}
	return strings.Join(parts, "\n")
}

func (s *simulation) compose(e *desk.TicketEntry) *desk.ComposeMail {
	return &desk.ComposeMail{
		Ticket:    e.Ticket,
		Entry:     e.N,
		MessageID: s.messageID(),
		Date:      s.now,
		Seq:       desk.CurrentCursor(s.state).Seq,
		From:      staffEmail("help"),
		Body:      []byte("To: " + strings.Join(e.Recipients, ", ") + "\r\n\r\n" + s.content(entryRef(e.Ticket, e.N))),
	}
}

// failDelivery tries to send one reply to a server that rejects it, or keeps dropping the connection.
func (s *simulation) failDelivery() {
	e := pick(s, func(e *desk.TicketEntry) bool { return e.Mail == desk.OutToCompose && e.Purpose == desk.MailAnswer })
	if s.noTarget {
		return
	}

	s.wait(undoPeriod)
	id := s.asNode(s.compose(&e)).Mail
	s.asNode(&desk.ClaimMail{ID: id, Term: s.term})
	if s.flip() {
		s.asNode(&desk.MailFailed{ID: id, Term: s.term, Why: "550 rejected", Hard: s.flip()})
		return
	}

	for range 3 { // then the desk gives up
		s.asNode(&desk.MailDataSent{ID: id, Term: s.term})
		s.asNode(&desk.MailOutcomeUnknown{ID: id, Term: s.term, Why: "connection lost"})
		s.asNode(&desk.ClaimMail{ID: id, Term: s.term, Retry: true})
	}
}

// bounce returns the DSN for one recipient of a sent reply.
func (s *simulation) bounce(e *desk.TicketEntry, address string) *desk.IngestMail {
	return &desk.IngestMail{
		Group:      "help",
		DedupeKey:  s.newHash(),
		Department: departments[0],
		From:       "mailer-daemon@mail.example",
		Kind:       desk.MailBounce,
		Auth:       desk.AuthNone,
		Candidates: []desk.MailCandidate{{Kind: desk.ByReport, Mail: e.MailID}},
		Reports:    []desk.MailReport{{Address: address, Status: "5.1.1", Hard: s.flip()}},
	}
}

func (s *simulation) anyBounce() desk.Command {
	e := pick(s, func(e *desk.TicketEntry) bool {
		return e.Mail == desk.OutSent && e.Purpose == desk.MailAnswer && e.MailID != 0 && len(e.Recipients) > 0
	})
	if len(e.Recipients) == 0 {
		return nil
	}
	return s.bounce(&e, oneOf(s, e.Recipients...))
}
