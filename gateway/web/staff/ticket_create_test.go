// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// The new ticket form can send a first reply. The ticket is assigned to its creator unless left to the
// department.
func TestNewTicketWithItsAnswer(t *testing.T) {
	l := newLibrary(t)
	ana := l.as("ana")
	fields := []string{"text", "Can I scan here?", "department", "reference", "answer", "Yes, on the first floor."}
	p := ana.post("/tickets/new", fields...)
	p.assertContains(t, http.StatusUnprocessableEntity, "Add the patron’s email address", "Yes, on the first floor.")
	ana.postAndFollow("/tickets/new", append(fields, "email", "mia@example.org")...).assertContains(t, http.StatusOK, "Your answer is on its way.", "Yes, on the first floor.")
	ana.postAndFollow("/tickets/new", "text", "Is there a map?", "department", "reference", "shared", "1").assertContains(t, http.StatusOK, "Ticket 2 created.")

	l.read(func(rd desk.Reader) error {
		all := rd.Tickets(desk.TicketFilter{})
		whose := map[string]string{}
		for _, x := range all {
			whose[x.Subject] = x.Assignee
		}

		if whose["Can I scan here?"] != "ana" || whose["Is there a map?"] != "" || len(whose) != 2 {
			t.Errorf("tickets and whose they are: %v", whose)
		}
		return nil
	})
}

// A rejected form keeps its files and Cc addresses. The reply is sent even if its author cannot
// access the ticket's department.
func TestNewTicketWithFilesAndCc(t *testing.T) {
	l := newLibrary(t)
	ana := l.as("ana")
	var upload struct{ File string }
	if err := json.Unmarshal([]byte(ana.upload("/tickets/new/files", "file-key-1", "map.pdf", "%PDF-1.7").body), &upload); err != nil {
		t.Fatal(err)
	}

	create := func(cc, answer string) page {
		return ana.post("/tickets/new", "subject", "Maps", "department", "digital", "to", "-", "email", "mia@example.org",
			"file", upload.File, "cc", cc, "answer", answer)
	}

	p := create("jo@example.org", "")
	p.assertContains(t, http.StatusUnprocessableEntity, "Write a reply", "map.pdf")
	if got := p.value("cc"); got != "jo@example.org" {
		t.Errorf("Cc: got %q, want jo@example.org", got)
	}
	create("jo", "Here it is.").assertContains(t, http.StatusUnprocessableEntity, "Here it is.", "map.pdf")

	create("Jo <jo@example.org>; MIA@example.org", "Here it is.")
	entries := l.entries(1)
	got := fmt.Sprint(entries[len(entries)-1].Recipients, l.readTicket(1).Cc, l.attachedTo(1))
	if want := "[mia@example.org jo@example.org] [jo@example.org] [wanted map.pdf]"; got != want {
		t.Errorf("recipients, Cc and files: got %s, want %s", got, want)
	}
}

func TestBrowserNewTicket(t *testing.T) {
	v := newLive(t, withRecords)
	v.do("lena", &desk.SetCanned{Canned: desk.Canned{Name: "map", Text: "Dear {name}, the map is attached."}})
	v.openTicket("Do you have the tithe maps for the northern parishes?", "mia@example.org")
	s := newScreen(t, v)
	s.signIn("ana")
	s.open("/tickets/new")
	s.run(`$("#text").value = "Is there a map of the old harbour?"`)
	s.click("#lookup-q")
	s.say("Mia")
	s.waitFor(`$("#lookup-list button")`)
	s.checkLayout("new-ticket-lookup")

	s.click("#lookup-list button")
	s.click("#pick-reply")
	s.waitFor(`$("#at-hand-list button")`)
	s.click("#at-hand-list button")
	s.waitFor(`$("#answer").value === "Dear Mia Lindqvist, the map is attached." && $("#email").value === "mia@example.org"`)
	s.run(`$("#new-ticket").dispatchEvent(new DragEvent("drop", {dataTransfer: ` + webtest.Files("map.pdf", "%PDF-1.7") + `, bubbles: true, cancelable: true}))`)
	s.waitFor(`$("#attached [name=file]")`)
	s.click(".recipients summary")
	s.checkLayout("new-ticket-reply")

	s.click("#new-ticket .main")
	s.waitFor(`$(".thread")?.textContent.includes("map.pdf")`)
	s.click("#value-more summary")
	s.waitFor(`$("#merge-offers button").offsetParent`)
	s.checkLayout("merge-offers")

	s.open("/tickets")
	s.click("#t-1 input")
	s.click("[formaction='/tickets/close']")
	s.waitFor(`$("#close-unanswered")`)
	s.click("#t-2 input")
	s.checkLayout("bulk-close")
	s.click("#close-unanswered button")
	s.waitFor(`$("#undo") && !$("#t-1")`)

	s.open("/devices")
	s.checkLayout("profile")
}
