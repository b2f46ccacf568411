// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// writeStaffNotices writes the mails that tell members of staff about their tickets.
func (b *Bridge) writeStaffNotices(ctx context.Context) {
	wanted := func(r desk.Reader) []*desk.StaffNotice { return r.StaffNotices(composeAtOnce) }
	for n := range pending(ctx, b, "the mails to staff", wanted) {
		if err := b.writeStaffNotice(ctx, n); err != nil {
			b.warn(ctx, "write a mail to staff", err, "ticket", n.Ticket)
		}
	}
}

func (b *Bridge) writeStaffNotice(ctx context.Context, n *desk.StaffNotice) error {
	x := &desk.QueueStaffNotice{Notice: *n, Date: desk.At(b.cfg.Now())}
	err := b.view(ctx, func(r desk.Reader) error {
		d, named, err := b.staffDraft(r, n)
		if err != nil {
			return err
		}
		x.Seen, x.Named = r.Cursor().Seq, named
		d.Date = x.Date.Std()
		x.To, x.From, x.MessageID = d.To[0].Addr, d.From.Addr, d.MessageID
		x.Body, err = mail.Compose(d)
		return err
	})
	if err != nil || len(x.Body) > desk.MaxMail {
		if !desk.IsNotFound(err) {
			b.warn(ctx, "a mail to staff can't be written", err, "ticket", n.Ticket, "account", n.Account)
		}
		x.Body = nil // the desk forgets it
	}
	_, err = b.propose(ctx, x)
	return err
}

// staffDraft makes the draft of a mail to a member of staff. What they answer comes to an address that is theirs for this ticket, and
// goes to those who are named.
func (b *Bridge) staffDraft(r desk.Reader, n *desk.StaffNotice) (d mail.Draft, named []string, err error) {
	if n.Kind == desk.StaffCard {
		d, err = b.cardDraft(r, n)
		return d, nil, err
	}
	t, err := r.TicketItself(n.Ticket)
	if err != nil {
		return d, nil, err
	}
	p, err := r.StaffMember(n.Account)
	if err != nil {
		return d, nil, err
	}
	token := r.StaffMail(n.Account)
	library := b.libraryName(r, t.Department)
	from := b.writesFrom(r, t.Department)
	entries, errE := r.Entries(n.Ticket, 0, 0)
	said, errS := staffText(r, n, t, entries)
	if err := errors.Join(errE, errS); err != nil {
		return d, nil, err
	}
	if n.Why != desk.NotSentRights && n.Why != desk.NotSentSender && n.Why != desk.NotSentToken { // else they may not be allowed to know
		to := ""
		to, named = recipientsText(t, entries)
		said += "\n\n" + to
	}
	said = strings.TrimSpace(said + "\n\n" + b.page(fmt.Sprintf("/tickets/%d", t.Number)))
	word := strconv.FormatInt(int64(n.At), 36) + string(n.Kind)
	d = mail.Draft{
		From: mail.Address{Name: library, Addr: from}, To: []mail.Address{{Name: p.Name, Addr: p.Email}}, Subject: t.Subject, Tag: t.Number,
		MessageID: fmt.Sprintf("<%d.%s@%s>", t.Number, word, b.cfg.Domain), Ticket: t.Number, Instance: b.instance, Purpose: mail.Notification,
	}
	if token != nil {
		d.MessageID = b.keys.StaffMessageID(t.Number, token.Number, word, b.cfg.Domain)
		if b.plus(r, from) != desk.MailFactNo {
			d.ReplyTo = mail.Address{Addr: mail.WithTag(from, b.keys.StaffTag(t.Number, token.Number))}
		}
		said = mail.StaffHead + "\n\n" + said + "\n\n" + mail.StaffFoot
	}
	d.Text = said
	return d, named, nil
}

// recipientsText says who gets an answer by e-mail, and returns the addresses that it names.
func recipientsText(t *desk.Ticket, entries []*desk.TicketEntry) (text string, named []string) {
	switch {
	case t.Email == "":
		return "The patron has left no e-mail address, so nobody can answer by e-mail yet.", nil
	case t.Doubtful(entries):
		return "Nobody could check that this e-mail is from " + t.Email + ". Please answer in the ticket.", nil
	case len(t.Ticked()) == 0:
		return "This came through the group " + t.Email + ". Please answer in the ticket, and choose there who gets it.", nil
	}
	named = t.Ticked()
	text = mail.StaffTo + " " + strings.Join(named, ", ")
	switch id := t.Identity(); {
	case slices.ContainsFunc(named, desk.NobodyReads):
		text += " (probably nobody reads that)"
	case id == "":
		text += " (a web form)"
	case !t.HasParticipant(id):
		text += " (the ticket also offers " + id + ")"
	}
	return text, named
}

// cardDraft makes the draft of a mail that asks a lead to look through their library's card.
func (b *Bridge) cardDraft(r desk.Reader, n *desk.StaffNotice) (mail.Draft, error) {
	l, errL := r.Library(n.Library)
	p, errP := r.StaffMember(n.Account)
	if err := errors.Join(errL, errP); err != nil {
		return mail.Draft{}, err
	}
	from := b.writesFrom(r, l.Departments[0])
	said := fmt.Sprintf("Hello %s,\n\nStaff at other libraries use the card of %s to answer your patrons: hours, fees, whom to call. "+
		"Nobody has confirmed it since %s.\n\nPlease read it through. If everything is still right, press “Yes, confirm it”.\n\n%s",
		p.Name, l.Name, l.CardConfirmed.Std().Format("2 January 2006"), b.page("/libraries/"+l.ID+"/card"))
	return mail.Draft{
		From: mail.Address{Name: l.Name, Addr: from}, To: []mail.Address{{Name: p.Name, Addr: p.Email}}, Subject: "Is the card of " + l.Name + " still right?",
		MessageID: fmt.Sprintf("<card.%s.%s.%s@%s>", l.ID, n.Account, strconv.FormatInt(int64(n.At), 36), b.cfg.Domain),
		Instance:  b.instance, Purpose: mail.Notification, Text: strings.TrimSpace(said),
	}, nil
}

// staffText says what has happened in a ticket.
func staffText(r desk.Reader, n *desk.StaffNotice, t *desk.Ticket, entries []*desk.TicketEntry) (string, error) {
	about := fmt.Sprintf("ticket %d, “%s”", t.Number, t.Subject)
	if n.Kind == desk.StaffNotSent {
		head := fmt.Sprintf("Your e-mail about %s was not sent to the patron: %s", about, notSentText(n.Why))
		switch n.Why {
		case desk.NotSentNewer:
			newer, err := newerText(r, n)
			return strings.Join(append([]string{head}, newer...), "\n\n"), err
		case desk.NotSentRecipients:
			return head, nil
		}
		return head + "\n\nIt is in the ticket as a note, which only staff see.", nil
	}
	patron := cmp.Or(t.Name, t.Email, "The patron")
	head := patron + " has written in " + about + ":"
	if n.Kind == desk.StaffAssigned {
		head = "You have been given " + about + "."
		if by := r.PublicName(n.By); by != "" {
			head = by + " has given you " + about + "."
		}
	}
	if n.Kind == desk.StaffBack {
		head = strings.ToUpper(about[:1]) + about[1:] + ", is back on your list. It was put off until today."
	}
	parts := []string{head}
	said := patronsWords(entries, n.Entry)
	if len(said) > 0 && n.Kind != desk.StaffReplied { // a line like "Mara wrote:" would pass for that of a mail program
		parts[0] += " The last message of " + patron + ":"
	}
	for _, e := range said {
		if e.NewSubject && e.N > 1 {
			parts = append(parts, "It has a new subject, “"+mail.Topic(e.Subject)+"”.")
		}
		parts = append(parts, shortened(e.Text, len(said)))
		if len(e.Files) > 0 {
			parts = append(parts, "Files came with it. You’ll find them in the ticket.")
		}
	}
	return strings.Join(parts, "\n\n"), nil
}

// patronsWords lists what a patron has written from an entry on, or for 0 the last of it.
func patronsWords(all []*desk.TicketEntry, from uint64) (out []*desk.TicketEntry) {
	for _, e := range all {
		if e.N == from || e.N > from && e.From == desk.FromPatron && !e.Auto && e.Held == desk.NotHeld && strings.TrimSpace(e.Text) != "" {
			out = append(out, e)
		}
	}
	if from == 0 && len(out) > 0 {
		return out[len(out)-1:]
	}
	return out
}

// newerText tells what has come into a ticket that the writer of an answer hadn't seen. It quotes no notes, because a mail program may put what
// it quotes into an answer.
func newerText(r desk.Reader, n *desk.StaffNotice) (parts []string, err error) {
	t, err := r.Ticket(n.Ticket)
	if err != nil {
		return nil, err
	}
	found := slices.DeleteFunc(r.News(t, n.Seen), func(e *desk.TicketEntry) bool { return e.By == n.Account })
	for _, e := range found {
		who := cmp.Or(e.Name, e.Email, t.Name, "the patron")
		if e.By != "" {
			who = r.PublicName(e.By)
		}
		switch {
		case e.Kind == desk.EntrySystem:
			parts = append(parts, "An e-mail to the patron did not arrive.")
		case e.Kind == desk.EntryNote:
			parts = append(parts, "There is a new note from "+who+". You’ll find it in the ticket.")
		case e.Held != desk.NotHeld:
			parts = append(parts, "There is a new e-mail whose sender has to be checked. You’ll find it in the ticket.")
		default:
			parts = append(parts, "New, from "+who+":", shortened(e.Text, len(found)))
		}
	}
	return parts, nil
}

// shortened is one of several texts, so that all of them fit into a record however they have to be encoded.
func shortened(text string, texts int) string {
	most := 3000 / texts
	if all := []rune(text); len(all) > most {
		return string(all[:most]) + " …\n\nThe rest is in the ticket."
	}
	return text
}

// notSentText says to its writer why an answer by e-mail did not go to the patron.
func notSentText(why desk.NotSentReason) string {
	return map[desk.NotSentReason]string{
		desk.NotSentOff:        "the library has switched off answers by e-mail.",
		desk.NotSentToken:      "the e-mail that you replied to can’t be answered any more. Please answer in the ticket.",
		desk.NotSentSender:     "the e-mail that you replied to was for a colleague. Please answer in the ticket.",
		desk.NotSentRights:     "you can’t answer this ticket any more.",
		desk.NotSentNewer:      "something has come in since the e-mail that you replied to. Your answer is kept in the ticket, as your draft. If it still fits, press “Send answer” there, or send it again as a reply to this e-mail.",
		desk.NotSentRecipients: "the e-mail that you replied to didn’t name everybody who gets answers now. Your answer is kept in the ticket, as your draft. If it is for the people below, press “Send answer” there, or send it again as a reply to this e-mail.",
		desk.NotSentMerged:     "the ticket has become part of another patron’s. Please answer there.",
		desk.NotSentAddress:    "the patron has left no e-mail address.",
		desk.NotSentDoubtful:   "nobody could check the patron’s address. Please look at the ticket, and answer there.",
		desk.NotSentEmpty:      "there was no text in it.",
		desk.NotSentLong:       "it is too long. Please answer in the ticket.",
		desk.NotSentFiles:      fmt.Sprintf("it has too many files. You can attach up to %d, %d MB altogether.", desk.MaxAttachedFiles, desk.MaxAttachedBytes>>20),
		desk.NotSentQuote:      "your answer couldn’t be told apart from the e-mail that you replied to. Please write above it.",
	}[why]
}
