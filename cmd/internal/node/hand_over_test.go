// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
)

// Each time the admin gets the chat, its introduction has what was written meanwhile.
func TestXMPPClientGetsWholeChatAfterHandOver(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	d.connect("ana", "admin")
	client := d.connectXMPP("admin")
	waitForIntroduction := func(last string, others ...string) {
		t.Helper()
		var body string
		for !strings.Contains(body, last) {
			body = xmpp.Body(client.Skip(xmpp.NSClient, "message"))
		}
		d.assertText(body, others...)
	}

	patron := desk.PatronActor(strings.Repeat("a", 64))
	chat := d.do(patron, &desk.OpenChat{ID: "q", Department: department, Name: "Mia", Question: "Any maps?"}).Chat
	write := func(text string) { d.do(patron, &desk.PostChatMessage{Chat: chat, ID: d.newID(), Text: text}) }
	write("Of Peru")
	d.as("admin", &desk.ClaimChat{Chat: chat})
	waitForIntroduction("Of Peru", "Any maps?")

	d.as("admin", &desk.TransferChat{Chat: chat, To: "ana"})
	d.as("ana", &desk.AcceptTransfer{Chat: chat})
	d.as("ana", &desk.TransferChat{Chat: chat, To: "admin", Why: "Back to you"})
	write("And of Chile")
	d.as("admin", &desk.AcceptTransfer{Chat: chat})
	waitForIntroduction("And of Chile", "Any maps?", "Back to you")

	d.as("admin", &desk.TransferChat{Chat: chat, To: "ana"})
	d.as("ana", &desk.AcceptTransfer{Chat: chat})
	for i := range 60 {
		d.as("ana", &desk.PostChatMessage{Chat: chat, ID: d.newID(), Text: fmt.Sprint("Sheet ", i)})
	}
	write("And of Bolivia")
	d.as("admin", &desk.JoinChat{Chat: chat})
	waitForIntroduction("And of Bolivia", "Any maps?", "Sheet 0")
}

func TestTicketPageStaysCurrentAfterAssignment(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	patron := desk.PatronActor(strings.Repeat("a", 64))
	chat := d.do(patron, &desk.OpenChat{ID: "q", Department: department, Question: "Any maps?"}).Chat
	d.as("ana", &desk.ClaimChat{Chat: chat})
	opened := d.as("ana", &desk.OpenTicket{Chat: chat, Email: "mia@patron.test"})
	path := fmt.Sprint("/tickets/", opened.Ticket)

	for _, assignee := range []string{"ben", "admin", "ana"} {
		assigned := d.as("admin", &desk.AssignTicket{Ticket: opened.Ticket, To: assignee})
		await := d.openPage(map[string]any{"account": "admin", "tickets": assigned.Seq})
		await("held") // the last frame after connecting

		note := "Checked by " + assignee
		d.as(assignee, &desk.AddNote{Ticket: opened.Ticket, Text: note})
		await("ticket")
		d.assertShows(d.staffPage(path, nil), "Any maps?", note)
	}

	// The page also shows the chat, which goes on.
	before := d.do(patron, &desk.PostChatMessage{Chat: chat, ID: "m2", Text: "Of Peru"})
	await := d.openPage(map[string]any{"account": "admin", "tickets": before.Seq})
	await("held")
	d.do(patron, &desk.PostChatMessage{Chat: chat, ID: "m3", Text: "And of Chile"})
	d.assertText(await("ticket"), fmt.Sprint(`"ticket":`, opened.Ticket))
	d.assertShows(d.staffPage(path, nil), "And of Chile")
}
