// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestErasureListsTagsThatJoinTheName(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	tagged := func(address, tag string) uint64 {
		n := s.ingest(address, "digital")
		s.do(byAdmin, &desk.TagTicket{Ticket: n, Tags: []string{tag}})
		return n
	}
	own := tagged(adaByron.Email, "ada-byron")
	other := tagged(tutorAddress, "complaint-ada-byron")
	underscored := tagged(tutorAddress, "complaint_ada_byron")
	tagged(tutorAddress, "ada byron") // removed, so not listed
	tagged(tutorAddress, "nada-byron")
	tagged(tutorAddress, "byron")

	var got []desk.ErasureNearMatch
	s.view(byAdmin, func(r desk.Reader) { got = must1(r.PlanErasure(&desk.Erase{Person: adaByron})).Review.NearMatches })
	want := []desk.ErasureNearMatch{
		{Kind: desk.EraseTicket, Number: underscored, Name: "ada_byron"},
		{Kind: desk.EraseTicket, Number: own, Name: "ada-byron"},
		{Kind: desk.EraseTicket, Number: other, Name: "complaint-ada-byron"},
	}
	if !slices.Equal(got, want) {
		t.Errorf("listed %v, want %v", got, want)
	}
}
