// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestRedactionCoversFAQProposals(t *testing.T) {
	for name, tc := range map[string]struct {
		redact desk.RedactChatMessage
		want   string
	}{
		"word":            {desk.RedactChatMessage{Word: "otter"}, "Is [redacted] valid? No, [redacted] expired."},
		"earlier message": {desk.RedactChatMessage{MessageNumber: 2}, ""},
		"later message":   {desk.RedactChatMessage{MessageNumber: 3}, "Is otter valid? No, otter expired."},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShift(t)
			chat := s.claimNewChat(miaAddress)
			s.postChatMessage(ana, chat, "Your password otter has expired.")
			sources := []uint64{chat, s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket}
			for _, n := range sources {
				s.do(ana, &desk.ProposeFAQ{Number: n, Question: "Is otter valid?", Answer: "No, otter expired."})
			}

			s.advance(time.Second)
			s.postChatMessage(ana, chat, "Goodbye.")
			tc.redact.Chat = chat
			s.do(ana, &tc.redact)

			s.view(ana, func(r desk.Reader) {
				for _, n := range sources {
					got := ""
					if p, _ := r.FAQProposal(n); p != nil {
						got = p.Question + " " + p.Answer
					}
					if got != tc.want {
						t.Errorf("proposal from %d: got %q, want %q", n, got, tc.want)
					}
				}
			})
		})
	}
}
