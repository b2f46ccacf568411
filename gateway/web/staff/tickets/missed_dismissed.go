// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// maxDismissed limits the Recently dismissed list.
const maxDismissed = 50

// dismissedList holds the chats that can be restored to Missed chats.
type dismissedList struct {
	Rows []dismissedRow
	More bool // earlier ones are omitted
}

type dismissedRow struct {
	Number          uint64
	Name, First, By string
	When            session.DisplayTime
}

func (p *Pages) readDismissed(rd desk.Reader, department string) dismissedList {
	chats := rd.DismissedChats(department, maxDismissed+1, p.Now())
	list := dismissedList{More: len(chats) > maxDismissed}

	for _, chat := range chats[:min(len(chats), maxDismissed)] {
		row := dismissedRow{
			Number: chat.Number,
			Name:   chat.Name,
			By:     stafftext.PublicNames(rd)(chat.Undo.By),
			When:   p.MomentFor(rd, chat.Department, chat.Undo.At),
		}
		if m := session.OrNil(rd.ChatMessage(chat.Number, 1)); m != nil {
			row.First = wording.FirstWords(m.Text, 200)
		}
		list.Rows = append(list.Rows, row)
	}
	return list
}
