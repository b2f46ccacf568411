// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

const tutorAddress = "tutor@uni.test"

func markerHash(marker string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(marker))) }

// receiveWithFile receives an email whose text is marker, with the attachment marker.pdf.
func (s *testStore) receiveWithFile(ticket uint64, from, name, marker string, cc ...string) desk.Result {
	s.t.Helper()
	x := &desk.IngestMail{
		Group: "help", Department: "reference", DedupeKey: markerHash("key" + marker), Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: from, FromName: name, Cc: cc, Subject: "Question", Text: marker,
		Blob: markerHash(marker), Files: []desk.MailFile{{Name: marker + ".pdf", Type: "application/pdf", Size: 9}},
	}
	if ticket != 0 {
		x.Candidates = []desk.MailCandidate{tokenOfTicket(ticket)}
	}
	return s.do(node, x)
}

// savedHash is the hash under which saveAttachments stores the file of receiveWithFile.
func savedHash(marker string) string { return markerHash(markerHash(marker)) }

// assertKept checks for each word whether it is stored, and for each hash whether its file is.
func (s *testStore) assertKept(want bool, items ...string) {
	s.t.Helper()
	for i, item := range items {
		if len(item) != 2*sha256.Size {
			s.assertWordsStored(want, item)
			continue
		}

		var got bool
		must(s.t, s.Read(func(src desk.ReadTx) error {
			got = desk.FileReferenced(src, item)
			return nil
		}))
		if got != want {
			s.t.Errorf("item %d: file stored = %t, want %t", i, got, want)
		}
	}
}

// saveAttachments does the bridge's part of deleting original emails.
func (s *testStore) saveAttachments() {
	s.t.Helper()
	var discarded []desk.DiscardedMail
	s.view(node, func(r desk.Reader) { discarded = r.DiscardedMails(0) })
	for _, m := range discarded {
		s.do(node, &desk.SaveAttachments{Mail: m.Hash, Parts: []desk.SavedPart{{Part: 1, Hash: markerHash(m.Hash)}}})
	}
}

// erasePersonFully erases a person, and returns what the preview had said.
func (s *testStore) erasePersonFully(p desk.Person) (plan desk.ErasurePlan) {
	s.t.Helper()
	s.view(byAdmin, func(r desk.Reader) { plan = must1(r.PlanErasure(&desk.Erase{Person: p})) })
	s.do(byAdmin, &desk.Erase{Person: p})
	for s.do(node, &desk.ContinueErasure{}).Value == desk.ResultMore {
	}
	s.saveAttachments()
	return plan
}

func TestErasingCcKeepsWhatOthersSent(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	ticket := s.receiveWithFile(0, miaAddress, "", "thesis", tutorAddress).Ticket
	s.receiveWithFile(ticket, tutorAddress, "", "grades")
	s.receiveWithFile(s.forwardAll(ticket).Ticket, serviceDesk, "", "licence")
	s.do(ana, &desk.AddNote{Ticket: ticket, Text: "> grades\nNoted"})

	plan := s.erasePersonFully(desk.Person{Email: tutorAddress})

	s.assertKept(false, tutorAddress, "grades", savedHash("grades"), markerHash("grades"), markerHash("thesis"))
	s.assertKept(true, "thesis\n\nPatron", savedHash("thesis"), savedHash("licence"), "Can you check?", "Noted")
	if got := plan.Review.Files; len(got) != 2 || got[0].Name != "thesis.pdf" || plan.Tally.Entries != 1 {
		t.Errorf("got the preview %+v, want one entry erased and two files kept", plan)
	}
}

func TestErasureWaitsForAttachmentsToBeSaved(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	s.receiveWithFile(0, miaAddress, "", "thesis", tutorAddress)
	s.do(node, &desk.NodeUp{Node: "n0", Incarnation: "one"})
	s.do(byAdmin, &desk.Erase{Person: desk.Person{Email: tutorAddress}})
	for s.do(node, &desk.ContinueErasure{}).Value == desk.ResultMore {
	}
	s.assertRefused(node, &desk.SaveAttachments{Mail: markerHash("thesis")}, desk.Conflict)

	for _, want := range []uint64{0, 1} {
		must(t, s.Read(func(src desk.ReadTx) error {
			if got := desk.PendingErasure(src, "n0"); got != want {
				t.Errorf("erasure to confirm = %d, want %d", got, want)
			}
			return nil
		}))
		s.saveAttachments()
	}
}

func TestErasingForwardRecipientKeepsOtherAnswers(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	ticket := s.receiveWithFile(0, miaAddress, "", "thesis").Ticket
	forward := s.do(ana, &desk.ForwardTicket{Ticket: ticket, To: []string{tutorAddress, serviceDesk}, Text: "Any idea?"}).Ticket
	s.receiveWithFile(forward, tutorAddress, "Tova Okafor", "grades")
	s.receiveWithFile(forward, serviceDesk, "", "licence")

	s.view(byAdmin, func(r desk.Reader) {
		if _, got, _ := r.PersonTicket(tutorAddress, forward); len(got) != 1 || got[0].Text != "grades" {
			t.Errorf("got %d exported entries, want only their own", len(got))
		}
	})
	s.erasePersonFully(desk.Person{Email: tutorAddress})

	s.assertKept(false, tutorAddress, "Okafor", "grades")
	s.assertKept(true, "Any idea?", savedHash("licence"), markerHash("thesis"))
	s.do(ana, &desk.ReplyTicket{Ticket: forward, Text: "Thanks"})
}

func TestErasureReachesSubjectOfMergedForward(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	target := s.receiveWithFile(0, miaAddress, "", "thesis").Ticket
	part := s.receiveWithFile(0, tutorAddress, "", "grades").Ticket
	s.do(ana, &desk.SetTicketSubject{Ticket: target, Subject: "Divorce law"})
	s.do(ana, &desk.MergeTickets{Ticket: part, Into: target})
	s.do(ana, &desk.ForwardTicket{
		Ticket: target, To: []string{serviceDesk}, Text: "Any idea?", Include: []string{fmt.Sprintf("message-%d-1", part)},
	})

	s.erasePersonFully(desk.Person{Email: miaAddress})
	s.assertKept(false, "Divorce")
	s.assertKept(true, "Any idea?", "\ngrades")
}

func TestForwardedMessageIsRemovedAfterSplit(t *testing.T) {
	for _, first := range []string{"parent", "split", "erasure"} {
		t.Run(first, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			parent := s.receiveWithFile(0, miaAddress, "", "thesis", tutorAddress).Ticket
			message := s.receiveWithFile(parent, tutorAddress, "Tova Okafor", "Regards, Okafor")
			s.forwardAll(parent)
			s.deliverReplies()
			tickets := []uint64{parent, s.do(ana, &desk.SplitTicket{Ticket: parent, Entry: message.Entry}).Ticket}

			switch first {
			case "split":
				slices.Reverse(tickets)
			case "erasure":
				s.erasePersonFully(desk.Person{Email: tutorAddress})
				tickets = nil
			}
			for _, n := range tickets {
				s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketClosed, NoAnswer: true})
				s.expireAfterDays(desk.DefaultRetentionDays + 1)
			}

			s.assertKept(false, "Okafor")
			s.assertKept(true, "Can you check?")
		})
	}
}

func TestErasureSparesNearMatches(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	s.receiveWithFile(0, "a@patron.test", "Hùng Tran", "thesis")
	near := s.receiveWithFile(0, "b@patron.test", "Hưng Tran", "I am Hưng Tran").Ticket
	s.receiveWithFile(0, miaAddress, "", "Ask Hung Tran, not Hung")

	plan := s.erasePersonFully(desk.Person{Name: "Hùng Tran"})

	s.assertKept(false, "thesis", "Hung Tran")
	s.assertKept(true, "I am Hưng Tran", "Ask [redacted], not Hung")
	if got := plan.Review.NearMatches; len(got) != 1 || got[0].Number != near || plan.Tally.Mentions != 1 {
		t.Errorf("got the preview %+v, want one mention, and ticket %d as a near match", plan, near)
	}
}

func TestErasureCoversPhrasingsAndDrafts(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	s.do(byAdmin, &desk.SetFAQ{FAQ: desk.FAQ{Slug: "loans", Question: "Loans?", Answer: "Ask José Núñez.", State: desk.FAQPublished}})
	s.do(byAdmin, &desk.SetFAQ{FAQ: desk.FAQ{Slug: "fines", Question: "Fines?", Answer: "Dear Jose Nunez", State: desk.FAQDraft}})

	for _, x := range []desk.AddPhrasing{{Text: "Loans during chemotherapy?"}, {Text: "Loans in prison?", Draft: true, To: "prison"}} {
		x.Source = desk.PhrasingSource{Slug: "loans", Number: s.receiveWithFile(0, miaAddress, "", x.Text).Ticket}
		s.do(node, &desk.ProposePhrasing{Slug: "loans", Number: x.Source.Number, Entry: 1})
		s.do(byAdmin, &x)
	}

	plan := s.erasePersonFully(desk.Person{Email: miaAddress, Name: "José Núñez"})

	s.assertKept(false, "chemotherapy", "in prison", "Nunez")
	if got := plan.Review.Texts; !slices.Equal(got, []desk.KeptText{{Kind: desk.KeptFAQ, ID: "loans"}}) {
		t.Errorf("FAQs to review = %v, want the published one", got)
	}
}

func TestErasureKeepsAnothersTicketFromTheChat(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	s.postChatMessage(ana, chat, "About your fine")
	ticket := s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket
	s.do(ana, &desk.SetTicketRequester{Ticket: ticket, Email: tutorAddress})
	s.receiveWithFile(ticket, tutorAddress, "", "grades")
	s.forwardAll(ticket)
	subject := s.ticketNumber(ticket).Subject

	plan := s.erasePersonFully(desk.Person{Email: miaAddress})

	s.assertKept(false, miaAddress, subject, "your fine")
	s.assertKept(true, savedHash("grades"))
	if got := plan.Review.Tickets; !slices.Equal(got, []uint64{ticket}) {
		t.Errorf("tickets to review = %v, want %d", got, ticket)
	}
}
