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
