// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// leaveAnswerUnseen plays a chat whose patron reads the greeting, receives the answer without seeing it,
// and closes the page after staff have closed the chat.
func leaveAnswerUnseen(d *agingDesk) *patron {
	d.t.Helper()
	d.setUpLibrary()
	d.connect("ana")

	p := d.newPatron(retained)
	p.call("/chats", map[string]any{"id": d.newID(), "token": p.token, "department": department, "question": "Tithes?", "email": studentAddress})
	d.as("ana", &desk.ClaimChat{Chat: p.chat})
	p.inChat("seen", map[string]any{"seq": d.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: "Hello"}).Seq, "visible": true})

	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: "In the Quenby room."})
	goodbye := d.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: "Goodbye!"}).Seq
	p.inChat("seen", map[string]any{"seq": goodbye})
	testenv.Eventually(d.t, "the receipt is stored", func() bool { return recordsOf[desk.Chat](d)[0].Received == goodbye })

	p.closeChat()
	d.do(desk.PatronActor(recordsOf[desk.Chat](d)[0].Token), &desk.DetachPatron{Chat: p.chat, Node: d.node.ReplicatedStore().Actor().ID})
	d.advance(2 * time.Minute)
	return p
}

func TestUnseenAnswerIsEmailedInClosedTicket(t *testing.T) {
	testenv.SkipIfShort(t)
	d := &emailDesk{agingDesk: newAgingDesk(t), lastRead: map[desk.MailPurpose]uint64{}}
	p := leaveAnswerUnseen(d.agingDesk)

	answer := d.nextMail(desk.MailAnswer)
	if !strings.HasPrefix(answer.Text, "In the Quenby room.\nGoodbye!") {
		t.Errorf("got an email that does not start with the unseen messages:\n%s", answer.Text)
	}
	d.awaitReplies(studentAddress + " sent")

	ticket := recordsOf[desk.Ticket](d.agingDesk)[0]
	link := fmt.Sprintf(`href="/tickets/%d`, ticket.Number)
	if ticket.State != desk.TicketClosed || strings.Contains(d.staffPage("/tickets", nil), link) {
		t.Errorf("got a ticket that is %s or on the open list, want it closed", ticket.State)
	}

	d.assertShows(d.staffPage(fmt.Sprint("/chats/", p.chat), nil), "Create ticket")

	d.relayMail(studentAddress, "To: help@desk.test\nIn-Reply-To: "+answer.MessageID, "And on Sundays?")
	testenv.Eventually(t, "the reply reopens the ticket", func() bool {
		ticket := recordsOf[desk.Ticket](d.agingDesk)[0]
		return ticket.State == desk.TicketOpen && !ticket.Quiet && ticket.Assignee == "ana"
	})
}

func TestUnseenAnswerExpiresQuietlyWithoutMailAccount(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t, "mail.server=")
	leaveAnswerUnseen(d)
	d.awaitReplies(studentAddress + " deferred")

	workload, err := desk.Get(t.Context(), d.node.ReplicatedStore(), d.node.ReplicatedStore().Actor(), desk.Reader.Workload)
	if err != nil || workload.TicketMails != 0 {
		t.Errorf("got %+v, %v, want no email that raises the alert for a missing account", workload, err)
	}

	d.advance(73 * time.Hour)
	d.awaitReplies(studentAddress + " failed")

	ticket := recordsOf[desk.Ticket](d)[0]
	if !ticket.Quiet || ticket.State != desk.TicketClosed {
		t.Errorf("got ticket %+v, want it quiet and closed", ticket)
	}
	d.assertShows(d.staffPage(fmt.Sprint("/tickets/", ticket.Number), nil), "Not sent: it expired in the queue")

	for _, e := range recordsOf[desk.Event](d) {
		if e.Kind == desk.MailStateChanged && e.Value == string(desk.OutFailed) && len(e.Audience.Staff) > 0 {
			t.Errorf("got a notification of the expiry: %+v", e)
		}
	}
}
