// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/coder/websocket/wsjson"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// receiveEmail opens a ticket or, if ticket is not 0, adds its patron's email to it.
func (d awayDesk) receiveEmail(ticket uint64, text string) desk.Result {
	from := d.newID() + "@patron.test"
	for _, t := range recordsOf[desk.Ticket](d.agingDesk) {
		if t.Number == ticket {
			from = t.Email
		}
	}

	mail := &desk.IngestMail{
		Group: "help", Department: department, DedupeKey: d.newID(), Kind: desk.MailHuman, Auth: desk.AuthPass,
		Silent: true, Subject: "Loans", From: from, Text: text,
	}
	if ticket != 0 {
		mail.Candidates = []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}}
	}
	return d.do(d.node.ReplicatedStore().Actor(), mail)
}

// assignToAna opens a ticket, which the account by assigns to Ana.
func (d awayDesk) assignToAna(by string) uint64 {
	n := d.receiveEmail(0, "Can I renew?").Ticket
	d.as(by, &desk.AssignTicket{Ticket: n, To: "ana"})
	return n
}

// bell returns Ana's bell on a new page. hello has further fields for the page's first frame.
func (d awayDesk) bell(hello map[string]any) bellFrame {
	ctx, cancel := context.WithTimeout(d.t.Context(), testenv.Timeout)
	defer cancel()

	conn, await := d.openPage(ctx, hello)
	defer conn.CloseNow()
	return await("bell")
}

// assertRows checks the rows of Ana's bell that contain part. Each starts with "unread" or "read".
func (d awayDesk) assertRows(part string, want ...string) {
	d.t.Helper()
	var got []string
	for _, row := range d.bell(nil).Notices {
		state := map[bool]string{true: "unread ", false: "read "}[row.Unread]
		if strings.Contains(row.Text, part) {
			got = append(got, state+row.Text+" "+row.Link)
		}
	}

	matches := func(got, want string) bool {
		start, end, _ := strings.Cut(want, "…")
		return strings.HasPrefix(got, start) && strings.HasSuffix(got, end)
	}
	if !slices.EqualFunc(got, want, matches) {
		d.t.Errorf("rows with %q = %q, want %q", part, got, want)
	}
}

func TestBellKeepsReadRowsReachable(t *testing.T) {
	d := newAwayDesk(t)
	for range 50 {
		d.assignToAna("ben")
	}
	d.visitInBrowser(true)

	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	conn, await := d.openPage(ctx, nil)
	defer conn.CloseNow()
	assertSize := func(bell bellFrame, rows int, older bool) {
		t.Helper()
		if len(bell.Notices) != rows || bell.Older != older {
			t.Fatalf("got %d rows, older = %t, want %d, %t", len(bell.Notices), bell.Older, rows, older)
		}
	}

	assertSize(await("bell"), 30, true)
	d.must(wsjson.Write(ctx, conn, map[string]any{"type": "older", "rows": 50}))
	assertSize(await("bell"), 50, false)

	assertSize(d.bell(map[string]any{"rows": 49}), 49, true)
	assertSize(d.bell(map[string]any{"rows": -1}), 30, true)
	assertSize(d.bell(map[string]any{"rows": 1<<63 - 1}), 50, false)
}

func TestBellNamesSplitTickets(t *testing.T) {
	d := newAwayDesk(t)
	n := d.assignToAna("ana")
	var parts []uint64
	var want []string
	for _, text := range []string{"Globes", "Maps"} {
		part := d.as("ben", &desk.SplitTicket{Ticket: n, Entry: d.receiveEmail(n, text).Entry}).Ticket
		parts = append(parts, part)
		want = append(want, fmt.Sprintf("unread ben has split a message off ticket %d into ticket %d …%s. /tickets/%[2]d", n, part, text))
	}
	d.assertRows("split", want...)

	d.as("ben", &desk.MergeTickets{Ticket: parts[0], Into: n})
	d.assertRows("split", want[1])
}

func TestBellListsMergedAssignmentOnce(t *testing.T) {
	d := newAwayDesk(t)
	target := d.assignToAna("ben")
	source := d.assignToAna("ben")
	row := func(n uint64) string { return fmt.Sprintf("unread ben has assigned you ticket %d ", n) }

	d.as("ben", &desk.MergeTickets{Ticket: source, Into: target})
	d.assertRows("assigned", row(target))

	d.as("ben", &desk.UnmergeTicket{Ticket: source})
	d.assertRows("assigned", row(target), row(source))
}

func TestBellKeepsReplyBesideNote(t *testing.T) {
	d := awayDesk{newAgingDesk(t)}
	d.setUpAna()
	n := d.assignToAna("ana")
	result := d.as("ben", &desk.ReplyTicket{Ticket: n, Text: "Yes."})
	d.as("ben", &desk.AddNote{Ticket: n, Text: "I renewed it."})
	d.assertRows("ben has", "unread ben has replied", "unread ben has added a note")

	d.as("ben", &desk.UndoReply{Ticket: n, Entry: result.Entry})
	d.assertRows("ben has replied")
	d.assertRows("a note", "unread ben has added a note")
}

func TestBellKeepsNoteBesideLaterReply(t *testing.T) {
	d := newAwayDesk(t)
	n := d.assignToAna("ana")
	d.as("ben", &desk.AddNote{Ticket: n, Text: "Do not waive the fine."})
	d.as("ben", &desk.ReplyTicket{Ticket: n, Text: "Yes."})
	d.assertRows("ben has", "unread ben has added a note", "unread ben has replied")
}

func TestBellReportsUnmergeFromOwnTicket(t *testing.T) {
	d := newAwayDesk(t)
	target := d.assignToAna("ana")
	source := d.receiveEmail(0, "Globes?").Ticket
	d.as("ben", &desk.MergeTickets{Ticket: source, Into: target})
	d.as("ben", &desk.UnmergeTicket{Ticket: source})
	d.assertRows("merged", fmt.Sprintf("unread ben has unmerged ticket %d from ticket %d … /tickets/%[2]d", source, target))
}

func TestReadingTicketMarksItsNotes(t *testing.T) {
	d := newAwayDesk(t)
	first := d.assignToAna("ana")
	second := d.assignToAna("ana")
	read := func(n uint64) { d.staffPage(fmt.Sprint("/tickets/", n), nil) } // as Ana, once she has seen her bell
	for _, n := range []uint64{second, first} {
		d.as("ben", &desk.AddNote{Ticket: n, Text: "It is on my desk."})
		d.staffPage(fmt.Sprintf("/tickets/%d/note", n), url.Values{"key": {d.newID()}, "text": {"@ana please check"}})
	}
	d.as("ben", &desk.SendDirectMessage{To: "ana", Body: "I left a note at the desk."})
	d.assertRows("a note", "unread", "unread", "unread", "unread", "unread")

	read(first)
	d.assertRows("a note", "unread", "unread", "read", "read", "unread")

	// The second ticket's notes are older, but were not on that page.
	d.as("ben", &desk.MergeTickets{Ticket: second, Into: first})
	d.assertRows("mentioned", "unread", "read")
	d.assertRows("added a note", "unread", "read")
	read(first)
	d.as("ben", &desk.UnmergeTicket{Ticket: second})
	d.assertRows("a note", "read", "read", "read", "read", "unread")

	d.as("ben", &desk.AddNote{Ticket: first, Text: "Now it is on yours."})
	d.assertRows("added a note", "read", "unread")
}
