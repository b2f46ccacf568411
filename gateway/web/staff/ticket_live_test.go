// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

func (l *library) ingestPicturedMail(auth desk.AuthState) uint64 {
	return l.do("", &desk.IngestMail{
		Group: "reference", Department: "reference", DedupeKey: "pictured", BodyHash: "pictured",
		Kind: desk.MailHuman, Auth: auth, Blob: strings.Repeat("ef", 32), BlobSize: 12, RemotePictures: 1,
		From: "mara@patron.example", FromName: "Mara Okafor", Subject: "Can’t open journal articles from home",
		Text:  "I get this when I sign in:\n[picture: shot.png]\nI need https://doi.example/10.5555/2041 by Friday.",
		Files: []desk.MailFile{{Name: "shot.png", Type: "image/png", Size: 2000}},
	}).Ticket
}

func withPictures(_ *session.Config, d *Deps) { d.Tickets.Originals = pictured{} }

func TestHeldAndSpamEmailHasNoLinksOrPictures(t *testing.T) {
	for _, tc := range []struct {
		auth       desk.AuthState
		spam, want bool
	}{{desk.AuthPass, false, true}, {desk.AuthFail, false, false}, {desk.AuthPass, true, false}} {
		l := newLibrary(t, withPictures)
		path := ticketURL(l.ingestPicturedMail(tc.auth))
		ana := l.as("ana")
		if tc.spam {
			ana.post(path + "/spam")
		}

		for _, markup := range []string{`href="https://doi.example`, `/pictures/1"`} {
			if got := strings.Contains(ana.get(path).body, markup); got != tc.want {
				t.Errorf("%+v: page has %s: got %v, want %v", tc, markup, got, tc.want)
			}
		}
	}
}

func TestFormattingBelongsToOneDraft(t *testing.T) {
	l := newLibrary(t)
	n := l.openTicket("May I renew?", "mia@patron.example")
	l.do("ana", &desk.KeepDraft{Ticket: n, Text: "**Yes**", Note: "Check her fines.", Formatted: true})

	for _, want := range []bool{true, false} {
		l.do("ana", &desk.AddDraftLine{Ticket: n, Text: "Until May."})
		l.do("ana", &desk.SendDraft{Ticket: n})
		if e := l.newestEntry(n); e.Formatted != want {
			t.Errorf("%q: got Formatted %v, want %v", e.Text, e.Formatted, want)
		}
	}
}

func (s *screen) pastePicture(field string) {
	s.t.Helper()
	data := webtest.Files("image.png", string(webtest.Picture(40)))
	s.run(fmt.Sprintf(`(() => {
		const clipboardData = new DataTransfer();
		clipboardData.items.add(new File([%s.files[0]], "image.png", {type: "image/png"}));
		$(%q).dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}));
	})()`, data, field))
}

func TestBrowserFormatsAndUnsendsAReply(t *testing.T) {
	v := newLive(t, withPictures)
	n := v.ingestPicturedMail(desk.AuthPass)
	forward := v.do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Could you check her account?"})
	v.advanceClock(2 * time.Minute)
	s := newScreen(t, v)
	s.signIn("ana")
	s.open(ticketURL(n))
	v.ingestTeamMail(forward.Ticket, "Fixed: we had her down as a leaver.")
	s.waitFor(`$(".side-thread").textContent.includes("leaver") && $(".letter img").naturalWidth && !$("#text").checkVisibility()`)
	s.open(ticketURL(n))
	s.checkLayout("ticket-collapsed")

	s.click("#open-reply")
	s.typeIn("#text", "Sign out, then:\n1. Open the journal list.\n3. Search for wom*n AND behavio*r.")
	s.run(`$("#text").setSelectionRange(0, 8)`)
	s.click("[data-format=bold]")
	s.waitFor(`$("#reply-preview strong")?.textContent === "Sign out" && $("#reply-preview [value='3']")`)
	s.checkLayout("ticket-formatting")
	s.press(kb.Escape)
	s.waitFor(`document.activeElement.textContent === "Draft to Mara Okafor"`)

	s.click("#open-note")
	s.pastePicture("#note")
	s.waitFor(`$("#note-attached [name=file]") && !$("#attached li")`)
	s.checkLayout("ticket-note")
	s.click("#add-note [type=submit]")
	s.waitFor(`$(".staff-note .letter img") && $("#formatted").checked`)

	s.click("#reply .main")
	s.waitFor(`$(".entry.staff .letter strong") && ` + inWindow + `($("#undo"))`)
	s.checkLayout("ticket-sending")
	if got, want := v.attachedTo(n), []string{" screenshot-1.png"}; !slices.Equal(got, want) {
		t.Errorf("got attachments %q, want only the note's, %q", got, want)
	}

	s.click("#undo")
	s.waitFor(`$("#text").value.startsWith("**Sign out**") && $("#reply-preview strong")`)
	s.click("#formatted")
	s.click("#reply .main")
	s.waitFor(`all(".entry.staff .letter").at(-1).textContent.startsWith("**Sign out**")`)
}

func TestBrowserTicketUpdatesLive(t *testing.T) {
	v := newLive(t)
	n := v.ingestPatronMail("1", strings.Repeat("A long question.\n", 100))
	followUp := func(text string) { v.ingestPatronMail(text, text, desk.MailCandidate{Kind: desk.ByToken, Ticket: n}) }
	s := newScreen(t, v)
	s.signIn("ana")
	s.open(ticketURL(n))

	followUp("second")
	s.waitFor(`!$("#new-message").hidden && ` + inWindow + `($(".entry-head"))`)
	s.click("#new-message")
	s.waitFor(inWindow + `(all(".entry.patron").at(-1))`)
	s.click("#open-reply")
	s.waitFor(`$(".included").textContent.includes("second") && document.activeElement === $("#text")`)

	s.typeIn("#text", "Dear Mara,")
	v.drafted("ana", n, "Dear Mara,")
	followUp("third")
	v.do("lena", &desk.AssignTicket{Ticket: n, To: "lena"})
	s.waitFor(`$(".thread").textContent.includes("third") && $("#value-with summary").textContent.includes("Lena")`)
	s.waitFor(`document.activeElement.value === "Dear Mara,"`)
	s.click("#reply .main")
	s.waitFor(`$("#wrong")?.textContent.includes("new activity") && document.readyState === "complete"`)

	s.run(`Object.defineProperty(document, "hidden", {value: true, configurable: true}),
		addEventListener("refdesk:ticket", () => (window.notified = true))`)
	followUp("fourth")
	s.waitFor(`window.notified`)
	if got := v.readTicket(n).UnreadFor("ana"); got != 1 {
		t.Errorf("hidden tab: got %d unread messages, want 1", got)
	}
	s.run(`delete document.hidden, document.dispatchEvent(new Event("visibilitychange"))`)
	s.waitFor(`$(".thread").textContent.includes("fourth")`)
}

func TestBrowserConfirmationEndsWithTheUndoPeriod(t *testing.T) {
	v := newLive(t)
	n := v.ingestPatronMail("1", "May I renew?")
	s := newScreen(t, v)
	s.signIn("ana")
	s.open(ticketURL(n) + "?write=reply")
	s.typeIn("#text", "Yes.")
	s.click("#reply .main")
	s.waitFor(`$("main > .flash") && $("#undo")`)

	v.advanceClock(2 * time.Minute)
	v.do("lena", &desk.NoteTicket{Ticket: n, Text: "She phoned too."})
	s.waitFor(`$(".thread").textContent.includes("phoned") && !$("main > .flash")`)
}

func TestBrowserTicketListUpdatesLive(t *testing.T) {
	v := newLive(t)
	v.doAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "archive", Name: "Archive"}})
	s := newScreen(t, v)
	s.signIn("ana")
	s.open("/tickets")
	s.run(`window.reported = [], addEventListener("refdesk:ticket", (e) => reported.push(e.detail))`)

	first := v.openTicket("May I renew?", "a@example.org")
	s.click("[data-all]")
	s.waitFor(`$("[data-count]").textContent === "1 selected"`)
	v.openTicket("Is there a map?", "b@example.org")
	s.waitFor(`!$("#list-changed").hidden && all("tbody tr").length === 1`)

	s.click("[data-all]")
	s.run(`document.activeElement.blur()`)
	s.Do(chromedp.MouseEvent("mouseMoved", 0, 0))
	s.waitFor(`all("tbody tr").length === 2 && $("#list-changed").hidden`)

	s.run(`reported.length = 0`)
	v.do("ana", &desk.AssignTicket{Ticket: first, Department: "archive"})
	s.waitFor(fmt.Sprintf(`all("tbody tr").length === 1 && !reported.includes(%d)`, first))
}
