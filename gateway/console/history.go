// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// maxHistoryMessages is the maximum number of messages that !history shows.
const maxHistoryMessages = 20

// HistoryOffer is the hint sent to a device that connects in the middle of a chat.
const HistoryOffer = "This chat began before you came online on this device.\nSee earlier messages: !history"

// showHistory repeats the last messages of a chat, with their age so that they aren't mistaken for
// new. Outside the chat's own window, it shows as much of the transcript as fits in a message.
func showHistory(cc *commandContext, inv invocation) Response {
	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.notFound(inv)
	}

	messages := read(cc, func(r desk.Reader) ([]*desk.ChatMessage, error) { return r.ChatMessages(chat.Number, 0, 0) })
	department := get(cc, func(r desk.Reader) string { return stafftext.DepartmentLabel(r, cc.me(), chat.Department) })
	heading := fmt.Sprintf("Transcript of chat %s:", stafftext.ChatTitle(chat, department))
	if chat.Number == cc.in.Conversation.Chat {
		heading = "Earlier messages:"
		messages = messages[max(0, len(messages)-maxHistoryMessages):]
	}

	if len(messages) > 0 && !isParticipant(chat, cc.me()) {
		_ = cc.RecordRead(cc.ctx, cc.in.Actor, desk.AuditChat, chat.Number) // reads work without a quorum
	}

	var shortened bool
	transcript := get(cc, func(r desk.Reader) []string {
		fit, omitted := stafftext.TailThatFits(len(messages), func(i int) string {
			m := messages[i]
			return cc.agePrefix(m) + stafftext.Speaker(chat, m, stafftext.PublicNames(r)) + ": " + wording.Indented(stafftext.ChatMessageText(r, m))
		})

		cc.dropRepeatedAges(fit, messages[omitted:])
		shortened = omitted > 0
		if shortened {
			return slices.Insert(fit, 0, fmt.Sprintf("(See the staff pages for %s.)", wording.Count(omitted, "earlier message")))
		}
		return fit
	})

	a := cc.answerf("%s", strings.Join(slices.Insert(transcript, 0, heading), "\n"))
	a = a.withSteps(cc.followUpSteps(chat)...)
	if shortened {
		return cc.withPage(a, chat.Number, 0)
	}
	return a
}

func (cc *commandContext) agePrefix(m *desk.ChatMessage) string {
	return "(" + wording.Ago(cc.now, m.At) + ") "
}

// dropRepeatedAges removes the agePrefix from the text of each message that has the age last shown, or
// follows that message within a minute. Notes keep theirs, by which ContainsStaffOnlyText recognises them.
func (cc *commandContext) dropRepeatedAges(texts []string, messages []*desk.ChatMessage) {
	var shown *desk.ChatMessage
	for i, m := range messages {
		age := cc.agePrefix(m)
		repeated := shown != nil && (age == cc.agePrefix(shown) || m.At.Sub(shown.At) < time.Minute)
		if repeated && m.Kind != desk.NoteMessage {
			texts[i] = strings.TrimPrefix(texts[i], age)
		} else {
			shown = m
		}
	}
}
