// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/ui"
)

// ownTexts returns what a department has written for the steps of a chat or question.
func ownTexts(d *desk.Department) ui.OwnTexts {
	return ui.OwnTexts{
		Greeting:   d.Greeting,
		Unanswered: d.UnansweredText,
		AfterChat:  d.AfterChatText,
		FormIntro:  d.FormIntro,
		Receipt:    d.ReceiptText,
	}
}

// holidayName returns the name of the closed day on which now falls, or "" if patrons may not see it.
// A department whose chat a partner keeps open does not count as closed.
func holidayName(rd desk.Reader, d *desk.Department, state desk.DepartmentState, now desk.Time) string {
	if !d.ShowsDayNames || state != desk.StateClosed {
		return ""
	}

	special := rota.ScheduleOn(*d, rota.SpecialHoursOf(rd, d.ID), rota.Today(*d, now.Std())).Special
	if special == nil || len(special.Hours) > 0 {
		return ""
	}
	return special.Name
}
