// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
)

func (s *testStore) chatNow(number uint64) (chat *desk.Chat) {
	s.view(node, func(r desk.Reader) { chat = must1(r.Chat(number)) })
	return chat
}

// After claims, transfers, assignments and merges in any order, North's chat and its tickets stay
// North's. North's lead can read them, and East, which is not a partner, never can.
func TestNothingLeavesItsLibrary(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		s := newConsortium(t)
		everybody := []string{"nils", "nora", "sam", "sue", "eve", "emil"}
		connect(t, s, everybody...)
		ask := func(department string) uint64 {
			return s.do(node, &desk.AskQuestion{
				ID:         department,
				Department: department,
				Question:   "Fees?",
				Email:      "zita@patron.example",
			}).Ticket
		}

		chat := s.openNorthChat("p1")
		tickets := []uint64{ask("north")}
		theirs := ask("south")
		must(t, s.Advance(45*time.Second))

		for range 25 {
			who := rapid.SampledFrom(everybody).Draw(rt, "who")
			to := rapid.SampledFrom(everybody).Draw(rt, "to")
			where := rapid.SampledFrom([]string{"north", "south", "east"}).Draw(rt, "where")
			ticket := rapid.SampledFrom(tickets).Draw(rt, "ticket")
			if owner := s.chatNow(chat).Owner; owner != "" && rapid.Bool().Draw(rt, "owner") {
				who = owner
			}

			result, _ := do(t, s.Store, desk.Request{Actor: staffOf(who), Command: rapid.SampledFrom([]desk.Command{
				&desk.ClaimChat{Chat: chat}, &desk.ReleaseChat{Chat: chat}, &desk.AcceptTransfer{Chat: chat}, &desk.JoinChat{Chat: chat},
				&desk.TransferChat{Chat: chat, To: to}, &desk.TransferChat{Chat: chat, Department: where},
				&desk.OpenTicket{Chat: chat, Department: where, Email: "zita@patron.example"},
				&desk.AssignTicket{Ticket: ticket, To: to}, &desk.AssignTicket{Ticket: ticket, Department: where},
				&desk.MergeTickets{Ticket: ticket, Into: theirs}, &desk.MergeTickets{Ticket: theirs, Into: ticket},
			}).Draw(rt, "command")})
			if result.Chat == chat && result.Ticket != 0 {
				tickets = append(tickets, result.Ticket)
			}

			s.view(staffOf("nora"), func(r desk.Reader) {
				if got, err := r.Chat(chat); err != nil || got.Department != "north" {
					rt.Fatalf("the chat is %+v, %v", got, err)
				}
				for _, n := range tickets {
					if got, err := r.Ticket(n); err != nil || got.Department != "north" || len(got.Parts) > 0 {
						rt.Fatalf("ticket %d is %+v, %v", n, got, err)
					}
				}
			})

			for _, stranger := range []string{"eve", "emil"} {
				s.view(staffOf(stranger), func(r desk.Reader) {
					if _, err := r.Chat(chat); err == nil || len(r.Tickets(desk.TicketFilter{})) > 0 {
						rt.Fatalf("%s reads the chat or a ticket", stranger)
					}
				})
			}
		}
	})
}

// A chat that is transferred to a partner library rings there first, then in its own. The partner's
// staff cannot read it until they claim it.
func TestTransferToPartnerLibrary(t *testing.T) {
	s := newConsortium(t)
	connect(t, s, "nils", "sue")
	chat := s.do(desk.PatronActor("p1"), &desk.OpenChat{
		ID:         "1",
		Department: "north",
		Question:   "My card is 99887.",
		Name:       "Zita",
		Locale:     "es",
		Node:       "n0",
	}).Chat

	s.do(staffOf("nils"), &desk.ClaimChat{Chat: chat})
	s.do(staffOf("nils"), &desk.TransferChat{Chat: chat, Department: "south"})
	assertStrings(t, "first it rings for", s.chatNow(chat).Rung, "sue")
	s.view(staffOf("sue"), func(r desk.Reader) {
		_, err := r.ChatMessage(chat, 1)
		if got := r.Chats(desk.ChatFilter{State: desk.Waiting})[0]; got.Name != "" || got.Locale != "es" || err == nil || len(must1(r.ChatMessages(chat, 0, 0))) > 0 {
			t.Errorf("the partner reads %+v, and its first line with %v", got, err)
		}
	})

	s.do(staffOf("sue"), &desk.DeclineRing{Chat: chat})
	assertStrings(t, "then it rings for", s.chatNow(chat).Rung, "nils", "sue")
	s.do(staffOf("sue"), &desk.ClaimChat{Chat: chat})
	s.view(staffOf("sue"), func(r desk.Reader) {
		if must1(r.Chat(chat)).Name != "Zita" || len(must1(r.ChatMessages(chat, 0, 0))) != 1 || must1(r.LibraryOfChat(chat)).ID != "north" {
			t.Error("whoever has taken it doesn't read it as North's")
		}
	})
}

// The libraries in the group are all partners, and are rung one after the other.
func TestAGroupRingsInItsOrder(t *testing.T) {
	s := newConsortium(t)
	s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "north", Name: "North desk"}})
	s.do(byAdmin, &desk.SetSetting{Setting: desk.Setting{Name: desk.GroupSetting, Value: "east north south"}})
	connect(t, s, "sam", "eve")
	chat := s.openNorthChat("p1")
	assertStrings(t, "first it rings for", s.chatNow(chat).Rung, "eve")
	s.do(staffOf("eve"), &desk.DeclineRing{Chat: chat})
	assertStrings(t, "then it rings for", s.chatNow(chat).Rung, "eve", "sam")

	partners := func() (ids []string) {
		s.view(desk.Actor{}, func(r desk.Reader) {
			for _, l := range r.TenantScope("north").Partners {
				ids = append(ids, l.ID+l.Profile)
			}
		})
		return ids
	}

	assertStrings(t, "its partners are", partners(), "east", "south")
	s.do(byAdmin, &desk.RemoveLibrary{ID: "east"})
	assertStrings(t, "after East has left they are", partners(), "south")
}

// A library's leads are its contacts for urgent chats until it names one of its own staff. Another
// library's staff never are.
func TestALibraryHasItsOwnContacts(t *testing.T) {
	s := newConsortium(t)
	contacts := func() (got []string) {
		s.view(node, func(r desk.Reader) { got = r.ContactsFor("north") })
		return got
	}

	s.do(byAdmin, &desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "emil"}})
	assertStrings(t, "to begin with", contacts(), "nora")
	north := s.library("north")
	north.Contacts = []string{"nils", "sam"}
	s.do(staffOf("nora"), &desk.SetLibrary{Library: north})
	assertStrings(t, "once chosen", contacts(), "nils")
	s.do(staffOf("nora"), &desk.DisableStaff{Account: "nils"})
	assertStrings(t, "once he has left", contacts(), "nora")
	s.do(byAdmin, &desk.RemoveLibrary{ID: "north"})
	assertStrings(t, "once the library has left", contacts(), "nora")
}

// When a library is removed, its partners' conversations return to them, and statistics keep the help
// that it gave.
func TestRemoveLibrary(t *testing.T) {
	s, _ := answeredByPartner(t)
	ticket := s.do(node, &desk.AskQuestion{
		ID:         "q",
		Department: "north",
		Question:   "Fees?",
		Email:      "zita@patron.example",
	}).Ticket

	s.do(staffOf("nils"), &desk.AssignTicket{Ticket: ticket, To: "sam"})
	s.do(byAdmin, &desk.RemoveLibrary{ID: "south"})
	s.assertRefused(staffOf("sam"), &desk.ReplyTicket{Ticket: ticket, Text: "None."}, desk.NotFound)
	s.assertRefused(staffOf("nils"), &desk.AssignTicket{Ticket: ticket, To: "sam"}, desk.Invalid)

	s.view(staffOf("nora"), func(r desk.Reader) {
		got := r.LibraryStats(desk.StatsFilter{To: s.Now() + 1})
		if len(got) != 1 || got[0].By["south"] != 1 || must1(r.Library("south")).Name != "South Library" {
			t.Errorf("the figures are %+v", got)
		}
	})
}

// Leads cannot grant more access than they have, and can disable only their own library's staff.
func TestLeadIsLimitedToOwnDepartments(t *testing.T) {
	s := newConsortium(t)
	s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}})
	s.do(byAdmin, &desk.SetLibrary{Library: northLibrary()})
	for _, account := range []string{"nora", "nils", "new"} {
		p := desk.Staff{
			Account:     account,
			Name:        "N",
			PublicName:  "N",
			Role:        desk.RoleLead,
			Departments: []string{"north", "maps"},
		}
		s.assertRefused(staffOf("nora"), &desk.SetStaff{Staff: p}, desk.NotAllowed)
	}

	s.do(byAdmin, &desk.SetStaff{Staff: desk.Staff{
		Account:     "both",
		Name:        "B",
		PublicName:  "B",
		Role:        desk.RoleOperator,
		Departments: []string{"north", "south"},
	}})

	for _, account := range []string{"nora", "sam", "both", "nobody"} {
		s.assertRefused(staffOf("nora"), &desk.DisableStaff{Account: account}, desk.NotAllowed)
	}
}

func TestALibraryChoosesWhatPatronsRead(t *testing.T) {
	s, _ := answeredByPartner(t)
	names := func() (got []string) {
		s.view(desk.PatronActor("p1"), func(r desk.Reader) { got = []string{r.PublicName("sam"), r.PublicName("nils")} })
		return got
	}

	assertStrings(t, "by default", names(), "Sam", "Nils")
	north := s.library("north")
	north.NamesPartners = true
	s.do(staffOf("nora"), &desk.SetLibrary{Library: north})
	assertStrings(t, "by choice", names(), "Sam (South Library)", "Nils")
}

// Desk-wide data stays available to all when a library is added, and moves to a library only on
// request.
func TestDeskWideData(t *testing.T) {
	s := newTestStore(t)
	s.do(byAdmin, &desk.SetPatrons{Hash: hash("a"), Count: 1, Size: 1})
	s.do(byAdmin, &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "fees", Text: lateFee}})

	s.do(byAdmin, &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "print",
		Question: "Printing?",
		Answer:   "Mail it.",
		State:    desk.FAQPublished,
	}})

	has := func(account string) (got []string) {
		s.view(staffOf(account), func(r desk.Reader) {
			_, err := r.PatronLists()
			for what, there := range map[string]bool{
				"FAQ": len(r.FAQsFor(0)) > 0, "reply": len(must1(r.SavedReplies(account))) > 0, "directory": !errors.Is(err, &desk.Error{Code: desk.NotFound}),
			} {
				if there {
					got = append(got, what)
				}
			}
		})

		slices.Sort(got)
		return got
	}

	first := desk.Library{ID: "first", Name: "First", Departments: []string{"reference"}}
	s.do(byAdmin, &desk.SetLibrary{Library: first})
	assertStrings(t, "beside one library", has("ana"), "FAQ", "directory", "reply")
	s.do(byAdmin, &desk.SetLibrary{Library: desk.Library{
		ID:          "second",
		Name:        "Second",
		Departments: []string{"digital"},
	}})

	s.assertRefused(lena, &desk.SetLibrary{Library: first, Adopt: true}, desk.NotAllowed)
	s.do(byAdmin, &desk.SetLibrary{Library: first, Adopt: true})
	assertStrings(t, "the first library", has("ana"), "FAQ", "directory", "reply")
	assertStrings(t, "the second library", has("dora"))
	s.do(byAdmin, &desk.RemoveLibrary{ID: "second", To: "first"})
	s.do(byAdmin, &desk.SetPatrons{Library: "first"})
	s.do(byAdmin, &desk.SetPatrons{Hash: hash("b"), Count: 1, Size: 1})
	assertStrings(t, "once they are one again", has("dora"), "FAQ", "directory", "reply")
}
