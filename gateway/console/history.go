// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// HistoryCommand is the name of the command that repeats the last lines of a chat. Its answer is only for the device that asked.
const HistoryCommand = "history"

// historyLines is how many lines it repeats.
const historyLines = 20

// HistoryOffer tells a device that has come online in the middle of a chat how to read what was said.
const HistoryOffer = "This chat began before you came online on this device. To read what was said: !history"

// showHistory repeats the last lines of a chat, with the time of each, so that nobody takes them for new.
func showHistory(cc *commandContext, inv invocation) Answer {
	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.unreadable(inv)
	}
	said := read(cc, func(r desk.Reader) ([]string, error) {
		lines, err := r.Lines(chat.Number, 0, 0)
		lines = lines[max(0, len(lines)-historyLines):]
		said, _ := newest(len(lines), func(i int) string {
			l := lines[i]
			return "(" + wording.Ago(cc.now, l.At) + ") " + speaker(chat, l, Names(r)) + ": " + indented(LineWords(r, l))
		})
		return said, err
	})
	return cc.tell("%s", strings.Join(slices.Insert(said, 0, "Said earlier:"), "\n"))
}
