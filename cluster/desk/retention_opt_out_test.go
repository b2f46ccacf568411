// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

// optOutDesk is a desk with the ticket of an opted-out chat.
type optOutDesk struct {
	*testStore
	own uint64
}

func (s optOutDesk) write(ticket uint64, text string) desk.Result {
	s.mail++
	id := fmt.Sprint(s.mail)
	x := &desk.IngestMail{
		Group: "help", Department: "reference", DedupeKey: id, BodyHash: id, Kind: desk.MailHuman, Auth: desk.AuthPass,
		Silent: true, From: miaAddress, Text: text,
	}
	if ticket != 0 {
		x.Candidates = []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}}
	}
	return s.do(node, x)
}

func (s optOutDesk) split(ticket uint64, text string) uint64 {
	return s.do(ana, &desk.SplitTicket{Ticket: ticket, Entry: s.write(ticket, text).Entry}).Ticket
}

func (s optOutDesk) close(tickets ...uint64) {
	for _, ticket := range tickets {
		s.do(ana, &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
	}
}

func (s optOutDesk) mergeAnother() uint64 {
	other := s.write(0, "spared").Ticket
	s.do(ana, &desk.MergeTickets{Ticket: other, Into: s.own})
	return other
}

func (s optOutDesk) lookUp(text string) (ticket, chat uint64) {
	s.mail++
	patron := desk.PatronActor(fmt.Sprint("p", s.mail))
	chat = s.do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "Hello?", NoStore: true}).Chat
	s.do(patron, &desk.LeaveChat{Chat: chat})
	ticket = s.do(ana, &desk.ContactPatron{Chat: chat, Email: miaAddress, Text: text}).Ticket
	s.deliverReplies()
	return ticket, chat
}

// maskAsAtLevel16 lets the retention period run out. At level 16, an opt-out covered only the chat's own
// ticket, and not while that was merged.
func (s optOutDesk) maskAsAtLevel16(chat uint64) {
	setOptedOut := func(optedOut bool) {
		edit(s.Store, func(c *desk.Chat) {
			if c.Number == chat {
				c.OptedOut = optedOut
			}
		})
	}

	merged := false
	edit(s.Store, func(t *desk.Ticket) {
		t.Origin = 0
		merged = merged || t.Number == s.own && (t.Merged != 0 || len(t.Parts) > 0)
	})

	setOptedOut(!merged)
	s.expireAfterDays(91)
	setOptedOut(true)
}

func TestOlderTicketsInheritAnOptOutOnlyWithProof(t *testing.T) {
	// Each history leaves "secret" to be deleted at level 17, and "spared" to be kept.
	for name, history := range map[string]func(s optOutDesk){
		"merged into another": func(s optOutDesk) {
			s.write(s.own, "secret")
			s.do(ana, &desk.MergeTickets{Ticket: s.own, Into: s.write(0, "spared").Ticket})
		},
		"splits of a merged thread": func(s optOutDesk) {
			s.close(s.split(s.mergeAnother(), "spared too"), s.split(s.own, "secret"))
		},
		"splits whose marker is deleted": func(s optOutDesk) {
			first := s.split(s.own, "secret")
			s.close(first, s.split(first, "secret too"), s.write(0, "spared").Ticket)
		},
		"split of a part that is unmerged and expires as spam": func(s optOutDesk) {
			other := s.write(0, "junk").Ticket
			s.do(ana, &desk.MergeTickets{Ticket: other, Into: s.own})
			s.close(s.split(other, "spared"))
			s.do(ana, &desk.UnmergeTicket{Ticket: other})
			s.do(ana, &desk.MarkSpam{Ticket: other})

			ticket, _ := s.lookUp("secret")
			s.close(ticket)
		},
		"look-ups": func(s optOutDesk) {
			right, _ := s.lookUp("secret")
			wrong, chat := s.lookUp("spared")
			s.do(ana, &desk.MarkWrongPerson{Ticket: wrong, Chat: chat})
			s.close(right, wrong)
		},
		"late reply": func(s optOutDesk) {
			s.close(s.split(s.own, "secret"), s.own)
			s.expireAfterDays(31)
			s.close(s.write(s.own, "spared").Ticket)
		},
	} {
		for when, masked := range map[string]bool{"after masking": true, "before masking": false} {
			t.Run(name+"/upgraded "+when, func(t *testing.T) {
				s := optOutDesk{testStore: newStoreAtLevel(t, desk.Level)}
				must(t, s.Connect("ana"))
				patron := desk.PatronActor("private")
				chat := s.do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "Insolvency?", NoStore: true}).Chat
				s.do(patron, &desk.LeaveChat{Chat: chat})
				s.own = s.do(ana, &desk.OpenTicket{Chat: chat, Email: miaAddress}).Ticket

				history(s)
				s.close(s.own)
				if masked {
					s.maskAsAtLevel16(chat)
				}
				s.assertWordsStored(true, "secret", "spared")

				upgradeFrom(t, s.Store, 16)
				s.assertWordsStored(!masked, "secret")
				if !masked {
					s.expireAfterDays(91)
				}
				s.assertWordsStored(false, "secret", "Insolvency")
				s.assertWordsStored(true, "spared")
				if name == "splits of a merged thread" {
					s.assertWordsStored(true, "spared too")
				}
			})
		}
	}
}
