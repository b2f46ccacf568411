// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// ticketHistory lists the fields of a ticket that record what has happened. An Undo restores all others.
var ticketHistory = []string{
	"Entries", "Updated", "ClosedAt", "OtherNames", "FormerDepartments", "LastChange", "Untagged", "RemindedAt",
	"Links",                 // tickets that were once merged stay related
	"Quiet",                 // an announcement cannot be withdrawn
	"Channel", "FirstReply", // derived from the entries on first use
}

// UndoDifferences describes each field in which a ticket after an Undo differs from the ticket before the
// action, apart from its history.
func UndoDifferences(after, before desk.Ticket) (differences []string) {
	want := reflect.ValueOf(normalize(before))
	for field, got := range reflect.ValueOf(normalize(after)).Fields() {
		wanted := want.FieldByIndex(field.Index)
		bothEmpty := got.Kind() == reflect.Slice && got.Len() == 0 && wanted.Len() == 0
		if bothEmpty || slices.Contains(ticketHistory, field.Name) || reflect.DeepEqual(got.Interface(), wanted.Interface()) {
			continue
		}
		differences = append(differences, fmt.Sprintf("%s is %+v after Undo, want %+v", field.Name, got, wanted))
	}
	return differences
}

// normalize sorts the lists that have no order, and clears the values that have no effect.
func normalize(t desk.Ticket) desk.Ticket {
	if t.Unread == 0 {
		t.ReadMarks = nil
	}

	// Making a participant the requester leaves a duplicate.
	isRequester := func(address string) bool { return address == t.Email }
	t.Listed = slices.DeleteFunc(slices.Clone(t.Listed), isRequester)
	t.Cc = slices.DeleteFunc(slices.Clone(t.Cc), isRequester)

	t.Tags = slices.Sorted(slices.Values(t.Tags))
	t.Waiting = slices.SortedFunc(slices.Values(t.Waiting), func(a, b desk.ReplyWait) int { return strings.Compare(a.Email, b.Email) })
	for i := range t.Waiting {
		t.Waiting[i].InChat = false // a resumed wait stays with the ticket
	}
	t.OpenFor = slices.SortedFunc(slices.Values(t.OpenFor), func(a, b desk.OpenReason) int {
		return cmp.Or(cmp.Compare(a.Cause.Entry, b.Cause.Entry), cmp.Compare(a.Kind, b.Kind))
	})

	if t.Parent != 0 { // a forward's copies of these may be stale
		t.Assignee = ""
		t.Department = ""
		t.With = ""
	}
	return t
}
