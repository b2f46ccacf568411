// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// TestStats: chats and tickets count in the period in which they were opened, with the patron's first
// wait. Staff who may read none of them still see the statistics.
func TestStats(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Connect("ana"))
	must(t, s.Connect("ben"))
	must(t, s.Admin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Fields:  []desk.CustomField{{Name: "read", Choices: []string{"1", "2"}}, {Name: "isbn"}},
	}}))
	ask := func(patron string, wait time.Duration) uint64 {
		chat := s.do(desk.PatronActor(patron), &desk.OpenChat{
			ID:         "1",
			Department: "reference",
			Question:   "How?",
			Node:       "n0",
		}).Chat

		must(t, s.Advance(wait))
		s.do(ana, &desk.ClaimChat{Chat: chat})
		return chat
	}
	read := func(f desk.StatsFilter) *desk.Stats {
		t.Helper()
		f.Now = s.Now()
		var x *desk.Stats
		s.view(desk.StaffActor("dora", ""), func(r desk.Reader) {
			x = r.Stats(f)
		})
		return x
	}
	ask("before", time.Second)
	must(t, s.Advance(time.Hour)) // 11:00
	from := s.Now()
	first := ask("one", 10*time.Second)
	must(t, s.Advance(5*time.Minute))
	s.do(ana, &desk.TransferChat{Chat: first, To: "ben"})
	s.do(desk.StaffActor("ben", ""), &desk.AcceptTransfer{Chat: first}) // not the wait of its patron
	s.do(desk.StaffActor("ben", ""), &desk.TagChat{
		Chat:   first,
		Tags:   []string{"maps"},
		Fields: []desk.FieldValue{{Name: "read", Value: "2"}, {Name: "isbn", Value: "secret"}},
	})
	s.do(desk.StaffActor("ben", ""), &desk.PostChatMessage{Chat: first, Kind: desk.TextMessage, Text: "So."})
	s.do(desk.StaffActor("ben", ""), &desk.CloseChat{Chat: first})
	s.do(desk.PatronActor("one"), &desk.RateChat{Chat: first, Score: 4})
	ask("two", 30*time.Second)
	s.do(ana, &desk.OpenTicket{Department: "reference", Email: "a@example.org", Text: "How?"})
	must(t, s.Advance(24*time.Hour))
	to := s.Now()
	must(t, s.Advance(time.Second))
	ask("after", time.Second)

	x := read(desk.StatsFilter{From: from, To: to})
	if a := x.All; a.Chats != 2 || a.Missed != 0 || a.Tickets != 1 || a.Open != 1 || a.Ratings != 1 || a.Stars != 4 {
		t.Errorf("all: %+v", a)
	}
	for percent, want := range map[int]time.Duration{50: 10 * time.Second, 80: 30 * time.Second} {
		if got, ok := x.All.Wait(percent); !ok || got != want {
			t.Errorf("%d %% waited at most %v, want %v", percent, got, want)
		}
	}
	if age, _ := x.All.Age(50); age < 24*time.Hour {
		t.Errorf("the ticket is %v old", age)
	}
	if len(x.Choices) != 1 || x.Choices[desk.FieldValue{Name: "read", Value: "2"}].Chats != 1 {
		t.Errorf("choices: %v", x.Choices)
	}
	day := desktest.Start.Std().Format(time.DateOnly)
	if x.Periods[day].Chats != 2 || x.Hours[11].Chats != 2 || x.Weekdays[time.Monday].Chats != 2 || x.Departments["reference"].Chats != 2 || x.Tags["maps"].Chats != 1 {
		t.Errorf("groups: %+v", x)
	}
	x = read(desk.StatsFilter{From: from, To: to, Tag: "maps", Monthly: true, Zone: time.FixedZone("east", 10*60*60)})
	if x.All.Chats != 1 || x.Periods[day[:7]].Chats != 1 || x.Hours[21].Chats != 1 {
		t.Errorf("with a tag: %+v", x)
	}
	if x := read(desk.StatsFilter{From: from, To: to, Department: "digital"}); x.All.Chats != 0 || x.All.Tickets != 0 {
		t.Errorf("of another department: %+v", x.All)
	}
}
