// SPDX-License-Identifier: Apache-2.0

package main

import (
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func chatsImport() importCommand {
	return importCommand{
		kind:     desk.ImportedChats,
		fileHint: "a spreadsheet (.csv, .xlsx) with a chat or a ticket in each row",
		flags:    chatsFlags,
	}
}

func chatsFlags(in *invocation, a *adminapi.ImportArgs) (check func() error) {
	in.flags.StringVar(&a.Department, "department", "",
		"department for rows with an unknown department (default: the desk's default department)")
	kind := in.flags.String("kind", "", "`KIND` of rows, if it cannot be detected: chats or tickets")
	checkDates := in.datesFlag(a)
	return func() error {
		switch a.Holds = desk.ImportKind(*kind); a.Holds {
		case "", desk.ImportedChats, desk.ImportedTickets:
		default:
			return usagef("--kind %s: must be chats or tickets", *kind)
		}
		return checkDates()
	}
}

// datesFlag defines --dates, which resolves ambiguous day and month order.
func (in *invocation) datesFlag(a *adminapi.ImportArgs) (check func() error) {
	dates := in.flags.String("dates", "",
		"`ORDER` of ambiguous dates such as 3/2/2027: day (day first) or month (month first)")

	return func() error {
		a.DayFirst = *dates == "day"
		a.MonthFirst = *dates == "month"
		if *dates != "" && !a.DayFirst && !a.MonthFirst {
			return usagef("--dates %s: must be day (day first) or month (month first)", *dates)
		}
		return nil
	}
}
