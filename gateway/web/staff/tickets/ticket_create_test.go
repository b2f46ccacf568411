// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// The new ticket form can send a first reply. The ticket is assigned to its creator unless left to the
// department.
func TestNewTicketWithItsAnswer(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	fields := []string{"text", "Can I scan here?", "department", "reference", "answer", "Yes, on the first floor."}
	p := ana.Post("/tickets/new", fields...)
	p.AssertContains(t, http.StatusUnprocessableEntity, "Add the patron’s email address", "Yes, on the first floor.")
	ana.PostAndFollow("/tickets/new", append(fields, "email", "mia@example.org")...).AssertContains(t, http.StatusOK, "Your answer is on its way.", "Yes, on the first floor.")
	ana.PostAndFollow("/tickets/new", "text", "Is there a map?", "department", "reference", "to", "-").AssertContains(t, http.StatusOK, "Ticket 2 created.")

	l.Read(func(rd desk.Reader) error {
		all := rd.Tickets(desk.TicketFilter{})
		whose := map[string]string{}
		for _, x := range all {
			whose[x.Subject] = x.Assignee
		}

		if whose["Can I scan here?"] != "ana" || whose["Is there a map?"] != "" || len(whose) != 2 {
			t.Errorf("assignees by subject = %v, want one ticket for ana and one unassigned", whose)
		}
		return nil
	})
}

// A rejected form keeps its files and Cc addresses. The reply is sent even if its author cannot
// access the ticket's department.
func TestNewTicketWithFilesAndCc(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	var upload struct{ File string }
	if err := json.Unmarshal([]byte(ana.Upload("/tickets/new/files", "file-key-1", "map.pdf", "%PDF-1.7").Body), &upload); err != nil {
		t.Fatal(err)
	}

	create := func(cc, answer string) stafftest.Page {
		return ana.Post("/tickets/new", "subject", "Maps", "department", "digital", "to", "-", "email", "mia@example.org",
			"file", upload.File, "cc", cc, "answer", answer)
	}

	p := create("jo@example.org", "")
	p.AssertContains(t, http.StatusUnprocessableEntity, "Write a reply", "map.pdf")
	if got := p.Value("cc"); got != "jo@example.org" {
		t.Errorf("Cc: got %q, want jo@example.org", got)
	}
	create("jo", "Here it is.").AssertContains(t, http.StatusUnprocessableEntity, "Here it is.", "map.pdf")

	create("Jo <jo@example.org>; MIA@example.org", "Here it is.")
	entries := l.Entries(1)
	got := fmt.Sprint(entries[len(entries)-1].Recipients, l.ReadTicket(1).Cc, attachedTo(l, 1))
	if want := "[mia@example.org jo@example.org] [jo@example.org] [wanted map.pdf]"; got != want {
		t.Errorf("recipients, Cc and files: got %s, want %s", got, want)
	}
}

func TestBrowserNewTicket(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, stafftest.WithDirectory)
	v.Do("lena", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "map", Text: "Dear {name}, the map is attached."}})
	v.OpenTicket("Do you have the tithe maps for the northern parishes?", "mia@example.org")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/tickets/new")
	s.Run(`$("#text").value = "Is there a map of the old harbour?"`)
	s.Click("#lookup-q")
	s.Say("Mia")
	s.WaitFor(`$("#lookup-list button")`)
	s.CheckLayout("new-ticket-lookup")

	s.Click("#lookup-list button")
	s.Click("#pick-reply")
	s.WaitFor(`$("#at-hand-list button")`)
	s.Click("#at-hand-list button")
	s.WaitFor(`$("#answer").value === "Dear Mia Lindqvist, the map is attached." && $("#email").value === "mia@example.org"`)
	s.Run(`$("#new-ticket").dispatchEvent(new DragEvent("drop", {dataTransfer: ` + webtest.Files("map.pdf", "%PDF-1.7") + `, bubbles: true, cancelable: true}))`)
	s.WaitFor(`$("#attached [name=file]")`)
	s.Click(".recipients summary")
	s.CheckLayout("new-ticket-reply")

	s.Click("#new-ticket .main")
	s.WaitFor(`$(".thread")?.textContent.includes("map.pdf")`)
	s.Click("#value-more summary")
	s.WaitFor(`$("#merge-offers button").offsetParent`)
	s.CheckLayout("merge-offers")

	s.Open("/tickets")
	s.Click("#t-1 input")
	s.Click("[formaction='/tickets/close']")
	s.WaitFor(`$("#close-unanswered")`)
	s.Click("#t-2 input")
	s.CheckLayout("bulk-close")
	s.Click("#close-unanswered button")
	s.WaitFor(`$("#undo") && !$("#t-1")`)

	s.Open("/devices")
	s.CheckLayout("profile")
}
