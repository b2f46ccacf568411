// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// showNewer shows the ticket entries that arrived after the draft was started. Sending the draft
// then needs another !send.
func (cc *commandContext) showNewer(inv invocation, response Response) Response {
	why := ""
	var seen desk.Cursor
	cc.view(func(r desk.Reader) error {
		ticket, errTicket := r.Ticket(inv.ticket)
		d, errDraft := r.Draft(inv.ticket)
		if err := errors.Join(errTicket, errDraft); err != nil {
			return desk.IgnoreHidden(err)
		}

		why = newsText(r, cc.me(), ticket, d.Seen)
		seen = r.Cursor()
		return nil
	})

	if why == "" {
		return response
	}

	cc.markTicketRead(inv.ticket, seen.Seq)
	response = response.withText("%s", why).asRefused(notSent)
	response.Next = nil
	if ticket, d := cc.draft(inv.ticket); d != nil && len(d.To) > 0 && !desk.SameAddresses(d.To, cc.draftRecipients(ticket)) {
		response.Text += "\nYour draft now goes to " + cc.confirmRecipients(ticket, d) + "." + cc.untickedNotice(ticket)
	}
	return cc.withRecipientWarnings(response, inv.ticket).withSteps(cc.sendAnywayStep(inv.ticket))
}

// newsText says what has arrived in a ticket after event seen, or returns "". Messages in the ticket are
// shown whole, because the caller marks them as read.
func newsText(r desk.Reader, me string, ticket *desk.Ticket, seen uint64) string {
	var answers, entries []string
	covered := map[uint64]bool{} // by forward
	for _, e := range r.EntriesSince(ticket, seen) {
		if e.What == desk.ForwardReplied && !covered[e.Ref] {
			found := forwardAnswers(r, me, e.Ref, seen)
			answers = append(answers, found...)
			covered[e.Ref] = len(found) > 0
		}
		if e.What != desk.ForwardReplied || !covered[e.Ref] {
			entries = append(entries, cmp.Or(stafftext.EntryText(r, me, e), wording.ForwardUpdate(e), "An email to the patron did not arrive."))
		}
	}

	switch {
	case len(answers) > 0:
		return "while you were writing, " + strings.Join(append(answers, entries...), "\n")
	case len(entries) > 0:
		return "this arrived while you were writing:\n" + strings.Join(entries, "\n")
	}
	return ""
}

// forwardAnswers returns a sentence for each email that has arrived in a forward after event seen.
func forwardAnswers(r desk.Reader, me string, number, seen uint64) (answers []string) {
	forward, err := r.Ticket(number)
	if err != nil {
		return nil
	}

	which := fmt.Sprint("forward ", number)
	if forward.By == me {
		which = "your forward"
	}

	for _, e := range r.EntriesSince(forward, seen) {
		who := cmp.Or(wording.Inline(e.Email, 100), "someone")
		switch {
		case e.Kind == desk.EntrySystem || e.From != desk.FromPatron:
		case e.Held != desk.NotHeld:
			answers = append(answers, who+" wrote in "+which+", but the email is on hold.")
		case e.MayRepeat || wording.OneLine(e.Text) == "":
			answers = append(answers, who+" answered "+which+".")
		default:
			answers = append(answers, who+" answered "+which+": "+wording.Quoted(e.Text, 80))
		}
	}
	return answers
}
