// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/sheet"
)

// printColumnAdvice says how to import the columns that were ignored without the user's choice.
func (in *invocation) printColumnAdvice(f fileFlags, r sheet.Report, canUndo bool) {
	headings := r.UnmappedColumns(f.mapping.given())
	if len(headings) == 0 {
		return
	}

	heading := "HEADING"
	if len(headings) == 1 {
		heading = headings[0]
	}
	fmt.Fprintf(in.stderr, "to keep an ignored column, %s --map %q (fields: %s)\n",
		retryAdvice(canUndo), heading+"=FIELD", fieldList(f.names))
}

// printKindAdvice says how to override the choice between chats and tickets, unless the file states it.
func (in *invocation) printKindAdvice(r adminapi.ImportResult) {
	stated := slices.ContainsFunc(r.Columns, func(c sheet.Column) bool { return c.Holds == "kind" })
	if r.Holds == "" || stated {
		return
	}

	other := desk.ImportedChats
	if r.Holds == other {
		other = desk.ImportedTickets
	}
	fmt.Fprintf(in.stderr, "the rows are read as %s; if they are %s, %s --kind %s\n", r.Holds, other, retryAdvice(r.Undo), other)
}

// retryAdvice introduces a flag. Without an undo, a second import could add the rows again.
func retryAdvice(canUndo bool) string {
	if canUndo {
		return "undo the import and repeat it with"
	}
	return "add"
}
