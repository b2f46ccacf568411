// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestRedactionSpansDraftLines(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	ticket := s.receiveWithFile(0, miaAddress, "", "Hello").Ticket
	s.do(ana, &desk.AddDraftLine{Ticket: ticket, Text: "Dear Mia,\ntry purple"})
	s.do(ana, &desk.AddDraftLine{Ticket: ticket, Text: "heron today", ID: "second"})

	s.do(ana, &desk.RedactTicket{Ticket: ticket, Word: "purple heron"})
	s.assertKept(false, "purple", "heron")
	s.assertRefused(ana, &desk.RedactTicket{Ticket: ticket, Word: "dact"}, desk.NotFound)

	s.do(ana, &desk.ChangeDraftLine{Ticket: ticket, ID: "second"})
	s.assertKept(false, "today")
	s.assertKept(true, "Dear Mia,\ntry [redacted]")
}

func TestRedactedMessageLeavesOtherMessagesOfForward(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	must(t, s.Connect("ana"))
	chat := s.claimNewChat(miaAddress)
	s.postChatMessage(ana, chat, "The book is ok to keep.")
	number := s.do(ana, &desk.PostChatMessage{Chat: chat, Text: "ok"}).MessageNumber
	s.forwardAll(s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket)

	s.do(ana, &desk.RedactChatMessage{Chat: chat, MessageNumber: number})
	s.assertKept(true, "Library: The book is ok to keep.\nLibrary: [redacted]")
}

func TestRedactionPreviewCountsPrivateDraftsWithoutShowingThem(t *testing.T) {
	s := newTestStore(t)
	ticket := s.receiveWithFile(0, miaAddress, "", "Hello").Ticket
	s.do(ana, &desk.AddNote{Ticket: ticket, Text: "Oz has a dozen"})
	s.do(byBen, &desk.AddDraftLine{Ticket: ticket, Text: "Oz again"})

	p, err := desk.Read(t.Context(), s, ana, func(r desk.Reader) (*desk.RedactionPreview, error) {
		return r.PreviewRedaction(ticket, "oz")
	})
	must(t, err)
	if p.Whole != 2 || p.InWords != 1 || len(p.Matches) != 2 {
		t.Errorf("got %+v, want 2 whole words, 1 inside a word, and only the note's context", p)
	}
	s.assertKept(true, "Oz has a dozen", "Oz again")
}

func TestRedactionDiscardsOriginalsAcrossSplit(t *testing.T) {
	for word, quoting := range map[string]string{"aardvark": "badger", "badger": "coyote"} {
		s := newStoreAtLevel(t, desk.Level)
		ticket := s.receiveWithFile(0, miaAddress, "", "aardvark").Ticket
		second := s.receiveWithFile(ticket, miaAddress, "", "badger")
		s.receiveWithFile(ticket, miaAddress, "", "coyote")
		s.do(ana, &desk.SplitTicket{Ticket: ticket, Entry: second.Entry})

		p, err := desk.Read(t.Context(), s, ana, func(r desk.Reader) (*desk.RedactionPreview, error) {
			return r.PreviewRedaction(ticket, word)
		})
		must(t, err)
		if want := word == "badger"; (len(p.OtherTickets) == 1) != want {
			t.Errorf("other tickets with %s = %v, want one: %t", word, p.OtherTickets, want)
		}

		s.do(ana, &desk.RedactTicket{Ticket: ticket, Word: word})
		s.saveAttachments()
		s.assertKept(false, markerHash(quoting))
		s.assertKept(true, quoting, savedHash(quoting))
	}
}
