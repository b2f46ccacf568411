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
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
)

// writeStaffNotices queues the emails that notify staff about their tickets.
func (b *Bridge) writeStaffNotices(ctx context.Context) {
	composeBatch(ctx, b, staffNoticeJob, desk.Reader.StaffNotices, func(n *desk.StaffNotice) error {
		err := b.writeStaffNotice(ctx, n)
		if errors.Is(err, &desk.Error{Code: desk.Ended}) {
			return nil // the notice was replaced or withdrawn meanwhile
		}
		return lifetime.ItemError("ticket", n.Ticket, err)
	})
}

func (b *Bridge) writeStaffNotice(ctx context.Context, n *desk.StaffNotice) error {
	x := &desk.QueueStaffNotice{Notice: *n, Date: desk.TimeOf(b.cfg.Now())}
	err := b.view(ctx, func(r desk.Reader) error {
		d, named, err := b.staffDraft(r, n)
		if err != nil {
			return err
		}

		x.Seen = r.Cursor().Seq
		if hasUnknownAuthor(n) {
			x.Seen = cmp.Or(n.Seen, x.Seen) // it shows no messages, and anyone can cause it
		}
		x.Named = named
		d.Date = x.Date.Std()
		x.To = d.To[0].Addr
		x.From = d.From.Addr
		x.MessageID = d.MessageID
		x.Body, err = mail.Compose(d)
		return err
	})
	if err != nil || len(x.Body) > desk.MaxMail {
		if !desk.IsNotFound(err) {
			b.warn(ctx, "failed to compose staff notification", err, "ticket", n.Ticket, "account", n.Account)
		}
		x.Body = nil // an empty body discards the notice
	}

	_, err = b.propose(ctx, x)
	return err
}

// staffDraft builds a staff notification. Its reply address is specific to the staff member and
// ticket. named lists the addresses that it says a reply will go to.
func (b *Bridge) staffDraft(r desk.Reader, n *desk.StaffNotice) (d mail.Draft, named []string, err error) {
	if n.Kind == desk.StaffFAQReview {
		d, err = b.faqReminderDraft(r, n)
		return d, nil, err
	}
	if n.Kind == desk.StaffProfileReview {
		d, err = b.profileReminderDraft(r, n)
		return d, nil, err
	}

	t, err := r.UnmergedTicket(n.Ticket)
	if err != nil {
		return d, nil, err
	}

	p, err := r.StaffMember(n.Account)
	if err != nil {
		return d, nil, err
	}

	token := r.StaffMail(n.Account)
	library := b.libraryName(r, t.Department)
	from := b.fromAddress(r, t.Department)
	entries, errE := r.Entries(n.Ticket, 0, 0)
	body, errS := staffText(r, n, t, entries)
	if err := errors.Join(errE, errS); err != nil {
		return d, nil, err
	}

	noReply := n.Kind == desk.StaffBounced || n.Kind == desk.StaffHeld
	if n.Kind != desk.StaffNotSent && !noReply {
		body += colleaguesText(r, n)
	}
	if n.AtLimit {
		body += "\n\n" + lastNotSentNotice
	}

	// Do not disclose the recipients to a sender who may have no access to the ticket.
	authorised := n.Why != desk.NotSentPermission && n.Why != desk.NotSentSender && n.Why != desk.NotSentToken && !hasUnknownAuthor(n)
	relayed := false
	if authorised {
		to := ""
		to, named = recipientsText(t, entries, r.EmailedReplyRecipients(t))
		if !noReply {
			body += "\n\n" + to
			relayed = strings.HasPrefix(to, mail.StaffMailRecipientsLabel) && n.Why != desk.NotSentOff
		}
	}

	// The warning stays out of the body, which a reply quotes.
	warning := ""
	if authorised && b.cfg.TicketWarning != nil {
		warning = b.cfg.TicketWarning(r, t)
	}

	path := desk.TicketPath(t.Number, 0)
	if n.Kind == desk.StaffTeamSilent {
		path = desk.TicketPath(t.Parent, t.Number)
	}

	body = strings.TrimSpace(body + "\n\n" + b.pageURL(path))
	noticeID := strconv.FormatInt(int64(n.At), 36) + string(n.Kind) // see RepliesToNoReplyNotice
	d = mail.Draft{
		From:      mimeparse.Address{Name: library, Addr: from},
		To:        []mimeparse.Address{{Name: p.Name, Addr: p.Email}},
		Subject:   warning + noticeSubject(r, t),
		Tag:       t.Number,
		MessageID: fmt.Sprintf("<%d.%s@%s>", t.Number, noticeID, b.cfg.Domain),
		Ticket:    t.Number,
		Instance:  b.instance,
		Purpose:   mail.Notification,
	}

	if token != nil {
		keys := b.keys.BoundTo(t.Opened)
		d.MessageID = keys.StaffMessageID(t.Number, token.Number, noticeID, b.cfg.Domain)
		if b.plusAddressing(r, nil, from) != desk.MailTestNo {
			d.ReplyTo = mimeparse.Address{Addr: mail.WithTag(from, keys.StaffTag(t.Number, token.Number))}
		}
	}

	switch {
	case token == nil || t.Parent != 0:
	case hasUnknownAuthor(n):
		body = mail.StaffNoReplyHeader + "\n\n" + body
	case relayed:
		body = mail.StaffMailHeader + "\n\n" + body + "\n\n" + mail.StaffMailFooter
	default:
		body = mail.StaffNoReplyHeader + "\n\n" + body + "\n\n" + mail.StaffNoReplyFooter
	}

	d.Text = body
	return d, named, nil
}

// recipientsText returns the sentence that states who will receive a reply, and those addresses.
func recipientsText(t *desk.Ticket, entries []*desk.TicketEntry, who desk.ReplyRecipients) (text string, named []string) {
	switch side := who.ThirdPartyMessage; {
	case t.Parent != 0:
		return "This is not part of the patron’s thread. Please answer in the ticket, where you can choose whom to write to.", nil
	case side != nil:
		// Its author is not the ticket's default recipient, so Apply saves an emailed reply as a draft.
		text = "The latest message is from " + side.Email + ", and the patron has not seen it. " +
			"Please answer in the ticket, where you can choose the recipients."
		return text, []string{side.Email}
	case t.BySMS():
		return "The patron wrote by SMS. A reply to this email is saved as a note, and is not texted.", nil
	case t.Email == "":
		return "The patron hasn't given an email address, so you can't reply by email yet.", nil
	case t.Doubtful(entries):
		return "The desk couldn't verify that this email is from " + t.Email + ". Please answer in the ticket.", nil
	case len(who.To) == 0:
		return "This came through the group " + t.Email + ". Please answer in the ticket, where you can choose the recipients.", nil
	}

	var remarks string
	for _, p := range who.People {
		if warning := p.Warning(); warning != "" {
			remarks += "\n\n" + warning
		}
	}
	if leftOut := who.LeftOut(); len(leftOut) > 0 {
		remarks += "\n\nNo reply goes to " + strings.Join(leftOut, ", ") + ". To include them, answer in the ticket."
	}

	if overlooked := who.Overlooked(); len(overlooked) > 0 {
		// These differ from the defaults, so Apply saves an emailed reply as a draft. It selects no one.
		return "Please open the ticket, and choose who gets your answer." + remarks, slices.Concat(who.To, overlooked)
	}

	named = who.To
	text = mail.StaffMailRecipientsLabel + " " + strings.Join(named, ", ")
	switch id := t.Identity(); {
	case slices.ContainsFunc(named, desk.IsNoReplyAddress):
		text += " (probably unmonitored)"
	case id == "":
		text += " (a web form)"
	case !t.HasParticipant(id):
		text += " (the ticket also offers " + id + ")"
	}

	return text + remarks, named
}

// What a notification says about colleagues. It omits their text, which a reply could quote.
const (
	colleagueReplied = "A colleague has already replied. Please read that in the ticket before you answer."
	colleagueNoted   = "A colleague has left a note. Please read it in the ticket before you answer."
)

// colleaguesText returns paragraphs about what colleagues have written since the notice's recipient last did.
// A reply counts only if it follows the latest question.
func colleaguesText(r desk.Reader, n *desk.StaffNotice) (text string) {
	t, err := r.Ticket(n.Ticket)
	if err != nil {
		return ""
	}

	var replied, noted, askedSince bool
	for _, e := range slices.Backward(r.EntriesSince(t, 0)) {
		askedSince = askedSince || (e.From == desk.FromPatron && e.Held == desk.NotHeld && e.Ticket == n.Ticket)
		if e.From != desk.FromStaff || e.Held != desk.NotHeld || e.Mail == desk.OutUndone {
			continue
		}
		if e.By == n.Account {
			break
		}
		noted = noted || e.Kind == desk.EntryNote
		replied = replied || (!askedSince && (e.Kind == desk.EntryPublic || e.Kind == desk.EntryMailIn))
	}

	if replied {
		text += "\n\n" + colleagueReplied
	}
	if noted {
		text += "\n\n" + colleagueNoted
	}
	return text
}

// profileReminderDraft builds the email that asks a lead to review their library's profile.
func (b *Bridge) profileReminderDraft(r desk.Reader, n *desk.StaffNotice) (mail.Draft, error) {
	l, errL := r.Library(n.Library)
	p, errP := r.StaffMember(n.Account)
	if err := errors.Join(errL, errP); err != nil {
		return mail.Draft{}, err
	}

	from := b.fromAddress(r, l.Departments[0])
	body := fmt.Sprintf("Hello %s,\n\nStaff at other libraries use the profile of %s to answer your patrons: hours, fees and contacts. "+
		"It was last confirmed on %s.\n\nPlease review it, and confirm it if it is still up to date.\n\n%s",
		p.Name, l.Name, l.ProfileConfirmed.Std().In(rota.LibraryZone(r, l)).Format("2 January 2006"), b.pageURL("/libraries/"+l.ID+"/card"))

	return mail.Draft{
		From:      mimeparse.Address{Name: l.Name, Addr: from},
		To:        []mimeparse.Address{{Name: p.Name, Addr: p.Email}},
		Subject:   "Is the profile of " + l.Name + " up to date?",
		MessageID: fmt.Sprintf("<card.%s.%s.%s@%s>", l.ID, n.Account, strconv.FormatInt(int64(n.At), 36), b.cfg.Domain),
		Instance:  b.instance,
		Purpose:   mail.Notification,
		Text:      strings.TrimSpace(body),
	}, nil
}

// withheldMessage stands in for a message that may repeat redacted text.
const withheldMessage = "The message may repeat redacted text, so it is only in the ticket."

// noticeSubject returns a ticket's subject as notifications to staff show it.
func noticeSubject(r desk.Reader, t *desk.Ticket) string {
	if r.SubjectMayRepeat(t) {
		return "Subject withheld"
	}
	return t.Subject
}

// staffText describes the ticket event that a notice is about.
func staffText(r desk.Reader, n *desk.StaffNotice, t *desk.Ticket, entries []*desk.TicketEntry) (string, error) {
	about := fmt.Sprintf("ticket %d, “%s”", t.Number, noticeSubject(r, t))
	if t.Parent != 0 {
		about = fmt.Sprintf("a forward of ticket %d, “%s”", t.Parent, t.Subject)
	}
	if n.Kind == desk.StaffBounced {
		return "A reply in " + about + ", could not be delivered. " + mail.StaffBouncedAdvice, nil
	}
	if n.Kind == desk.StaffTeamSilent {
		return t.Email + " has not answered " + about + ". You can write to them again there, or stop waiting.", nil
	}
	if n.Kind == desk.StaffHeld { // anyone may have written it, so nothing is quoted
		return "An email in " + about + ", is waiting for review, because its sender has to be checked. " + mail.StaffHeldAdvice, nil
	}
	if hasUnknownAuthor(n) {
		return unknownAuthorText(r, n, about), nil
	}

	becameDraft := n.Why == desk.NotSentNewer || n.Why == desk.NotSentRecipients
	if who := r.EmailedReplyRecipients(t); becameDraft && who.IsAmbiguous() { // sending it again by email would fail too
		return "Your email about " + about + " was not sent to the patron: " + doubtText(who) +
			" Your reply is saved as a draft in the ticket.", nil
	}
	if n.Kind == desk.StaffNotSent {
		head := fmt.Sprintf("Your email about %s was not sent to the patron: %s", about, notSentText(n.Why))
		switch n.Why {
		case desk.NotSentColleague:
			head += misaddressedText(refusedEmail(r, n))
		case desk.NotSentEmpty:
			if refusedEmail(r, n).IsProtectedMail() {
				head += " The desk cannot read signed or encrypted email, so send it without that."
			}
		case desk.NotSentNewer:
			newer, err := unseenText(r, n)
			return strings.Join(append([]string{head}, newer...), "\n\n"), err
		case desk.NotSentRecipients:
			return head, nil
		}

		return head + "\n\nIt was saved in the ticket as a note, which only staff can see. " +
			"If you send it again, add any attachments again too.", nil
	}

	messages := patronEntries(entries, n.Entry)
	author := authorName(t, &desk.TicketEntry{})
	if len(messages) > 0 {
		author = authorName(t, messages[0])
	}

	head := author + " has written in " + about + ":"
	if n.Kind == desk.StaffAssigned {
		head = "You have been assigned " + about + "."
		if by := r.PublicName(n.By); by != "" {
			head = by + " has assigned you " + about + "."
		}
	}

	if n.Kind == desk.StaffSnoozeEnded {
		head = strings.ToUpper(about[:1]) + about[1:] + ", is back on your list. It was snoozed until today."
	}

	parts := []string{head}
	// Avoid "Mara wrote:", which the quote trimmer would take for a client's attribution line.
	if len(messages) > 0 && n.Kind != desk.StaffReplied {
		label := " Latest message from "
		if messages[0].IsQuestionOf(t.Chat) {
			label = " It comes from a chat, so check the ticket for later messages. Question from "
		}
		parts[0] += label + author + ":"
	}

	for _, e := range messages {
		if next := authorName(t, e); next != author {
			author = next
			parts = append(parts, "New message from "+author+":")
		}
		if e.MayRepeat {
			parts = append(parts, withheldMessage)
			continue
		}

		if e.NewSubject && e.N > 1 {
			parts = append(parts, "It has a new subject, “"+mail.BaseSubject(e.Subject)+"”.")
		}
		parts = append(parts, messageText(e, len(messages)))
		if e.ArrivedLate() {
			parts = append(parts, "It was sent on "+e.Date.Std().In(rota.ZoneFor(r, t.Department)).Format("2 January 2006")+".")
		}
		if e.HasNewTrimmedText(entries) {
			parts = append(parts, "Some text was trimmed. You can read it in the ticket.")
		}
		if len(e.Files) > 0 {
			parts = append(parts, "The attachments are in the ticket.")
		}
	}

	for _, e := range entries {
		if e.What == desk.SentToOtherDepartment && len(messages) > 0 && e.N > messages[0].N {
			parts = append(parts, r.OtherDepartmentText(e))
		}
	}

	return strings.Join(parts, "\n\n"), nil
}

// authorName names the requester, or the other participant who wrote e.
func authorName(t *desk.Ticket, e *desk.TicketEntry) string {
	switch {
	case e.Kind != desk.EntryMailIn || e.Email == "" || desk.SameAddress(e.Email, t.Email):
		return cmp.Or(t.Name, t.Email, "The patron")
	case e.Name == "":
		return e.Email
	}
	return e.Name + " (" + e.Email + ")"
}

// patronEntries returns entry from and the patron's later messages, or only the latest if from is
// 0.
func patronEntries(all []*desk.TicketEntry, from uint64) (out []*desk.TicketEntry) {
	for _, e := range all {
		fromPatron := e.From == desk.FromPatron && !e.Auto && e.Held == desk.NotHeld
		hasMessage := strings.TrimSpace(e.Text) != "" || e.IsProtectedMail()
		if e.N == from || (e.N > from && fromPatron && hasMessage) {
			out = append(out, e)
		}
	}

	if from == 0 && len(out) > 0 {
		return out[len(out)-1:]
	}
	return out
}

// unseenText describes the entries that the reply's author had not seen. It omits the text of
// internal notes, because an email client could quote it in a reply to the patron.
func unseenText(r desk.Reader, n *desk.StaffNotice) (parts []string, err error) {
	t, err := r.Ticket(n.Ticket)
	if err != nil {
		return nil, err
	}

	found := slices.DeleteFunc(r.EntriesSince(t, n.Seen), func(e *desk.TicketEntry) bool { return e.By == n.Account })
	for _, e := range found {
		who := cmp.Or(e.Name, e.Email, t.Name, "the patron")
		if e.By != "" {
			who = r.PublicName(e.By)
		} else if e.From == desk.FromStaff {
			who = cmp.Or(e.Name, e.Email, "Staff")
		}

		switch {
		case e.IsForwardEvent():
			parts = append(parts, "There is news about a forward. You’ll find it in the ticket.")
		case e.Kind == desk.EntrySystem:
			parts = append(parts, "An email to the patron did not arrive.")
		case e.Kind == desk.EntryNote:
			parts = append(parts, "There is a new note from "+who+". You’ll find it in the ticket.")
		case e.Held != desk.NotHeld:
			parts = append(parts, "There is a new email whose sender has to be checked. You’ll find it in the ticket.")
		case e.MayRepeat:
			parts = append(parts, "New message from "+who+":", withheldMessage)
		default:
			parts = append(parts, "New message from "+who+":", messageText(e, len(found)))
		}
	}

	return parts, nil
}

// messageText returns what a notification with count messages shows of one of them.
func messageText(e *desk.TicketEntry, count int) string {
	if e.IsProtectedMail() {
		return desk.ProtectedMailHint
	}
	return truncateShare(e.Text, count)
}

// truncateShare truncates text so that count such texts fit in one record, in any transfer
// encoding.
func truncateShare(text string, count int) string {
	limit := 3000 / count
	if all := []rune(text); len(all) > limit {
		return string(all[:limit]) + " …\n\nThe rest is in the ticket."
	}
	return text
}

// notSentText explains to a staff member why their emailed reply was not sent to the patron.
func notSentText(why desk.NotSentReason) string {
	return map[desk.NotSentReason]string{
		desk.NotSentOff:        "the library has turned off replying by email.",
		desk.NotSentToken:      "the notification you replied to has expired. Please answer in the ticket.",
		desk.NotSentSender:     "the notification you replied to was sent to a colleague. Please answer in the ticket.",
		desk.NotSentPermission: "you no longer have permission to answer this ticket.",
		desk.NotSentNewer:      "a new message arrived after the notification you replied to. Your reply is saved as a draft in the ticket. If it still applies, send it from there, or send it again as a reply to this email, with any attachments.",
		desk.NotSentRecipients: "the recipients have changed since the notification you replied to. Your reply is saved as a draft in the ticket. If it is meant for the people below, send it from there, or send it again as a reply to this email, with any attachments.",
		desk.NotSentMerged:     "the ticket was merged into another patron’s. Please answer there.",
		desk.NotSentForward:    "it could be meant for the patron or for the forward’s recipients. Please answer in the ticket.",
		desk.NotSentAddress:    "the patron hasn't given an email address.",
		desk.NotSentSMS:        "texts can’t be answered by email. Please answer in the ticket.",
		desk.NotSentDoubtful:   "the patron’s address couldn’t be verified. Please check the ticket and answer there.",
		desk.NotSentEmpty:      "there was no text in it. Please write above the quote.",
		desk.NotSentLong:       "it is too long. Please answer in the ticket.",
		desk.NotSentFiles:      fmt.Sprintf("it has too many files. You can attach up to %d, %d MB in total.", desk.MaxAttachedFiles, desk.MaxAttachedBytes>>20),
		desk.NotSentQuote: "your reply couldn’t be separated from the quoted text or a note. Please send it again with only your answer: " +
			"without the quote, and without any line that starts with “Note:”, even in your signature.",

		desk.NotSentMention:     "it mentions a colleague as @name. They have not been notified. If it is for the patron, send it again without the @, or answer in the ticket.",
		desk.NotSentCommand:     "one of its lines is a command. Commands don’t work by email, so nothing was run. Send it again without that line, or use the ticket.",
		desk.NotSentPlaceholder: "it still has a placeholder from a saved reply. Fill that in and send it again, or answer in the ticket.",

		desk.NotSentAsForward: "it was held as a forward, because its subject says so and the patron was not in To. If it is for the patron, send it again as a reply to this email.",
		desk.NotSentNoReply:   "it replies to a notice about a bounce or an email on hold, which can’t be answered by email. Please check the ticket first.",
		desk.NotSentFlood:     "you have sent the desk more than 20 emails in ten minutes. Please answer in the ticket, or wait ten minutes and send it again.",
	}[why]
}
