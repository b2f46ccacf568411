// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestNameAnswerIsMaskedWhateverItsLabel(t *testing.T) {
	nameField := func(label string) desk.Command {
		field := desk.CustomField{Name: "who", Label: label, HoldsName: desk.PersonNameYes}
		return &desk.SetCustomField{Department: "reference", PreChat: true, Field: field}
	}
	transfer := &desk.AssignTicket{Ticket: 1, Department: "digital"}

	for _, label := range []string{"Child", "Child:", "Who is it for?", "A gift? For whom?", "Pour qui ?", "给谁？"} {
		for i, tc := range []struct {
			askedAt uint64
			then    []desk.Command
		}{
			{8, nil},
			{8, []desk.Command{transfer}},
			{desk.Level, nil},
			{desk.Level, []desk.Command{nameField("Reader")}},
		} {
			t.Run(fmt.Sprint(label, i), func(t *testing.T) {
				s := newTestStore(t)
				s.do(byAdmin, nameField(label))
				answers := []string{desk.LabelledValue(label, "Quill, Tova"), "Kiran", desk.LabelledValue("Which database?", "Scopus")}
				s.do(desk.PatronActor("token"), &desk.AskQuestion{
					ID: "1", Department: "reference", Email: "reader@patron.test", FieldLines: 3,
					Question: "Tova and Kiran need Scopus, says Quill\n\n" + strings.Join(answers, "\n"),
				})

				for _, c := range tc.then {
					s.do(byAdmin, c)
				}
				if tc.askedAt == 8 && !strings.HasPrefix(answers[0], label+": ") { // it recognised only a colon after the label
					edit(s.Store, func(e *desk.TicketEntry) { e.Answers.NameLines = 0 })
				}
				upgradeFrom(t, s.Store, tc.askedAt)

				s.do(byAdmin, &desk.SetTicketState{Ticket: 1, State: desk.TicketClosed, NoAnswer: true})
				passRetentionPeriod(t, s)
				s.assertWordsStored(true, "[masked] and [masked] need Scopus, says [masked]")
			})
		}
	}
}

func TestLongMergeChain(t *testing.T) {
	const length = 12
	for _, level := range []uint64{3, 5, desk.Level} {
		d := newPatronDesk(t, desk.Level)
		for n := uint64(1); n <= length; n++ {
			d.mail(fmt.Sprintf("p%d@patron.test", n), "confidential", 0)
			if n > 1 {
				d.do(ana, &desk.MergeTickets{Ticket: n - 1, Into: n})
			}
		}

		upgradeFrom(t, d.Store, level)
		d.view(func(r desk.Reader) error {
			last, err := r.Ticket(1)
			d.check(err)
			thread := r.Thread(last, desk.PageRequest{Limit: 100}).Rows
			if got := thread[len(thread)-1].Ticket; got != 1 {
				t.Errorf("level %d: thread starts in ticket %d, want 1", level, got)
			}
			return nil
		})

		if _, ok := d.try(byAdmin, &desk.Erase{Ticket: 1}); ok {
			t.Errorf("level %d: the tickets of %d patrons were erased, want a refusal", level, length)
		}
	}
}

func TestLongMergeChainOfOnePatronIsErased(t *testing.T) {
	const length = 12
	for _, level := range []uint64{3, 5, desk.Level} {
		d := newPatronDesk(t, desk.Level)
		for n := uint64(1); n <= length; n++ {
			d.mail(alicePatron, fmt.Sprint("confidential ", n), 0)
			if n > 1 {
				d.do(ana, &desk.MergeTickets{Ticket: n - 1, Into: n})
			}
		}

		upgradeFrom(t, d.Store, level)
		d.erase(desk.Erase{Ticket: 1})
		d.assertGone("confidential")
		if last, _ := d.ticket(length); !last.Erased() {
			t.Errorf("level %d: last ticket is %s, want it erased", level, last.State)
		}
	}
}

func TestErasureSeparatesOtherPatronsTicket(t *testing.T) {
	for _, level := range []uint64{3, 5, desk.Level} {
		d := newPatronDesk(t, desk.Level)
		hers := d.mail(alicePatron, "Hers.", 0).Ticket
		his := d.mail(brunoPatron, "His.", 0).Ticket
		d.do(ana, &desk.MergeTickets{Ticket: his, Into: hers})
		followUp := d.mail(brunoPatron, "Any news?", his).Entry
		if level == 3 {
			holdInTarget(d.Store, desk.EntryRef{Ticket: his, Entry: followUp}, hers)
		}
		upgradeFrom(t, d.Store, level)

		d.erase(desk.Erase{Person: desk.Person{Email: alicePatron}})

		ticket, entries := d.ticket(his)
		if ticket.Merged != 0 || ticket.WaitingSince == 0 || !hasEntryText(entries, "Any news?") {
			t.Errorf("level %d: got %+v, want a separate, waiting ticket with his follow-up", level, ticket)
		}
		if ticket, _ := d.ticket(hers); !ticket.Erased() {
			t.Errorf("level %d: her ticket is %s, want it erased", level, ticket.State)
		}
		d.do(ana, &desk.ReplyTicket{Ticket: his, Text: "Yes."})
	}
}

// holdInTarget moves a merged ticket's last entry to the merge target, where level 3 held such an email.
func holdInTarget(s *desktest.Store, from desk.EntryRef, target uint64) {
	var n uint64
	edit(s, func(t *desk.Ticket) {
		switch t.Number {
		case from.Ticket:
			t.Entries--
		case target:
			t.Entries++
			n = t.Entries
		}
	})

	edit(s, func(e *desk.TicketEntry) {
		if e.Ticket == from.Ticket && e.N == from.Entry {
			e.Ticket = target
			e.N = n
			e.Held = desk.HeldUnknownSender
		}
	})
}

// While Migrate applies the tail, tickets may not be migrated yet. Loading one migrates it, which copies
// senders' addresses into Ticket.Waiting. That can happen after an erasure has searched the tickets.
func TestErasureRemovesInferredWait(t *testing.T) {
	d := newPatronDesk(t, desk.Floor)
	first := d.mail(brunoPatron, "My question.", 0).Ticket
	second := d.mail(brunoPatron, "And one for Alice.", first)
	n := d.do(ana, &desk.SplitTicket{Ticket: first, Entry: second.Entry}).Ticket
	d.do(ana, &desk.SetTicketRequester{Ticket: n, Email: alicePatron})
	rewind(d.Store, 3)
	d.raise(desk.Floor)

	d.erase(desk.Erase{Person: desk.Person{Email: brunoPatron}})

	d.assertGone(brunoPatron)
	if ticket, _ := d.ticket(n); ticket.State != desk.TicketNew || ticket.Email != alicePatron {
		t.Errorf("got a %s ticket of %q, want Alice's new ticket", ticket.State, ticket.Email)
	}
}

// A merge from before level 4 is not in Ticket.Parts.
func TestEmailToOldMergedTicketOpensTarget(t *testing.T) {
	d := newPatronDesk(t, desk.Level)
	merged := d.mail(alicePatron, "How do I renew?", 0).Ticket
	target := d.mail(brunoPatron, "How do I print?", 0).Ticket
	d.do(ana, &desk.MergeTickets{Ticket: merged, Into: target})
	d.do(ana, &desk.ReplyTicket{Ticket: target, Text: "On the second floor."})
	d.do(ana, &desk.SetTicketState{Ticket: target, State: desk.TicketClosed, NoAnswer: true})
	upgradeFrom(t, d.Store, 3)

	if got := d.mail(alicePatron, "I still can't renew.", merged).Ticket; got != merged {
		t.Errorf("her email went to ticket %d, want her own", got)
	}
	if got, _ := d.ticket(target); got.State != desk.TicketOpen || got.Unread != 1 {
		t.Errorf("got a %s ticket with %d unread entries, want an open one with 1", got.State, got.Unread)
	}
}

func TestTicketErasedBeforeLevel9StaysReadOnly(t *testing.T) {
	s := newTestStore(t)
	ticket := s.receiveWithFile(0, tutorAddress, "", "grades").Ticket
	s.erasePersonFully(desk.Person{Email: tutorAddress})

	upgradeFrom(t, s.Store, 8)
	s.expireAfterDays(desk.DefaultRetentionDays + 1)
	s.assertRefused(ana, &desk.AddNote{Ticket: ticket, Text: "Hello"}, desk.Ended)
}

func TestUpgradeUnassignsTicketsOfDepartedStaff(t *testing.T) {
	s := &testStore{Store: desktest.NewCurrentStore(), t: t}
	must(t, s.Consortium())
	s.do(byAdmin, &desk.DisableStaff{Account: "nils"})

	owners := []string{"Pat Gone", "nils", "nora"}
	for _, from := range []string{"a@patron.test", "b@patron.test", "c@patron.test"} {
		s.ingest(from, "north")
	}
	edit(s.Store, func(ticket *desk.Ticket) { ticket.Assignee = owners[ticket.Number-1] })

	upgradeFrom(t, s.Store, 7)
	for i, want := range []string{"", "", "nora"} {
		s.assertAssignee("formerly "+owners[i], uint64(i+1), want)
	}
}

// maskAsBeforeLevel8 marks the closed tickets as masked. They keep their subjects and entries.
func maskAsBeforeLevel8(s *desktest.Store) {
	edit(s, func(t *desk.Ticket) {
		t.ClosedAt = 0
		t.Email = ""
	})
}

func TestUpgradeDeletesSubjectOfMaskedTicketWithoutMessages(t *testing.T) {
	s := newTestStore(t)
	n := s.do(ana, &desk.OpenTicket{Department: "reference", Subject: "Quillwort atlas"}).Ticket
	s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketClosed, NoAnswer: true})
	maskAsBeforeLevel8(s.Store)
	s.assertWordsStored(true, "Quillwort")

	upgradeFrom(t, s.Store, 7)
	s.assertWordsStored(false, "Quillwort")
}

func TestUpgradeDeletesTextOfMaskedSpam(t *testing.T) {
	s := newTestStore(t)
	n := s.postQuestionForm(seller, "reference")
	s.do(ana, &desk.MergeTickets{Ticket: s.postQuestionForm(seller, "reference"), Into: n})
	s.do(ana, &desk.MarkSpam{Ticket: n})
	s.do(ana, &desk.SetTicketState{Ticket: s.ingest("mia@patron.test", "reference"), State: desk.TicketClosed, NoAnswer: true})
	maskAsBeforeLevel8(s.Store)
	s.assertWordsStored(true, "cartridges")

	upgradeFrom(t, s.Store, 7)
	s.assertWordsStored(false, "cartridges")
	s.assertWordsStored(true, "How?")
}

func TestSilentForwardFromBeforeUpgradeComesBack(t *testing.T) {
	s := newTestStore(t)
	n := s.ingest(miaAddress, "reference")
	s.do(ana, &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Subject: "Fwd: How?", Text: "Can you check?"})
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "I have asked.", State: desk.TicketPending})
	edit(s.Store, func(ticket *desk.Ticket) {
		if ticket.Number == n {
			ticket.State = desk.TicketPending
			ticket.WaitingSince = 0
		}
	})

	upgradeFrom(t, s.Store, 7)
	s.view(ana, func(r desk.Reader) {
		if got := must1(r.Ticket(n)); got.State != desk.TicketOpen || len(r.AwaitedForwards(got)) != 1 {
			t.Errorf("got status %q, want an open ticket that waits for its forward", got.State)
		}
	})
}

// Covering whatever makes a reply due began at level 18, after the step that opens this ticket.
func TestUpgradeLeavesReopenedTicketWithAbsentAssignee(t *testing.T) {
	s := newTestStore(t)
	n := s.ingest(miaAddress, "reference")
	s.do(ana, &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Subject: "Fwd: How?", Text: "Can you check?"})
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "I have asked.", State: desk.TicketPending})
	s.do(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: s.Now().Add(48 * time.Hour)}})
	edit(s.Store, func(ticket *desk.Ticket) {
		if ticket.Number == n {
			ticket.State = desk.TicketPending
			ticket.WaitingSince = 0
			ticket.Assignee = "ana"
			ticket.KeptFor = ""
		}
	})

	upgradeFrom(t, s.Store, 7)
	s.view(ana, func(r desk.Reader) {
		if got := must1(r.Ticket(n)); got.State != desk.TicketOpen || got.Assignee != "ana" {
			t.Errorf("got a %s ticket of %q, want an open one of ana", got.State, got.Assignee)
		}
	})
}

// Statistics need the summary of a ticket, which is made from its entries.
func TestExpireInTheTailKeepsTheSummaryOfOldTickets(t *testing.T) {
	s := newTestStore(t)
	n := s.ingest(miaAddress, "reference")
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Like this.", State: desk.TicketClosed})
	maskAsBeforeLevel8(s.Store)
	rewind(s.Store, 5)

	expire := desk.Envelope{Request: desk.Request{Actor: node, Command: &desk.Expire{}}, Stamp: s.Now().Add(11 * 365 * 24 * time.Hour)}
	write(s.Store, func(tx desk.Tx) { must1(desk.Migrate(tx, []desk.Envelope{expire})) })
	s.assertWordsStored(false, "Like this.")
	s.view(node, func(r desk.Reader) {
		if got := must1(r.Ticket(n)); got.Channel != desk.ChannelEmail || got.FirstReply == 0 {
			t.Errorf("got the channel %q and the first reply at %v, want an answered email", got.Channel, got.FirstReply)
		}
	})
}

func TestUpgradeFailsTextsOfRemovedNumber(t *testing.T) {
	s := newTestStore(t)
	settings := desk.SMSSettings{Number: "+15550001111", Display: "+15550001111", Gateway: desk.SMSKannel, Department: "reference", DailyCap: 9}
	s.do(byAdmin, &desk.SetSMSNumber{Settings: settings, Sealed: []byte("sealed"), New: true})
	text := &desk.IngestSMS{Number: settings.Number, ID: "1", Phone: "+15552223333", PhoneHash: markerHash("phone"), Text: "Hi"}
	n := s.do(node, text).Ticket
	result := s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Hello", State: desk.TicketPending})
	deleteAll(s.Store, "sms-number") // level 7 still queued texts afterwards

	upgradeFrom(t, s.Store, 7)
	s.view(ana, func(r desk.Reader) {
		got := must1(r.Entry(n, result.Entry)).Mail
		if state := must1(r.Ticket(n)).State; got != desk.OutFailed || state != desk.TicketOpen {
			t.Errorf("got a %s reply in a %s ticket, want a failed one in an open ticket", got, state)
		}
	})
}

func TestUpgradeWatchesQueuedTickets(t *testing.T) {
	s := newTestStore(t)
	s.ingest("restored@patron.test", "reference")
	must(t, s.Read(func(src desk.ReadTx) error { return desk.ResetAfterRestore(src.(desk.Tx), "new") }))

	s.ingest("mia@patron.test", "reference")
	s.do(byBen, &desk.AssignTicket{Ticket: s.ingest("noor@patron.test", "reference"), To: "ben"})
	s.importOpenTicket()

	upgradeFrom(t, s.Store, 6)
	s.followReference()
	s.expectDigests()
	s.reportAllOverdue()
	s.expectDigests("ana 10002 overdue", "reference 10002 overdue")
}

func TestUpgradedDeskOptsInToAutoClose(t *testing.T) {
	const tickets = 25 // several batches
	s := newTestStore(t)
	var last uint64
	for range tickets {
		last = s.newAnsweredTicket()
	}
	assertUnclosed := func(want ...desk.UnclosedTickets) {
		t.Helper()
		s.view(byAdmin, func(r desk.Reader) {
			if got := r.UnclosedTickets(); !slices.Equal(got, want) {
				t.Errorf("got unclosed tickets %v, want %v", got, want)
			}
		})
	}

	upgradeFrom(t, s.Store, 6)
	s.do(byAdmin, s.departmentChange("reference", func(d *desk.Department) { d.Greeting = "An unrelated change" }))
	s.expireAfterDays(200)
	assertUnclosed(desk.UnclosedTickets{Department: "reference", Name: "Reference", Count: tickets})

	s.do(byAdmin, s.departmentChange("reference", func(d *desk.Department) { d.SetCloseAfter(0) }))
	s.expireAfterDays(1)
	assertUnclosed()
	s.expectOn(desk.TicketClosed)

	optIn := s.departmentChange("reference", func(d *desk.Department) { d.SetCloseAfter(14) })
	s.assertRefused(staffOf("lena"), optIn, desk.NotAllowed)
	s.do(byAdmin, optIn)
	s.expireAfterDays(89)
	s.expectOn(desk.TicketPending)
	if s.ticketNumber(last).Masked() {
		t.Error("got a masked ticket 89 days after opting in, want a full retention period")
	}

	s.expireAfterDays(1)
	if got := s.ticketNumber(last).Email; got != "" {
		t.Errorf("got address %q after 90 days, want none", got)
	}
}

func TestUpgradeGivesUnusedDeskTheDefaults(t *testing.T) {
	for used, wantDays := range map[bool]uint64{false: desk.DefaultCloseAfter, true: 0} {
		s := newTestStore(t)
		if used {
			s.receiveMail(miaAddress, desk.AuthPass, nil)
		}
		upgradeFrom(t, s.Store, 6)

		s.view(node, func(r desk.Reader) {
			if got := must1(r.Department("reference")).CloseAfter; got != wantDays {
				t.Errorf("used %t: got tickets closed after %d days, want %d", used, got, wantDays)
			}
			if got := r.AlwaysMaskedNames(); got == used {
				t.Errorf("used %t: got AlwaysMaskedNames %t, want %t", used, got, !used)
			}
		})
	}
}

func TestUpgradeRecordsWhereReadMarkersBegin(t *testing.T) {
	s := newTestStore(t)
	s.receiveMail(miaAddress, desk.AuthPass, nil)
	var want uint64
	write(s.Store, func(tx desk.Tx) { want = desk.CurrentCursor(tx).Seq })

	upgradeFrom(t, s.Store, 8)
	s.view(node, func(r desk.Reader) {
		if got := r.ReadMarkersSince(); got != want {
			t.Errorf("got seq %d, want %d, the last before the upgrade", got, want)
		}
	})
}

func TestUpgradeKeepsSubjectNumbers(t *testing.T) {
	for _, used := range []bool{false, true} {
		s := newTestStore(t)
		if used {
			s.receiveMail(miaAddress, desk.AuthPass, nil)
		}
		upgradeFrom(t, s.Store, 6)

		s.view(node, func(r desk.Reader) {
			if got := r.AddsNumberToSubject(); got != used {
				t.Errorf("got numbered subjects %v, want %v", got, used)
			}
		})
	}
}

func TestSpamBlockIsPerDepartment(t *testing.T) {
	for _, markedAt := range []uint64{7, desk.Level} {
		s := newTestStore(t)
		reference := s.ingest(seller, "reference")
		s.do(ana, &desk.MarkSpam{Ticket: reference})
		upgradeFrom(t, s.Store, markedAt)

		digital := s.ingest(seller, "digital")
		s.assertSpam("email to another department", digital, false)
		s.assertSpam("form post", s.postQuestionForm(seller, "reference"), false)

		s.do(byAdmin, &desk.MarkSpam{Ticket: digital})
		s.assertSpam("first block after a second", s.ingest(seller, "reference"), true)
		s.do(ana, &desk.MarkSpam{Ticket: reference, Not: true})
		s.assertSpam("lifted block", s.ingest(seller, "reference"), false)
		s.assertSpam("remaining block", s.ingest(seller, "digital"), true)
	}
}

// TestTicketsKeepTheirStatesInAnUpgrade converts a desk of level 3 with tickets in all states.
// Closed tickets whose patron wrote last are listed once as overlooked.
func TestTicketsKeepTheirStatesInAnUpgrade(t *testing.T) {
	s := newTestStore(t)
	closeIt := func(n uint64) { // without "no answer needed", which level 3 did not ask for
		edit(s.Store, func(k *desk.Ticket) {
			if k.Number == n {
				k.State = desk.TicketClosed
				k.ClosedAt = s.Now()
			}
		})
	}
	bea := "bea@patron.test"
	long := s.ingest(bea, "reference")
	closeIt(long)
	must(t, s.Advance(31*24*time.Hour))
	thanks := s.ingest(bea, "reference")
	answered := s.ingest(bea, "reference")
	pending := s.ingest(bea, "reference")
	open := s.ingest(bea, "reference")
	fresh := s.ingest(bea, "reference")
	elsewhere := s.ingest(bea, "digital")
	closeIt(elsewhere)
	for _, n := range []uint64{answered, pending} {
		s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "So."})
	}
	s.do(ana, &desk.SetTicketState{Ticket: open, State: desk.TicketOpen})
	closeIt(answered)
	closeIt(thanks)
	want := map[uint64]desk.TicketState{
		long:      "closed",
		thanks:    "closed",
		answered:  "closed",
		pending:   "pending",
		open:      "open",
		fresh:     "new",
		elsewhere: "closed",
	}

	upgradeFrom(t, s.Store, 3)
	s.do(lena, &desk.TagTicket{Ticket: thanks, Tags: []string{"renewals"}})
	s.view(node, func(r desk.Reader) {
		for n, state := range want {
			k, err := r.Ticket(n)
			if err != nil || k.State != state || (k.WaitingSince != 0) != (state == "open" || state == "new") {
				t.Errorf("ticket %d is %s and has waited since %d, %v; it was %s", n, k.State, k.WaitingSince, err, state)
			}
		}
	})
	named := func(want ...uint64) {
		t.Helper()
		s.view(ana, func(r desk.Reader) {
			got := r.OverlookedTickets()
			if diff := cmp.Diff(want, numbers(got)); diff != "" {
				t.Errorf("overlooked tickets mismatch (-want +got):\n%s", diff)
			}
		})
	}
	named(thanks)
	s.do(dora, &desk.DismissOverlooked{}) // hers alone
	named(thanks)
	s.do(ana, &desk.DismissOverlooked{})
	named()
	// Later commands follow the current rules.
	s.do(ana, &desk.UndoReply{Ticket: pending, Entry: 3})
	s.assertRefused(ana, &desk.SetTicketState{Ticket: fresh, State: desk.TicketClosed}, desk.Conflict)
	s.view(ana, func(r desk.Reader) {
		if k, err := r.Ticket(pending); err != nil || k.State != desk.TicketOpen {
			t.Errorf("after the undo it is %s, %v", k.State, err)
		}
	})
}
