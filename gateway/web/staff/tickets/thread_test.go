// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package tickets

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// Unread, unanswered, held and resendable entries stay expanded, as does the end of the thread.
func TestLongThreadsAreFolded(t *testing.T) {
	entry := func(from desk.From) entryView {
		return entryView{TicketEntry: &desk.TicketEntry{From: from, Kind: desk.EntryPublic, Text: "Well."}, Staff: from == desk.FromStaff}
	}

	var long []entryView
	for range 5 {
		long = append(long, entry(desk.FromPatron), entry(desk.FromStaff))
	}

	long[2].TicketEntry.Held = desk.HeldUnknownSender
	long[3].Resend = true
	for _, tc := range []struct {
		rule   string
		all    []entryView
		newest bool
		unseen uint64
		open   []int
	}{
		{rule: "the last two", all: long, newest: true, unseen: 0, open: []int{2, 3, 8, 9}},
		{rule: "what is new", all: long, newest: true, unseen: 3, open: []int{2, 3, 4, 6, 8, 9}},
		{rule: "an earlier page, which was asked for", all: long, unseen: 0, open: []int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}},
		{
			rule:   "unanswered messages",
			all:    []entryView{long[0], long[1], long[4], long[6]},
			newest: true,
			unseen: 0,
			open:   []int{2, 3},
		},
	} {
		all := slices.Clone(tc.all)
		open := []int(nil)
		collapseRead(all, tc.newest, tc.unseen)
		for i, x := range all {
			if !x.Folded {
				open = append(open, i)
			}
		}

		if diff := cmp.Diff(tc.open, open); diff != "" {
			t.Errorf("%s: expanded entries (-want +got): %s", tc.rule, diff)
		}
	}
}

// Only raster images above a minimum size are shown inline, and none from held email.
func TestPicturesInTheThread(t *testing.T) {
	file := func(kind string, size uint64) attachmentView {
		return attachmentView{MailFile: desk.MailFile{Name: "x", Type: kind, Size: size}, Link: "/tickets/7/entries/2/files/1"}
	}

	x := &entryView{TicketEntry: &desk.TicketEntry{Ticket: 7, N: 2, Kind: desk.EntryMailIn}, Attached: []attachmentView{
		file("image/svg+xml", 1<<20), file("image/png", 1<<20), file("image/png", 300), file("text/html", 1<<20),
	}}

	x.Files = make([]desk.MailFile, len(x.Attached))
	x.render(false)
	got := x.Pictures
	if len(got) != 1 || got[0].Link != "/tickets/7/entries/2/pictures/2" {
		t.Errorf("pictures = %+v, want only picture 2", got)
	}

	x.TicketEntry.Held = desk.HeldUnverified
	x.Pictures = nil
	x.render(false)
	if len(x.Pictures) != 0 {
		t.Error("a held email shows pictures")
	}
}
