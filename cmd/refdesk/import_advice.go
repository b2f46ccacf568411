// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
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

// columnChoiceHint returns the flags that map the columns that stop an import, and those that ignore them.
func columnChoiceHint(r sheet.Report) string {
	headings := r.ColumnsToChoose()
	mapTo := func(field string) string {
		var flags []string
		for _, heading := range headings {
			flags = append(flags, "--map "+quoteChoice(heading+"="+field))
		}
		return strings.Join(flags, " ")
	}

	field := r.LikelyField(r.MustChoose)
	if len(headings) == 1 {
		return fmt.Sprintf(" add %s or %s", mapTo(field), mapTo(""))
	}

	// Only a tally has several.
	condition := "to count them"
	if field == sheet.TopicHeading {
		condition = "if the headings are topics"
	}
	return fmt.Sprintf("\n  %s, add %s\n  to ignore them, add %s", condition, mapTo(field), mapTo(""))
}

// addFlagHints names the flags that settle a report's warnings and questions, and returns err with its own.
func addFlagHints(r sheet.Report, err error) error {
	for i, w := range r.Remarks {
		switch w.Code {
		case sheet.AssumedDateOrder:
			r.Remarks[i].Text += " (--dates day)"
		case sheet.AssumedGroup:
			r.Remarks[i].Text += fmt.Sprintf(" (--map %q)", w.Heading+"=")
		case sheet.RemotePicture:
			r.Remarks[i].Text += "; --copy-pictures copies it"
		}
	}
	for i, d := range r.Doubts {
		if d.ID == "library" {
			r.Doubts[i].Cause += " (in a command, with --library)"
		}
	}

	if ctl.Code(err) == adminapi.CodeAmbiguousDates {
		return fmt.Errorf("%w; specify --dates day or --dates month", err)
	}
	return err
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
