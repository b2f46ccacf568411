// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func parseSlotMode(args string) (fixed, ok bool) {
	switch wording.NormalizeWord(args) {
	case "slots", "slot", "lines", "line":
		return true, true
	case "chats", "chat":
		return false, true
	}
	return false, false
}

// setSlotMode sets whether the sender's new chats use chat slots (desk.ChatSlots) or one JID each.
// Without a valid argument it shows the current mode.
func setSlotMode(cc *commandContext, inv invocation) Response {
	fixed, ok := parseSlotMode(inv.args)
	if !ok {
		current := "Each of your chats is a separate contact."
		other := cc.step("Use chat slots", "mode", 0).withArgs("slots")
		if l := cc.slots(); l != nil && l.On {
			current = "Your chats appear on " + cc.slotNames() + "."
			other = cc.step("Use one contact per chat", "mode", 0).withArgs("chats")
		}
		if inv.args != "" {
			return cc.refusef(notChanged, "the modes are slots and chats. %s", current).withSteps(other)
		}

		return cc.answerf("%s", current).withSteps(other)
	}

	response := cc.do(inv, &desk.SetSlotMode{Fixed: fixed}, "Not changed")
	if fixed {
		return response.withText("From now on, the chats you claim appear on %s. Your open chats stay where they are.",
			cc.slotNames())
	}
	return response.withText("From now on, each chat you claim is a separate contact. Your open chats stay where they are.")
}

// slotNames lists the chat slots as they appear in the roster.
func (cc *commandContext) slotNames() string {
	if cc.opts.SlotAddress == nil {
		return fmt.Sprintf("%d chat slots in your XMPP client", desk.ChatSlotCount)
	}
	names := make([]string, desk.ChatSlotCount)
	for i := range names {
		names[i] = wording.JIDLink(cc.opts.SlotAddress(uint64(i + 1)))
	}
	return strings.Join(names, " ") + " (your chat slots)"
}

// slots reads the sender's chat slots. It returns nil if they were never enabled.
func (cc *commandContext) slots() *desk.ChatSlots { return get(cc, desk.Reader.ChatSlots) }

// resolveSlot points the input at the chat that occupies its slot. It returns an explanation if the
// slot is free or the sender's client hasn't seen the current chat yet, because text meant for one
// patron must not reach the next.
func (cc *commandContext) resolveSlot() (why string) {
	if cc.in.Slot == 0 {
		return ""
	}

	u := cc.slots().Last(cc.in.Slot)
	if cc.err != nil || u.Free(cc.now) {
		return "this chat slot is empty"
	}

	cc.in.Conversation.Chat = u.Chat
	if cc.in.Saw == nil || cc.in.Saw(*u) {
		return ""
	}

	whose := "another patron's"
	if chat, _ := cc.chat(u.Chat); chat != nil && chat.Name != "" {
		whose = wording.Inline(chat.Name, 40) + "'s"
	}
	return fmt.Sprintf("this slot has %s chat now, number %d", whose, u.Chat)
}

// UnseenChatWarning returns a warning if the input's chat slot holds a chat that the sender's client
// hasn't seen yet, and "" otherwise.
func (c *Console) UnseenChatWarning(ctx context.Context, in Input) string {
	cc := c.newContext(ctx, in)
	if why := cc.resolveSlot(); cc.in.Conversation.Chat != 0 && cc.err == nil {
		return why
	}
	return ""
}

// rejectSlotInput answers input that resolveSlot rejected. Text is held if the slot has a chat.
func (cc *commandContext) rejectSlotInput(why string) Response {
	p := cc.grammar.parse(cc.in.Body, false, cc.in.Reply)
	chat := cc.in.Conversation.Chat
	typed := cc.displayText(cc.in.Body)
	switch p.kind {
	case kindText, kindAmbiguous, kindHeld:
		if chat == 0 {
			a := cc.freeSlotAnswer(why + ".").asRefused(notSent)
			a.Unsent = typed
			return a
		}

		if _, posted := cc.checkDelayed(chat, p.text); posted { // clients resend unacknowledged messages
			return Response{Posted: true, Chat: chat}
		}
		return cc.withUnsent(cc.hold(p.text, holdSlotChanged, why+"."), p.text, "Send it to the patron there")
	case kindEmpty:
		return cc.refuseEmpty()
	}

	if chat == 0 {
		return cc.freeSlotAnswer(why + ".").asRefused(notDone)
	}
	return cc.refusef(notDone, "%s. If you mean that chat, please send this again: %s", why, typed)
}

// freeSlotAnswer answers input in a free slot with failure and a hint on getting the next chat.
func (cc *commandContext) freeSlotAnswer(failure string) Response {
	s := cc.snapshot()
	if found := s.filterChats(isWaiting); len(found) > 0 {
		return cc.answerf("%s %s.", failure, waitingCountText(len(found))).
			withSteps(cc.step("Claim the first", "claim", found[0].Number))
	}
	return cc.answerf("%s Your next chat will appear here.", failure)
}

// worksInFreeSlot reports whether the input is a command that targets the desk or an explicit chat
// number.
func (cc *commandContext) worksInFreeSlot() bool {
	p := cc.grammar.parse(cc.in.Body, false, cc.in.Reply)
	first, _ := wording.CutWord(p.args)
	return p.kind == kindCommand && (p.cmd.scope == scopeDesk || isNumber(first))
}

// SlotName returns the roster name of a chat slot. chat is the name of the chat in it, or "".
func SlotName(slot uint64, chat string) string {
	if chat == "" {
		return fmt.Sprintf("Line %d", slot)
	}
	return fmt.Sprintf("Line %d: %s", slot, chat)
}

// SlotIntro puts a heading above a chat's Intro, so that staff don't confuse a slot's patrons.
func SlotIntro(slot uint64, intro string) string {
	return fmt.Sprintf("NEW CHAT ON LINE %d\n%s", slot, intro)
}

// OwnAddressIntro prefixes a chat's Intro with a notice that all chat slots are in use.
func OwnAddressIntro(intro string) string {
	return "All your chat slots are in use, so this chat is a separate contact.\n" + intro
}

// SlotReminder returns the message, shown after sign-in, that names the chat in a slot. chat is its
// roster name.
func SlotReminder(slot uint64, chat string) string {
	return fmt.Sprintf("Line %d is chat %s.", slot, chat)
}
