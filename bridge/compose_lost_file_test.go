// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestLostAttachmentFailsReply(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")

	const plan = "floor plan"
	var elsewhere desktest.Blobs
	hash, size, err := elsewhere.Put(t.Context(), strings.NewReader(plan), desk.MaxFile)
	if err != nil {
		t.Fatal(err)
	}

	id := strings.Repeat("f", 26)
	r.desk.Staff("ana", &desk.AddFile{File: id, Hash: hash, Name: "plan.txt", Type: "text/plain", Size: uint64(size)})
	reply := desk.ReplyTicket{Ticket: ticket, Text: "Here it is."}
	entry := r.desk.Staff("ana", &desk.ReplyWithFiles{Reply: reply, Files: []string{id}}).Entry
	r.b.composePending(t.Context())

	assertEntry(t, r, ticket, "mail-failed", lostFileReason)
	r.desk.Read(func(rd desk.Reader) error {
		got, err := rd.Ticket(ticket)
		if err == nil && !rd.HasUndeliveredReply(got) {
			t.Errorf("got a ticket in state %s, want it reopened as not delivered", got.State)
		}
		return err
	})

	// Resending works once the file is restored.
	if _, _, err := r.blobs.Put(t.Context(), strings.NewReader(plan), desk.MaxFile); err != nil {
		t.Fatal(err)
	}
	r.desk.Staff("ana", &desk.ResendEntry{Ticket: ticket, Entry: entry})
	r.b.composePending(t.Context())

	mails := r.desk.Mails(ticket)
	if last := mails[len(mails)-1]; last.State != desk.OutQueued || !strings.Contains(string(last.Body), "plan.txt") {
		t.Errorf("got a %s email with the body %q, want a queued one with the file", last.State, last.Body)
	}
}
