// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const teamAddress = "team@staff.example"

// newQueueStore returns a desk on which ana and a team address subscribe to Reference.
func newQueueStore(t *testing.T) *testStore {
	t.Helper()
	s := newTestStore(t)
	s.followReference()
	return s
}

func (s *testStore) followReference() {
	s.moveAna("reference")
	s.do(ana, &desk.SetQueueSubscriptions{Account: "ana", Departments: []string{"reference"}})
	s.do(byAdmin, s.departmentChange("reference", func(d *desk.Department) { d.TeamEmail = teamAddress }))
}

func (s *testStore) moveAna(department string) {
	s.do(byAdmin, &desk.SetStaff{Staff: desk.Staff{
		Account: "ana", Name: "Ana Lima", PublicName: "Ana", Email: anasAddress, Role: desk.RoleOperator, Departments: []string{department},
	}})
}

func (s *testStore) digestsAfter(wait time.Duration) (due []desk.DueDigest) {
	s.advance(wait)
	s.view(node, func(r desk.Reader) { due = r.DigestsDue(s.Now(), 10) })
	return due
}

func sendDigest(d desk.DueDigest) *desk.SendDigest {
	x := &desk.SendDigest{To: d.To, Version: d.Version, Mail: desk.QueueSystemMail{To: d.Address, MessageID: "<digest@desk.test>"}}
	for _, t := range d.Tickets {
		x.Tickets = append(x.Tickets, t.Number)
		x.Mail.Body = fmt.Append(x.Mail.Body, "Digest: ", t.Subject)
	}
	return x
}

// expectDigests sends all pending notifications. Each of want is "RECIPIENT TICKET REASON".
func (s *testStore) expectDigests(want ...string) {
	s.t.Helper()
	var got []string
	for _, d := range s.digestsAfter(3 * time.Minute) {
		for _, t := range d.Tickets {
			got = append(got, fmt.Sprintf("%s%s %d %s", d.To.Account, d.To.Team, t.Number, t.Reason))
			if (t.Subject == "") != (d.Address == teamAddress) {
				s.t.Errorf("got subject %q for %s, want subjects for staff only", t.Subject, d.Address)
			}
		}
		s.do(node, sendDigest(d))
	}

	if slices.Sort(got); !slices.Equal(got, want) {
		s.t.Errorf("got notifications %q, want %q", got, want)
	}
}

func (s *testStore) reportAllOverdue() {
	var watched []*desk.Ticket
	s.view(node, func(r desk.Reader) { watched = r.WatchedTickets("reference") })
	for _, t := range watched {
		s.do(node, &desk.ReportOverdue{Ticket: t.Number, Department: "reference", Since: t.Since()})
	}
}

func TestQueueNotificationReasons(t *testing.T) {
	s := newQueueStore(t)
	first := s.ingest("mia@patron.test", "reference")
	second := s.ingest("noor@patron.test", "digital")
	followUp := func() {
		s.receiveMail("mia@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: first})
	}
	s.expectDigests("ana 1 new", "reference 1 new")

	s.reportAllOverdue()
	s.expectDigests("ana 1 overdue", "reference 1 overdue")
	followUp()
	s.reportAllOverdue()
	s.expectDigests()

	s.do(byAdmin, &desk.AssignTicket{Ticket: second, Department: "reference"})
	s.expectDigests("ana 2 moved in", "reference 2 moved in")

	s.do(ana, &desk.SetTicketState{Ticket: first, State: desk.TicketClosed, NoAnswer: true})
	followUp()
	s.expectDigests("ana 1 reopened", "reference 1 reopened")

	s.do(ana, &desk.AssignTicket{Ticket: first, To: "ana"})
	s.do(ana, &desk.AssignTicket{Ticket: first})
	s.expectDigests("reference 1 unassigned")
}

func (s *testStore) importOpenTicket() {
	f := &importFixture{s.t, s.Store}
	f.begin("a", desk.ImportedTickets, 1)
	x := f.pastConversation("a", 0, 4)
	x.State = desk.TicketOpen
	x.Ended = 0
	x.Staff = ""
	f.node(x)
	s.expectOn(desk.TicketOpen, f.imported("a").First)
}

func TestQueueCombinesBursts(t *testing.T) {
	s := newQueueStore(t)
	s.ingest("mia@patron.test", "reference")
	composed := s.digestsAfter(5 * time.Second)
	for i := range 201 {
		s.ingest(fmt.Sprint(i, "@patron.test"), "reference")
		if i == 0 {
			s.do(node, sendDigest(composed[0]))
			s.do(node, sendDigest(composed[1]))
			s.assertRefused(node, sendDigest(composed[0]), desk.Ended)
		}
	}

	if due := s.digestsAfter(time.Minute); len(due) != 0 {
		t.Errorf("got %d emails a minute after the last, want none", len(due))
	}
	if due := s.digestsAfter(time.Minute); len(due) != 2 || len(due[0].Tickets) != 200 || !due[0].Overflow {
		t.Errorf("got %+v, want two full digests", due)
	}
}

func TestQueueRechecksAccess(t *testing.T) {
	s := newQueueStore(t)
	s.assertRefused(ana, &desk.SetQueueSubscriptions{Account: "ana", Departments: []string{"digital"}}, desk.Invalid)
	s.ingest("mia@patron.test", "reference")
	composed := s.digestsAfter(time.Minute)

	s.moveAna("digital")
	s.assertRefused(node, sendDigest(composed[0]), desk.Ended)
	s.expectDigests("reference 1 new")
}

func TestQueueIsSilent(t *testing.T) {
	receive := func(x desk.IngestMail) func(*testStore) {
		return func(s *testStore) {
			x.Group = "help"
			x.Department = "reference"
			x.DedupeKey = "response"
			x.From = teamAddress
			x.Auth = desk.AuthPass
			s.do(node, &x)
		}
	}

	for name, act := range map[string]func(*testStore){
		"spam": func(s *testStore) {
			s.do(ana, &desk.MarkSpam{Ticket: s.ingest("seller@spam.test", "reference")})
			s.ingest("seller@spam.test", "reference")
		},
		"claimed meanwhile": func(s *testStore) {
			s.do(byBen, &desk.AssignTicket{Ticket: s.ingest("noor@patron.test", "reference"), To: "ben"})
		},
		"imported ticket": (*testStore).importOpenTicket,
		"restore": func(s *testStore) {
			s.ingest("noor@patron.test", "reference")
			must(s.t, s.Read(func(src desk.ReadTx) error { return desk.ResetAfterRestore(src.(desk.Tx), "new") }))
			s.assertWordsStored(false, "Digest: ")
		},
		"imported email": receive(desk.IngestMail{Kind: desk.MailHuman, NoQueueNotice: true}),
		"own copy":       receive(desk.IngestMail{Kind: desk.MailList, MessageID: "<digest@desk.test>"}),
		"bounce":         receive(desk.IngestMail{Kind: desk.MailBounce}),
		"forwarding rule": receive(desk.IngestMail{
			Kind: desk.MailHuman, Candidates: []desk.MailCandidate{{Kind: desk.ByForeignID, MessageID: "<digest@desk.test>"}},
		}),
	} {
		t.Run(name, func(t *testing.T) {
			s := newQueueStore(t)
			s.ingest("mia@patron.test", "reference")
			s.reportAllOverdue()
			s.expectDigests("ana 1 overdue", "reference 1 overdue")

			act(s)
			s.reportAllOverdue()
			s.expectDigests()
		})
	}
}

func TestDigestExpiresWithAnyOfItsTickets(t *testing.T) {
	s := newQueueStore(t)
	s.do(byAdmin, s.departmentChange("reference", func(d *desk.Department) { d.Retention = 1 }))
	s.ingest("mia@patron.test", "reference")
	second := s.ingest("noor@patron.test", "reference")
	s.expectDigests("ana 1 new", "ana 2 new", "reference 1 new", "reference 2 new")
	s.assertWordsStored(true, "Digest: ")

	s.do(ana, &desk.SetTicketState{Ticket: second, State: desk.TicketClosed, NoAnswer: true})
	s.expireAfterDays(2)
	s.assertWordsStored(false, "Digest: ")
}

func routedQuestion(department, name string, route desk.OptionRoute) *desk.SetCustomField {
	route.Option = "yes"
	field := desk.CustomField{Name: name, Choices: []string{"yes", "no"}, Routes: []desk.OptionRoute{route}}
	return &desk.SetCustomField{Department: department, PreChat: true, Field: field}
}

func TestOptionRoutes(t *testing.T) {
	s := newQueueStore(t)
	for _, bad := range []desk.OptionRoute{{Department: "nowhere"}, {Assignee: "nobody"}, {Department: "reference", Tag: "unlisted"}} {
		s.assertRefused(byAdmin, routedQuestion("digital", "a", bad), desk.Invalid)
	}
	s.do(byAdmin, routedQuestion("digital", "a", desk.OptionRoute{Department: "reference", Assignee: "ana", Tag: "printing"}))
	s.do(byAdmin, routedQuestion("digital", "b", desk.OptionRoute{Department: "digital", Assignee: "ben", Tag: "renewals"}))

	expect := func(a, b, want string) {
		t.Helper()
		x := &desk.AskQuestion{ID: "1", Department: "digital", Question: "Help", Email: "mia@patron.test"}
		x.Answers = []desk.FieldValue{{Name: "b", Value: b}, {Name: "a", Value: a}}
		ticket := s.ticketNumber(s.do(desk.Actor{}, x).Ticket)
		if got := fmt.Sprint(ticket.Department, "/", ticket.Assignee, ticket.Tags); got != want {
			t.Errorf("%s and %s: got %s, want %s", a, b, got, want)
		}
	}
	expect("yes", "yes", "reference/ana[printing renewals]")
	expect("no", "yes", "digital/ben[renewals]")
	expect("no", "no", "digital/[]")
	s.expectDigests("ana 1 assigned")

	s.do(byAdmin, &desk.DisableStaff{Account: "ana"})
	expect("yes", "yes", "reference/[printing renewals]")
	s.do(byAdmin, s.departmentChange("digital", func(d *desk.Department) { d.Name = "Still editable" }))
}

func TestRoutesStayInTheLibrary(t *testing.T) {
	s := &testStore{Store: desktest.NewCurrentStore(), t: t}
	must(t, s.Library())
	must(t, s.Consortium())
	s.do(byAdmin, routedQuestion("north", "a", desk.OptionRoute{Department: "north"}))
	s.assertRefused(byAdmin, routedQuestion("north", "a", desk.OptionRoute{Department: "reference"}), desk.Invalid)
	s.assertRefused(byAdmin, routedQuestion("north", "a", desk.OptionRoute{Assignee: "ana"}), desk.Invalid)
}

func TestTicketsOnlyTakesNoChats(t *testing.T) {
	s := newQueueStore(t)
	must(t, s.Connect("ana"))
	ticketsOnly := func(d *desk.Department) { d.TicketsOnly = true }
	chat := s.claimNewChat("")
	s.assertRefused(byAdmin, s.departmentChange("reference", ticketsOnly), desk.Invalid)

	s.do(byAdmin, s.departmentChange("digital", func(d *desk.Department) { d.AnsweredBy = []string{"reference"} }))
	s.do(byAdmin, s.departmentChange("digital", ticketsOnly))
	s.assertRefused(desk.PatronActor("other"), &desk.OpenChat{ID: "1", Department: "digital", Question: "Hi"}, desk.Offline)
	s.assertRefused(ana, &desk.TransferChat{Chat: chat, Department: "digital"}, desk.Offline)
}

func TestSubscriptionCoversOwnTickets(t *testing.T) {
	s := newQueueStore(t)
	n := s.ingest("mia@patron.test", "reference")
	patronReplies := func() {
		s.receiveMail("mia@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	}

	s.do(byBen, &desk.AssignTicket{Ticket: n, To: "ana"})
	s.do(byAdmin, &desk.AssignTicket{Ticket: s.ingest("noor@patron.test", "digital"), To: "ana"})
	s.expectDigests("ana 1 assigned to you", "ana 2 assigned to you")

	patronReplies()
	s.expectDigests("ana 1 new message")

	patronReplies()
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Yes.", State: desk.TicketPending})
	s.do(ana, &desk.AssignTicket{Ticket: s.ingest("ida@patron.test", "reference"), To: "ana"})
	s.expectDigests()

	patronReplies()
	s.expectDigests("ana 1 new message")

	s.do(ana, &desk.SnoozeTicket{Ticket: n, Until: s.Now().Add(day)})
	s.advance(day)
	s.expectDigests("ana 1 waiting for you")

	s.do(byAdmin, &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}})
	s.do(ana, &desk.SetStaffMail{Account: "ana", On: true})
	patronReplies()
	s.expectDigests()
	s.view(node, func(r desk.Reader) {
		if got := r.StaffNotices(10); len(got) != 1 {
			t.Errorf("answering by email: got %d notices, want 1", len(got))
		}
	})

	s.do(ana, &desk.SetStaffMail{Account: "ana"})
	s.do(ana, &desk.SetQueueSubscriptions{Account: "ana"})
	patronReplies()
	s.expectDigests()
}
