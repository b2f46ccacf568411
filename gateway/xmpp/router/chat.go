// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/stafftext"
)

// maxIntroMessages is how many messages of a chat its ticket's introduction quotes.
const maxIntroMessages = 50

// deliverMessage delivers a chat message to a participant. The sender's other clients get a carbon.
//
// A file produces two messages: its name and size, for clients that show URLs as text, and the bare
// URL, for clients that embed the file. A file sent from the "!upload" page came from no client, so
// all of the sender's clients get a confirmation. So do they for a message that was typed at the bot.
func (m *member) deliverMessage(ctx context.Context, e desk.Event, to recipients) {
	if !m.inAudience(e) {
		return
	}

	l, ok := read(ctx, m, func(r desk.Reader) (renderedMessage, error) { return m.messageOf(r, e) })
	if !ok {
		return
	}

	text := l.text
	fileURL := l.fileURL
	to.noStore = l.noStore
	if l.From == desk.FromPatron && !to.delayed {
		m.r.typing.stop(e.Chat)
	}

	from := m.chatAddress(ctx, e.Chat, e.Seq)
	id := eventID(e.Seq)
	m.offerHistory(ctx, e.Chat)
	switch {
	case l.By == m.account && l.Kind == desk.FileMessage && e.Session == "":
		m.deliver(to, e, from, id, m.r.markSystem(from, "Sent. "+text))
	case l.By == m.account && strings.HasPrefix(l.ID, console.SentFromBotPrefix):
		m.deliver(to, e, from, id, m.r.markSystem(from, "You wrote: "+l.Text))
	case l.By == m.account && l.Kind == desk.FileMessage:
		m.sendMessageCarbons(e, from, l.ID, fileURL)
	case l.By == m.account:
		if l.Kind == desk.TextMessage {
			m.sendMessageCarbons(e, from, l.ID, l.Text)
		}
	case fileURL == "":
		for _, c := range to.clients {
			m.deliver(to.only(c), e, from, id, c.messageText(from, l))
			if l.warning != "" {
				c.send(c.eventMessage(to, e, from, id+"-danger", m.r.markSystem(from, l.warning)))
			}
			if l.emailOffer != "" {
				c.send(c.eventMessage(to, e, from, id+"-email", m.r.markSystem(from, l.emailOffer)))
			}
		}
	default:
		for _, c := range to.clients {
			c.send(c.eventMessage(to, e, from, id+"-name", c.messageText(from, l)))
		}
		m.deliver(to, e, from, id, fileURL)
	}
}

// renderedMessage is a chat message formatted for one account.
type renderedMessage struct {
	*desk.ChatMessage
	text    string
	named   string // text, with the name in front if it is the patron's; see speakerTracker
	fileURL string // empty if there is no attachment

	warning    string // follows a message that suggests danger
	emailOffer string // follows a message in which the patron typed an email address

	noStore bool // the patron opted out of storing the chat
}

// messageOf loads and formats the chat message that e refers to.
func (m *member) messageOf(r desk.Reader, e desk.Event) (renderedMessage, error) {
	chat, l, err := r.ChatAndMessage(e.Chat, e.MessageNumber)
	if err != nil {
		return renderedMessage{}, err
	}

	out := renderedMessage{ChatMessage: l, text: stafftext.FormatChatMessage(r, m.account, l), noStore: chat.NoStore}
	out.named = out.text
	if l.From == desk.FromPatron && !l.Removed() {
		out.named = stafftext.WithPatronName(chat, out.text)
	}

	out.warning = stafftext.DangerWarning(r, l)
	if l.From == desk.FromPatron && len(desk.EmailsIn(l.Text)) > 0 {
		out.emailOffer = console.TypedEmailHint(r, chat)
	}
	if l.Kind == desk.FileMessage {
		f, err := r.ChatMessageFile(e.Chat, e.MessageNumber)
		if err != nil {
			return renderedMessage{}, err
		}
		out.fileURL = m.r.fileURL(f)
	}

	return out, nil
}

// chatClaimed introduces a chat to its new owner. For other staff, it corrects the ring to say who
// claimed the chat.
func (m *member) chatClaimed(ctx context.Context, e desk.Event, to recipients) {
	if e.Staff == m.account {
		m.forgetRing(e.Chat) // the new owner needs no correction
		m.introduceChat(ctx, e, to)
		return
	}

	if m.inAudience(e) {
		m.announce(ctx, e, to)
	}

	name, _ := get(ctx, m, func(r desk.Reader) string { return stafftext.PublicNames(r)(e.Staff) })
	m.correctRing(e.Chat, stafftext.RingClaimedText(e.Chat, cmp.Or(name, e.Staff)))
}

// introduceChat sends the chat's introduction (patron, question and recent messages) from the
// chat's JID.
func (m *member) introduceChat(ctx context.Context, e desk.Event, to recipients) {
	hint := ""
	if e.Kind == desk.ChatClaimed {
		hint = m.r.console.FAQHint(ctx, desk.StaffActor(m.account, ""), e.Chat)
	}

	slot := m.chatSlots(ctx).SlotOf(e.Chat, e.Seq)
	text, _ := read(ctx, m, func(r desk.Reader) (string, error) {
		chat, text, err := m.introduction(r, e, hint, m.r.now())
		if err != nil {
			return "", err
		}

		to.noStore = chat.NoStore
		if left := stafftext.PatronLeftText(r, chat); left != "" {
			text += "\n" + left
		}
		if offer := console.TypedEmailHint(r, chat); offer != "" {
			text += "\n" + offer
		}
		if l := m.slots; slot == 0 && l != nil && l.On && e.Kind == desk.ChatClaimed {
			text = console.OwnAddressIntro(text)
		}
		return text, nil
	})
	if text == "" {
		return
	}

	id := eventID(e.Seq)
	if e.Kind == "" { // see introduceAll
		id = introID(e.Seq, e.Chat)
	}

	m.refreshChat(ctx, e.Chat) // the roster push must precede the first message
	to.slot = slot
	from := m.chatAddress(ctx, e.Chat, e.Seq)
	text = stafftext.DeskPrefix + text
	m.deliverSplit(to, e, from, id, text, m.splitIntroduction(ctx, from, id, text))
	for _, c := range to.clients {
		c.skipHistoryOffer(e.Chat)
		if slot != 0 {
			c.introduced[slot] = e.Seq
			c.pingDevices(slot, e.Seq)
		}
	}
}

// introduction returns a chat's introduction as of event e. Later messages are left out because
// they arrive as their own events. hint is as for stafftext.Intro.
func (m *member) introduction(r desk.Reader, e desk.Event, hint string, now desk.Time) (*desk.Chat, string, error) {
	chat, err := r.Chat(e.Chat)
	if err != nil {
		return nil, "", err
	}

	messages, err := r.ChatMessages(chat.Number, 0, 0)
	if err != nil {
		return nil, "", err
	}

	messages = slices.DeleteFunc(messages, func(m *desk.ChatMessage) bool { return m.Seq > e.Seq })
	text := stafftext.Intro(r, m.r.console.Site(), m.account, chat, hint, m.r.withFiles(r, messages), now)
	if notice := stafftext.AddressNotice(r, chat); notice != "" {
		text += "\n" + notice
	}

	// Name the slot, unless the chat is returning to the slot that it had before.
	if u := r.ChatSlots().SlotUseAt(chat.Number, e.Seq); u != nil && (u.Seq == e.Seq || e.Kind == "") {
		text = console.SlotIntro(u.Slot, text)
	}
	return chat, text, nil
}
