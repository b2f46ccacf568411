// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
	"refdesk/gateway/wording"
)

const serviceDesk = "servicedesk@uni.example"

func ingestTeamMail(l *stafftest.Library, ticket uint64, text string, cc ...string) desk.Result {
	l.T.Helper()
	return l.Do("", &desk.IngestMail{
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

func TestForwardForm(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "I get error 403.")
	l.Do("ana", &desk.AddNote{Ticket: n, Text: "She sounded upset."})
	ana := l.As("ana")

	body := ana.Get(stafftest.TicketURL(n) + "?forward=new").Body
	if got := strings.Count(body, `name="include"`); got != 2 || !strings.Contains(body, `value="message-1-1" checked`) {
		t.Errorf("got %d items, want the ticked question and the patron's address", got)
	}

	ana.Post(stafftest.TicketURL(n)+"/forward", "to", "Mara <MARA@patron.example>", "text", "Can you check?").
		AssertContains(t, http.StatusUnprocessableEntity, "can’t go to the patron", "Can you check?")
	ana.Post(stafftest.TicketURL(n)+"/forward", "to", serviceDesk, "text", "Can you check?", "include", "message-1-3").
		AssertContains(t, http.StatusUnprocessableEntity, "no longer in the ticket")
	ana.Post(stafftest.TicketURL(n)+"/forward", "to", serviceDesk, "text", "Can you check?", "include", "message-1-1")

	forward := n + 1
	ana.Get(stafftest.TicketURL(forward)).AssertContains(t, http.StatusOK, "She sounded upset.", "Forwarded to "+serviceDesk)
	ana.PostAndFollow(stafftest.TicketURL(forward)+"/entries/2/undo").
		AssertContains(t, http.StatusOK, "A forward was cancelled", "Your forward is a draft again", "Can you check?")
}

func TestForwardShowsThatTheTeamCopiedThePatron(t *testing.T) {
	for cc, want := range map[string]bool{"MARA@patron.example": true, "network@uni.example": false} {
		l := stafftest.NewLibrary(t)
		n := l.IngestPatronMail("1", "I get error 403.")
		forward := l.Do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"}).Ticket
		ingestTeamMail(l, forward, "She owes fees.", cc)

		page := l.As("ana").Get(stafftest.TicketURL(n)).Body
		if got := strings.Contains(page, wording.CopiedToPatron); got != want {
			t.Errorf("Cc %s: the page warns: got %v, want %v", cc, got, want)
		}
		if got := strings.Contains(page, "The patron was copied"); got != want {
			t.Errorf("Cc %s: the card's heading warns: got %v, want %v", cc, got, want)
		}

		e := l.NewestEntry(forward)
		text, err := desk.Get(t.Context(), l.Store, desk.StaffActor("ana", ""), func(rd desk.Reader) string {
			return stafftext.EntryText(rd, "ana", e)
		})
		if err != nil || strings.Contains(text, wording.CopiedToPatron) != want {
			t.Errorf("Cc %s: got %q, %v in XMPP, want a warning: %v", cc, text, err, want)
		}
	}
}

func TestAlertAboutAForwardNamesItsTicket(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "I get error 403.")
	forward := l.Do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"}).Ticket
	result := ingestTeamMail(l, forward, "Fixed.")

	e := desk.Event{Kind: desk.EntryAdded, Ticket: forward, Entry: result.Entry, Value: string(desk.EntryMailIn)}
	got, err := desk.Get(t.Context(), l.Store, desk.StaffActor("ana", ""), func(rd desk.Reader) string {
		text := stafftext.EventForWeb(rd, "ana", e).Text
		return text
	})
	if want := "New email in forward 2 of ticket 1, from IT Service Desk."; err != nil || got != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestUntickingThePatronStartsAForward(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "I get error 403.")
	ana := l.As("ana")
	typed := []string{"ticks", "1", "forwards", ana.Get(stafftest.TicketURL(n)).Value("forwards"), "cc", serviceDesk, "text", "Is she a leaver?"}

	ana.Post(stafftest.TicketURL(n)+"/kept", typed...)
	typed = append(typed, "draft", ana.Get(stafftest.TicketURL(n)).Value("draft"))
	form := ana.PostAndFollow(stafftest.TicketURL(n)+"/reply", typed...)
	form.AssertContains(t, http.StatusOK, "Not sent yet", "Is she a leaver?")
	if e := l.NewestEntry(n); e.Purpose == desk.MailAnswer {
		t.Errorf("got a reply to %v, want none", e.Recipients)
	}

	ana.Post(stafftest.TicketURL(n)+"/forward", "to", serviceDesk, "text", "Is she a leaver?", "draft", form.Value("draft"))
	if strings.Contains(ana.Get(stafftest.TicketURL(n)).Body, "leaver?</textarea>") {
		t.Error("the forward's text is still in the reply box")
	}
}

func TestReplyBelowAnAsideNeedsARecipient(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "I get error 403.")
	l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Why?", To: []string{serviceDesk}, Cc: []string{serviceDesk}})
	ingestTeamMail(l, n, "She owes fees.")

	page := l.As("ana").Get(stafftest.TicketURL(n))
	page.AssertContains(t, http.StatusOK, "Tick who should get your reply")
	if strings.Contains(page.Body, `.example" checked`) {
		t.Error("a recipient is preselected")
	}

	tellBot(l, n, "Please come to the desk.")
	if got := tellBot(l, n, "!send").Text; !strings.HasPrefix(got, "Not sent: the latest message") {
		t.Errorf("got %q, want a request to confirm the recipient", got)
	}
	tellBot(l, n, "!send patron noquote")
	if e := l.NewestEntry(n); !slices.Equal(e.Recipients, []string{"mara@patron.example"}) || !e.Quote.Omit {
		t.Errorf("got a reply to %v with quote %+v, want one to the patron without a quote", e.Recipients, e.Quote)
	}
}

func TestQuoteCheckbox(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "I get error 403.")
	ana := l.As("ana")

	for _, tc := range []struct {
		preset, quote string
		want          desk.QuoteChoice
	}{
		{"", "", desk.QuoteChoice{}},
		{"on", "1-1", desk.QuoteChoice{}},
		{"on", "", desk.QuoteChoice{Omit: true}},
		{"off", "1-1", desk.QuoteChoice{Entry: desk.EntryRef{Ticket: n, Entry: 1}}},
	} {
		ana.Post(stafftest.TicketURL(n)+"/reply", "text", "Try again.", "quote-default", tc.preset, "quote", tc.quote)
		if got := l.NewestEntry(n).Quote; got != tc.want {
			t.Errorf("default %q, checkbox %q: got %+v, want %+v", tc.preset, tc.quote, got, tc.want)
		}
	}
}

func TestBrowserForwardsATicket(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.IngestPatronMail("1", "Hi, whenever I sign in from home I get “Error 403, missing affiliation”. I need an article by Friday.")
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.SignIn("ana")

	s.Open(stafftest.TicketURL(n))
	s.WaitFor(`$("[name=quote]").checked`)
	s.Run(`$("#reply-cc").value = "tutor@uni.example", $("#reply-cc").dispatchEvent(new Event("input", {bubbles: true}))`)
	s.WaitFor(`!$("[name=quote]").checked && $(".included").textContent.includes("hasn’t seen it")`)

	s.Click("#start-forward")
	s.WaitFor(`$("#forward") && document.readyState === "complete"`)
	s.TypeIn("#forward [name=to]", serviceDesk)
	s.TypeIn("#forward textarea", "Could you check this student’s account? Our subscription is fine.")
	s.Open(stafftest.TicketURL(n) + "?forward=1-1")
	s.WaitFor(`document.readyState === "complete" && !$("[data-catching-up]")`) // a late save reloads the page
	s.WaitFor(`$("#forward textarea").value.startsWith("Could you") && $("[name=include]").checked`)
	s.CheckBothWidths("ticket-forward")
	s.Run(`$("#forward").requestSubmit()`)
	s.WaitFor(`$(".side-thread") && $("#text")?.value === ""`)

	forward := n + 1
	v.AdvanceClock(2 * time.Minute)
	ingestTeamMail(v.Library, forward, "Fixed: we had her down as a leaver. Has anyone else from Nursing reported this?")
	s.Open("/tickets")
	s.Open(stafftest.TicketURL(n))
	s.CheckBothWidths("ticket-forwarded")
	s.WaitFor(`$("nav a[href='/tickets']").textContent.match(/\d+/)?.[0] === "1"`) // the forward does not count

	s.Run(`$(".side-opener a").click()`)
	s.WaitFor(`$(".composer.outside") && document.readyState === "complete"`)
	s.TypeIn("#text", "Yes, two others this week.")
	waitForDraft(v, "ana", forward, "Yes, two others this week.")
	waitForDraft(v, "ana", n, "")
	s.CheckBothWidths("ticket-side-reply")
	s.Run(`$("#reply").requestSubmit()`)
	s.WaitFor(`$(".side-thread")?.textContent.includes("two others") && !$(".composer.outside")`)
	if got := v.NewestEntry(forward).Recipients; !slices.Equal(got, []string{serviceDesk}) {
		t.Errorf("got recipients %v, want only the team", got)
	}
}
