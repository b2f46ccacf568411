// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const quotedMessage = "My PIN is 4711 and I am in the hospital until the end of Permission so I am not able to return the books"

func TestQuotationIsRedactedAfterOneOfItsWords(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat("")
	s.postChatMessage(mia, chat, quotedMessage)
	s.postChatMessage(ana, chat, (&desk.ChatMessage{Text: quotedMessage}).QuotePrefix()+"Renewed.")
	s.do(ana, &desk.RedactChatMessage{Chat: chat, Word: "4711"})
	s.do(ana, &desk.RedactChatMessage{Chat: chat, MessageNumber: 2})

	s.view(ana, func(r desk.Reader) {
		if got, want := must1(r.ChatMessage(chat, 3)).Text, "> [redacted]\nRenewed."; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestRedactionRemovesSentEmailWithQuotation(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	s.postChatMessage(mia, chat, quotedMessage)
	s.do(mia, &desk.LeaveChat{Chat: chat})
	s.postChatMessage(ana, chat, (&desk.ChatMessage{Text: quotedMessage}).QuotePrefix()+"Renewed.")
	s.advance(2 * time.Minute)

	var answer *desk.TicketEntry
	s.view(node, func(r desk.Reader) { answer = r.MailsToCompose(1)[0] })
	s.deliver(desk.Result{Ticket: answer.Ticket, Entry: answer.N})
	s.do(ana, &desk.RedactChatMessage{Chat: chat, MessageNumber: 2})

	s.view(node, func(r desk.Reader) {
		for _, m := range must1(r.TicketMails(answer.Ticket)) {
			if len(m.Body) > 0 {
				t.Errorf("got a stored email with body %q, want only its envelope", m.Body)
			}
		}
	})
}
