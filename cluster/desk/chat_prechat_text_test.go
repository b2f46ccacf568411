// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const (
	plainQuestion       = "Hello\n\nLogin: fails for me"
	pageDetails         = "\n\nAdded by the web page:\nShelf: G"
	questionWithAnswers = plainQuestion + "\n\nyear: First\nLogin: iwells" + pageDetails
)

func setLoginQuestion(s *testStore, label string) {
	field := desk.CustomField{Name: "login", Label: label}
	s.do(byAdmin, &desk.SetCustomField{Department: "north", Field: field, PreChat: true})
}

// openClaimedChat opens a chat in north, which nils answers.
func openClaimedChat(s *testStore, question string, noStore bool) uint64 {
	chat := s.do(desk.PatronActor("p"), &desk.OpenChat{
		ID: "1", Department: "north", Question: question, Email: "ida@patron.example", Node: "n0", NoStore: noStore,
	}).Chat
	s.do(staffOf("nils"), &desk.ClaimChat{Chat: chat})
	s.do(staffOf("nils"), &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Try again"})
	return chat
}

func TestRetentionDeletesPreChatAnswers(t *testing.T) {
	for _, source := range []string{"chat", "unstored chat", "form", "merged form"} {
		t.Run(source, func(t *testing.T) {
			s := newFieldStore(t)
			nils := staffOf("nils")
			setLoginQuestion(s, "Login")

			if source == "unstored chat" { // if the patron opts out instead, the ticket keeps no text at all
				var d *desk.Department
				s.view(node, func(r desk.Reader) { d = must1(r.Department("north")) })
				d.NoStore = true
				s.do(byAdmin, &desk.SetDepartment{Department: *d})
			}

			var chat, ticket uint64
			if strings.HasSuffix(source, "chat") {
				chat = openClaimedChat(s, questionWithAnswers, false)
				ticket = s.do(nils, &desk.OpenTicket{Chat: chat}).Ticket
				s.do(nils, &desk.CloseChat{Chat: chat})
			} else {
				ticket = s.do(node, &desk.AskQuestion{
					ID: "1", Department: "north", Question: questionWithAnswers, Email: "ida@patron.example",
				}).Ticket
			}
			if source == "merged form" {
				other := s.do(nils, &desk.OpenTicket{Department: "north", Subject: "Logins"}).Ticket
				s.do(nils, &desk.MergeTickets{Ticket: ticket, Into: other})
			}
			s.do(nils, &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})

			const body = plainQuestion + pageDetails
			assertText := func(want string) {
				t.Helper()
				s.view(node, func(r desk.Reader) {
					if e := must1(r.Entry(ticket, 1)); e.Text != want || e.Body() != body {
						t.Errorf("ticket: got text %q and body %q, want %q and %q", e.Text, e.Body(), want, body)
					}
					if source != "chat" {
						return
					}
					if m := must1(r.ChatMessage(chat, 1)); m.Text != want || m.Body() != body {
						t.Errorf("chat: got text %q and body %q, want %q and %q", m.Text, m.Body(), want, body)
					}
				})
			}
			assertText(questionWithAnswers)

			setLoginQuestion(s, "Username")
			must(t, s.Advance(100*24*time.Hour))
			s.do(node, &desk.Expire{})
			assertText(body)
		})
	}
}

func TestRedactingQuestionRedactsSuggestedSubject(t *testing.T) {
	for subject, want := range map[string]string{
		"Hello Login: fails for me": "[redacted]",
		"Hello Login: fa…":          "[redacted]",
		"Password reset":            "Password reset",
	} {
		s := newFieldStore(t)
		nils := staffOf("nils")
		chat := openClaimedChat(s, plainQuestion+"\n\nyear: First", false)
		ticket := s.do(nils, &desk.OpenTicket{Chat: chat, Subject: subject}).Ticket

		s.do(nils, &desk.RedactChatMessage{Chat: chat, MessageNumber: 1})
		if got := s.ticketNumber(ticket).Subject; got != want {
			t.Errorf("%q: got subject %q, want %q", subject, got, want)
		}
		s.view(nils, func(r desk.Reader) {
			if got := must1(r.ChatMessage(chat, 1)).Body(); got != "[redacted]" {
				t.Errorf("got body %q, want [redacted]", got)
			}
		})
	}
}
