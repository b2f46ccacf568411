// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// askColleagues sends a question to online colleagues, and a request for help without its text to
// the webhooks that want one. In a chat or ticket it first saves the question as a note, under the
// stanza's idempotency key. The rest uses derived keys, so that a retry duplicates nothing.
func askColleagues(cc *commandContext, inv invocation) Response {
	question := wording.OneLine(inv.args)
	if question == "" {
		return cc.refusef(notSent, "the question is missing.%s", cc.plainTextWarning(inv)).
			withSteps(cc.formStep("Ask your colleagues", "ask", inv.number(), "QUESTION"))
	}

	text, to, department := cc.composeQuestion(inv, question)
	if tooLong := tooLongReason(text); tooLong != "" {
		return cc.refusef(notSent, "%s.", tooLong)
	}

	channels := get(cc, func(r desk.Reader) []desk.HelpChannel { return r.HelpChannels(inv.chat, department) })
	if len(to) == 0 && len(channels) == 0 {
		return cc.refusef(notSent, "none of your colleagues is available.")
	}

	response := inv.newAnswer(desk.Result{})
	warning := ""
	if inv.number() != 0 {
		response, warning = cc.saveNote(inv, "Asked colleagues: "+question, "", notSent)
	}

	var asked []string
	for _, p := range to {
		key := cc.deriveKey("ask", p.Account)
		message := &desk.SendDirectMessage{To: p.Account, ID: questionID(inv.chat, key), Body: text}
		if _, refused := cc.propose(message, key); refused == nil {
			asked = append(asked, wording.OneLine(p.PublicName))
		}
	}

	if len(channels) > 0 {
		request := &desk.RequestHelp{Chat: inv.chat, Ticket: inv.ticket}
		if _, refused := cc.propose(request, cc.deriveKey("request help", "")); refused != nil {
			channels = nil // an admin has just removed the webhook
		}
	}

	return response.withText("%s%s", whoHasQuestion(inv, asked), helpRequestText(channels)).withWarning(warning)
}

// whoHasQuestion says which colleagues got a question or, if none did, what became of it.
func whoHasQuestion(inv invocation, asked []string) string {
	switch {
	case len(asked) == 1:
		return asked[0] + " has your question."
	case len(asked) > 1:
		return wording.List(asked) + " have your question."
	case inv.number() != 0:
		return fmt.Sprintf("No colleague is available, so your question is only saved as a note in %s.", inv.chatOrTicket())
	}
	return "No colleague is available, so nobody has your question. Ask again when one comes online."
}

// channelNames are the staff's names for the kinds of webhook. Slack's format also serves other products.
var channelNames = map[desk.WebhookKind]string{
	desk.WebhookTeams:      "Teams",
	desk.WebhookSlack:      "your team's channel",
	desk.WebhookGoogleChat: "Google Chat",
	desk.WebhookNtfy:       "ntfy",
	desk.WebhookMatrix:     "Matrix",
	desk.WebhookJSON:       "a connected application",
}

// helpRequestText says, with a leading space, where a request for help goes. It promises no delivery:
// the request is only queued so far, and Teams accepts a post before its workflow runs.
func helpRequestText(channels []desk.HelpChannel) string {
	var working, failing []string
	for _, c := range channels {
		if c.Failing {
			failing = append(failing, channelNames[c.Kind])
		} else {
			working = append(working, channelNames[c.Kind])
		}
	}

	list := func(names []string) string { return wording.List(slices.Compact(slices.Sorted(slices.Values(names)))) }
	var text strings.Builder
	if len(working) > 0 {
		fmt.Fprintf(&text, " A request for help, without your words, is being sent to %s. The desk can't tell whether anyone sees it.", list(working))
	}
	if len(failing) > 0 {
		fmt.Fprintf(&text, " A request for help, without your words, is waiting to go to %s, but the last message there failed.", list(failing))
	}
	return text.String()
}

// questionID returns the message ID for a question to a colleague. It encodes the chat number.
func questionID(chat uint64, key desk.IdempotencyKey) string {
	if chat == 0 || key.ID == "" {
		return ""
	}
	return desk.QuestionID(chat, key.ID)
}

// composeQuestion returns the text and recipients of a question: the online colleagues who serve
// the target's department or, without a target, share a department with the sender. department is the
// target's, or "".
func (cc *commandContext) composeQuestion(inv invocation, question string) (text string, to []*desk.Staff, department string) {
	s := cc.snapshot()
	text = question
	var departments []string
	if chat, d := cc.chat(inv.chat); chat != nil && d != nil {
		department = d.ID
		departments = d.AnsweringDepartments()
		text = fmt.Sprintf("About %s: %s (Your next message to me becomes a note in that chat.)", stafftext.ChatHeading(chat, d), question)
	}
	if ticket, d := cc.ticket(inv.ticket); ticket != nil && d != nil {
		department = d.ID
		departments = d.AnsweringDepartments()
		text = fmt.Sprintf("About %s with %s, %s: %s", ticketOrForward(ticket), stafftext.TicketPatronField(ticket), wording.Quoted(ticket.Subject, 60), question)
	}

	for _, p := range s.staff {
		if p.Account == cc.me() && departments == nil {
			departments = p.Departments
		}
	}

	for _, p := range s.staff {
		serves := slices.ContainsFunc(p.Departments, func(id string) bool { return slices.Contains(departments, id) })
		status := s.status[p.Account]
		available := status.Availability != desk.Unavailable && !status.Busy
		if p.Account != cc.me() && available && serves {
			to = append(to, p)
		}
	}
	return text, to, department
}
