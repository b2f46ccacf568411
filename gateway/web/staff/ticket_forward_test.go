// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/webtest"
	"refdesk/gateway/wording"
)

const serviceDesk = "servicedesk@uni.example"

func (l *library) ingestTeamMail(ticket uint64, text string, cc ...string) desk.Reply {
	l.t.Helper()
	return l.do("", &desk.IngestMail{
		Group:      "reference",
		DedupeKey:  "team",
		Department: "reference",
		From:       serviceDesk,
		FromName:   "IT Service Desk",
		Cc:         cc,
		Text:       text,
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}},
	})
}

func (l *library) newestEntry(ticket uint64) *desk.TicketEntry {
	entries := l.entries(ticket)
	return entries[len(entries)-1]
}

func TestForwardForm(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "I get error 403.")
	l.do("ana", &desk.NoteTicket{Ticket: n, Text: "She sounded upset."})
	ana := l.as("ana")

	body := ana.get(ticketURL(n) + "?forward=new").body
	if got := strings.Count(body, `name="include"`); got != 2 || !strings.Contains(body, `value="message-1-1" checked`) {
		t.Errorf("got %d items, want the ticked question and the patron's address", got)
	}

	ana.post(ticketURL(n)+"/forward", "to", "Mara <MARA@patron.example>", "text", "Can you check?").
		assertContains(t, http.StatusUnprocessableEntity, "can’t go to the patron", "Can you check?")
	ana.post(ticketURL(n)+"/forward", "to", serviceDesk, "text", "Can you check?", "include", "message-1-3").
		assertContains(t, http.StatusUnprocessableEntity, "no longer in the ticket")
	ana.post(ticketURL(n)+"/forward", "to", serviceDesk, "text", "Can you check?", "include", "message-1-1")

	forward := n + 1
	ana.get(ticketURL(forward)).assertContains(t, http.StatusOK, "She sounded upset.", "Forwarded to "+serviceDesk)
	ana.postAndFollow(ticketURL(forward)+"/entries/2/undo").
		assertContains(t, http.StatusOK, "A forward was cancelled", "Your forward is a draft again", "Can you check?")
}

func TestForwardShowsThatTheTeamCopiedThePatron(t *testing.T) {
	for cc, want := range map[string]bool{"MARA@patron.example": true, "network@uni.example": false} {
		l := newLibrary(t)
		n := l.ingestPatronMail("1", "I get error 403.")
		forward := l.do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"}).Ticket
		l.ingestTeamMail(forward, "She owes fees.", cc)

		page := l.as("ana").get(ticketURL(n)).body
		if got := strings.Contains(page, wording.CopiedToPatron); got != want {
			t.Errorf("Cc %s: the page warns: got %v, want %v", cc, got, want)
		}
		if got := strings.Contains(page, "The patron was copied"); got != want {
			t.Errorf("Cc %s: the card's heading warns: got %v, want %v", cc, got, want)
		}

		e := l.newestEntry(forward)
		text, err := desk.Get(t.Context(), l.store, desk.StaffActor("ana", ""), func(rd desk.Reader) string {
			return console.EntryText(rd, "ana", e)
		})
		if err != nil || strings.Contains(text, wording.CopiedToPatron) != want {
			t.Errorf("Cc %s: got %q, %v in XMPP, want a warning: %v", cc, text, err, want)
		}
	}
}

func TestAlertAboutAForwardNamesItsTicket(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "I get error 403.")
	forward := l.do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"}).Ticket
	reply := l.ingestTeamMail(forward, "Fixed.")

	e := desk.Event{Kind: desk.EntryAdded, Ticket: forward, Entry: reply.Entry, Value: string(desk.EntryMailIn)}
	got, err := desk.Get(t.Context(), l.store, desk.StaffActor("ana", ""), func(rd desk.Reader) string {
		text, _ := console.EventOnPage(rd, "ana", e)
		return text
	})
	if want := "New email in forward 2 of ticket 1, from IT Service Desk."; err != nil || got != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestUntickingThePatronStartsAForward(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "I get error 403.")
	ana := l.as("ana")
	typed := []string{"ticks", "1", "forwards", ana.get(ticketURL(n)).value("forwards"), "cc", serviceDesk, "text", "Is she a leaver?"}

	ana.post(ticketURL(n)+"/kept", typed...)
	typed = append(typed, "draft", ana.get(ticketURL(n)).value("draft"))
	form := ana.postAndFollow(ticketURL(n)+"/reply", typed...)
	form.assertContains(t, http.StatusOK, "Not sent yet", "Is she a leaver?")
	if e := l.newestEntry(n); e.Purpose == desk.MailAnswer {
		t.Errorf("got a reply to %v, want none", e.Recipients)
	}

	ana.post(ticketURL(n)+"/forward", "to", serviceDesk, "text", "Is she a leaver?", "draft", form.value("draft"))
	if strings.Contains(ana.get(ticketURL(n)).body, "leaver?</textarea>") {
		t.Error("the forward's text is still in the reply box")
	}
}

func TestReplyBelowAnAsideNeedsARecipient(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "I get error 403.")
	l.do("ana", &desk.ReplyTicket{Ticket: n, Text: "Why?", To: []string{serviceDesk}, Cc: []string{serviceDesk}})
	l.ingestTeamMail(n, "She owes fees.")

	page := l.as("ana").get(ticketURL(n))
	page.assertContains(t, http.StatusOK, "Tick who should get your reply")
	if strings.Contains(page.body, `.example" checked`) {
		t.Error("a recipient is preselected")
	}

	l.tellBot(n, "Please come to the desk.")
	if got := l.tellBot(n, "!send").Text; !strings.HasPrefix(got, "Not sent yet") {
		t.Errorf("got %q, want a request to confirm the recipient", got)
	}
	l.tellBot(n, "!send patron noquote")
	if e := l.newestEntry(n); !slices.Equal(e.Recipients, []string{"mara@patron.example"}) || !e.Quote.Omit {
		t.Errorf("got a reply to %v with quote %+v, want one to the patron without a quote", e.Recipients, e.Quote)
	}
}

func TestQuoteCheckbox(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "I get error 403.")
	ana := l.as("ana")

	for _, tc := range []struct {
		preset, quote string
		want          desk.QuoteChoice
	}{
		{"", "", desk.QuoteChoice{}},
		{"on", "1-1", desk.QuoteChoice{}},
		{"on", "", desk.QuoteChoice{Omit: true}},
		{"off", "1-1", desk.QuoteChoice{Entry: desk.EntryRef{Ticket: n, Entry: 1}}},
	} {
		ana.post(ticketURL(n)+"/reply", "text", "Try again.", "quote-default", tc.preset, "quote", tc.quote)
		if got := l.newestEntry(n).Quote; got != tc.want {
			t.Errorf("default %q, checkbox %q: got %+v, want %+v", tc.preset, tc.quote, got, tc.want)
		}
	}
}

func TestBrowserForwardsATicket(t *testing.T) {
	v := newLive(t)
	n := v.ingestPatronMail("1", "Hi, whenever I sign in from home I get “Error 403, missing affiliation”. I need an article by Friday.")
	s := newScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.signIn("ana")

	s.open(ticketURL(n))
	s.waitFor(`$("[name=quote]").checked`)
	s.run(`$("#reply-cc").value = "tutor@uni.example", $("#reply-cc").dispatchEvent(new Event("input", {bubbles: true}))`)
	s.waitFor(`!$("[name=quote]").checked && $(".included").textContent.includes("hasn’t seen it")`)

	s.click("#start-forward")
	s.waitFor(`$("#forward") && document.readyState === "complete"`)
	s.typeIn("#forward [name=to]", serviceDesk)
	s.typeIn("#forward textarea", "Could you check this student’s account? Our subscription is fine.")
	s.open(ticketURL(n) + "?forward=1-1")
	s.waitFor(`$("#forward textarea").value.startsWith("Could you") && $("[name=include]").checked`)
	s.checkBothWidths("ticket-forward")
	s.run(`$("#forward").requestSubmit()`)
	s.waitFor(`$(".side-thread") && $("#text")?.value === ""`)

	forward := n + 1
	v.advanceClock(2 * time.Minute)
	v.ingestTeamMail(forward, "Fixed: we had her down as a leaver. Has anyone else from Nursing reported this?")
	s.open("/tickets")
	s.open(ticketURL(n))
	s.checkBothWidths("ticket-forwarded")
	s.waitFor(`$("nav a[href='/tickets']").textContent.match(/\d+/)?.[0] === "1"`) // the forward does not count

	s.run(`$(".side-opener a").click()`)
	s.waitFor(`$(".composer.outside") && document.readyState === "complete"`)
	s.typeIn("#text", "Yes, two others this week.")
	v.drafted("ana", forward, "Yes, two others this week.")
	v.drafted("ana", n, "")
	s.checkBothWidths("ticket-side-reply")
	s.run(`$("#reply").requestSubmit()`)
	s.waitFor(`$(".side-thread")?.textContent.includes("two others") && !$(".composer.outside")`)
	if got := v.newestEntry(forward).Recipients; !slices.Equal(got, []string{serviceDesk}) {
		t.Errorf("got recipients %v, want only the team", got)
	}
}
