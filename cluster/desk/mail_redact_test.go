// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const secretSubject = "Zanzibar loan"

// newSecretChat returns a claimed chat whose question is secretSubject.
func newSecretChat(t *testing.T, email string) (*testStore, uint64) {
	s := newQueueStore(t)
	must(t, s.Connect("ben"))
	chat := s.do(mia, &desk.OpenChat{ID: mia.ID, Department: "reference", Question: secretSubject, Email: email, Node: "n0"}).Chat
	s.do(byBen, &desk.ClaimChat{Chat: chat})
	return s, chat
}

func TestRedactionCoversStoredMail(t *testing.T) {
	body := []byte("Subject: " + secretSubject)
	for kind, queue := range map[string]func(s *testStore, ticket uint64) desk.Command{
		"queue notification": func(s *testStore, _ uint64) desk.Command { return sendDigest(s.digestsAfter(5 * time.Second)[0]) },
		"reply": func(s *testStore, ticket uint64) desk.Command {
			entry := s.do(byBen, &desk.ReplyTicket{Ticket: ticket, Text: "Yes."}).Entry
			return &desk.ComposeMail{Ticket: ticket, Entry: entry, MessageID: "<1@desk.test>", Body: body}
		},
		"assignee's notification": func(s *testStore, ticket uint64) desk.Command {
			s.do(byAdmin, &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}})
			s.do(ana, &desk.SetStaffMail{Account: "ana", On: true})
			s.do(byBen, &desk.AssignTicket{Ticket: ticket, To: "ana"})

			x := &desk.QueueStaffNotice{To: anasAddress, MessageID: "<1@desk.test>", Body: body}
			s.view(node, func(r desk.Reader) { x.Notice = *r.StaffNotices(1)[0] })
			return x
		},
	} {
		for _, state := range []desk.MailState{desk.OutSent, desk.OutClaimed} {
			t.Run(kind+"/"+string(state), func(t *testing.T) {
				s, chat := newSecretChat(t, "mia@patron.test")
				ticket := s.do(byBen, &desk.OpenTicket{Chat: chat, For: desk.ForDepartment}).Ticket
				id := s.do(node, queue(s, ticket)).Mail
				s.advance(time.Minute)
				s.do(node, &desk.ClaimMail{ID: id, Term: s.Term})

				if state == desk.OutSent {
					s.do(node, &desk.MailSent{ID: id, Term: s.Term})
					s.do(byBen, &desk.RedactChatMessage{Chat: chat, Word: "zanzibar"})
				} else {
					if kind == "reply" {
						s.do(node, &desk.MailDataSent{ID: id, Term: s.Term}) // until then, it would be stopped
					}
					s.do(byBen, &desk.RedactChatMessage{Chat: chat, MessageNumber: 1})
					s.assertWordsStored(true, "Zanzibar") // a retry must not send an empty email
					s.do(node, &desk.MailSent{ID: id, Term: s.Term})
				}
				s.assertWordsStored(false, "Zanzibar")
			})
		}
	}
}

func TestRedactionRecomposesWaitingDigest(t *testing.T) {
	s, chat := newSecretChat(t, "mia@patron.test")
	s.do(byBen, &desk.OpenTicket{Chat: chat, For: desk.ForDepartment})
	s.ingest("noor@patron.test", "reference")
	s.expectDigests("ana 2 new", "ana 3 new", "reference 2 new", "reference 3 new")

	s.do(byBen, &desk.RedactChatMessage{Chat: chat, Word: "Zanzibar"})
	s.expectDigests("ana 2 waiting", "ana 3 waiting", "reference 2 waiting", "reference 3 waiting")
	s.assertWordsStored(false, "Zanzibar")
}

func TestRedactionCoversPendingTicket(t *testing.T) {
	s, chat := newSecretChat(t, "")
	if got := s.do(byBen, &desk.OpenTicket{Chat: chat, Subject: secretSubject}).Value; got != desk.ResultPending {
		t.Fatalf("got %q, want a pending ticket", got)
	}

	s.do(byBen, &desk.RedactChatMessage{Chat: chat, Word: "Zanzibar"})
	s.assertWordsStored(false, "Zanzibar")
}

func TestMailRedactedBeforeTheUpgradeIsRevised(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	ticket := s.receiveMail(miaAddress, desk.AuthPass, []string{"cy@patron.test"}).Ticket
	entry := s.do(ana, &desk.ReplyTicket{Ticket: ticket, Text: "The secret.", State: desk.TicketPending}).Entry
	id := s.do(node, &desk.ComposeMail{Ticket: ticket, Entry: entry, MessageID: "<1@desk.test>", Body: []byte("The secret.")}).Mail
	s.expireAfterDays(1)

	claim := &desk.ClaimMail{ID: id, Term: s.Term}
	deferral := &desk.MailDeferred{ID: id, Term: s.Term, To: []string{"cy@patron.test"}}
	s.do(node, claim)
	s.do(node, deferral)
	s.do(ana, &desk.RedactTicket{Ticket: ticket, Word: "secret"})
	edit(s.Store, func(m *desk.MailOut) { m.Body = []byte("The secret.") }) // level 16 kept it until delivery
	s.assertWordsStored(true, "secret")

	upgradeFrom(t, s.Store, 16)
	if got := s.do(node, claim).Value; got != string(desk.OutDeferred) {
		t.Errorf("got claim result %q, want deferred", got)
	}
	s.assertWordsStored(false, "secret")
}
