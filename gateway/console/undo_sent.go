// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/redaction"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// Removing a message is permanent. So !undo does it only if sending was the previous input in that window
// and on that device, within the timeout for Undo, and if the sender has sent nothing there since.

// sentMessage identifies a chat's message, file or note, or a ticket's note.
type sentMessage struct {
	chat, ticket uint64
	number       uint64 // of the message or entry
	note         bool

	// After an !undo with an unknown outcome, the message may be gone when that is retried.
	begun  desk.IdempotencyKey
	answer string
}

func (s sentMessage) isSet() bool { return s.number != 0 }

func (s sentMessage) noun() string {
	if s.note {
		return "note"
	}
	return "message"
}

// redactStep returns the step that removes the message when !undo does not.
func (s sentMessage) redactStep(cc *commandContext) NextStep {
	if s.ticket != 0 {
		return cc.step("Remove a note", "redact", s.ticket)
	}
	return cc.step("Remove your last message or note for good", "redact", s.chat).withArgs("last")
}

// rememberSent lets !undo remove the message or note that a command has added. It ignores a repeat, because
// that may be older than what the sender has typed since.
func (cc *commandContext) rememberSent(result desk.Result, note bool) {
	if cc.onPages || result.Replayed {
		return
	}

	cc.reversal.sent = sentMessage{chat: result.Chat, number: result.MessageNumber, note: note}
	if result.Entry != 0 && result.MessageNumber == 0 {
		cc.reversal.sent = sentMessage{ticket: result.Ticket, number: result.Entry, note: note}
	}
}

// isMessageToPatron reports whether x posts a message or file to a chat's patron.
func isMessageToPatron(x desk.Command) bool {
	switch x := x.(type) {
	case *desk.PostChatMessage:
		return x.Kind != desk.NoteMessage
	case *desk.PostFile, *desk.SendHeldText:
		return true
	}
	return false
}

// removeSent removes the window's last message or note and quotes it back, or says why it does not.
func (cc *commandContext) removeSent(s sentMessage) Response {
	retried := s.answer != "" && s.begun == cc.in.Key
	if !retried {
		if why := cc.removalObstacle(s); why != "" {
			return cc.refusef(notUndone, "%s", why).withSteps(s.redactStep(cc))
		}

		s.begun = cc.in.Key
		s.answer = cc.removalText(s)
		w := cc.window()
		w.undo.last.sent = s
		cc.storeWindow(w)
	}

	cc.undidLast = true
	inv := invocation{cmd: cc.grammar.byName["undo"], chat: s.chat, ticket: s.ticket}
	if s.ticket == 0 {
		m := cc.sentChatMessage(s)
		if m == nil {
			return cc.notFound(inv)
		}
		return cc.removeMessage(inv.newAnswer(desk.Result{}).withText("%s", s.answer), m, false, notUndone)
	}

	item := ticketops.EntryItemID(desk.EntryRef{Ticket: s.ticket, Entry: s.number})
	result, err := cc.ticketOps().Redact(cc.ctx, s.ticket, "", item, redaction.Choice{})
	a := cc.outcomeOrFail(inv, result, err, notUndone).withText("%s", s.answer)
	if result.Value != "" { // it has had other effects
		a.Text += "\n" + wording.TicketRedacted(result)
	}
	return a
}

func (cc *commandContext) sentChatMessage(s sentMessage) *desk.ChatMessage {
	return find(cc, func(r desk.Reader) (*desk.ChatMessage, error) { return r.ChatMessage(s.chat, s.number) })
}

func (cc *commandContext) sentNote(s sentMessage) *desk.TicketEntry {
	return find(cc, func(r desk.Reader) (*desk.TicketEntry, error) { return r.Entry(s.ticket, s.number) })
}

// removalObstacle returns a clause that says why !undo must not remove s, or "".
func (cc *commandContext) removalObstacle(s sentMessage) string {
	at, superseded := cc.inspectSent(s)
	timeout := get(cc, func(r desk.Reader) time.Duration { return r.Timeout(desk.TimeoutUndo) })
	switch previous := cc.window().undo.previous; {
	case previous == previousHeld:
		return heldNotSent
	case at == 0:
		return fmt.Sprintf("your last %s is already removed.", s.noun())
	case previous != previousActed:
		return fmt.Sprintf("you have typed something else here since your last %s.", s.noun())
	case superseded || !cc.typedHereLast():
		return fmt.Sprintf("you have worked on this from another window or device since your last %s.", s.noun())
	case cc.now.Sub(at) > timeout:
		return fmt.Sprintf("your last %s was sent more than %s ago.", s.noun(), wording.Duration(timeout))
	}
	return ""
}

// heldNotSent answers an !undo that follows a held line.
const heldNotSent = "the patron never got your last line, because it was held."

// inspectSent returns when s was sent, or 0 if it is gone. superseded reports whether the sender has
// written or done anything else in its chat or ticket since.
func (cc *commandContext) inspectSent(s sentMessage) (at desk.Time, superseded bool) {
	if s.ticket != 0 {
		e := cc.sentNote(s)
		if e == nil || e.By != cc.me() || e.Kind != desk.EntryNote || !e.Redactable() {
			return 0, false
		}

		_, d := cc.draft(s.ticket)
		wrote := cc.hasOwnEntry(s.ticket, func(later *desk.TicketEntry) bool { return later.Seq > e.Seq && later.Kind != desk.EntrySystem })
		return e.At, wrote || (d != nil && d.At > e.At)
	}

	chat, _ := cc.chat(s.chat)
	m := cc.sentChatMessage(s)
	if chat == nil || !cc.isOwnMessage(m) || m.Removed() {
		return 0, false
	}

	later := find(cc, func(r desk.Reader) ([]*desk.ChatMessage, error) { return r.ChatMessages(s.chat, s.number, 0) })
	wrote := slices.ContainsFunc(later, cc.isOwnMessage)
	held := cc.findHeld(s.chat, func(t *desk.HeldText) bool { return t.At > m.At }) != nil
	acted := chat.Undo.By == cc.me() && chat.Undo.At > m.At
	offered := chat.Offer.By == cc.me() && chat.Offer.At > m.At
	return m.At, wrote || held || acted || offered
}

// removalText confirms that s is removed, and quotes it so that it can be used elsewhere. A note keeps its
// marker, by which the desk recognises a quotation of it.
func (cc *commandContext) removalText(s sentMessage) string {
	if s.ticket != 0 {
		if e := cc.sentNote(s); e != nil {
			return fmt.Sprintf("Removed your note from ticket %d. This was its text, and %s%s", s.ticket, stafftext.NoteMarker, e.Text)
		}
		return ""
	}

	chat, _ := cc.chat(s.chat)
	m := cc.sentChatMessage(s)
	if chat == nil || m == nil {
		return ""
	}

	patron := stafftext.PatronInSentence(chat)
	if s.note {
		return fmt.Sprintf("Removed your note from the chat with %s. This was its text, and %s%s", patron, stafftext.NoteMarker, m.Text)
	}

	seen := "may have seen"
	if m.Seq <= max(chat.Shown, chat.PatronSeen) {
		seen = "had seen"
	}

	what := inQuotes(m.Text)
	if m.Kind == desk.FileMessage {
		what = "the file " + wording.Quoted(m.Text, 120)
	}
	if caption := cc.captionOf(m); caption != nil {
		what += ", with " + inQuotes(caption.Text)
	}

	text := fmt.Sprintf("Removed from the chat with %s, who %s it: %s", patron, seen, what)
	if warning := cc.emailedWarning(m); warning != "" {
		text += "\n" + warning
	}
	return text
}

// inQuotes quotes text unchanged. A space follows a final URL, or clients would link the quotation mark too.
func inQuotes(text string) string {
	if lastWord := text[strings.LastIndexAny(text, " \n")+1:]; strings.Contains(lastWord, "://") {
		text += " "
	}
	return `"` + text + `"`
}
