// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/richtext"
	"refdesk/gateway/wording"
)

// summaryRunes is the length of a collapsed entry's preview.
const summaryRunes = 100

// collapseRead collapses the messages up to staff's latest reply. It leaves open the last message, the
// patron's latest, and those that are unread or need action. It does nothing unless the page holds the
// newest entries. unseen is the number of unread messages.
func collapseRead(all []entryView, newest bool, unseen uint64) {
	if !newest {
		return
	}

	var answered, laterMessage, laterQuestion bool
	for i := range slices.Backward(all) {
		x := &all[i]
		if x.Card != nil {
			laterMessage = true
			unseen -= min(unseen, x.Card.unread)
		}
		if x.System || x.Repeated {
			continue
		}

		question := x.From == desk.FromPatron && !x.Auto && !x.LeftOut
		if question && unseen > 0 {
			x.Unread = true
			unseen--
		}

		answered = answered || (x.Staff && !x.Note && !x.Aside && x.TicketEntry.Mail != desk.OutUndone)
		latest := !laterMessage || (question && !laterQuestion)
		if answered && !latest && !x.Unread && !x.needsAction() {
			x.fold()
		}

		laterMessage = true
		laterQuestion = laterQuestion || question
	}
}

// needsAction reports whether an entry is held, or is a reply that may not have reached the patron.
func (x *entryView) needsAction() bool {
	held := x.TicketEntry.Held != desk.NotHeld && !x.LeftOut
	unsent := x.TicketEntry.Mail != desk.OutNone && x.TicketEntry.Mail != desk.OutSent
	return held || unsent || x.Resend
}

func (x *entryView) fold() {
	x.Folded = true
	x.Summary = wording.FirstWords(richtext.Text(x.Text, x.Formatted), summaryRunes)
}
