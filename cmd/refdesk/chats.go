// SPDX-License-Identifier: Apache-2.0

package main

import (
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func chatsImport() importCommand {
	return importCommand{
		kind:     desk.ImportedChats,
		fileHint: "a table (.csv, .xlsx) with a chat or a ticket in each row",
		flags:    chatsFlags,
	}
}

func chatsFlags(in *invocation, a *adminapi.ImportArgs) (check func() error) {
	in.flags.StringVar(&a.Department, "department", "",
		"department for chats and tickets whose own isn't one of the desk's (default: the desk's default department)")
	kind := in.flags.String("kind", "", "the `KIND` of rows, chats or tickets, if the file doesn't show it")
	dates := in.datesFlag()
	return func() error {
		switch a.Holds = desk.ImportKind(*kind); a.Holds {
		case "", desk.ImportedChats, desk.ImportedTickets:
		default:
			return usagef("--kind %s: write chats or tickets", *kind)
		}
		a.DayFirst = *dates == "day"
		a.MonthFirst = *dates == "month"
		return checkDates(*dates)
	}
}

// datesFlag defines --dates, which resolves ambiguous day and month order.
func (in *invocation) datesFlag() *string {
	return in.flags.String("dates", "",
		"the `ORDER` in dates such as 3/2/2027, if the file doesn't show it: day or month, whichever comes first")
}

func checkDates(dates string) error {
	if dates != "" && dates != "day" && dates != "month" {
		return usagef("--dates %s: write day or month, whichever comes first", dates)
	}
	return nil
}
