// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

var draftFields = only(Field{Var: varText, Label: "Text", Type: TextMulti})

// addToDraft adds what was typed in a ticket to the sender's draft.
func (cc *commandContext) addToDraft(ticket uint64, text string) Answer {
	if size := overlong(text); size != "" {
		return cc.tell("Not added to the draft: %s. Please split it.", size)
	}
	inv := invocation{row: cc.grammar.words["reply"], ticket: ticket}
	_, before := cc.draft(ticket)
	answer, ok := cc.try(inv, &desk.AddDraftLine{Ticket: ticket, Text: text, Resend: cc.in.Resend, ID: cc.lineID()}, "Not added to the draft")
	answer.Command = ""
	if ok {
		cc.keepUpload(text)
		answer.Ticket = answer.Reply.Ticket
		answer.Text = fmt.Sprintf("Added to your draft (line %d), not sent yet.", answer.Reply.Line) + cc.draftGoesTo(ticket, before)
		return answer.next(cc.step("Send it", "send", ticket))
	}
	return answer
}

// draftGoesTo names who gets the sender's draft, unless it was for the same people before its last line.
func (cc *commandContext) draftGoesTo(number uint64, before *desk.Draft) string {
	ticket, d := cc.draft(number)
	if d == nil || before != nil && len(before.Lines) > 0 && desk.SameAddresses(before.To, d.To) {
		return ""
	}
	to := d.To
	if len(to) == 0 { // the desk's level doesn't keep them
		to = cc.answerGoesTo(ticket)
	}
	return " It goes to " + recipients(to) + "." + otherAddresses(ticket)
}

// draftReply adds to the draft of a ticket's answer, or shows it.
func draftReply(cc *commandContext, inv invocation) Answer {
	if text := strings.TrimRightFunc(inv.rest, isInvisible); text != "" {
		return cc.addToDraft(inv.ticket, text)
	}
	ticket, d := cc.draft(inv.ticket)
	switch {
	case ticket == nil:
		return cc.unreadable(inv)
	case d == nil:
		return cc.tell("There is no draft in ticket %d yet. Just start typing there.", ticket.Number)
	}
	return cc.tell("Your draft to %s, not sent yet:\n%s", cc.nameRecipients(ticket, d), wording.Cut(d.Text(), 4000)).next(
		cc.step("Send it", "send", inv.ticket), cc.step("Remove the last line", "undo", inv.ticket))
}

// nameRecipients says who gets the sender's draft, and tells the desk that they have seen it.
func (cc *commandContext) nameRecipients(ticket *desk.Ticket, d *desk.Draft) string {
	to := cc.answerGoesTo(ticket)
	if !desk.SameAddresses(d.To, to) {
		cc.propose(&desk.MarkTicketRead{Ticket: ticket.Number, Seen: d.Seen, Named: to}, desk.Key{})
	}
	return recipients(to)
}

// draft reads a ticket with the sender's draft. Both are nil if there is none.
func (cc *commandContext) draft(number uint64) (ticket *desk.Ticket, d *desk.Draft) {
	if ticket, _ = cc.ticket(number); ticket != nil {
		d = find(cc, func(r desk.Reader) (*desk.Draft, error) { return r.Draft(number) })
	}
	return ticket, d
}

// sendDraft mails the sender's draft, and says to whom and what.
func sendDraft(cc *commandContext, inv invocation) Answer {
	ticket, d := cc.draft(inv.ticket)
	if ticket == nil {
		return cc.unreadable(inv)
	}
	if get(cc, func(r desk.Reader) bool { return r.DoubtfulPatron(ticket, 0) }) {
		return cc.tell("Not sent: somebody else may be posing as %s. Please check the e-mail on the staff pages first.",
			inline(ticket.Email, 254)).next(cc.step("Send your answer after that", "send", inv.ticket))
	}
	to := cc.answerGoesTo(ticket)
	answer, ok := cc.try(inv, &desk.SendDraft{Ticket: inv.ticket}, "Not sent")
	switch e := answer.Refused; {
	case ok:
	case e != nil && e.Code == desk.NewerLine:
		return cc.showNewer(inv, answer)
	case e != nil && e.Code == desk.Conflict && e.Field == "recipients" && d != nil:
		answer.Text, answer.Next = fmt.Sprintf("Not sent yet: please check who gets it. Your draft goes to %s.", cc.nameRecipients(ticket, d)), nil
		return answer.next(cc.step("Send it to them", "send", inv.ticket))
	default:
		return answer
	}
	held, first := " is on its way.", ""
	if hold := get(cc, func(r desk.Reader) time.Duration { return r.Clock(desk.ClockMailHold) }); hold > 0 {
		held = fmt.Sprintf(" leaves in %s.", wording.Duration(hold))
		answer = answer.next(cc.step("Stop it", "undo", inv.ticket))
	}
	if cc.opts.mailStalled() {
		held = " is " + wording.QueuedWithoutAccount + "."
	}
	if d != nil {
		first = ", " + firstLine(d.Text(), 100)
		if n := len(lines(d.Text())); n > 1 {
			first += fmt.Sprintf(" (%s)", wording.Count(n, "line"))
		}
		first += ","
	}
	return answer.says("Your e-mail to %s%s%s", recipients(to), first, held)
}

// showNewer shows what has come into a ticket since the sender began their draft, which waits for another !send.
func (cc *commandContext) showNewer(inv invocation, answer Answer) Answer {
	var newer []string
	var seen desk.Cursor
	cc.view(func(r desk.Reader) error {
		ticket, errTicket := r.Ticket(inv.ticket)
		d, errDraft := r.Draft(inv.ticket)
		if err := errors.Join(errTicket, errDraft); err != nil {
			return desk.IgnoreHidden(err)
		}
		for _, e := range r.News(ticket, d.Seen) {
			newer = append(newer, cmp.Or(EntryText(r, cc.me(), e), "An e-mail to the patron did not arrive."))
		}
		seen = r.Cursor()
		return nil
	})
	if len(newer) == 0 {
		return answer
	}
	cc.propose(&desk.MarkTicketRead{Ticket: inv.ticket, Seen: seen.Seq}, desk.Key{})
	answer.Text, answer.Next = fmt.Sprintf("Not sent yet, because this has come in since you began:\n%s", strings.Join(newer, "\n")), nil
	if ticket, d := cc.draft(inv.ticket); d != nil && len(d.To) > 0 && !desk.SameAddresses(d.To, cc.answerGoesTo(ticket)) {
		answer.Text += "\nYour draft now goes to " + cc.nameRecipients(ticket, d) + "."
	}
	return answer.next(cc.step("Send your answer as it is", "send", inv.ticket))
}

// answerGoesTo lists who gets the next answer in a ticket.
func (cc *commandContext) answerGoesTo(ticket *desk.Ticket) []string {
	return get(cc, func(r desk.Reader) []string { return r.AnswerGoesTo(ticket) })
}

// firstLine returns the first line of a text, in quotes.
func firstLine(text string, n int) string {
	for _, l := range lines(text) {
		if l = wording.OneLine(l); l != "" {
			return "«" + wording.Cut(l, n) + "»"
		}
	}
	return "«»"
}

// tooLateFor is how long after a mail was sent an undo may still be meant for it.
const tooLateFor = time.Minute

// ownMail returns the entry of the sender's newest answer in a ticket that is still delayed, 0 = none. gone reports that one has just left.
func (cc *commandContext) ownMail(number uint64) (held uint64, gone bool) {
	ticket, _ := cc.ticket(number)
	if ticket == nil {
		return 0, false
	}
	recent := read(cc, func(r desk.Reader) ([]*desk.TicketEntry, error) {
		return r.Entries(number, ticket.Entries-min(ticket.Entries, 50), 0)
	})
	for _, e := range recent {
		switch {
		case e.Purpose != desk.MailAnswer || e.By != cc.me():
		case e.HoldUntil > cc.now && (e.Mail == desk.OutWanted || e.Mail == desk.OutQueued):
			held = e.N
		case e.HoldUntil <= cc.now && cc.now.Sub(e.HoldUntil) < tooLateFor:
			gone = true
		}
	}
	return held, gone
}

// undoMail takes back the sender's newest mail while it is delayed, or else removes the last line of the draft.
func undoMail(cc *commandContext, inv invocation) Answer {
	held, gone := cc.ownMail(inv.ticket) // the mail may have left while undo was typed
	switch _, d := cc.draft(inv.ticket); {
	case held != 0:
	case !gone || len(inv.items) > 0:
		return cc.undoDraft(inv)
	case d == nil:
		return cc.tell("Too late: your e-mail has left.")
	default:
		remove := entry{label: "Remove the draft's last line: " + quoted(d.Lines[len(d.Lines)-1], 60), run: inv.row.name, value: "draft"}
		return cc.offer(&numberedList{kind: menuList, chat: inv.ticket, entries: []entry{remove}}, cc.tell("Too late: your e-mail has left. Did you mean your new draft?"))
	}
	answer := cc.do(inv, &desk.UndoReply{Ticket: inv.ticket, Entry: held}, "Not stopped")
	return answer.says("Your e-mail was not sent. Its text is your draft again.").next(cc.step("See it", "reply", inv.ticket))
}

// undoDraft removes the draft's last line. The answer shows it, so that nothing typed is lost: it may be a whole mail that was
// taken back.
func (cc *commandContext) undoDraft(inv invocation) Answer {
	_, d := cc.draft(inv.ticket)
	answer := cc.do(inv, &desk.DiscardDraft{Ticket: inv.ticket, Last: true}, "Nothing to undo")
	answer.Text = fmt.Sprintf("The last line is gone, and your draft has %s.", wording.Count(int(answer.Reply.Line), "line"))
	if d != nil && len(d.Lines) > 0 {
		answer.Text += fmt.Sprintf(" It was: «%s»", d.Lines[len(d.Lines)-1])
	}
	return answer
}

// continueByMail opens a chat's ticket and puts the typed or held text into the draft of its answer.
func continueByMail(cc *commandContext, inv invocation) Answer {
	text := strings.TrimRightFunc(inv.rest, isInvisible)
	if text == "" {
		if held := cc.held(inv.chat); held != nil {
			text = held.Text
		}
	}
	answer := makeTicket(cc, invocation{row: inv.row, chat: inv.chat})
	k := answer.Reply.Ticket
	switch {
	case text == "" || cc.err != nil:
		return answer
	case answer.Reply.Value == "pending":
		answer.Unsent = wording.Cut(text, 500)
		return answer
	case answer.Refused != nil || k == 0:
		return answer
	}
	_, before := cc.draft(k)
	if _, refused := cc.propose(&desk.AddDraftLine{Ticket: k, Text: text}, cc.keyFor("draft", fmt.Sprint(k))); refused != nil {
		return cc.refused(refused, attempt{ticket: k, command: inv.row.name, not: "Not drafted"})
	}
	answer.Text += " Your text is a draft there, not sent yet." + cc.draftGoesTo(k, before)
	return answer.next(cc.step("Send it", "send", k))
}
