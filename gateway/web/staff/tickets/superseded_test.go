// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestSupersededDraftIsNotSent(t *testing.T) {
	const wrong = "wrong@uni.example"
	for name, tc := range map[string]struct {
		save, send, field string
		more              []string
	}{
		"reply":                        {"/kept", "/reply", "text", nil},
		"invalid reply":                {"/kept", "/reply", "text", []string{"state", "nonsense"}},
		"reply that becomes a forward": {"/kept", "/reply", "text", []string{"forwards", "1"}},
		"note":                         {"/kept", "/note", "note", nil},
		"forward":                      {"/forward/kept", "/forward", "text", []string{"to", serviceDesk}},
	} {
		t.Run(name, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			n := l.IngestPatronMail("1", "Is there a scan?")
			at := stafftest.TicketURL(n)
			ana := l.As("ana")
			entries := len(l.Entries(n))

			ana.Post(at+tc.save, "page", "1", tc.field, "Here", "cc", wrong)
			old := ana.Get(at).Value("draft")
			ana.Post(at+tc.save, "page", "2", "draft", old, tc.field, "Here is")
			ana.Post(at+tc.save, "page", "2", "draft", old, tc.field, "Here is the scan") // while it unloads
			ana.Post(at+tc.save, "page", "1", "draft", old, tc.field, "Here is the scan!", "cc", wrong)

			p := ana.Post(at+tc.send, append(tc.more, "draft", old, "text", "Unsaved words", "cc", wrong)...)
			p.AssertContains(t, http.StatusUnprocessableEntity, "in another window", "Here is the scan", "Unsaved words")
			if shown := strings.Contains(p.Body, wrong); shown || len(l.Entries(n)) != entries {
				t.Errorf("got the removed Cc: %v, and %d entries, want false and %d", shown, len(l.Entries(n)), entries)
			}
		})
	}
}

func TestSupersededNewTicketIsNotCreated(t *testing.T) {
	ana := stafftest.NewLibrary(t).As("ana")
	ana.Post("/tickets/new/kept", "page", "1", "text", "A map?", "cc", "wrong@uni.example")
	old := ana.Get("/tickets/new").Value("draft")
	ana.Post("/tickets/new/kept", "page", "2", "draft", old, "text", "An atlas?")

	stale := []string{"page", "1", "draft", old, "department", "reference", "text", "A globe?"}
	ana.Post("/tickets/new/kept", stale...)
	ana.Post("/tickets/new", stale...).AssertContains(t, http.StatusUnprocessableEntity, "in another window", "A globe?")
	ana.PostAndFollow("/tickets/new", append(stale, "separate", "1")...).AssertContains(t, http.StatusOK, "created.")
	ana.Get("/tickets/new").AssertContains(t, http.StatusOK, "An atlas?")
}

func TestBrowserOlderTabKeepsOnlyItsUnsavedEdits(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	at := stafftest.TicketURL(reportBrokenLink(v.Library))
	older := openAtLaptopSize(t, v, at)
	newer := openAtLaptopSize(t, v, at)
	const saved = `$(".draft-state").textContent === "Draft saved"`

	for form, query := range map[string]string{"#reply": "?write=reply", "#forward": "?forward=new"} {
		older.Open(at + query)
		older.TypeIn(form+" textarea", "Dear Bea, here it is.")
		older.TypeIn(form+" [name=cc]", "wrong@uni.example")
		older.Attach("wrong.txt", "wrong")
		older.WaitFor(`$("#attached .attached") && ` + saved)

		newer.Open(at + query)
		newer.Click("#attached button")
		newer.TypeIn(form+" [name=cc]", "")
		newer.TypeIn(form+" textarea", "Dear Mia, here it is.")
		newer.WaitFor(saved)

		older.TypeIn(form+" textarea", "Dear Bea, here it is. Enjoy!")
		older.WaitFor(`$("[data-answers]").value === "Dear Mia, here it is. Enjoy!" && ` + saved)
		older.WaitFor(`!$("#attached li") && $(".to-answer [name=cc]").value === "" && $("#draft-note").textContent.includes("another window")`)
	}

	older.Open(at + "?write=reply")
	newer.Open(at + "?write=reply")
	newer.TypeIn("#text", "Please try again.")
	newer.WaitFor(saved)
	older.Click("#reply .main")
	older.WaitFor(`$("#text").value === "Please try again." && $(".older-text").textContent.includes("Enjoy!")`)
	older.CheckLayout("superseded")
}

func TestMissingFileStaysInTheDraft(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Is there a scan?")
	at := stafftest.TicketURL(n)
	ana := l.As("ana")

	for _, tc := range []struct{ save, page, send string }{
		{at + "/kept", at, at + "/reply"},
		{at + "/forward/kept", at + "?forward=new", at + "/forward"},
		{"/tickets/new/kept", "/tickets/new", "/tickets/new"},
	} {
		ana.Post(tc.save, "text", "Here is the scan.", "missing-file", "1")
		ana.Get(tc.page).AssertContains(t, http.StatusOK, "could not be attached")
		ana.Post(tc.send, "text", "Here is the scan.", "missing-file", "1").AssertContains(t, http.StatusUnprocessableEntity, "a file is missing")
	}

	if got := tellBot(l, n, "!send").Text; !strings.HasPrefix(got, "Not sent") || !strings.Contains(got, "could not be attached") {
		t.Errorf("!send = %q, want a warning about the file", got)
	}
}
