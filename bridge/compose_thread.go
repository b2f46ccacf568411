// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
)

// subject is the Subject field of a ticket's email. Gmail starts a new thread whenever it changes.
type subject struct {
	text     string
	reply    bool          // add "Re:"
	numbered bool          // add [#n]
	previous *desk.MailOut // the email whose subject continueSubject takes over; may be nil
}

// chooseSubject returns the subject for a new thread, and the email to follow in a running one.
func (t *thread) chooseSubject(r desk.Reader) (subject, error) {
	generic := locale.Get(t.locale).Mail.Fill("question.subject", "library", t.library)
	s := subject{text: generic, numbered: true}

	switch {
	case t.mustOmitPatronText() && (t.ticket.Chat != 0 || !r.StaffWroteSubject(t.ticket)):
		return s, nil // a chat's subject starts as the patron's words, even if staff edit it
	case r.SubjectMayRepeat(t.ticket):
		return s, nil
	case t.startedByEmail():
		s = subject{text: cmp.Or(t.before[0].Subject, t.ticket.Subject), reply: true, numbered: r.AddsNumberToSubject()}
	case r.StaffWroteSubject(t.ticket), t.ticket.Verified && !r.Confidential(t.ticket):
		s.text = t.ticket.Subject
	}

	if e := t.answeredEmail(); e != nil && e.N > 1 && e.Subject != "" && !t.subjectIsFlagged(e) && t.seenByRecipients(e) {
		return subject{text: e.Subject, reply: true, numbered: r.AddsNumberToSubject() && !strings.Contains(e.Subject, "[#")}, nil
	}

	mails, err := r.TicketMails(t.ticket.Number)
	for _, m := range mails {
		// The acknowledgement of an email may have had the generic subject.
		if m.Entry < t.entry.N && (m.Purpose == desk.MailAnswer || !t.startedByEmail()) && t.maySeeSubject(m.Entry) {
			s.previous = m
		}
	}
	return s, err
}

// answeredEmail returns the latest email that a recipient of a reply wrote, or nil. Its subject may
// carry the case number of another help desk.
func (t *thread) answeredEmail() *desk.TicketEntry {
	if t.entry.Purpose != desk.MailAnswer {
		return nil
	}

	for _, e := range slices.Backward(t.before) {
		byPerson := e.Kind == desk.EntryMailIn && e.From == desk.FromPatron && !e.Auto && e.Held == desk.NotHeld
		if byPerson && t.entry.HasSenderOrRecipient(e.Email) && !slices.Contains(e.Problems, desk.ProblemPatronRepliedToForward) {
			return e
		}
	}
	return nil
}

// subjectIsFlagged reports whether e may repeat redacted text, or took its subject from an email that may.
func (t *thread) subjectIsFlagged(e *desk.TicketEntry) bool {
	first := slices.IndexFunc(t.before, func(earlier *desk.TicketEntry) bool { return mail.SameSubject(e.Subject, earlier.Subject) })
	return e.MayRepeat || (first >= 0 && t.before[first].MayRepeat)
}

func (t *thread) seenByRecipients(e *desk.TicketEntry) bool {
	return !slices.ContainsFunc(t.entry.Recipients, func(addr string) bool { return !e.HasSenderOrRecipient(addr) })
}

// maySeeSubject reports whether the recipients may see the subject of the outgoing entry n: either they
// got it, or it cannot have been taken from a later email than the ticket's first.
func (t *thread) maySeeSubject(n uint64) bool {
	mayBeTaken := false
	for _, e := range t.before {
		if e.N == n {
			return !mayBeTaken || t.seenByRecipients(e)
		}
		mayBeTaken = mayBeTaken || (e.Kind == desk.EntryMailIn && e.N > 1)
	}
	return false
}

// maxHeaderBytes is how much of a large outgoing email is read to find its subject.
const maxHeaderBytes = 32 << 10

// continueSubject gives s the subject of the previous email, if there is one.
func (b *Bridge) continueSubject(ctx context.Context, s *subject) (err error) {
	if s.previous == nil {
		return nil
	}

	raw := s.previous.Body
	if s.previous.Blob != "" {
		raw, err = b.readBlob(ctx, s.previous.Blob, maxHeaderBytes)
		if err != nil {
			b.warn(ctx, "failed to read the previous subject", err, "ticket", s.previous.Ticket)
			return ctx.Err() // a lost file must not hold up later replies
		}
	}

	if text := mail.Parse(ctx, bytes.NewReader(raw)).Subject; text != "" {
		s.text = text
		s.reply = true
		s.numbered = strings.HasSuffix(text, fmt.Sprintf("[#%d]", s.previous.Ticket))
	}
	return nil
}

// references returns In-Reply-To (preferably the patron's last message) and References. They name
// only emails that all of threadReaders wrote or received.
func (t *thread) references() (inReplyTo string, ids []string) {
	readers := t.threadReaders()
	own := ""
	for _, e := range t.before {
		unknown := slices.ContainsFunc(readers, func(addr string) bool { return !e.HasSenderOrRecipient(addr) })
		switch {
		case unknown, e.MessageID == "", e.Held != desk.NotHeld, e.Auto, e.Mail == desk.OutUndone:
			continue
		case slices.Contains(e.Problems, desk.ProblemPatronRepliedToForward):
			continue // it belongs to the thread of a forward
		case e.Kind == desk.EntryMailIn:
			inReplyTo = e.MessageID
		default:
			own = e.MessageID
		}
		ids = append(ids, e.MessageID)
	}

	inReplyTo = cmp.Or(inReplyTo, own)
	// mail.Compose appends inReplyTo to References itself.
	return inReplyTo, slices.DeleteFunc(ids, func(id string) bool { return id == inReplyTo })
}

// threadReaders returns the recipients, except for Cc addresses that are new to the ticket. Those
// know no earlier email, and adding one must not take the reply out of the patron's thread.
func (t *thread) threadReaders() (readers []string) {
	if t.entry.Purpose == desk.MailAck {
		return []string{t.ticket.Email} // it may be addressed to their Return-Path
	}

	for i, addr := range t.entry.Recipients {
		if i == 0 || slices.ContainsFunc(t.before, func(e *desk.TicketEntry) bool { return e.HasSenderOrRecipient(addr) }) {
			readers = append(readers, addr)
		}
	}
	return readers
}
