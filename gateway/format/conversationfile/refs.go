// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

// sourceRefs returns the refs of a conversation's own ID, and of the chat, ticket and transactions
// that its row names.
func (f *File) sourceRefs(row sheet.Row) (refs []desk.SourceRef) {
	for heading, cell := range row.Cells("id") {
		refs = desk.AppendSourceRefs(refs, f.kindOfID(heading), cell)
	}

	for _, cell := range row.Cells("linked") {
		refs = desk.AppendSourceRefs(refs, f.otherKind(), cell)
	}
	for _, cell := range row.Cells("transactions") {
		refs = desk.AppendSourceRefs(refs, desk.ImportedQuestions, cell)
	}
	return refs
}

func (f *File) otherKind() desk.ImportKind {
	if f.Kind == desk.ImportedTickets {
		return desk.ImportedChats
	}
	return desk.ImportedTickets
}

// AsOtherKind returns the file with its chats read as tickets, or the reverse. It serves to recognise
// what an earlier import added.
func (f *File) AsOtherKind() *File {
	other := *f
	other.Kind = f.otherKind()
	return &other
}

// kindOfID returns what an ID column numbers. "Chat ID" and "Ticket ID" occur in either kind of file.
func (f *File) kindOfID(heading string) desk.ImportKind {
	if other := f.otherKind(); strings.Contains(sheet.Key(heading), strings.TrimSuffix(string(other), "s")) {
		return other
	}
	return f.Kind
}

// Identity says which conversation a row is, whatever its content.
type Identity struct {
	// Header has only the department, start time, email address and subject.
	Header desk.Conversation

	Refs    []desk.SourceRef // of its own ID; nil if it has none
	Letters bool             // the ID has no digit, so Conversation.Refs lacks it

	OnlyDate bool // its start has no time of day

	Number   uint64 // its ID, if that is a number
	IsExport bool   // the row is laid out as a desk's own export
}

// letterID matches an ID without the digits that desk.AppendSourceRefs requires, as HESK generates some.
var letterID = lazyregexp.New(`^[A-Z]+(?:-[A-Z]+)+$`)

// IdentityAt returns the identity of conversation n. Unlike At, it parses no messages.
func (f *File) IdentityAt(n int) (id Identity) {
	row := f.table.At(f.groups[n].rows[0])
	id.Header = desk.Conversation{
		Department: f.departmentOf(row),
		Opened:     desk.TimeOf(f.groups[n].opened),
		Email:      row.Cell("email"),
		Subject:    row.Cell("question"),
	}

	id.OnlyDate = hasOnlyDate(row, f.groups[n].opened)

	kind, cell := f.ownID(row)
	if sheet.IsScientific(cell) { // a spreadsheet has rounded it
		return id
	}

	id.Number, _ = strconv.ParseUint(cell, 10, 64) // 0 if it is not a number
	id.IsExport = f.table.Has("kind") && sheet.Key(f.heading("id")) == "number"
	id.Letters = letterID().MatchString(cell)
	if id.Letters {
		cell += "-1"
	}
	id.Refs = desk.AppendSourceRefs(nil, kind, cell)
	return id
}

// HasTimes reports whether any conversation starts at another time than midnight, which is how a
// spreadsheet may show a bare date.
func (f *File) HasTimes() bool {
	return slices.ContainsFunc(f.groups, func(g rowGroup) bool { return !isMidnight(g.opened) })
}

// ownID returns a row's ID. A column for the other kind of conversation counts only if there is no other.
func (f *File) ownID(row sheet.Row) (kind desk.ImportKind, id string) {
	kind = f.otherKind()
	for heading, cell := range row.Cells("id") {
		if f.kindOfID(heading) != f.Kind {
			continue
		}

		kind = f.Kind
		if cell != "" {
			return kind, cell
		}
	}

	if kind == f.Kind {
		return kind, ""
	}
	return kind, row.Cell("id")
}
