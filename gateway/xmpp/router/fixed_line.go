// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// fixedLines returns the account's lines, or nil if it has never had any.
func (m *member) fixedLines(ctx context.Context) *desk.FixedLines {
	if !m.linesRead {
		m.lines, m.linesRead = get(ctx, m, desk.Reader.FixedLines)
	}
	return m.lines
}

// linesIn reads the account's lines from a state, for the member's jobs. For most accounts it remembers that there are none.
func (m *member) linesIn(r desk.Reader) *desk.FixedLines {
	if m.linesRead && m.lines == nil {
		return nil
	}
	return r.FixedLines()
}

// chatAddress returns the address at which the account had a chat at the time of an event, or, without a seq, has it now.
func (m *member) chatAddress(ctx context.Context, chat, seq uint64) string {
	return m.r.addressOn(m.fixedLines(ctx), chat, seq)
}

func (r *Router) addressOn(l *desk.FixedLines, chat, seq uint64) string {
	if line := l.LineOf(chat, seq); line != 0 {
		return r.domains.LineAddress(line)
	}
	return r.domains.ChatAddress(chat)
}

// chatOnLine returns the number of the chat on one of the account's lines, or 0.
func (c *client) chatOnLine(ctx context.Context, line uint64) uint64 {
	l, _ := get(ctx, c.m, desk.Reader.FixedLines)
	if u := l.Last(line); !u.Free(c.r.now()) {
		return u.Chat
	}
	return 0
}

// chatReopened introduces a chat that was reopened on another line than before. Other reopened chats are announced in a sentence.
func (m *member) chatReopened(ctx context.Context, e desk.Event, to recipients) {
	if u := m.fixedLines(ctx).UseOf(e.Chat, e.Seq); u != nil && u.Seq == e.Seq {
		m.introduceChat(ctx, e, to)
	} else if !to.late {
		m.announce(ctx, e, to)
	}
}

// onLine reports whether a chat is represented by a line in the contact list of somebody who has lines: it is on the line, will
// be once they take it, or was there and is over.
func onLine(l *desk.FixedLines, chat *desk.Chat, part bool) bool {
	was := slices.ContainsFunc(l.Uses, func(u desk.LineUse) bool { return u.Chat == chat.Number })
	return l.LineOf(chat.Number, 0) != 0 || l.On && !part || was && chat.State == desk.Closed
}

// lineContacts returns the account's lines as contacts. A line stays while the account uses lines or has a chat on it.
func (m *member) lineContacts(r desk.Reader) (out []contact, err error) {
	l := m.linesIn(r)
	if l == nil {
		return nil, nil
	}
	for n := uint64(1); n <= desk.FixedLineCount; n++ {
		u := l.Last(n)
		if !l.On && u.Free(m.r.now()) {
			continue
		}
		k := contact{jid: m.r.domains.LineAddress(n), name: console.LineName(n, ""), subscription: "to", groups: []string{groupMine}, line: n, closed: true}
		if u != nil && u.Ended == 0 {
			name, err := m.nameOf(r, u.Chat)
			if err != nil {
				return nil, err
			}
			k.name, k.chat, k.closed = console.LineName(n, name), u.Chat, false
		}
		out = append(out, k)
	}
	return out, nil
}

// nameOf returns the name of a chat in the contact list.
func (m *member) nameOf(r desk.Reader, number uint64) (string, error) {
	chat, err := optional(r.Chat(number))
	if chat == nil {
		return strconv.FormatUint(number, 10), err
	}
	return chatName(r, chat, m.account)
}

// refreshLines updates the contacts of the account's lines.
func (m *member) refreshLines(ctx context.Context) {
	if m.fixedLines(ctx) == nil {
		return
	}
	contacts, ok := read(ctx, m, m.lineContacts)
	if !ok {
		return
	}
	on := map[uint64]contact{}
	for _, k := range contacts {
		on[k.line] = k
	}
	for n := uint64(1); n <= desk.FixedLineCount; n++ {
		m.updateContact(m.r.domains.LineAddress(n), on[n])
	}
}

// lineModeChanged updates the contact list after the account has turned lines on or off. If the list is on the library's own
// server, each line asks once to be added to it.
func (m *member) lineModeChanged(ctx context.Context, e desk.Event) {
	m.linesRead = false
	all, ok := read(ctx, m, m.conversations)
	if !ok {
		return
	}
	listed := map[string]bool{}
	for _, k := range all {
		listed[k.jid] = true
		m.updateContact(k.jid, k)
	}
	for _, jid := range slices.Collect(m.roster.all()) {
		if m.r.domains.IsConversation(jid) && !listed[jid] {
			m.updateContact(jid, contact{})
		}
	}
	for _, c := range m.allClients() {
		if c.shared != nil && e.Value == "lines" {
			c.shared.RequestLines()
		}
	}
}

// setLineItem answers a client that edits a line's contact: it comes back unchanged.
func (m *member) setLineItem(ctx context.Context, c *client, line uint64, remove bool) {
	m.roster.remove(m.r.domains.LineAddress(line))
	m.refreshLines(ctx)
	if remove {
		c.say(m.r.domains.Bot(), "Your lines stay on the list as long as you use them. To give each chat its own address again: mode chats.")
	}
}

// remindOfLines tells a client that now takes messages which chats are on the lines, unless its devices know already. With an
// address, it only tells that device.
func (m *member) remindOfLines(ctx context.Context, c *client, device string) {
	if m.fixedLines(ctx) == nil {
		return
	}
	l, _ := get(ctx, m, desk.Reader.FixedLines)
	for n := uint64(1); n <= desk.FixedLineCount; n++ {
		u := l.Last(n)
		if u == nil || u.Ended != 0 || device == "" && c.introduced[n] >= u.Seq {
			continue
		}
		unaware := slices.DeleteFunc(c.untoldDevices(n, u.Seq), func(address string) bool { return device != "" && address != device })
		name, ok := read(ctx, m, func(r desk.Reader) (string, error) { return m.nameOf(r, u.Chat) })
		if !ok {
			return
		}
		from := m.r.domains.LineAddress(n)
		for _, to := range unaware {
			msg := ephemeral(m.r.sentence(from, to, console.LineReminder(n, name)))
			if c.shared != nil {
				msg = forDevice(msg)
			}
			_ = c.s.Send(msg, lineDelivery{n, u.Seq})
		}
		c.pingDevices(n, u.Seq)
	}
}
