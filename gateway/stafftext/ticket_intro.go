// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// TicketView is the input of TicketIntro.
type TicketView struct {
	*desk.Ticket
	Site    Site
	In      string              // the department's name; "" if it goes without saying
	To      []string            // recipients of the next reply
	Draft   *desk.Draft         // the reader's unsent reply, or nil
	Entries []*desk.TicketEntry // the most recent entries
	Chat    []*desk.ChatMessage // transcript of the originating chat, shown instead of the question

	People  []desk.Correspondent // shows which of To get separate emails; may be nil
	LeftOut string               // names the participants whom a reply leaves out

	Typed    []string // see desk.Reader.TicketTypedEmails
	Withheld bool     // see desk.Reader.TicketHasWithheldMessage

	Proposals []desk.AddressProposal
	Stopped   func(mail uint64) bool // see wording.WasMailCancelled; may be nil

	SnoozeText func(*desk.TicketEntry) string // see ticketops.SnoozeEntryText; may be nil
}

// IntroducesTicket reports whether the account me gets a TicketIntro for e.
func IntroducesTicket(me string, e desk.Event) bool {
	return e.Kind == desk.TicketAssigned && e.To == me && e.Staff != me && e.N != desk.TicketReturned
}

// TicketIntro returns the first message in a ticket's conversation: the patron, the reply
// recipients, and as many recent entries as fit.
func TicketIntro(v TicketView, name func(account string) string) string {
	text := strings.Join(slices.Concat(v.heading(), v.transcript(name), []string{v.draftHint()}, mapSlice(v.steps(), Step.String)), "\n")
	if v.previewsForward() { // above, the link would look like part of the email
		return v.Site.Append(text, TicketPage(v.Number))
	}
	return text
}

// previewsForward reports whether the introduction shows a new forward as it will be sent.
func (v TicketView) previewsForward() bool {
	return v.Parent != 0 && v.Draft != nil && len(v.Draft.Lines) > 0 && len(v.Entries) == 1
}

// wasLookedUp reports whether the patron was matched to a missed chat by name.
func (v TicketView) wasLookedUp() bool {
	return len(v.Entries) > 1 && v.Entries[0].BeforeContact.Chat != 0 && v.Entries[1].Mail != desk.OutUndone
}

// heading returns the lines above the entries.
func (v TicketView) heading() (out []string) {
	to := FormatMergedRecipients(v.To, v.People)
	warnings, _ := AddressWarnings(v.Ticket)
	warnings += FormatAddressProposals(v.Proposals) + v.LeftOut

	const private = " The patron does not see it."
	subject := "Subject: " + wording.Inline(v.Subject, 200)
	switch {
	case v.previewsForward():
		first := fmt.Sprintf("Draft to %s, forward %d of ticket %d.", to, v.Number, v.Parent)
		out = []string{first + private + warnings, subject, wording.Truncate(v.Draft.Text(), MaxShownDraftRunes)}
	case v.Parent != 0:
		out = []string{fmt.Sprintf("Forward %d of ticket %d, to %s.", v.Number, v.Parent, to) + private + warnings, subject}
	default:
		out = []string{v.title(), "Replies go to " + to + "." + warnings}
	}

	if link := v.Site.Line(TicketPage(v.Number)); link != "" && !v.previewsForward() {
		out = append(out, link)
	}
	if v.Withheld {
		out = append(out, wording.MessageWithheld+" If email is safe for them, send it in a reply.")
	}
	if v.wasLookedUp() {
		out = append(out, "This patron was matched to a missed chat by name.")
	}
	if len(v.Forwards) > 1 { // a step names the last
		out = append(out, "Forwards: "+wording.List(mapSlice(v.Forwards, func(n uint64) string { return strconv.FormatUint(n, 10) }))+".")
	}
	if len(v.Tags) > 0 {
		out = append(out, "Tagged "+FormatTags(v.Tags)+".")
	}
	return out
}

// title names the ticket. It omits a subject that was taken from the question shown below it.
func (v TicketView) title() string {
	title := wording.JoinFields(fmt.Sprintf("Ticket %d with %s", v.Number, TicketPatronField(v.Ticket)), v.In, StatusText(v.List()))
	inEntry := len(v.Entries) > 0 && repeatsSubject(v.Entries[0].Text, v.Subject)
	inChat := slices.ContainsFunc(v.Chat, func(m *desk.ChatMessage) bool { return repeatsSubject(m.Text, v.Subject) })
	if inEntry || inChat {
		return title
	}
	return WithSubject(title, v.Ticket)
}

// repeatsSubject reports whether text begins with subject, which may have been truncated.
func repeatsSubject(text, subject string) bool {
	return strings.HasPrefix(wording.OneLine(text), strings.TrimRight(wording.OneLine(subject), "… "))
}

// transcript formats as many of the newest entries as fit.
func (v TicketView) transcript(name func(account string) string) []string {
	texts, omitted := TailThatFits(len(v.Entries), func(i int) string {
		e := *v.Entries[i]
		if len(v.Chat) > 0 && e.IsQuestionOf(v.Ticket.Chat) {
			return wording.Indented(ticketTranscript(v.Ticket, v.Chat, name))
		}
		if e.SnoozedUntil != 0 && v.SnoozeText != nil {
			return wording.Indented(v.SnoozeText(&e))
		}
		if !e.Repeats(v.Entries) {
			e.CopyOf = desk.EntryRef{}
		}

		text := entryText(withoutKnownTrimmed(&e, v.Entries), "", name)
		if text != "" && e.Mail == desk.OutFailed {
			text += failureLine(v.Stopped != nil && v.Stopped(e.MailID))
		}
		return wording.Indented(text)
	})

	if omitted > 0 {
		return slices.Insert(texts, 0, "… earlier messages are on the staff pages")
	}
	return texts
}

// ticketTranscript formats the transcript of the chat from which a ticket was created.
func ticketTranscript(ticket *desk.Ticket, messages []*desk.ChatMessage, name func(account string) string) string {
	transcript, omitted := recentTranscript(&desk.Chat{Name: ticket.Name}, messages, name)
	head := fmt.Sprintf("Chat %d:", ticket.Chat)
	if omitted > 0 {
		head = fmt.Sprintf("Chat %d, without its first %s:", ticket.Chat, wording.Count(omitted, "message"))
	}
	return strings.Join(append([]string{head}, transcript...), "\n")
}

// questionTranscript returns the transcript that stands in for a chat's opening question, which may be only
// a greeting. It returns "" for other entries, and if the patron wrote nothing more.
func questionTranscript(r desk.Reader, e *desk.TicketEntry) string {
	ticket, err := r.UnmergedTicket(e.Ticket)
	if err != nil || !e.IsQuestionOf(ticket.Chat) {
		return ""
	}

	found, _ := r.TicketChatMessages(ticket.Number, 0) // the ticket was just read
	messages := mapSlice(found, func(x desk.TicketChatMessage) *desk.ChatMessage { return x.Message })
	if !slices.ContainsFunc(messages, func(m *desk.ChatMessage) bool { return m.From == desk.FromPatron && m.Number > 1 }) {
		return ""
	}
	return wording.Indented(ticketTranscript(ticket, messages, PublicNames(r)))
}

// draftHint says what happens to text that is typed in the conversation.
func (v TicketView) draftHint() string {
	switch {
	case v.previewsForward():
		return strings.TrimSpace(SignatureNotice(v.Ticket))
	case v.Draft != nil:
		return "What you type here is added to your unsent draft."
	}
	return "What you type here is a draft."
}

func (v TicketView) steps() (steps []Step) {
	if n := len(v.Forwards); n > 0 {
		steps = append(steps, Step{Label: fmt.Sprint("Read forward ", v.Forwards[n-1]), Command: fmt.Sprintf("!%s %d", HistoryCommand, v.Forwards[n-1]), Bot: true})
	}
	if slices.ContainsFunc(v.Entries, func(e *desk.TicketEntry) bool { return ticketops.UsableInReply(v.Ticket, e) }) {
		steps = append(steps, UseAnswerStep)
	}
	if v.AsksIfAnswered() {
		steps = append(steps, answerCheckSteps...)
	}
	if v.wasLookedUp() {
		steps = append(steps, Step{Label: "If it wasn't them", Command: "!lookup wrong person"})
	}

	_, suggested := AddressWarnings(v.Ticket)
	for _, address := range suggested {
		steps = append(steps, Step{Label: UseAddressLabel, Command: "!email " + address})
	}

	for _, address := range v.Typed {
		steps = append(steps, Step{Label: "If the address in the chat is theirs", Command: "!email " + address})
	}

	switch {
	case v.Draft != nil && !v.previewsForward():
		return append(steps, Step{Label: "See your draft", Command: "!reply"})
	case v.Parent != 0:
		return append(steps, Step{Label: "Send it to " + AddressList(v.To), Command: "!send"})
	}
	return append(steps, Step{Label: "Send it to the patron", Command: "!send"})
}

// answerCheckSteps are the responses in a ticket that asks whether it was answered.
var answerCheckSteps = []Step{{Label: "Keep it open", Command: "!reopen"}, {Label: "Close it, if it was answered", Command: "!close"}}

// SignatureNotice keeps staff from signing an email themselves. It returns "" for SMS.
func SignatureNotice(ticket *desk.Ticket) string {
	if ticket == nil || ticket.BySMS() {
		return ""
	}
	return " Your signature will be added."
}

// MaxShownDraftRunes limits the text of a draft in an answer.
const MaxShownDraftRunes = 4000
