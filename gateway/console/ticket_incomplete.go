// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/audience"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// MissingFromReply returns what a reply seems to lack: a file that it announces, and the values of
// placeholders. number is its ticket, the chat that becomes one, or 0. files are its attachments.
func MissingFromReply(r desk.Reader, number uint64, text string, files []string) audience.ConfirmationReasons {
	doubts := audience.ConfirmationReasons{Placeholders: strings.Join(UnfilledPlaceholders(r, number, text), ", ")}
	if len(files) == 0 && forwardedFiles(r, number) == 0 {
		doubts.File = audience.AnnouncedFile(text)
	}
	return doubts
}

// forwardedFiles counts the files from its parent that a forward's next email carries. It returns 0 for
// any other ticket.
func forwardedFiles(r desk.Reader, number uint64) int {
	ticket, err := r.Ticket(number)
	if err != nil {
		return 0
	}

	if copied := r.UnsentForwardEntry(ticket, ticket.Entries+1); copied != nil {
		return len(copied.Copied)
	}
	return 0
}

// incompleteDraft records that !send has asked about a draft. It is kept only in memory, so the sender is
// asked again after a restart or on another node.
type incompleteDraft struct {
	version  uint64
	question string
	askedBy  desk.IdempotencyKey // a retransmission of that input is not an answer
}

// askBeforeSending combines all warnings about a draft into one confirmation prompt. If asked is true,
// the caller must not send the draft. to lists the recipients given as arguments of !send, if any.
func (cc *commandContext) askBeforeSending(inv invocation, ticket *desk.Ticket, d *desk.Draft, to []string) (a Response, asked bool) {
	question := cc.incompleteQuestion(ticket, d)
	a, asked = cc.askAboutRefusedInput(inv, ticket, d)
	if question == "" {
		return a, asked
	}

	if !asked {
		a = cc.showNewer(inv, inv.newAnswer(desk.Result{}))
	}
	if a.Text != "" {
		a.Text += "\n" + wording.Capitalize(question)
		return a, true
	}

	// Show the recipients and options too, so that the next !send has nothing left to ask.
	recipients := cc.recipientsText(ticket, to)
	if len(to) == 0 {
		recipients = cc.confirmRecipients(ticket, d)
	}

	send := cc.sendAnywayStep(inv.ticket)
	send.Command += inv.typedArgs()
	a = cc.refusef(notSent, "%s Your draft to %s:\n%s", question, recipients, wording.Truncate(d.Text(), stafftext.MaxShownDraftRunes))
	return cc.withRecipientWarnings(a, inv.ticket).withSteps(send), true
}

// incompleteQuestion returns the clause that asks about what a draft lacks. It returns "" if that is nothing,
// or the sender has been asked since they last changed the draft.
func (cc *commandContext) incompleteQuestion(ticket *desk.Ticket, d *desk.Draft) string {
	question := get(cc, func(r desk.Reader) string {
		return MissingFromReply(r, ticket.Number, d.Text(), d.Options.Files).Question()
	})

	key := draftKey{cc.me(), ticket.Number}
	last, _ := cc.incomplete.Get(key)
	retransmitted := cc.in.Key != (desk.IdempotencyKey{}) && cc.in.Key == last.askedBy
	answered := last.version == d.Version && last.question == question && !retransmitted
	if question == "" || answered {
		return ""
	}

	cc.incomplete.Add(key, incompleteDraft{version: d.Version, question: question, askedBy: cc.in.Key})
	return question
}
