// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// HistoryCommand is the name of the command that repeats the last lines of a chat. Its answer is
// only for the device that asked.
const HistoryCommand = "history"

// historyLines is the maximum number of lines that !history shows.
const historyLines = 20

// HistoryOffer is the hint sent to a device that connects in the middle of a chat.
const HistoryOffer = "This chat began before you came online on this device.\nSee earlier messages: !history"

// showHistory repeats the last lines of a chat, with their age so that they aren't mistaken for
// new. Outside the chat's own window, it shows as much of the transcript as fits in a message.
func showHistory(cc *commandContext, inv invocation) Answer {
	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.notFound(inv)
	}

	lines := read(cc, func(r desk.Reader) ([]*desk.Line, error) { return r.Lines(chat.Number, 0, 0) })
	department := get(cc, func(r desk.Reader) string { return departmentLabel(r, cc.me(), chat.Department) })
	heading := fmt.Sprintf("Transcript of chat %s:", chatTitle(chat, department))
	if chat.Number == cc.in.Place.Chat {
		heading = "Earlier messages:"
		lines = lines[max(0, len(lines)-historyLines):]
	}

	if len(lines) > 0 && !isParticipant(chat, cc.me()) {
		_ = cc.NoteRead(cc.ctx, cc.in.Actor, desk.AuditChat, chat.Number) // reads work without a quorum
	}

	transcript := get(cc, func(r desk.Reader) []string {
		fit, omitted := tailThatFits(len(lines), func(i int) string {
			l := lines[i]
			return cc.agePrefix(l) + speaker(chat, l, Names(r)) + ": " + indented(LineWords(r, l))
		})

		cc.dropRepeatedAges(fit, lines[omitted:])
		if omitted > 0 {
			return slices.Insert(fit, 0, fmt.Sprintf("(See the staff pages for %s.)", wording.Count(omitted, "earlier message")))
		}
		return fit
	})

	return cc.answerf("%s", strings.Join(slices.Insert(transcript, 0, heading), "\n"))
}

func (cc *commandContext) agePrefix(l *desk.Line) string {
	return "(" + wording.Ago(cc.now, l.At) + ") "
}

// dropRepeatedAges removes the agePrefix from the text of each line that has the age last shown, or
// follows that line within a minute. Notes keep theirs, by which ShowsNote recognises them.
func (cc *commandContext) dropRepeatedAges(texts []string, lines []*desk.Line) {
	var shown *desk.Line
	for i, l := range lines {
		age := cc.agePrefix(l)
		repeated := shown != nil && (age == cc.agePrefix(shown) || l.At.Sub(shown.At) < time.Minute)
		if repeated && l.Kind != desk.NoteLine {
			texts[i] = strings.TrimPrefix(texts[i], age)
		} else {
			shown = l
		}
	}
}
