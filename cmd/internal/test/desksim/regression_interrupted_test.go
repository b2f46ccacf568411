// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func (s script) erase(p person) {
	s.must(cliActor, &desk.Erase{Person: desk.Person{Email: p.email}})
}

// queueReply sends a reply that stays in the outbox.
func (s script) queueReply(ticket uint64) *desk.TicketEntry {
	result := s.must(ana, &desk.ReplyTicket{Ticket: ticket, Text: s.text(), State: desk.TicketPending})
	return s.storedEntry(entryRef(result.Ticket, result.Entry))
}

func (s script) undo(e *desk.TicketEntry) { s.must(ana, &desk.UndoReply{Ticket: e.Ticket, Entry: e.N}) }

// draftForward leaves a filled forward form, with the ticket's subject.
func (s script) draftForward(ticket uint64) { s.undo(s.storedEntry(entryRef(s.askTeam(ticket), 2))) }

// interruptions are regression scripts in which an erasure, merge, undo or bounce affects an unfinished
// reply, forward or import.
var interruptions = map[string]func(s script){
	"change the requester, then erase a Cc of a queued reply": func(s script) {
		n := s.ask(ada, zoe.email)
		s.must(nodeActor, s.compose(s.queueReply(n)))
		s.must(ana, &desk.SetTicketRequester{Ticket: n, Email: people[2].email})
		s.erase(zoe)
	},
	"erase the last recipient of a partly delivered reply": func(s script) {
		e := s.queueReply(s.ask(ada, zoe.email))
		id := s.must(nodeActor, s.compose(e)).Mail
		s.wait(2 * time.Minute)
		s.must(nodeActor, &desk.ClaimMail{ID: id, Term: s.term})
		s.must(nodeActor, &desk.MailDeferred{ID: id, Term: s.term, At: s.now.Add(time.Hour), To: []string{zoe.email}})
		s.erase(zoe)
		s.expect("delivery", s.storedEntry(entryRef(e.Ticket, e.N)).Mail, desk.OutSent)
	},
	"make a Cc the requester, then bounce": func(s script) {
		n := s.ask(ada, zoe.email)
		e := s.answer(n, desk.TicketClosed)
		s.must(ana, &desk.SetTicketRequester{Ticket: n, Email: zoe.email})
		s.must(nodeActor, s.bounce(e, ada.email))
	},
	"erase the sender of a held email": func(s script) {
		n := s.ask(ada)
		s.answer(n, desk.TicketPending)
		s.must(nodeActor, s.plainMail(zoe, n))
		s.erase(zoe)
		s.expect("status", s.thread(n).State, desk.TicketPending)
	},
	"undo the first reply of a ticket that was then closed": func(s script) {
		first := s.must(ana, &desk.OpenTicket{Department: "reference", Email: ada.email, Text: s.text(), Answer: s.text(), For: "department"})
		s.must(cliActor, &desk.SetTicketState{Ticket: first.Ticket, State: desk.TicketClosed, NoAnswer: true})
		s.undo(s.storedEntry(entryRef(first.Ticket, first.Entry)))
	},
	"undo a reply after merging two questions of another patron": func(s script) {
		n, answered, waiting := s.ask(ada), s.ask(zoe), s.ask(zoe)
		e := s.queueReply(n)
		s.queueReply(answered)
		s.must(ana, &desk.MergeTickets{Ticket: answered, Into: n})
		s.must(ana, &desk.MergeTickets{Ticket: waiting, Into: n})
		s.undo(e)
		s.expect("waits", len(s.storedTicket(waiting).Waiting), 1)
	},
	"undo two replies after an earlier one has bounced": func(s script) {
		n := s.ask(ada)
		first := s.answer(n, desk.TicketOpen)
		second := s.queueReply(n)
		third := s.must(ana, &desk.ReplyTicket{Ticket: n, Text: s.text(), State: desk.TicketClosed})
		s.must(nodeActor, s.bounce(first, ada.email))
		s.undo(s.storedEntry(entryRef(n, third.Entry)))
		s.undo(second)
		s.must(ana, &desk.ResendEntry{Ticket: n, Entry: first.N})
	},
	"snooze the ticket of a dismissed chat, then answer from the chat": func(s script) {
		patron := desk.PatronActor(s.id())
		chat := s.must(patron, &desk.OpenChat{ID: s.id(), Department: "reference", Question: s.text(), Email: ada.email, Node: "n1"}).Chat
		s.must(patron, &desk.LeaveChat{Chat: chat})
		s.must(ana, &desk.DismissChat{Chat: chat, Why: "duplicate"})
		n := s.ticketOfChat(chat).Number
		until := s.now.Add(day)
		s.must(desk.StaffActor("ben", ""), &desk.SnoozeTicket{Ticket: n, Until: until})
		s.must(ana, &desk.OpenTicket{Chat: chat, Answer: s.text()})
		s.expect("snooze", s.thread(n).SnoozedUntil, until)
	},
	"write in a spam ticket whose text has expired": func(s script) {
		n := s.ask(ada)
		reply := s.answer(n, desk.TicketPending)
		s.must(ana, &desk.MarkSpam{Ticket: n})
		s.pass(100 * day)
		for range reply.N {
			s.must(ana, &desk.AddNote{Ticket: n, Text: s.text()})
		}
	},
	"erase the address of a disabled account": func(s script) {
		ben := person{name: ada.name, email: staffEmail("ben")}
		s.must(cliActor, &desk.DisableStaff{Account: "ben"})
		s.ask(ben)
		s.erase(ben)
	},
	"export a joint note after the other ticket's text has expired": func(s script) {
		n, spam := s.ask(ada), s.ask(zoe)
		s.deliverAll()
		s.must(ana, &desk.MergeTickets{Ticket: spam, Into: n})
		s.must(ana, &desk.AddNote{Ticket: n, Text: s.text()})
		s.must(ana, &desk.UnmergeTicket{Ticket: spam})
		s.must(ana, &desk.AddNote{Ticket: n, Text: s.text()})
		s.must(ana, &desk.MarkSpam{Ticket: spam})
		s.pass(100 * day)
		s.erase(ada)
	},
	"send the draft from a joint note, then erase its recipient": func(s script) {
		s.must(cliActor, &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}})
		s.must(ana, &desk.SetStaffMail{Account: "ana", On: true})
		n, into := s.ask(ada, people[2].email), s.ask(zoe)
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
		mail := s.plainMail(person{email: staffEmail("ana")}, 0)
		number := lookUp(s.simulation, func(m *desk.StaffMail) bool { return m.Account == "ana" }).Number
		note := s.must(nodeActor, &desk.IngestStaffMail{Mail: *mail, Ticket: n, Number: number, Proven: true})
		s.expect("result", note.Value, desk.ResultNote)
		s.must(ana, &desk.ReplyTicket{Ticket: into, Text: mail.Text, To: []string{ada.email}})
		s.erase(ada)
	},
	"erase a team whose email may have arrived": func(s script) {
		e := s.storedEntry(entryRef(s.askTeam(s.ask(ada)), 2))
		id := s.must(nodeActor, s.compose(e)).Mail
		s.wait(2 * time.Minute)
		s.must(nodeActor, &desk.ClaimMail{ID: id, Term: s.term})
		s.must(nodeActor, &desk.MailDataSent{ID: id, Term: s.term})
		s.must(nodeActor, &desk.MailOutcomeUnknown{ID: id, Term: s.term, Why: "connection lost"})
		s.erase(person{email: teams[0]})
	},
	"undo a forward after the assignee has left the library": func(s script) {
		s.must(cliActor, &desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North", Departments: []string{"reference"}}})
		s.must(cliActor, &desk.SetLibrary{Library: desk.Library{ID: "south", Name: "South", Departments: []string{"digital"}}})
		n := s.ask(ada)
		s.answer(n, desk.TicketClosed)
		moved := *s.storedStaff("ana")
		moved.Departments = []string{"digital"}
		s.must(cliActor, &desk.SetStaff{Staff: moved})

		root := desk.StaffActor("root", "")
		sent := s.must(root, &desk.ForwardTicket{Ticket: n, To: teams[:1], Text: s.text()})
		s.must(root, &desk.UndoReply{Ticket: sent.Ticket, Entry: sent.Entry})
	},
	"correct an answer to a holding reply, retract it, then close": func(s script) {
		patron := desk.PatronActor(s.id())
		chat := s.must(patron, &desk.OpenChat{ID: s.id(), Department: "reference", Question: s.text(), Node: "n0"}).Chat
		s.must(ana, &desk.ClaimChat{Chat: chat})
		line := s.must(ana, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: s.text()}).MessageNumber
		s.must(ana, &desk.CorrectChatMessage{Chat: chat, MessageNumber: line, Text: s.text(), Holding: true})
		s.must(ana, &desk.RedactChatMessage{Chat: chat, MessageNumber: line, Retracted: true})
		s.must(patron, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: s.text()})
		s.must(ana, &desk.CloseChat{Chat: chat, Tags: []string{"renewals"}})
	},
	"request a ticket for an imported chat, then undo the import": func(s script) {
		s.must(cliActor, &desk.SetImport{ID: "one", Kind: desk.ImportedChats, Name: "export.csv", File: s.newHash()})
		s.must(cliActor, &desk.BeginImport{ID: "one"})
		s.must(nodeActor, &desk.ReserveImport{ID: "one", Count: 1})
		opened := s.now.Add(-day)
		chat := desk.Conversation{Department: "reference", Opened: opened, Ended: opened, Staff: "ana"}
		messages := []desk.ImportedMessage{{At: opened, From: desk.FromPatron, Text: s.text()}}
		s.must(nodeActor, &desk.ImportConversation{Import: "one", Last: true, Conversation: chat, Messages: messages})
		s.must(ana, &desk.OpenTicket{Chat: 1, Subject: s.subject()})
		s.must(cliActor, &desk.UndoImport{ID: "one"})
	},
	"erase a chat that is partly imported": func(s script) {
		s.must(cliActor, &desk.SetImport{ID: "one", Kind: desk.ImportedChats, Name: "export.csv", File: s.newHash()})
		s.must(cliActor, &desk.BeginImport{ID: "one"})
		s.must(nodeActor, &desk.ReserveImport{ID: "one", Count: 1})
		opened := s.now.Add(-day)
		chat := desk.Conversation{Department: "reference", Opened: opened, Ended: opened}
		messages := []desk.ImportedMessage{{At: opened, From: desk.FromPatron, Text: s.text()}}
		s.must(nodeActor, &desk.ImportConversation{Import: "one", Conversation: chat, Messages: messages})
		s.must(cliActor, &desk.Erase{Chat: 1})
		s.must(nodeActor, &desk.ImportConversation{Import: "one", After: 1, Last: true, Conversation: chat, Messages: messages})
	},
	"draft a forward, merge, erase": func(s script) {
		n := s.ask(ada)
		s.draftForward(n)
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: s.ask(zoe)})
		s.erase(ada)
	},
	"draft a forward, then redact the source of its subject": func(s script) {
		n := s.must(ana, &desk.OpenTicket{Department: "reference", Email: ada.email, Text: s.text()}).Ticket
		s.draftForward(n)
		s.must(cliActor, &desk.RedactTicket{Ticket: n, Entry: 1})
	},
	"join undone replies to two patrons, then erase one": func(s script) {
		n, into := s.ask(ada), s.ask(zoe)
		toAda, toZoe := s.queueReply(n), s.queueReply(into)
		s.must(ana, &desk.MergeTickets{Ticket: n, Into: into})
		s.undo(toZoe)
		s.undo(toAda)
		s.erase(ada)
	},
	"answer a ticket, then undo its running import": func(s script) {
		lena := desk.StaffActor("lena", "")
		s.must(lena, &desk.SetImport{ID: "one", Kind: desk.ImportedTickets, Name: "export.csv", File: s.newHash()})
		s.must(lena, &desk.BeginImport{ID: "one"})
		s.must(nodeActor, &desk.ReserveImport{ID: "one", Count: 2})
		opened := s.now.Add(-day)
		s.must(nodeActor, &desk.ImportConversation{
			Import:       "one",
			Last:         true,
			Conversation: desk.Conversation{Department: "reference", Opened: opened, State: desk.TicketOpen, Email: ada.email},
			Messages:     []desk.ImportedMessage{{At: opened, From: desk.FromPatron, Text: s.text()}},
		})
		s.answer(1, desk.TicketPending)
		s.must(lena, &desk.UndoImport{ID: "one"})
	},
}

func TestInterruptions(t *testing.T) {
	for name, play := range interruptions {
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

// An erasure deletes the email of a reply that it copies to another patron's ticket, so staff must settle it.
func TestErasureLeavesUnconfirmedReplyToStaff(t *testing.T) {
	for _, state := range []desk.MailState{desk.OutOutcomeUnknown, desk.OutUnconfirmed} {
		for _, action := range []string{"confirm", "resend"} {
			t.Run(string(state)+"/"+action, func(t *testing.T) {
				s := newScript(t)
				kept, erased := s.ask(zoe), s.ask(ada, zoe.email)
				s.must(ana, &desk.MergeTickets{Ticket: kept, Into: erased})
				e := s.queueReply(erased)
				id := s.must(nodeActor, s.compose(e)).Mail
				s.wait(2 * time.Minute)
				s.must(nodeActor, &desk.ClaimMail{ID: id, Term: s.term})
				s.must(nodeActor, &desk.MailDataSent{ID: id, Term: s.term})
				s.must(nodeActor, &desk.MailOutcomeUnknown{ID: id, Term: s.term, Why: "connection lost"})
				if state == desk.OutUnconfirmed {
					s.wait(3 * day)
					s.must(nodeActor, &desk.ClaimMail{ID: id, Term: s.term, Retry: true})
				}
				s.expect("delivery", s.storedMail(id).State, state)

				s.erase(ada)
				copied := entryRef(kept, s.storedTicket(kept).Entries)
				s.expect("delivery of the copy", s.storedEntry(copied).Mail, desk.OutUnconfirmed)
				s.expect("status", s.thread(kept).State, desk.TicketOpen)
				s.expect("open reasons", len(s.thread(kept).OpenFor), 1)
				_, refusal := s.do(ana, &desk.ConfirmMailArrived{Ticket: erased, Entry: e.N})
				s.expect("confirming the erased reply is refused", refusal != nil, true)
				if s.failure != nil {
					t.Fatal(s.report())
				}

				if action == "confirm" {
					s.must(ana, &desk.ConfirmMailArrived{Ticket: kept, Entry: copied.Entry})
				} else {
					s.must(ana, &desk.ResendEntry{Ticket: kept, Entry: copied.Entry})
				}
				s.deliverAll()
				s.expect("final delivery", s.storedEntry(copied).Mail, desk.OutSent)
				s.expect("final open reasons", len(s.thread(kept).OpenFor), 0)
				s.finish()
				if s.failure != nil {
					t.Error(s.report())
				}
			})
		}
	}
}
