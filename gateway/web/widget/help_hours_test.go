// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/ui"
)

func TestChatHoursFollowPeriods(t *testing.T) {
	pages, errPages := ui.New()
	regular, _, errRegular := rota.ParseHours("mon-fri 9:00-17:00")
	summer, _, errSummer := rota.ParseHours("mon-thu 9:00-17:00, fri 9:00-13:00")
	special, errSpecial := rota.ParseSpecialHours("2027-07-05 closed Founders' Day")
	if errPages != nil || errRegular != nil || errSummer != nil || errSpecial != nil {
		t.Fatalf("setting up pages and hours: %v, %v, %v, %v", errPages, errRegular, errSummer, errSpecial)
	}

	noon := func(month time.Month, day int) time.Time { return time.Date(2027, month, day, 12, 0, 0, 0, time.UTC) }
	d := &desk.Department{Hours: regular, ShowsDayNames: true, Periods: []desk.Period{
		{Number: 1, Name: "Summer", First: desk.DayOf(noon(6, 2)), Last: desk.DayOf(noon(8, 25)), Hours: summer},
	}}

	const (
		regularWeek = "{Monday to Friday  [09:00–17:00]} {Saturday to Sunday  [Closed]}"
		summerWeek  = "{Monday to Thursday  [09:00–17:00]} {Friday  [09:00–13:00]} {Saturday to Sunday  [Closed]}"
	)
	for now, want := range map[time.Time]string{
		noon(5, 31): regularWeek + " {4 June 2027  [09:00–13:00]}",
		noon(6, 2):  summerWeek,
		noon(7, 1):  summerWeek + " {5 July 2027 Founders' Day [Closed]}",
		noon(8, 25): summerWeek + " {27 August 2027  [09:00–17:00]}",
		noon(8, 26): regularWeek,
	} {
		hours := chatHours{pages.Frame(ui.Brand{}, "en", nil), pages.Language("en"), d, special, now}
		if got := fmt.Sprint(hours.status(departmentView{}).Hours); got != "["+want+"]" {
			t.Errorf("on %s: got %s, want [%s]", now.Format(time.DateOnly), got, want)
		}
	}
}
