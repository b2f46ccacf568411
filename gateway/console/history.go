// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// HistoryCommand is the name of the command that repeats the last lines of a chat. Its answer is
// only for the device that asked.
const HistoryCommand = "history"

// historyLines is the maximum number of lines that !history shows.
const historyLines = 20

// HistoryOffer is the hint sent to a device that connects in the middle of a chat.
const HistoryOffer = "This chat began before you came online on this device. To see earlier messages: !history"

// showHistory repeats the last lines of a chat, each with its age so that it isn't mistaken for
// new.
func showHistory(cc *commandContext, inv invocation) Answer {
	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.notFound(inv)
	}

	transcript := read(cc, func(r desk.Reader) ([]string, error) {
		lines, err := r.Lines(chat.Number, 0, 0)
		lines = lines[max(0, len(lines)-historyLines):]
		transcript, _ := tailThatFits(len(lines), func(i int) string {
			l := lines[i]
			return "(" + wording.Ago(cc.now, l.At) + ") " + speaker(chat, l, Names(r)) + ": " + indented(LineWords(r, l))
		})
		return transcript, err
	})

	return cc.answerf("%s", strings.Join(slices.Insert(transcript, 0, "Earlier messages:"), "\n"))
}
