// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// historyLines is how many lines of a chat its introduction quotes.
const historyLines = 50

// line sends a line of a chat to everybody with a part in the chat. The sender's other clients get it as sent.
//
// For a file, the first message has its name and size, for clients that show URLs as text, and the second only the URL, for
// clients that show the file itself. A file from the page of "!upload" wasn't sent by any client, so all of them get a message.
func (m *member) line(ctx context.Context, e desk.Event, to recipients) {
	if !m.isNamed(e) {
		return
	}
	l, ok := read(ctx, m, func(r desk.Reader) (saidLine, error) { return m.lineOf(r, e) })
	if !ok {
		return
	}
	text, address := l.text, l.file
	to.unkept = l.unkept
	if l.From == desk.FromPatron && !to.late {
		m.r.typing.stop(e.Chat)
	}
	from, id := m.chatAddress(ctx, e.Chat, e.Seq), eventID(e.Seq)
	m.offerHistory(ctx, e.Chat)
	switch {
	case l.By == m.account && l.Kind == desk.FileLine && e.Session == "":
		m.deliver(to, e, from, id, m.r.marked(from, "Sent. "+text))
	case l.By == m.account && l.Kind == desk.FileLine:
		m.sendCarbons(e, from, l.ID, address)
	case l.By == m.account:
		if l.Kind == desk.TextLine {
			m.sendCarbons(e, from, l.ID, l.Text)
		}
	case address == "":
		m.deliver(to, e, from, id, text)
	default:
		for _, c := range to.clients {
			c.send(c.eventMessage(to, e, from, id+"-name", text))
		}
		m.deliver(to, e, from, id, address)
	}
}

// saidLine is a line of a chat as the account reads it.
type saidLine struct {
	*desk.Line
	text string
	file string // URL of its file, "" if it has none

	unkept bool // the patron doesn't want the chat kept
}

// lineOf reads the line of an event.
func (m *member) lineOf(r desk.Reader, e desk.Event) (saidLine, error) {
	chat, l, err := r.ChatAndLine(e.Chat, e.Line)
	if err != nil {
		return saidLine{}, err
	}
	out := saidLine{Line: l, text: console.LineText(r, m.account, l), unkept: chat.NoStore}
	if l.Kind == desk.FileLine {
		f, err := r.LineFile(e.Chat, e.Line)
		if err != nil {
			return saidLine{}, err
		}
		out.file = m.r.address(f)
	}
	return out, nil
}

// chatClaimed introduces a chat to its new owner, and tells the others for whom it rang that it is taken.
func (m *member) chatClaimed(ctx context.Context, e desk.Event, to recipients) {
	if e.Staff == m.account {
		m.forgetRing(e.Chat) // whoever has claimed it knows
		m.introduceChat(ctx, e, to)
		return
	}
	if m.isNamed(e) {
		m.announce(ctx, e, to)
	}
	name, _ := get(ctx, m, func(r desk.Reader) string { return console.Names(r)(e.Staff) })
	m.correctRing(e.Chat, console.Taken(e.Chat, cmp.Or(name, e.Staff)))
}

// introduceChat says at a chat's address who asks what, and what was said so far.
func (m *member) introduceChat(ctx context.Context, e desk.Event, to recipients) {
	line := m.fixedLines(ctx).LineOf(e.Chat, e.Seq)
	text, _ := read(ctx, m, func(r desk.Reader) (string, error) {
		chat, text, err := m.introduction(r, e, m.r.now())
		if err != nil {
			return "", err
		}
		to.unkept = chat.NoStore
		if left := console.LeftText(r, chat); left != "" {
			text += "\n" + left
		}
		if l := m.lines; line == 0 && l != nil && l.On && e.Kind == desk.ChatClaimed {
			text = console.OwnAddressIntro(text)
		}
		return text, nil
	})
	if text == "" {
		return
	}
	m.refreshChat(ctx, e.Chat) // the contact comes before its first message
	to.line = line
	m.deliver(to, e, m.chatAddress(ctx, e.Chat, e.Seq), eventID(e.Seq), console.Mark+text)
	for _, c := range to.clients {
		c.knowsHistory(e.Chat)
		if line != 0 {
			c.introduced[line] = e.Seq
			c.pingDevices(line, e.Seq)
		}
	}
}

// introduction returns the text with which an event introduces a chat. Later lines follow as events of their own.
func (m *member) introduction(r desk.Reader, e desk.Event, now desk.Time) (*desk.Chat, string, error) {
	chat, err := r.Chat(e.Chat)
	if err != nil {
		return nil, "", err
	}
	lines, err := r.Lines(chat.Number, 0, 0)
	if err != nil {
		return nil, "", err
	}
	d, err := r.Department(chat.Department)
	if err != nil {
		return nil, "", err
	}
	lines = slices.DeleteFunc(lines, func(l *desk.Line) bool { return l.Seq > e.Seq })
	lines = lines[len(lines)-min(len(lines), historyLines):]
	text := console.Intro(chat, d, m.r.withFiles(r, lines), console.Names(r), now)
	if u := r.FixedLines().UseOf(chat.Number, e.Seq); u != nil && (u.Seq == e.Seq || e.Kind == "") { // else it comes back to its own line
		text = console.LineIntro(u.Line, text)
	}
	return chat, text, nil
}
