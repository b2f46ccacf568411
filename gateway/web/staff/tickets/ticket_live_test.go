// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

func ingestPicturedMail(l *stafftest.Library, auth desk.AuthState) uint64 {
	return l.Do("", &desk.IngestMail{
		Group: "reference", Department: "reference", DedupeKey: "pictured", BodyHash: "pictured",
		Kind: desk.MailHuman, Auth: auth, Blob: strings.Repeat("ef", 32), BlobSize: 12, RemotePictures: 1,
		From: "mara@patron.example", FromName: "Mara Okafor", Subject: "Can’t open journal articles from home",
		Text:  "I get this when I sign in:\n[picture: shot.png]\nI need https://doi.example/10.5555/2041 by Friday.",
		Files: []desk.MailFile{{Name: "shot.png", Type: "image/png", Size: 2000}},
	}).Ticket
}

func withPictures(_ *session.Config, d *staff.Deps) { d.Tickets.Originals = pictured{} }

func TestHeldAndSpamEmailHasNoLinksOrPictures(t *testing.T) {
	for _, tc := range []struct {
		auth       desk.AuthState
		spam, want bool
	}{{desk.AuthPass, false, true}, {desk.AuthFail, false, false}, {desk.AuthPass, true, false}} {
		l := stafftest.NewLibrary(t, withPictures)
		path := stafftest.TicketURL(ingestPicturedMail(l, tc.auth))
		ana := l.As("ana")
		if tc.spam {
			ana.Post(path + "/spam")
		}

		for _, markup := range []string{`href="https://doi.example`, `/pictures/1"`} {
			if got := strings.Contains(ana.Get(path).Body, markup); got != tc.want {
				t.Errorf("%+v: page has %s: got %v, want %v", tc, markup, got, tc.want)
			}
		}
	}
}

func TestFormattingBelongsToOneDraft(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("May I renew?", "mia@patron.example")
	l.Do("ana", &desk.SaveDraft{Ticket: n, Text: "**Yes**", Note: "Check her fines.", Formatted: true})

	for _, want := range []bool{true, false} {
		l.Do("ana", &desk.AddDraftLine{Ticket: n, Text: "Until May."})
		l.Do("ana", &desk.SendDraft{Ticket: n})
		if e := l.NewestEntry(n); e.Formatted != want {
			t.Errorf("%q: got Formatted %v, want %v", e.Text, e.Formatted, want)
		}
	}
}

func pastePicture(s *stafftest.Screen, field string) {
	s.T.Helper()
	data := webtest.Files("image.png", string(webtest.Picture(40)))
	s.Run(fmt.Sprintf(`(() => {
		const clipboardData = new DataTransfer();
		clipboardData.items.add(new File([%s.files[0]], "image.png", {type: "image/png"}));
		$(%q).dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}));
	})()`, data, field))
}

func TestBrowserFormatsAndUnsendsAReply(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, withPictures)
	n := ingestPicturedMail(v.Library, desk.AuthPass)
	forward := v.Do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Could you check her account?"})
	v.AdvanceClock(2 * time.Minute)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	ingestTeamMail(v.Library, forward.Ticket, "Fixed: we had her down as a leaver.")
	s.WaitFor(`$(".side-thread").textContent.includes("leaver") && $(".letter img").naturalWidth && !$("#text").checkVisibility()`)
	s.Open(stafftest.TicketURL(n))
	s.CheckLayout("ticket-collapsed")

	s.Click("#open-reply")
	s.TypeIn("#text", "Sign out, then:\n1. Open the journal list.\n3. Search for wom*n AND behavio*r.")
	s.Run(`$("#text").setSelectionRange(0, 8)`)
	s.Click("[data-format=bold]")
	s.WaitFor(`$("#reply-preview strong")?.textContent === "Sign out" && $("#reply-preview [value='3']")`)
	s.CheckLayout("ticket-formatting")
	s.Press(kb.Escape)
	s.WaitFor(`document.activeElement.textContent === "Draft to Mara Okafor"`)

	s.Click("#open-note")
	pastePicture(s, "#note")
	s.WaitFor(`$("#note-attached [name=file]") && !$("#attached li")`)
	s.CheckLayout("ticket-note")
	s.Click("#add-note [type=submit]")
	s.WaitFor(`$(".staff-note .letter img") && $("#formatted").checked`)

	s.Click("#open-reply")
	s.Click("#reply .main")
	s.WaitFor(`$(".entry.staff .letter strong") && ` + stafftest.InWindow + `($("#undo"))`)
	s.CheckLayout("ticket-sending")
	if got, want := attachedTo(v.Library, n), []string{" screenshot-1.png"}; !slices.Equal(got, want) {
		t.Errorf("got attachments %q, want only the note's, %q", got, want)
	}

	s.Click("#undo")
	s.WaitFor(`$("#text").value.startsWith("**Sign out**") && $("#reply-preview strong")`)
	s.Click("#formatted")
	s.Click("#reply .main")
	s.WaitFor(`all(".entry.staff .letter").at(-1).textContent.startsWith("**Sign out**")`)
}

func TestBrowserTicketUpdatesLive(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.IngestPatronMail("1", strings.Repeat("A long question.\n", 100))
	followUp := func(text string) { v.IngestPatronMail(text, text, desk.MailCandidate{Kind: desk.ByToken, Ticket: n}) }
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))

	followUp("second")
	s.WaitFor(`!$("#new-message").hidden && ` + stafftest.InWindow + `($(".entry-head"))`)
	s.Click("#new-message")
	s.WaitFor(stafftest.InWindow + `(all(".entry.patron").at(-1))`)
	s.Click("#open-reply")
	s.WaitFor(`$(".included").textContent.includes("second") && document.activeElement === $("#text")`)

	s.TypeIn("#text", "Dear Mara,")
	waitForDraft(v, "ana", n, "Dear Mara,")
	followUp("third")
	v.Do("lena", &desk.AssignTicket{Ticket: n, To: "lena"})
	s.WaitFor(`$(".thread").textContent.includes("third") && $("#value-with summary").textContent.includes("Lena")`)
	s.WaitFor(`document.activeElement.value === "Dear Mara,"`)
	s.Click("#reply .main")
	s.WaitFor(`$("#wrong")?.textContent.includes("new activity") && document.readyState === "complete"`)

	s.Run(`Object.defineProperty(document, "hidden", {value: true, configurable: true}),
		addEventListener("refdesk:ticket", () => (window.notified = true))`)
	followUp("fourth")
	s.WaitFor(`window.notified`)
	if got := v.ReadTicket(n).UnreadFor("ana"); got != 1 {
		t.Errorf("hidden tab: got %d unread messages, want 1", got)
	}
	s.Run(`delete document.hidden, document.dispatchEvent(new Event("visibilitychange"))`)
	s.WaitFor(`$(".thread").textContent.includes("fourth")`)
}

func TestBrowserConfirmationEndsWithTheUndoPeriod(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.IngestPatronMail("1", "May I renew?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n) + "?write=reply")
	s.TypeIn("#text", "Yes.")
	s.Click("#reply .main")
	s.WaitFor(`$("main > .flash") && $("#undo")`)

	v.AdvanceClock(2 * time.Minute)
	v.Do("lena", &desk.AddNote{Ticket: n, Text: "She phoned too."})
	s.WaitFor(`$(".thread").textContent.includes("phoned") && !$("main > .flash")`)
	s.WaitFor(`document.activeElement === $("#dock")`) // from Reply, a space would open the reply box
}

func TestBrowserTicketListUpdatesLive(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "archive", Name: "Archive"}})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/tickets")
	s.Run(`window.reported = [], addEventListener("refdesk:ticket", (e) => reported.push(e.detail))`)

	first := v.OpenTicket("May I renew?", "a@example.org")
	s.Click("[data-all]")
	s.WaitFor(`$("[data-count]").textContent === "1 selected"`)
	v.OpenTicket("Is there a map?", "b@example.org")
	s.WaitFor(`!$("#list-changed").hidden && all("tbody tr").length === 1`)

	s.Click("[data-all]")
	s.Run(`document.activeElement.blur()`)
	s.Do(chromedp.MouseEvent("mouseMoved", 0, 0))
	s.WaitFor(`all("tbody tr").length === 2 && $("#list-changed").hidden`)

	s.Run(`reported.length = 0`)
	v.Do("ana", &desk.AssignTicket{Ticket: first, Department: "archive"})
	s.WaitFor(fmt.Sprintf(`all("tbody tr").length === 1 && !reported.includes(%d)`, first))
}
