// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

// updateChats adds a debt for each message from a patron, and applies the decisions about chats.
func (m *model) updateChats(o outcome) {
	settle := func(chat uint64) {
		m.settle(func(d *debt) bool { return d.kind == chatQuestion && d.at.Ticket == chat })
	}

	_, imported := o.Command.(*desk.ImportConversation)
	for before, message := range written[desk.ChatMessage](o) {
		switch {
		case before.Chat != 0, imported, m.s.storedChat(message.Chat).Practice():
		case message.From == desk.FromPatron && !m.inSpam(m.s.ticketOfChat(message.Chat).Number):
			m.add(chatQuestion, entryRef(message.Chat, message.Number))
		case message.From == desk.FromStaff && message.Kind == desk.TextMessage && !message.Holding:
			m.chatAnswers[entryRef(message.Chat, message.Number)] = true
			settle(message.Chat)
		}
	}

	// A ticket that only stood in for a chat is done when the chat resumes or is dismissed.
	for before, e := range written[desk.TicketEntry](o) {
		t := m.s.storedTicket(e.Ticket)
		if before.N == 0 && t.StandsIn && (e.What == "back-in-chat" || e.What == "chat-dismissed") {
			m.settle(func(d *debt) bool { return d.at.Ticket == t.Number && (d.kind == snooze || d.kind == keptOpen) })
		}
	}

	// Erasing a ticket ends its chat's questions, even if the chat stays because it began under another address.
	for before, t := range written[desk.Ticket](o) {
		if before.Chat != 0 && t.Erased() {
			settle(before.Chat)
		}
	}

	switch x := o.Command.(type) {
	case *desk.DismissChat:
		settle(x.Chat)
	case *desk.UndoChat:
		if o.reply.Value == desk.ResultDismiss && !m.inSpam(m.s.ticketOfChat(x.Chat).Number) {
			m.add(chatQuestion, entryRef(x.Chat, 1))
		}
	case *desk.MarkWrongPerson:
		if o.reply.Chat != 0 && !m.inSpam(m.s.ticketOfChat(x.Chat).Number) {
			m.add(chatQuestion, entryRef(x.Chat, 1))
		}
	case *desk.BanPatron:
		settle(x.Chat)
	case *desk.ContactPatron:
		settle(x.Chat)
	case *desk.LeaveChat:
		if x.Helped {
			settle(x.Chat)
		}
	case *desk.CloseChat:
		if m.staffWroteIn(x.Chat) {
			settle(x.Chat)
		}
	case *desk.TagChat:
		if o.reply.Value == desk.ResultWrapUp {
			settle(x.Chat)
		}
	case *desk.Expire: // a missed chat without an address cannot be answered, and expires like any other
		for _, chat := range written[desk.Chat](o) {
			if chat.Masked && m.s.ticketOfChat(chat.Number).Number == 0 {
				settle(chat.Number)
			}
		}
	}
}

func (m *model) staffWroteIn(chat uint64) bool {
	return len(matching(m.s, func(l *desk.ChatMessage) bool {
		removedAnswer := l.Redacted && m.chatAnswers[entryRef(l.Chat, l.Number)] // its corrections no longer matter
		return l.Chat == chat && l.From == desk.FromStaff && l.Kind != desk.NoteMessage && (!l.Holding || removedAnswer)
	})) > 0
}
