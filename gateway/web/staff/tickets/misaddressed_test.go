// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// newMapLibrary returns a library with ticket 1, and the ID of an upload of Ana's.
func newMapLibrary(t *testing.T) (l *stafftest.Library, files []string) {
	l = stafftest.NewLibrary(t)
	l.IngestPatronMail("1", "Is there a map?")
	id := strings.Repeat("f", 26)
	l.Do("ana", &desk.AddFile{File: id, Hash: strings.Repeat("ab", 32), Name: "map.pdf", Type: "application/pdf", Size: 8})
	return l, []string{id}
}

func TestReplyToOldAddressCanBeReused(t *testing.T) {
	l, files := newMapLibrary(t)
	const warning = "An earlier reply"
	answer := desk.ReplyTicket{Ticket: 1, Text: "**Upstairs.**", Formatted: true, State: desk.TicketPending}
	entry := l.Do("ana", &desk.ReplyWithFiles{Reply: answer, Files: files}).Entry
	deliverReply(l, 1, entry)
	reuse := "/tickets/1/entries/" + stafftest.Decimal(entry) + "/reuse"

	ana := l.As("ana")
	ana.Post(reuse).AssertContains(t, http.StatusNotFound)
	ana.PostAndFollow("/tickets/1/requester", "email", "uma@patron.example").AssertContains(t, http.StatusOK, warning, "Use in reply")
	ana.PostAndFollow(reuse).AssertContains(t, http.StatusOK, "The reply to mara@patron.example is in your draft", warning)
	if got := attachedTo(l, 1); len(got) != 1 {
		t.Fatalf("before Send: got files %q, want only the first reply's", got)
	}

	tellBot(l, 1, "!send") // lists the recipient and the file
	tellBot(l, 1, "!send")
	if e := l.NewestEntry(1); e.Text != answer.Text || !e.Formatted || e.Recipients[0] != "uma@patron.example" || len(attachedTo(l, 1)) != 2 {
		t.Errorf("got %+v with %q, want the same reply and file", e, attachedTo(l, 1))
	}
	if strings.Contains(ana.Get("/tickets/1").Body, warning) {
		t.Error("the warning remains after a reply to the new address")
	}
}

func TestForwardToAnotherAddress(t *testing.T) {
	l, files := newMapLibrary(t)
	const again = "/tickets/2/entries/2/forward-again"
	l.Do("ana", &desk.ReplyTicket{Ticket: 1, Text: "a map?", State: desk.TicketPending})
	included := []string{"message-1-1", "patron-1"}
	l.Do("ana", &desk.ForwardTicket{Ticket: 1, To: []string{serviceDesk}, Subject: "Maps", Text: "Have we?", Files: files, Include: included})

	ben := l.As("ben")
	ben.Get("/tickets/1").AssertContains(t, http.StatusOK, "Forward to another address")
	ben.Post("/tickets/1/entries/1/forward-again").AssertContains(t, http.StatusNotFound)
	page := ben.PostAndFollow(again)
	for _, want := range []string{`name="to" value="" inputmode`, `value="Maps"`, "Have we?</textarea>"} {
		if !strings.Contains(page.Body, want) {
			t.Errorf("the form lacks %s", want)
		}
	}
	if file := page.Value("file"); file == "" || file == files[0] {
		t.Errorf("got file %q, want a copy", file)
	}

	var ticked []string
	for _, box := range strings.Split(page.Body, `name="include" value="`)[1:] {
		if id, rest, _ := strings.Cut(box, `"`); strings.HasPrefix(rest, " checked") {
			ticked = append(ticked, id)
		}
	}
	if !slices.Equal(ticked, included) {
		t.Errorf("got %q ticked, want %q", ticked, included)
	}

	ben.PostAndFollow(again).AssertContains(t, http.StatusOK, "already have an unsent forward")
}

func TestStopWaitingForOneForward(t *testing.T) {
	l, _ := newMapLibrary(t)
	const stop = "/tickets/2/entries/1/stop-waiting"
	for _, to := range []string{"typo@uni.example", serviceDesk} {
		l.Do("ana", &desk.ForwardTicket{Ticket: 1, To: []string{to}, Text: "Have we?"})
	}

	ana := l.As("ana")
	if !strings.Contains(ana.Get("/tickets/1").Body, stop) {
		t.Fatal("Stop waiting is not offered")
	}

	page := ana.PostAndFollow(stop)
	page.AssertContains(t, http.StatusOK, "stays open, waiting for "+serviceDesk+".", "Stopped waiting for an answer.", "Not waiting")
	if strings.Contains(page.Body, stop) {
		t.Error("Stop waiting is still offered")
	}
}
