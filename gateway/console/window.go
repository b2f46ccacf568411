// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// The console keeps one record in memory for each session, device and window. A window is the bot, a chat
// or a ticket. It is never a chat slot, so the next chat in a slot starts with an empty record.
//
// While it handles an input, cc.window() returns the record as the previous input there left it.
// settleWindow writes the next one once the outcome is known, so a retry sees the same record as the first
// attempt. Another node, a restart or a new session starts with an empty record.

// windowKey identifies a windowRecord.
type windowKey struct {
	account, session string
	device           string // see Input.Device
	window           Conversation
}

// windowRecord is what the sender's earlier input in a window has left behind. Records are stored by value,
// and what they point to is never modified.
type windowRecord struct {
	proposal *proposal // what !ok does; nil if the last answer proposed nothing
	acted    desk.Time // when an input last changed something; 0 if none has

	undo    undoRecord     // what !undo does
	handled []handledInput // recent !ok and !undo messages, the oldest first
}

// handledInput is an !ok or !undo that has been answered.
type handledInput struct {
	resend string // its Input.Resend
	at     desk.Time
}

// A record recognises up to maxHandled resent messages, for handledTTL.
const (
	maxHandled = 32
	handledTTL = 10 * time.Minute
)

// windowKey returns the key of the input's window. ok is false in a free chat slot, where commands work as
// at the bot, but which shows none of the bot's answers.
func (cc *commandContext) windowKey() (key windowKey, ok bool) {
	key = windowKey{cc.me(), cc.in.Actor.Session, cc.in.Device, cc.in.Conversation}
	return key, cc.in.Slot == 0 || !cc.atBot()
}

// window returns the record of the input's window, which is empty if there is none.
func (cc *commandContext) window() (w windowRecord) {
	if key, ok := cc.windowKey(); ok {
		w, _ = cc.windows.Peek(key)
	}
	return w
}

// storeWindow replaces the record of the input's window.
func (cc *commandContext) storeWindow(w windowRecord) {
	if key, ok := cc.windowKey(); ok {
		cc.windows.Add(key, w)
	}
}

// DeviceReconnected forgets what !ok and !undo would do for a device of a shared session, as a new session does.
// Resent messages are still recognised.
func (c *Console) DeviceReconnected(actor desk.Actor, device string) {
	for _, key := range c.windows.Keys() {
		if key.session != actor.Session || key.device != device {
			continue
		}
		if w, ok := c.windows.Peek(key); ok {
			c.windows.Add(key, windowRecord{acted: w.acted, handled: w.handled})
		}
	}
}

// settleWindow records an input with its final answer a, which ends the window's previous proposal. It
// returns a with the new proposal, if any, as its "!ok" step.
func (cc *commandContext) settleWindow(a Response) Response {
	w := cc.window()
	a, w.proposal = cc.showProposal(a)
	w.undo = cc.nextUndoRecord(w.undo, a)
	if cc.proposed {
		w.acted = cc.now
	}
	if cc.refersBack && cc.in.Resend != "" {
		newest := w.handled[max(0, len(w.handled)-maxHandled+1):]
		w.handled = append(slices.Clone(newest), handledInput{cc.in.Resend, cc.now})
	}

	cc.storeWindow(w)
	if key, ok := cc.windowKey(); ok && (!cc.inert || w.proposal != nil) {
		cc.lastTypedIn.Add(listKey{key.account, key.window}, key)
	}
	return a
}

// typedHereLast reports whether the account's latest input in the window, on this node, came from the same
// session and device. A library's own server shows each answer on all devices, so the answer to another one
// may be the last that the sender has read.
func (cc *commandContext) typedHereLast() bool {
	key, _ := cc.windowKey()
	last, _ := cc.lastTypedIn.Peek(listKey{key.account, key.window})
	return last == key
}

// refuseOutdated answers an !ok or !undo that could act on something newer than itself, because it was
// resent or delayed. It is no input of the sender's present work, so the caller must leave the record alone.
func (cc *commandContext) refuseOutdated(p parsedInput) (a Response, outdated bool) {
	if p.kind != kindCommand || (p.cmd.name != okCommand && p.cmd.name != "undo") {
		return a, false
	}

	cc.refersBack = true
	w := cc.window()
	isOriginal := func(h handledInput) bool { return h.resend == cc.in.Resend && cc.now.Sub(h.at) <= handledTTL }
	switch {
	case slices.ContainsFunc(w.handled, isOriginal):
		return cc.answerf("").asRepeated().withText("This !%s arrived twice, and was not run again.", p.cmd.name), true
	case cc.in.Delayed == 0, cc.now.Sub(cc.in.Delayed) > maxLiveDelay && p.cmd.name == "undo": // checkAllowed refuses that
		return a, false
	case p.cmd.name == okCommand:
		outdated = w.proposal != nil && cc.predates(w.proposal.made)
	default:
		outdated = cc.predates(max(w.acted, cc.lastUndoable(p)))
	}

	if !outdated {
		return a, false
	}
	return cc.refusef(notDone, "your !%s arrived late, and may be about something earlier. If you still want it, type it again.", p.cmd.name), true
}

// predates reports whether the input may have been written before t. Delay stamps are often rounded to a second.
func (cc *commandContext) predates(t desk.Time) bool {
	return cc.in.Delayed != 0 && cc.in.Delayed.Add(-time.Second) < t
}

// lastUndoable returns when the sender, on any device, last did something that the !undo in p can reverse
// without a record. It returns 0 if there is nothing.
func (cc *commandContext) lastUndoable(p parsedInput) (at desk.Time) {
	number := cc.in.Conversation.number()
	if first, _ := wording.CutWord(p.args); number == 0 {
		number = max(p.chat, parseReference(first))
	}

	if chat, _ := cc.chat(number); chat != nil && chat.Undo.By == cc.me() {
		at = chat.Undo.At
	}
	if _, d := cc.draft(number); d != nil {
		at = max(at, d.At)
	}
	if reply, _ := cc.pendingReply(number); reply != nil {
		at = max(at, reply.At)
	}
	return at
}
