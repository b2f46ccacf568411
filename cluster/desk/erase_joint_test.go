// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// jointThread is the tutor's ticket merged into Mia's. Each had a note before the merge. A note and an
// answered forward follow it.
type jointThread struct {
	*testStore
	mia, tutor, forward uint64
}

func newJointThread(t *testing.T) jointThread {
	s := jointThread{testStore: newTestStore(t)}
	s.mia = s.receiveWithFile(0, miaAddress, "Mia Lindqvist", "thesis").Ticket
	s.tutor = s.receiveWithFile(0, tutorAddress, "Tova Okafor", "grades").Ticket
	s.do(ana, &desk.AddNote{Ticket: s.mia, Text: "early-thesis"})
	s.do(ana, &desk.AddNote{Ticket: s.tutor, Text: "early-grades"})
	s.do(ana, &desk.MergeTickets{Ticket: s.tutor, Into: s.mia})

	note := "> thesis\ngrades\nWaive the fine of Mia Lindqvist or Tova Okafor: " + miaAddress + " " + tutorAddress
	s.do(ana, &desk.AddNote{Ticket: s.mia, Text: note})
	s.forward = s.forwardAll(s.mia).Ticket
	s.receiveWithFile(s.forward, serviceDesk, "", "licence")
	return s
}

func joinEntryTexts(entries []*desk.TicketEntry) (text string) {
	for _, e := range entries {
		text += e.Text + "\n"
	}
	return text
}

func (s jointThread) assertExport(email string, ticket uint64, own string) {
	s.t.Helper()
	s.view(byAdmin, func(r desk.Reader) {
		_, entries, err := r.PersonTicket(email, ticket)
		must(s.t, err)
		if got := joinEntryTexts(entries); !strings.Contains(got, own) || strings.Contains(got, "Waive") || strings.Contains(got, "licence") {
			s.t.Errorf("export of %s = %q, want %q and no joint entry", email, got, own)
		}
		if got := must1(r.JointEntries(email, []uint64{ticket})); len(got) != 2 || got[1].Forward != s.forward {
			s.t.Errorf("review list of %s = %+v, want the note and the forward", email, got)
		}
	})
}

func TestExportNamesJointEntries(t *testing.T) {
	s := newJointThread(t)
	s.assertExport(miaAddress, s.mia, "early-thesis")
	s.assertExport(tutorAddress, s.tutor, "early-grades")

	s.do(ana, &desk.UnmergeTicket{Ticket: s.tutor})
	s.do(ana, &desk.AddNote{Ticket: s.mia, Text: "after the unmerge"})
	s.assertExport(miaAddress, s.mia, "after the unmerge")

	s.view(ana, func(r desk.Reader) {
		if _, err := r.JointEntries(miaAddress, []uint64{s.mia}); err == nil {
			t.Error("an operator got the review list, want a refusal")
		}
	})
}

func TestJointEntriesStayWithRemainingPatron(t *testing.T) {
	type patron struct {
		ticket            uint64
		email, name, text string
	}

	for _, name := range []string{"target", "part", "unmerged target", "unmerged part", "upgraded target"} {
		t.Run(name, func(t *testing.T) {
			s := newJointThread(t)
			if strings.HasPrefix(name, "upgraded") {
				upgradeFrom(t, s.Store, 17)
			}
			if strings.HasPrefix(name, "unmerged") {
				s.do(ana, &desk.UnmergeTicket{Ticket: s.tutor})
			}

			first := patron{s.mia, miaAddress, "Lindqvist", "thesis"}
			last := patron{s.tutor, tutorAddress, "Okafor", "grades"}
			movesTo := s.tutor
			if strings.HasSuffix(name, "part") {
				first, last = last, first
				movesTo = 0
			}

			plan := s.erasePersonFully(desk.Person{Email: first.email})
			if got := plan.Review.Joint; len(got) != 2 || got[0].MovesTo != movesTo || plan.Tally.Tickets != 1 {
				t.Errorf("preview = %+v, want one ticket erased and two entries with MovesTo %d", plan, movesTo)
			}
			s.assertKept(false, first.email, first.name, first.text, markerHash("licence"))
			s.assertKept(true, savedHash("licence"))
			s.assertExport(last.email, last.ticket, "early-"+last.text)
			s.view(ana, func(r desk.Reader) {
				got := joinEntryTexts(r.WholeThread(must1(r.Ticket(last.ticket))))
				for _, want := range []string{"Waive the fine", last.name, "Can you check?", "licence"} {
					if !strings.Contains(got, want) {
						t.Errorf("remaining thread = %q, want %q in it", got, want)
					}
				}
			})
			if got := s.receiveWithFile(s.forward, serviceDesk, "", "invoice").Ticket; got != s.forward {
				t.Errorf("the team's next email went to ticket %d, want the forward", got)
			}

			if got := s.erasePersonFully(desk.Person{Email: last.email}).Review.Joint; len(got) > 0 {
				t.Errorf("the last patron's erasure keeps %+v, want nothing", got)
			}
			s.assertKept(false, "Waive", "Can you check?", "invoice", savedHash("licence"))
		})
	}
}

// Three patrons' tickets were merged into Mia's. Her erasure moves the joint entries to the tutor's ticket.
func TestRedactionReachesMovedJointEntries(t *testing.T) {
	const secret = "my door code is glockenspiel and nobody else knows it"
	for _, source := range []string{"email", "chat"} {
		for _, unmerged := range []bool{false, true} {
			for _, byWord := range []bool{false, true} {
				t.Run(fmt.Sprintf("%s/unmerged=%t/word=%t", source, unmerged, byWord), func(t *testing.T) {
					s := newShift(t)
					erased := s.receiveWithFile(0, miaAddress, "Mia Lindqvist", "thesis").Ticket
					keeper := s.receiveWithFile(0, tutorAddress, "Tova Okafor", "grades").Ticket

					var third uint64
					if source == "chat" {
						chat := s.do(mia, &desk.OpenChat{ID: "1", Department: "reference", Question: secret, Email: "cy@patron.test", Node: "n0"}).Chat
						s.do(ana, &desk.ClaimChat{Chat: chat})
						third = s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket
					} else {
						third = s.do(node, &desk.AskQuestion{ID: "1", Department: "reference", Question: secret, Email: "cy@patron.test"}).Ticket
					}

					s.do(ana, &desk.MergeTickets{Ticket: keeper, Into: erased})
					s.do(ana, &desk.MergeTickets{Ticket: third, Into: erased})
					s.do(ana, &desk.AddNote{Ticket: erased, Text: "For the porter:\n> " + secret})
					s.do(ana, &desk.ForwardTicket{Ticket: erased, To: []string{serviceDesk}, Text: "Can you check?\n> " + secret})
					s.forwardAll(erased)
					if unmerged {
						s.do(ana, &desk.UnmergeTicket{Ticket: keeper})
						s.do(ana, &desk.UnmergeTicket{Ticket: third})
					}

					s.erasePersonFully(desk.Person{Email: miaAddress})
					s.view(ana, func(r desk.Reader) {
						if got := joinEntryTexts(r.WholeThread(must1(r.Ticket(keeper)))); strings.Count(got, secret) < 2 {
							t.Fatalf("the tutor's thread = %q, want the note and the forward in it", got)
						}
					})

					redaction := &desk.RedactTicket{Ticket: third, Entry: 1}
					if byWord {
						redaction = &desk.RedactTicket{Ticket: third, Word: "glockenspiel"}
					}
					s.do(ana, redaction)
					s.assertKept(false, "glockenspiel")
					s.assertKept(true, "For the porter", "Can you check?")
				})
			}
		}
	}
}

func TestJointEntriesAreListedOnlyIfKept(t *testing.T) {
	listed := func(s jointThread, x desk.Erase) (n int) {
		s.view(byAdmin, func(r desk.Reader) { n = len(must1(r.PlanErasure(&x)).Review.Joint) })
		return n
	}

	s := newJointThread(t)
	s.do(ana, &desk.UnmergeTicket{Ticket: s.tutor})
	got := []int{
		listed(s, desk.Erase{Ticket: s.mia}),
		listed(s, desk.Erase{Ticket: s.tutor}),
	}
	if want := []int{2, 2}; !slices.Equal(got, want) {
		t.Errorf("entries listed by number = %v, want %v", got, want)
	}
}

func TestNotesOfUrgentChatDoNotMove(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	ticket := s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket
	s.do(ana, &desk.MergeTickets{Ticket: s.receiveWithFile(0, tutorAddress, "", "grades").Ticket, Into: ticket})
	s.do(ana, &desk.AddNote{Ticket: ticket, Text: "Called the counsellor"})
	s.do(ana, &desk.MarkUrgent{Chat: chat})

	s.erasePersonFully(desk.Person{Email: miaAddress})
	s.assertKept(false, "counsellor")
}

func TestSubjectDoesNotMakeTicketErased(t *testing.T) {
	s := newTestStore(t)
	earlier := s.receiveWithFile(0, tutorAddress, "", "grades").Ticket
	s.erasePersonFully(desk.Person{Email: tutorAddress})

	ticket := s.receiveWithFile(0, miaAddress, "", "thesis").Ticket
	s.do(ana, &desk.SetTicketSubject{Ticket: ticket, Subject: "[erased]"})
	s.do(ana, &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
	s.expireAfterDays(desk.DefaultRetentionDays + 1)
	s.view(ana, func(r desk.Reader) {
		if got := must1(r.Ticket(ticket)); !got.Masked() || got.Erased() {
			t.Errorf("got masked %t and erased %t, want only masked", got.Masked(), got.Erased())
		}
	})
	s.assertRefused(ana, &desk.AddNote{Ticket: earlier, Text: "Hello"}, desk.Ended)

	s.expireAfterDays((desk.DefaultTextYears + 1) * 366)
	s.assertKept(false, "thesis")
}
