// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// upload uploads a file of the given size and returns its ID.
func (s *testStore) upload(a desk.Actor, name string, size uint64) string {
	s.t.Helper()
	id := desktest.FileID(a.ID, name)
	s.do(a, &desk.AddFile{File: id, Hash: desktest.FileHash(name), Name: name, Type: "application/pdf", Size: size})
	return id
}

// attached returns the names of an entry's attachments.
func (s *testStore) attached(ticket, entry uint64) (names []string) {
	s.t.Helper()
	s.view(node, func(r desk.Reader) {
		found, err := r.AttachedFiles(ticket, entry)
		must(s.t, err)
		for _, f := range found {
			names = append(names, f.Name)
		}
	})

	return names
}

// TestReplyAttachments: files go with an answer, are kept with it beyond the day of an upload,
// can be used again after an undo, and are gone with the ticket.
func TestReplyAttachments(t *testing.T) {
	s := newTestStore(t)
	n := s.ingest("p@patron.test", "reference")
	other := s.ingest("q@patron.test", "reference")
	plan := s.upload(ana, "plan.pdf", 6<<20)
	form := s.upload(ana, "form.pdf", 4<<20)
	answer := func(ticket uint64, files ...string) *desk.ReplyWithFiles {
		return &desk.ReplyWithFiles{Reply: desk.ReplyTicket{
			Ticket: ticket,
			Text:   "Here they are.",
			State:  desk.TicketPending,
		}, Files: files}
	}
	result := s.do(ana, answer(n, plan, form, plan))
	if got := s.attached(n, result.Entry); len(got) != 2 || got[0] != "plan.pdf" || got[1] != "form.pdf" {
		t.Fatalf("attached: %v", got)
	}
	s.do(ana, &desk.UndoReply{Ticket: n, Entry: result.Entry})
	again := s.do(ana, answer(n, form))
	if got := s.attached(n, again.Entry); len(got) != 1 {
		t.Errorf("attached again: %v", got)
	}

	more := s.upload(ana, "more.pdf", 1)
	var scans []string
	for _, name := range []string{"a.pdf", "b.pdf", "c.pdf", "d.pdf", "e.pdf"} {
		scans = append(scans, s.upload(ana, name, desk.MaxFile))
	}
	for what, c := range map[string]struct {
		who   desk.Actor
		x     *desk.ReplyWithFiles
		wrong *desk.Error
	}{
		"more than 50 MB":          {ana, answer(n, append(scans, more)...), &desk.Error{Code: desk.Busy, Field: desk.FieldReplyFiles}},
		"a colleague's upload":     {desk.StaffActor("ben", ""), answer(n, more), &desk.Error{Code: desk.NotFound, Field: "file"}},
		"a file of another ticket": {ana, answer(other, form), &desk.Error{Code: desk.NotFound, Field: "file"}},
	} {
		if _, err := s.Do(t.Context(), desk.Request{Actor: c.who, Command: c.x}); !errors.Is(err, c.wrong) {
			t.Errorf("%s: %v, want %v", what, err, c.wrong)
		}
	}

	must(t, s.Advance(48*time.Hour))
	s.do(ana, &desk.ShareFile{File: form}) // its address was sent to a colleague, too
	must(t, s.Advance(100*24*time.Hour))
	s.do(node, &desk.Expire{})
	if got := s.attached(n, again.Entry); len(got) != 1 {
		t.Errorf("attached after a time: %v", got)
	}
	s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketClosed})
	s.deliverReplies()
	must(t, s.Advance(100*24*time.Hour))
	s.do(node, &desk.Expire{})
	s.view(ana, func(r desk.Reader) {
		if f, err := r.File(form); err != nil || !f.Gone() {
			t.Errorf("the file outlives its ticket: %+v, %v", f, err)
		}
	})
}
