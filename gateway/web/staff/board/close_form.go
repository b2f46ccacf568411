// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

const closeCommand = "close"

// addCloseWarnings makes the Close form say what is unfinished in a chat. It ignores other forms.
func (b *Board) addCloseWarnings(ctx context.Context, who *session.Identity, number uint64, f *formView) error {
	if f.Command != closeCommand || number == 0 {
		return nil
	}

	var unanswered string
	chat, err := desk.Read(ctx, b.Store, who.Actor, func(r desk.Reader) (*chatState, error) {
		unanswered = answerInNoteWarning(r, number, who.Account)
		return readChat(r, number, who, b.Now())
	})
	if err != nil {
		return desk.IgnoreHidden(err)
	}

	if chat.OfferTo != "" {
		f.Warnings = append(f.Warnings, chat.OfferTo+" has not accepted this chat yet. Closing it cancels the transfer.")
		f.KeepOpen = true
	}

	if unanswered != "" {
		f.Warnings = append(f.Warnings, unanswered)
	}

	var unsent []string
	for _, held := range append(chat.Earlier, earlierHeld{Text: chat.Held}) {
		if held.Text != "" {
			unsent = append(unsent, "“"+wording.FirstWords(held.Text, maxExcerpt)+"”")
		}
	}
	if len(unsent) > 0 {
		f.Warnings = append(f.Warnings, "Not sent yet: "+wording.List(unsent))
	}
	return nil
}

// answerInNoteWarning returns a warning if the account me may have answered the patron's last message
// in a note, and otherwise "". One note since the last reply is not enough, because a wrap-up note
// often follows the patron's goodbye.
func answerInNoteWarning(r desk.Reader, number uint64, me string) string {
	chat, err := r.Chat(number)
	if err != nil {
		return ""
	}

	messages := messagesSinceReply(r, chat)
	isOwnNote := func(m *desk.ChatMessage) bool { return m.Kind == desk.NoteMessage && m.By == me }
	latestNote := slices.IndexFunc(messages, isOwnNote)
	latestMessage := slices.IndexFunc(messages, func(m *desk.ChatMessage) bool { return m.From == desk.FromPatron })

	noteFollowsMessage := latestNote >= 0 && latestNote < latestMessage
	if !noteFollowsMessage || !slices.ContainsFunc(messages[latestNote+1:], isOwnNote) {
		return ""
	}

	message := messages[latestMessage]
	if answeredInTicket(r, chat, message.Seq) {
		return ""
	}

	name := cmp.Or(wording.OneLine(chat.Name), "The patron")
	return name + " can't see your notes, and has had no reply to “" + excerpt(message) + "”"
}

// messagesSinceReply returns the messages after staff last wrote to the patron, newest first. It ignores
// removed messages.
func messagesSinceReply(r desk.Reader, chat *desk.Chat) (messages []*desk.ChatMessage) {
	for n := chat.MessageCount; n > 0; n-- {
		m, err := r.ChatMessage(chat.Number, n)
		switch {
		case err != nil:
			return messages
		case m.Removed():
		case m.From == desk.FromStaff && isMessage(m):
			return messages
		default:
			messages = append(messages, m)
		}
	}
	return messages
}

// answeredInTicket reports whether staff have replied in the chat's ticket after seq.
func answeredInTicket(r desk.Reader, chat *desk.Chat, seq uint64) bool {
	ticket, err := r.TicketOf(chat.Number)
	if err != nil {
		return false
	}

	return slices.ContainsFunc(r.Thread(ticket, desk.PageRequest{}).Rows, func(e *desk.TicketEntry) bool {
		return e.Seq > seq && e.Purpose == desk.MailAnswer && e.Mail != desk.OutUndone
	})
}

// failedField returns the form field that a failed command refers to. Pages show the Close form's
// "force" only once it is named here.
func failedField(a console.Response) string {
	if a.Command == closeCommand && a.Refused != nil && a.Refused.Code == desk.NewerMessage {
		return "force"
	}
	return a.Field
}
