// SPDX-License-Identifier: Apache-2.0

package export

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func csvCell(t *testing.T, c *Conversation, column string) string {
	t.Helper()
	var out strings.Builder
	w := NewCSV(&out, time.UTC)
	if err := w.Write(c); err != nil {
		t.Fatal(err)
	}
	if err := w.End(); err != nil {
		t.Fatal(err)
	}

	rows, err := csv.NewReader(strings.NewReader(out.String())).ReadAll()
	if err != nil || !slices.Contains(rows[0], column) {
		t.Fatalf("got %q, %v, want the column %s", rows, err, column)
	}
	return rows[1][slices.Index(rows[0], column)]
}

func TestCSVHasPhoneNumber(t *testing.T) {
	// The apostrophe keeps spreadsheets from reading the number as a formula.
	if got, want := csvCell(t, &Conversation{Phone: "+447700900371"}, "Phone"), "'+447700900371"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCSVMarksUnsentReplies(t *testing.T) {
	c := &Conversation{Messages: []Message{{From: desk.FromStaff, By: "ana", Text: "No.", Unsent: true}}}
	if got, want := csvCell(t, c, "Conversation"), "ana (unsent): No."; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want suffix %q", got, want)
	}
}

func TestNewSubjectIsExported(t *testing.T) {
	for isNew, want := range map[bool]string{true: "Renewal", false: ""} {
		e := &desk.TicketEntry{N: 2, From: desk.FromPatron, Subject: "Renewal", NewSubject: isNew}
		if got := entryMessage(e).Subject; got != want {
			t.Errorf("new = %t: got %q, want %q", isNew, got, want)
		}
	}
}
