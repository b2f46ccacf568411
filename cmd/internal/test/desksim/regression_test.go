// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// script is a history that is written by hand, usually from a shrunk failure.
type script struct {
	*simulation
	t *testing.T
}

var ana = desk.StaffActor("ana", "")

// newScript returns a desk whose promises are checked after each command.
func newScript(t *testing.T) script {
	s := newSimulation(0, desk.Level)
	s.setUp(desk.Level)
	s.watchPromises()
	return script{s, t}
}

func (s script) must(actor desk.Actor, command desk.Command) desk.Result {
	s.t.Helper()
	s.step++
	result, refusal := s.do(actor, command)
	if refusal != nil {
		s.t.Fatalf("%s: %v", typeName(command), refusal)
	}

	s.wait(time.Second)
	s.endStep()
	return result
}

func (s script) ask(from person, cc ...string) uint64 {
	mail := s.plainMail(from, 0)
	mail.Cc = cc
	return s.must(nodeActor, mail).Ticket
}

// answer sends and delivers a reply.
func (s script) answer(ticket uint64, state desk.TicketState) *desk.TicketEntry {
	result := s.must(ana, &desk.ReplyTicket{Ticket: ticket, Text: s.text(), State: state})
	s.deliverAll()
	return s.storedEntry(entryRef(result.Ticket, result.Entry))
}

func (s script) askTeam(ticket uint64) uint64 {
	return s.must(ana, &desk.ForwardTicket{Ticket: ticket, To: teams[:1], Text: s.text()}).Ticket
}

func (s script) forwardMessage(at desk.EntryRef) {
	item := fmt.Sprintf("message-%d-%d", at.Ticket, at.Entry)
	s.must(ana, &desk.ForwardTicket{Ticket: at.Ticket, To: teams[:1], Text: s.text(), Include: []string{item}})
}

// expect checks what the promises leave open.
func (s script) expect(what string, got, want any) {
	if got != want {
		s.fail("Script", "%s: got %v, want %v", what, got, want)
	}
}

var ada, zoe = people[0], people[1]

// regressions are sequences that once broke a promise.
var regressions = map[string]func(s script){
	"undo a reply that reopened an absent colleague's ticket": func(s script) {
		ticket := s.ask(ada)
		s.answer(ticket, desk.TicketPending)
		s.must(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: s.now.Add(day)}})

		lena := desk.StaffActor("lena", "")
		reply := s.must(lena, &desk.ReplyTicket{Ticket: ticket, Text: s.text(), State: desk.TicketOpen})
		s.expect("assignee after the reply", s.storedTicket(ticket).Assignee, "")
		s.expect("result of Undo", s.must(lena, &desk.UndoReply{Ticket: ticket, Entry: reply.Entry}).Value, "")
		s.expect("assignee after Undo", s.storedTicket(ticket).Assignee, "ana")
	},
	"forward to a silent team": func(s script) {
		n := s.ask(ada)
		s.askTeam(n)
		s.answer(n, desk.TicketPending)
	},
	"forward, then Waiting for patron by hand": func(s script) {
		n := s.ask(ada)
		s.answer(n, desk.TicketOpen)
		s.askTeam(n)
		s.must(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketPending})
		s.expect("status", s.thread(n).State, desk.TicketPending)
	},
	"merge, forward, erase the target's patron": func(s script) {
		n, into := s.ask(ada), s.ask(zoe)
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
		s.forwardMessage(entryRef(n, 1))
		s.must(cliActor, &desk.Erase{Person: desk.Person{Email: zoe.email}})
	},
	"forward a Cc's message, then split it off": func(s script) {
		n := s.ask(ada, zoe.email)
		entry := s.must(nodeActor, s.plainMail(zoe, n)).Entry
		s.forwardMessage(entryRef(n, entry))
		s.must(ana, &desk.SplitTicket{Ticket: n, Entry: entry})
	},
	"erase a Cc of an email with an attachment": func(s script) {
		mail := s.plainMail(ada, 0)
		mail.Cc = []string{zoe.email}
		mail.Files = []desk.MailFile{{Name: s.fileName(), Size: 100}}
		s.must(nodeActor, mail)
		s.must(cliActor, &desk.Erase{Person: desk.Person{Email: zoe.email}})
	},
	"erase a forward's first recipient": func(s script) {
		forward := s.must(ana, &desk.ForwardTicket{Ticket: s.ask(ada), To: teams, Text: s.text()}).Ticket
		s.must(nodeActor, s.plainMail(personAt(teams[1]), forward))
		s.must(cliActor, &desk.Erase{Person: desk.Person{Email: teams[0]}})
	},
	"forward, close by mistake, reopen": func(s script) {
		n := s.ask(ada)
		s.askTeam(n)
		s.answer(n, desk.TicketClosed)
		s.must(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketOpen})
		s.expect("awaited forwards", len(s.reader().AwaitedForwards(s.thread(n))), 1)
	},
	"remove a waiting Cc, then erase another Cc": func(s script) {
		n := s.ask(ada, zoe.email, people[2].email)
		s.must(nodeActor, s.plainMail(zoe, n))
		s.must(ana, &desk.SetTicketRequester{Ticket: n, RemoveCc: []string{zoe.email}})
		s.must(cliActor, &desk.Erase{Person: desk.Person{Email: people[2].email}})
		s.answer(n, desk.TicketPending)
	},
	"close with a reply, merge, undo, unmerge": func(s script) {
		n, into := s.ask(ada), s.ask(zoe)
		s.answer(n, desk.TicketOpen)
		entry := s.must(ana, &desk.ReplyTicket{Ticket: n, Text: s.text(), State: desk.TicketClosed}).Entry
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
		s.must(ana, &desk.UndoReply{Ticket: n, Entry: entry})
		s.must(ana, &desk.UnmergeTicket{Ticket: n})
	},
	"merge a ticket with a silent team into a closed one": func(s script) {
		n, into := s.ask(ada), s.ask(zoe)
		s.answer(into, desk.TicketClosed)
		s.askTeam(n)
		s.must(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketPending, NoAnswer: true})
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
	},
	"merge, reply, unmerge, erase, bounce": func(s script) {
		n, into := s.ask(ada), s.ask(ada)
		s.answer(into, desk.TicketPending)
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
		reply := s.answer(into, desk.TicketPending)
		s.must(ana, &desk.UnmergeTicket{Ticket: n})

		s.must(cliActor, &desk.Erase{Ticket: n})
		s.must(nodeActor, s.bounce(reply, ada.email))
		s.expect("erased", s.storedTicket(n).Erased(), true)
	},
	"snooze, then reply": func(s script) {
		n := s.ask(ada)
		s.must(ana, &desk.SnoozeTicket{Ticket: n, Until: s.now.Add(20 * day)})
		s.answer(n, desk.TicketPending)
	},
	"snooze, then merge": func(s script) {
		n, into := s.ask(ada), s.ask(zoe)
		s.answer(n, desk.TicketPending)
		s.answer(into, desk.TicketPending)
		s.must(ana, &desk.SnoozeTicket{Ticket: n, Until: s.now.Add(20 * day)})
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
	},
	"snooze beyond retention": func(s script) {
		n := s.ask(ada)
		s.answer(n, desk.TicketClosed)
		s.must(ana, &desk.SnoozeTicket{Ticket: n, Until: s.now.Add(200 * day)})
		s.pass(100 * day)
	},
	"reply as Open, bounce, resend": func(s script) {
		e := s.answer(s.ask(ada), desk.TicketOpen)
		s.must(nodeActor, s.bounce(e, ada.email))
		s.must(ana, &desk.ResendEntry{Ticket: e.Ticket, Entry: e.N})
	},
	"merge into a ticket without an address": func(s script) {
		into := s.must(ana, &desk.OpenTicket{Department: departments[0], Subject: s.subject()}).Ticket
		s.must(ana, &desk.MergeTickets{Ticket: s.ask(ada), Into: into})
	},
	"merge into an unassigned ticket": func(s script) {
		n, into := s.ask(ada), s.ask(zoe)
		s.answer(n, desk.TicketOpen)
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
		s.expect("assignee", s.thread(n).Assignee, ana.ID)
	},
	"merge, archive, move the staff, unmerge": func(s script) {
		mail := s.plainMail(ada, 0)
		mail.Department = "music"
		n := s.must(nodeActor, mail).Ticket
		s.must(cliActor, &desk.MergeTickets{Ticket: n, Into: s.ask(zoe)})
		s.dissolveMusic()
		s.must(ana, &desk.UnmergeTicket{Ticket: n})
		s.expect("department", s.thread(n).Department, departments[0])
	},
	"reply, merge, bounce, reply again": func(s script) {
		n, into := s.ask(ada), s.ask(ada)
		e := s.answer(n, desk.TicketPending)
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
		s.must(nodeActor, s.bounce(e, ada.email))
		s.answer(into, desk.TicketPending)
		s.pass(15 * day)
		s.expect("status", s.thread(n).State, desk.TicketClosed)
	},
	"erase a Cc, then the reply bounces": func(s script) {
		e := s.answer(s.ask(ada, zoe.email), desk.TicketClosed)
		s.must(cliActor, &desk.Erase{Person: desk.Person{Email: zoe.email}})
		s.must(nodeActor, s.bounce(e, ada.email))
	},
	"a team replies while merged, then unmerge": func(s script) {
		n, into := s.ask(ada), s.ask(zoe)
		forward := s.askTeam(n)
		s.answer(n, desk.TicketClosed)
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
		s.must(nodeActor, s.plainMail(personAt(teams[0]), forward))
		s.must(ana, &desk.UnmergeTicket{Ticket: n})
	},
	"a question arrives twice": func(s script) {
		s.pass(time.Hour) // the one-time sweeps finish
		mail := s.plainMail(ada, 0)
		again := *mail
		again.MessageID = s.messageID()
		again.DedupeKey = s.newHash()
		s.must(nodeActor, mail)
		s.must(nodeActor, &again)
	},
	"dismiss a stranger's email in a ticket that staff opened": func(s script) {
		n := s.must(ana, &desk.OpenTicket{Department: departments[0], Subject: s.subject(), Email: ada.email}).Ticket
		held := s.must(nodeActor, s.plainMail(zoe, n))
		s.must(ana, &desk.DismissEntry{Ticket: n, Entry: held.Entry})
		s.expect("status", s.thread(n).State, desk.TicketNew)
	},
	"a file in an unstored chat that has a ticket": func(s script) {
		patron := desk.PatronActor("patron")
		open := &desk.OpenChat{ID: "1", Department: departments[0], Question: s.text(), Email: ada.email, Node: "n0", NoStore: true}
		chat := s.must(patron, open).Chat
		s.must(patron, &desk.PostFile{Chat: chat, ID: "2", File: s.newID(), Hash: s.hash(), Name: s.fileName(), Size: 100})
		s.must(ana, &desk.OpenTicket{Chat: chat})
	},
	"spam in another department": func(s script) {
		s.must(ana, &desk.MarkSpam{Ticket: s.ask(ada)})
		mail := s.plainMail(ada, 0)
		mail.Department = "music"
		s.must(nodeActor, mail)
	},
	"no mail account for 90 days": func(s script) {
		s.must(ana, &desk.ReplyTicket{Ticket: s.ask(ada), Text: s.text(), State: desk.TicketClosed})
		for _, e := range s.reader().MailsToCompose(0) {
			s.must(nodeActor, s.compose(e))
		}
		s.pass(100 * day)
	},
	"remove the SMS number, then resend": func(s script) {
		n := s.must(nodeActor, s.incomingSMS(ada, s.text())).Ticket
		result := s.must(cliActor, &desk.ReplyTicket{Ticket: n, Text: s.text(), State: desk.TicketPending})
		s.must(cliActor, &desk.RemoveSMSNumber{Number: libraryPhone})
		s.do(cliActor, &desk.ResendEntry{Ticket: n, Entry: result.Entry})
	},
}

func (s script) dissolveMusic() {
	s.must(cliActor, &desk.ArchiveDepartment{ID: "music", Archived: true})
	s.must(cliActor, s.changeStaff("dora", func(p *desk.Staff) { p.Departments = departments[:1] }))
}

func TestRegressions(t *testing.T) {
	for name, play := range regressions {
		t.Run(name, func(t *testing.T) {
			s := newScript(t)
			play(s)
			s.finish()
			if s.failure != nil {
				t.Error(s.report())
			}
		})
	}
}

// An archived department's tickets are not shown to its successor, so admins have to be told.
func TestBounceInDissolvedDepartmentWarnsAdmins(t *testing.T) {
	s := newScript(t)
	mail := s.plainMail(ada, 0)
	mail.Department = "music"
	n := s.must(nodeActor, mail).Ticket
	result := s.must(cliActor, &desk.ReplyTicket{Ticket: n, Text: s.text(), State: desk.TicketClosed})
	s.deliverAll()
	s.dissolveMusic()

	s.must(nodeActor, s.bounce(s.storedEntry(entryRef(n, result.Entry)), ada.email))
	want := []desk.UnstaffedQueue{{Department: "music", Name: "music", Waiting: 1}}
	if got := s.reader().UnstaffedQueues(); !slices.Equal(got, want) {
		t.Errorf("got warnings %v, want %v", got, want)
	}
}

func TestRedactionCoversUndoneVersions(t *testing.T) {
	s := newScript(t)
	reply := &desk.ReplyTicket{Ticket: s.ask(ada), Text: s.text()}
	s.must(ana, &desk.UndoReply{Ticket: reply.Ticket, Entry: s.must(ana, reply).Entry})
	s.must(cliActor, &desk.RedactTicket{Ticket: reply.Ticket, Entry: s.must(ana, reply).Entry})
	if s.failure != nil {
		t.Error(s.report())
	}
}

func (s script) assertVerifies() *desk.VerifyReport {
	s.t.Helper()
	report, err := desk.Verify(s.state)
	if err != nil || len(report.Problems) > 0 {
		s.t.Errorf("Verify = %v, %v; want no problems", report.Problems, err)
	}
	return report
}

func TestVerifyAcceptsRecoveriesWithoutEvents(t *testing.T) {
	s := newScript(t)
	recovery := &desk.RecoverDesk{Keep: "n0"}
	for _, command := range []desk.Command{recovery, recovery, s.plainMail(ada, 0)} {
		s.must(nodeActor, command)
		s.assertVerifies()
	}
}

func TestVerifyAcceptsIdleDesk(t *testing.T) {
	s := newScript(t)
	s.pass(8 * day)
	s.pass(8 * day)
	if report := s.assertVerifies(); report.Events != 0 {
		t.Errorf("got %d events, want all to have expired", report.Events)
	}
}

func TestVerifyAcceptsSignOutDuringPractice(t *testing.T) {
	s := newScript(t)
	chat := s.must(ana, &desk.StartPractice{Name: "Pat", Question: "Can I renew?"}).Chat
	s.must(ana, &desk.ClaimChat{Chat: chat})

	cookie := s.newHash()
	s.must(nodeActor, &desk.OpenWebSession{Hash: cookie, Account: "ana"})
	s.must(ana, &desk.CloseWebSession{Hash: cookie, Chats: []desk.ChatHandover{{Chat: chat}}})
	if got := s.storedChat(chat).State; got != desk.Dismissed {
		t.Fatalf("got state %s, want %s", got, desk.Dismissed)
	}
	s.assertVerifies()
}
