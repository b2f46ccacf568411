// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestFloodStaysInItsLibrary(t *testing.T) {
	s := newConsortium(t)
	var flood uint64
	for range 25 {
		flood = s.ingest(miaAddress, "north")
	}

	if got := s.ingest(miaAddress, "north"); got != flood {
		t.Fatalf("got ticket %d for the same library, want the flood's ticket %d", got, flood)
	}
	if got := s.ingest(miaAddress, "east"); got == flood {
		t.Errorf("got the flood's ticket %d for another library, want a new one", got)
	}
}

func TestRepeatedQuestionReachesEachLibrary(t *testing.T) {
	s := newConsortium(t)
	ask := func(id, department string) uint64 {
		return s.do(node, &desk.IngestMail{
			Group: department, Department: department, DedupeKey: id, Kind: desk.MailHuman, Auth: desk.AuthPass,
			From: miaAddress, Subject: "Atlas", Text: "Do you have it?", BodyHash: "same",
		}).Ticket
	}

	got := [3]uint64{ask("a", "north"), ask("b", "north"), ask("c", "east")}
	if want := [3]uint64{1, 1, 2}; got != want {
		t.Errorf("tickets = %v, want %v", got, want)
	}
}

func TestOneEmailReachesEachLibrary(t *testing.T) {
	s := newConsortium(t)
	deliver := func(id, department string, about ...desk.MailCandidate) desk.Result {
		return s.do(node, &desk.IngestMail{
			Group: department, Department: department, DedupeKey: id, Kind: desk.MailHuman, Auth: desk.AuthPass,
			From: miaAddress, Subject: "Atlas", Text: id, BodyHash: id, MessageID: id, Candidates: about,
		})
	}

	north := deliver("question", "north").Ticket
	if got := s.ticketNumber(deliver("question", "east").Ticket).Department; got != "east" {
		t.Errorf("department of the second library's ticket = %q, want east", got)
	}

	// A reply belongs to its ticket, and appears there once.
	thread := desk.MailCandidate{Kind: desk.ByToken, Ticket: north}
	want := deliver("reply", "north", thread)
	if got := deliver("reply", "east", thread); got.Ticket != north || got.Entry != want.Entry {
		t.Errorf("copy of a reply = %+v, want entry %d of ticket %d", got, want.Entry, north)
	}
}
