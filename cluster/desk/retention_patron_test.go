// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// assertWordsStored checks for each word whether any record contains it.
func assertWordsStored(t *testing.T, s *testStore, want bool, words ...string) {
	t.Helper()
	for _, word := range words {
		var tables []desk.Table
		must(t, s.Read(func(src desk.ReadTx) error {
			desk.RecordsContaining(src, word, func(table desk.Table) { tables = append(tables, table) })
			return nil
		}))
		if got := len(tables) > 0; got != want {
			t.Errorf("%q: got stored %t %v, want %t", word, got, tables, want)
		}
	}
}

func passRetentionPeriod(t *testing.T, s *testStore) {
	t.Helper()
	must(t, s.Advance(100*24*time.Hour))
	for s.do(node, &desk.Expire{}).Value == desk.ResultMore {
	}
}

func TestRetentionMasksEarlierNamesInOwnChatOnly(t *testing.T) {
	s := newFieldStore(t)
	nils := desk.StaffActor("nils", desktest.SessionID("nils"))
	chatWith := func(name, rename, question string) {
		patron := desk.PatronActor("token-of-" + name)
		chat := s.do(patron, &desk.OpenChat{ID: name, Department: "north", Name: name, Question: question, Node: "n0"}).Chat
		s.do(nils, &desk.ClaimChat{Chat: chat})
		s.do(nils, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Yes, " + name})
		s.do(patron, &desk.SetContact{Chat: chat, Name: rename})
		s.do(nils, &desk.CloseChat{Chat: chat, Force: true})
		s.do(patron, &desk.RateChat{Chat: chat, Score: 5, Comment: "Helpful, says " + rename})
	}

	chatWith("Tova", "Woolf", "Is there a hold for Woolf?")
	chatWith("Kiran", "Okafor", "Any novels by Woolf?")
	passRetentionPeriod(t, s)

	assertWordsStored(t, s, false, "Yes, Tova", "Yes, Kiran", "Okafor", "for Woolf", "says Woolf")
	assertWordsStored(t, s, true, "novels by Woolf", "Helpful, says [masked]")
}

func TestRetentionMasksNamesAcrossMergedTickets(t *testing.T) {
	s := newFieldStore(t)
	nils := desk.StaffActor("nils", desktest.SessionID("nils"))
	mailFrom := func(id, name string) uint64 {
		return s.do(node, &desk.IngestMail{
			Group:      "help",
			DedupeKey:  strings.Repeat(id, 64),
			Kind:       desk.MailHuman,
			Department: "north",
			From:       "reader@patron.test",
			FromName:   name,
			Subject:    "Atlas " + id + " for " + name,
			Text:       id + "\nRegards\nTova Okafor",
			MessageID:  "<" + id + "@patron.test>",
			Auth:       desk.AuthPass,
		}).Ticket
	}

	root := mailFrom("1", "Tova")
	s.do(nils, &desk.MergeTickets{Ticket: mailFrom("2", "Okafor"), Into: root})
	s.do(nils, &desk.SetTicketState{Ticket: root, State: desk.TicketClosed, NoAnswer: true})
	passRetentionPeriod(t, s)

	assertWordsStored(t, s, false, "Tova", "Okafor")
	assertWordsStored(t, s, true, "Atlas 1 for [masked]", "Regards\n[masked]")
}

func TestRetentionMasksNamesFromAppendedFields(t *testing.T) {
	s := newFieldStore(t)
	nils := desk.StaffActor("nils", desktest.SessionID("nils"))
	chat := s.do(desk.PatronActor("token"), &desk.OpenChat{
		ID: "1", Department: "north", Email: "reader@patron.test", Node: "n0",
		Question: "Any atlases?\n\nLast name: Okafor\nCourse: Geology", FieldLines: 2,
	}).Chat
	s.do(nils, &desk.ClaimChat{Chat: chat})
	s.do(nils, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Try Geology, Ms Okafor"})
	ticket := s.do(nils, &desk.OpenTicket{Chat: chat}).Ticket
	s.do(nils, &desk.AddNote{Ticket: ticket, Text: "Hold it for Okafor"})
	s.do(nils, &desk.CloseChat{Chat: chat, Force: true})

	form := s.do(desk.PatronActor("other"), &desk.AskQuestion{
		ID: "2", Department: "north", Email: "other@patron.test", Question: "Any maps?\n\nFirst name: Kiran", FieldLines: 1,
	}).Ticket
	s.do(nils, &desk.AddNote{Ticket: form, Text: "Call Kiran"})
	s.do(nils, &desk.SetTicketState{Ticket: form, State: desk.TicketClosed, NoAnswer: true})

	passRetentionPeriod(t, s) // masks the chat, while its ticket is still open
	s.do(nils, &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
	passRetentionPeriod(t, s)

	assertWordsStored(t, s, false, "Okafor", "Kiran")
	assertWordsStored(t, s, true, "Try Geology, Ms [masked]", "Hold it for [masked]", "Call [masked]")
}

func TestFieldAuthorDecidesWhatIsAName(t *testing.T) {
	s := newFieldStore(t)
	setField := func(name, label string, choice desk.PersonNameFlag) {
		field := desk.CustomField{Name: name, Label: label, HoldsName: choice}
		s.do(byAdmin, &desk.SetCustomField{Department: "north", PreChat: true, Field: field})
	}
	setField("a", "Nachname", desk.PersonNameYes)
	setField("b", "Name", desk.PersonNameNo)

	ticket := s.do(desk.PatronActor("token"), &desk.AskQuestion{
		ID: "1", Department: "north", Email: "reader@patron.test", FieldLines: 3,
		Question: "Mueller and Tova need Scopus\n\nNachname: Müller\nName: Scopus\nWho is with you?: Tova",
	}).Ticket
	setField("a", "Familienname", desk.PersonNameYes)
	setField("c", "Who is with you?", desk.PersonNameYes)

	s.do(byAdmin, &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
	passRetentionPeriod(t, s)
	assertWordsStored(t, s, true, "[masked] and [masked] need Scopus")
}
