// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

func TestDraftFileIsPrivateUntilSent(t *testing.T) {
	s := newTestStore(t)
	ticket := s.receiveWithFile(0, miaAddress, "", "Hello").Ticket
	id := markerHash("id")
	assertOpens := func(who desk.Actor, open func(desk.Reader, string) (*desk.File, error), want bool) {
		t.Helper()
		_, err := desk.Read(t.Context(), s, who, func(r desk.Reader) (*desk.File, error) { return open(r, id) })
		if (err == nil) != want {
			t.Errorf("%s: got error %v, want access = %t", who.ID, err, want)
		}
	}

	s.do(ana, &desk.AddFile{File: id, Hash: markerHash("map"), Name: "map.pdf", Size: 9}) // as over XMPP
	assertOpens(node, desk.Reader.PublicFile, true)

	s.do(ana, &desk.AddToDraft{Ticket: ticket, Files: []string{id}})
	assertOpens(node, desk.Reader.PublicFile, false)
	assertOpens(byBen, desk.Reader.DraftFile, false)
	assertOpens(ana, desk.Reader.DraftFile, true)

	s.do(ana, &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: ticket, Text: "Here"}, Files: []string{id}})
	s.do(ana, &desk.DiscardDraft{Ticket: ticket})
	assertOpens(node, desk.Reader.PublicFile, true)
	s.assertKept(true, "map.pdf")
}

func TestDiscardedFilesFreeTheQuota(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	upload := func(n int) *desk.AddFile {
		return &desk.AddFile{File: fmt.Sprintf("%030d", n), Hash: markerHash("map"), Name: "map.pdf", Size: 9}
	}
	for n := range 100 {
		s.do(ana, upload(n))
	}

	s.do(ana, &desk.SaveNewTicketDraft{Files: []string{upload(0).File}})
	s.assertRefused(ana, upload(100), desk.Busy)
	s.do(ana, &desk.SaveNewTicketDraft{})
	s.do(ana, upload(100))
}
