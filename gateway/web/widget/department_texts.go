// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/ui"
)

// ownTexts returns what a department has written for the steps of a chat or question.
func ownTexts(d *desk.Department) ui.OwnTexts {
	return ui.OwnTexts{
		Greeting:   d.Notice,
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

	special, found := specialOn(rota.SpecialOf(rd, d.ID), now.Std().In(rota.Zone(d)))
	if !found || len(special.Hours) > 0 {
		return ""
	}
	return special.Name
}

// specialOn returns the special hours that apply on the local day of at. The last match wins.
func specialOn(all []rota.Special, at time.Time) (rota.Special, bool) {
	date := rota.DateOf(desk.DayOf(at))
	for _, special := range slices.Backward(all) {
		if special.On(date) {
			return special, true
		}
	}
	return rota.Special{}, false
}
