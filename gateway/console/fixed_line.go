// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func lineMode(args string) (fixed, ok bool) {
	switch plainWord(args) {
	case "lines", "line":
		return true, true
	case "chats", "chat":
		return false, true
	}
	return false, false
}

// setLineMode sets where the sender's next chats appear, or says where they do.
func setLineMode(cc *commandContext, inv invocation) Answer {
	fixed, ok := lineMode(inv.rest)
	if !ok {
		now, other := "Each of your chats has its own address.", cc.step("Have them on a few fixed lines", "mode", 0).with("lines")
		if l := cc.lines(); l != nil && l.On {
			now, other = "Your chats come to "+cc.lineNames()+".", cc.step("Give each its own address again", "mode", 0).with("chats")
		}
		if inv.rest != "" {
			now = "Nothing was changed. " + now
		}
		return cc.tell("%s", now).next(other)
	}
	answer := cc.do(inv, &desk.SetLineMode{Fixed: fixed}, "Nothing was changed")
	if fixed {
		return answer.says("From now on, the chats you take come to %s. Your open chats stay where they are.", cc.lineNames())
	}
	return answer.says("From now on, each chat you take has its own address. Your open chats stay where they are.")
}

// lineNames names the lines as they appear in contact lists.
func (cc *commandContext) lineNames() string {
	if cc.opts.LineAddress == nil {
		return fmt.Sprintf("%d fixed lines in your chat program", desk.FixedLineCount)
	}
	names := make([]string, desk.FixedLineCount)
	for i := range names {
		names[i] = cc.opts.LineAddress(uint64(i + 1))
	}
	return wording.List(names)
}

// lines reads the sender's fixed lines, or returns nil if there have never been any.
func (cc *commandContext) lines() *desk.FixedLines { return get(cc, desk.Reader.FixedLines) }

// enterLine makes the chat on the sender's line the place of the input. why says why it can't: there is no chat, or the sender
// can't know of it yet. What somebody writes to one patron must not reach the next.
func (cc *commandContext) enterLine() (why string) {
	if cc.in.Line == 0 {
		return ""
	}
	u := cc.lines().Last(cc.in.Line)
	if cc.err != nil || u.Free(cc.now) {
		return "nobody is on this line"
	}
	cc.in.Place.Chat = u.Chat
	if cc.in.Saw == nil || cc.in.Saw(*u) {
		return ""
	}
	whose := "another patron's"
	if chat, _ := cc.chat(u.Chat); chat != nil && chat.Name != "" {
		whose = inline(chat.Name, 40) + "'s"
	}
	return fmt.Sprintf("this line is %s chat now, number %d", whose, u.Chat)
}

// UnseenChat names the chat on the sender's line if their client can't know of it yet; otherwise it returns "".
func (c *Console) UnseenChat(ctx context.Context, in Input) string {
	cc := c.context(ctx, in)
	if why := cc.enterLine(); cc.in.Place.Chat != 0 && cc.err == nil {
		return why
	}
	return ""
}

// heldBack answers what was typed on a line but can't be done or sent.
func (cc *commandContext) heldBack(why string) Answer {
	p := cc.grammar.parse(cc.in.Body, false, cc.in.Reply)
	chat, typed := cc.in.Place.Chat, cc.shown(cc.in.Body)
	switch p.kind {
	case isText, isAmbiguous, isHeld:
		if chat == 0 {
			a := cc.nextChat("Not sent: " + why + ".")
			a.Unsent = typed
			return a
		}
		if _, posted := cc.tooLate(chat, p.text); posted { // a client repeats what it isn't sure of
			return Answer{Posted: true, Chat: chat}
		}
		return cc.notSent(cc.hold(p.text, whyLine, fmt.Sprintf("Not sent: %s.", why)), p.text, "Send it there")
	case isEmpty:
		return cc.tell("%s", emptyMessage)
	}
	if chat == 0 {
		return cc.nextChat("Nothing was done: " + why + ".")
	}
	return cc.tell("Nothing was done: %s. If you mean that chat, please send this again: %s", why, typed)
}

// nextChat says what was not done on a free line, and how a chat gets onto it.
func (cc *commandContext) nextChat(not string) Answer {
	s := cc.snapshot()
	if found := s.chatsThat(isWaiting); len(found) > 0 {
		return cc.tell("%s %s.", not, waiting(len(found))).next(cc.step("Take the first", "take", found[0].Number))
	}
	return cc.tell("%s Your next chat will come here.", not)
}

// forDesk reports whether the input is a command about the desk, or about a chat that it names. These also work on a free line.
func (cc *commandContext) forDesk() bool {
	p := cc.grammar.parse(cc.in.Body, false, cc.in.Reply)
	first, _ := token(p.rest)
	return p.kind == isCommand && (p.row.about == aboutDesk || isNumber(first))
}

// LineName returns a line's name in a contact list. chat is the name of the chat on it, or "".
func LineName(line uint64, chat string) string {
	if chat == "" {
		return fmt.Sprintf("Line %d", line)
	}
	return fmt.Sprintf("Line %d: %s", line, chat)
}

// rule marks where a line changes to another chat, so that nobody mistakes one patron for the next.
var rule = strings.Repeat("━", 8)

// LineIntro introduces a chat on a line that had another chat before. intro is the chat's Intro.
func LineIntro(line uint64, intro string) string {
	return fmt.Sprintf("%s NEW CHAT ON LINE %d %s\n%s", rule, line, rule, intro)
}

// OwnAddressIntro introduces a chat to somebody whose lines are all in use.
func OwnAddressIntro(intro string) string {
	return "All your lines are taken, so this chat has its own address.\n" + intro
}

// LineReminder tells somebody who has signed in which chat is on a line. chat is its name in the contact list.
func LineReminder(line uint64, chat string) string {
	return fmt.Sprintf("Line %d is chat %s.", line, chat)
}
