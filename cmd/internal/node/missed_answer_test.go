// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestReplyInTicketTakesChatOffMissedList(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.ask("mara@"+unknownDomain, "Tithes?")
	p.greet("ana")
	d.as("ana", &desk.OpenTicket{Chat: p.chat, Answer: "I will look."})
	p.leave()
	d.as("ana", &desk.EndShift{Chats: []desk.ChatHandover{{Chat: p.chat}}})

	isListed := func() bool { return strings.Contains(d.staffPage("/missed", nil), `id="m-1"`) }
	assertListed := func(want bool, after string) {
		t.Helper()
		if got := isListed(); got != want {
			t.Fatalf("after %s, got listed = %t, want %t", after, got, want)
		}
	}
	assertListed(true, "the shift")

	d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "Still looking.", Holding: true})
	assertListed(true, "a holding reply")
	reply := d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "In the Quenby room.", State: desk.TicketClosed})
	assertListed(false, "a reply")
	d.as("ben", &desk.UndoReply{Ticket: 2, Entry: reply.Entry})
	assertListed(true, "Undo send")

	d.typeInClient("t2", "In the annexe.", "Draft")
	d.typeInClient("t2", "!send", "Sending")
	assertListed(false, "a reply from an XMPP client")
	d.advance(2 * time.Minute)
	testenv.Eventually(t, "the bounce puts the chat back", isListed)
}

func TestMissedListSaysThatMessagesWereEmailed(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.ask(studentAddress, "Tithes?")
	p.greet("ana")
	p.leave()
	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: "In the Quenby room."})
	d.advance(2 * time.Minute)
	d.awaitReplies(studentAddress + " sent")
	d.as("ana", &desk.EndShift{Chats: []desk.ChatHandover{{Chat: p.chat}}})

	page := d.staffPage("/missed", nil)
	d.assertShows(page, "last messages were emailed", "In the Quenby room.", `href="/tickets/2"`, ">Answered<")
	d.assertOmits(page, "still waiting", "waited 0", "/missed/1/ticket")
	d.assertOmits(d.typeInClient("desk", "!missed", "emailed in ticket 2", "!dismiss 1 answered"), "Create a ticket")

	d.staffPage("/missed/1/answered", url.Values{"tags": {"maps"}})
	d.assertShows(d.staffPage("/missed", nil), "No missed chats.")
	if chat := p.storedChat(); chat.State != desk.Closed || len(chat.Tags) != 1 {
		t.Errorf("got a chat that is %s with tags %v, want it closed and tagged", chat.State, chat.Tags)
	}

	d.staffPage("/missed/restore", url.Values{"chats": {"1"}})
	d.assertShows(d.staffPage("/missed", nil), "last messages were emailed")
}

func TestBouncePutsMissedChatsTicketBackOnList(t *testing.T) {
	d := newChatMailDesk(t)
	d.ask("mara@"+unknownDomain, "Tithes?").leave()
	isListed := func() bool { return strings.Contains(d.staffPage("/missed", nil), "Answer ticket 2") }
	testenv.Eventually(t, "the ticket is listed", isListed)

	d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "In the Quenby room."})
	if isListed() {
		t.Fatal("got a listed ticket after a reply, want none")
	}

	d.advance(2 * time.Minute)
	testenv.Eventually(t, "the bounce puts the ticket back", isListed)
	d.assertShows(d.staffPage("/missed", nil), "email not delivered")
	d.typeInClient("desk", "!missed", "email not delivered")

	d.staffPage("/tickets/2/requester", url.Values{"email": {studentAddress}})
	d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "In the Quenby room."})
	if isListed() {
		t.Error("got a listed ticket after a reply to the corrected address, want none")
	}
}

func TestHoldingReplyKeepsMissedChatsTicketOnList(t *testing.T) {
	for _, status := range []desk.TicketState{desk.TicketOpen, desk.TicketPending} {
		t.Run(string(status), func(t *testing.T) {
			d := newChatMailDesk(t)
			d.ask("mara@"+unknownDomain, "Tithes?").leave()
			isListed := func() bool { return strings.Contains(d.staffPage("/missed", nil), "Answer ticket 2") }
			assertListed := func(want bool, after string) {
				t.Helper()
				if got := isListed(); got != want {
					t.Fatalf("after %s, got listed = %t, want %t", after, got, want)
				}
			}
			testenv.Eventually(t, "the ticket is listed", isListed)

			holding := d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "Still looking.", Holding: true, State: status})
			assertListed(true, "a holding reply")
			reply := d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "In the Quenby room.", State: status})
			assertListed(false, "a reply")
			d.as("ben", &desk.UndoReply{Ticket: 2, Entry: reply.Entry})
			assertListed(true, "Undo send")
			d.as("ben", &desk.UndoReply{Ticket: 2, Entry: holding.Entry})
			assertListed(true, "Undo send of the holding reply")

			d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "Nearly there.", Holding: true, State: status})
			d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "In the annexe.", State: status})
			assertListed(false, "a second reply")
			d.advance(2 * time.Minute)
			testenv.Eventually(t, "the bounce puts the ticket back", isListed)

			d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "We will phone you.", Holding: true, State: desk.TicketClosed})
			assertListed(false, "closing the ticket")
			d.waitOnStaffPage("/search?status=missed", "Tithes?") // Transcripts still has it as a past missed chat
		})
	}
}

func TestSearchFollowsRepliesToMissedChat(t *testing.T) {
	endShift := func(d *chatMailDesk, p *patron) {
		d.as("ana", &desk.EndShift{Chats: []desk.ChatHandover{{Chat: p.chat}}})
	}
	for name, list := range map[string]func(*chatMailDesk, *patron){
		"listed itself": func(d *chatMailDesk, p *patron) {
			d.as("ana", &desk.OpenTicket{Chat: p.chat, Answer: "I will look."})
			p.leave()
			endShift(d, p)
		},
		"listed as its ticket": func(d *chatMailDesk, p *patron) {
			p.write("And who paid them?")
			p.leave()
			endShift(d, p)
		},
	} {
		for _, status := range []desk.TicketState{desk.TicketOpen, desk.TicketClosed} {
			t.Run(name+"/"+string(status), func(t *testing.T) {
				d := newChatMailDesk(t)
				p := d.ask("mara@"+unknownDomain, "Tithes?")
				p.greet("ana")
				list(d, p)

				awaitMissed := func(want bool, after string) {
					t.Helper()
					d.must(testenv.Poll(func() error {
						listed := !strings.Contains(d.staffPage("/missed", nil), "No missed chats.")
						for _, query := range []string{"is:missed", "tithes is:missed", "hello is:missed"} {
							found := strings.Contains(d.staffPage("/search?q="+url.QueryEscape(query), nil), `href="/chats/1`)
							if listed != want || found != want {
								return fmt.Errorf("after %s, got listed = %t and %q = %t, want %t", after, listed, query, found, want)
							}
						}
						return nil
					}))
				}
				awaitMissed(true, "the shift")

				reply := d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "In the Quenby room.", State: status})
				awaitMissed(false, "a reply")
				d.as("ben", &desk.UndoReply{Ticket: 2, Entry: reply.Entry})
				awaitMissed(true, "Undo send")
				reply = d.as("ben", &desk.ReplyTicket{Ticket: 2, Text: "In the annexe.", State: status})
				awaitMissed(false, "a second reply")
				d.advance(2 * time.Minute)
				awaitMissed(true, "a bounce")

				d.staffPage("/tickets/2/requester", url.Values{"email": {studentAddress}})
				d.waitOnStaffPage("/search?in=tickets&q="+url.QueryEscape(studentAddress), `href="/tickets/2`)
				awaitMissed(true, "correcting the address")
				d.as("ben", &desk.ResendEntry{Ticket: 2, Entry: reply.Entry})
				awaitMissed(false, "resending")
			})
		}
	}
}

func TestMissedChatThatIsNotKeptWaitsForStaffToCreateTicket(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.newPatron(retained)
	p.call("/chats", map[string]any{
		"id": d.newID(), "token": p.token, "department": department, "question": "Tithes?", "email": studentAddress, "keep_transcript": false,
	})
	p.leave()

	d.advance(48 * time.Hour)
	d.assertNoMailRequested()
	d.assertShows(d.staffPage("/missed", nil), "Tithes?", studentAddress, "Create ticket")
}
