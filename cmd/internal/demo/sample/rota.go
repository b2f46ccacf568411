// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"time"

	"refdesk/cluster/desk"
)

// Staff returns the names, by account, of the operators who are on the rota besides the demo's own.
func Staff() map[string]string {
	return map[string]string{"marta": "Marta Ruiz", "priya": "Priya Nair", "theo": "Theo Walsh", "yusuf": "Yusuf Demir"}
}

// Bits of desk.Shift.Days.
const (
	sun = 1 << iota
	mon
	tue
	wed
	thu
	fri
	sat
)

// Rota returns weekly shifts that cover every hour, because the demo's chat never closes.
func Rota() []desk.Shift {
	shift := func(account, place string, days uint8, from, to uint16) desk.Shift {
		return desk.Shift{Staff: account, Location: place, Days: days, Every: 1, From: from * 60, To: to * 60}
	}

	return []desk.Shift{
		shift("ana", "Front desk", mon|wed|fri, 8, 13),
		shift("ben", "Front desk", tue|thu, 8, 13),
		shift("ana", "Reading room", tue|thu, 13, 18),
		shift("ben", "Reading room", mon|fri, 13, 18),
		shift("lena", "Reading room", wed, 13, 18),
		shift("marta", "Front desk", mon|tue|wed, 18, 22),
		shift("priya", "Front desk", thu|fri, 18, 22),
		shift("marta", "Front desk", sat|sun, 8, 15),
		shift("priya", "Front desk", sat|sun, 15, 22),
		shift("theo", "On call", mon|tue|wed|thu, 22, 24+8),
		shift("yusuf", "On call", fri|sat|sun, 22, 24+8),
	}
}

// onShift returns the account that the rota has on shift at t.
func onShift(t time.Time) string {
	day := desk.DayOf(t)
	minute := uint16(t.Hour()*60 + t.Minute())

	for _, s := range Rota() {
		today := s.On(day) && s.From <= minute && minute < s.To
		overnight := s.On(day-1) && minute+24*60 < s.To
		if today || overnight {
			return s.Staff
		}
	}
	return ""
}
