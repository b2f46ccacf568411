// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// If a ticket gets a new message while a reply is being written, Send shows that message and keeps the
// draft. A second Send succeeds.
func TestNewEntriesRequireResubmittingReply(t *testing.T) {
	for name, tc := range map[string]struct {
		news func(l *stafftest.Library, n uint64, p stafftest.Page)
		says string
	}{
		"the patron": {func(l *stafftest.Library, n uint64, _ stafftest.Page) {
			l.IngestPatronMail("2", "Do NOT renew!", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
		}, "Do NOT renew!"},
		"a colleague": {func(l *stafftest.Library, n uint64, _ stafftest.Page) {
			lena := l.As("lena")
			assertReplySent(lena, t, n, lena.Get(stafftest.TicketURL(n)), "They can’t be renewed.")
		}, "They can’t be renewed."},
		"one’s own phone": {func(l *stafftest.Library, n uint64, p stafftest.Page) {
			assertReplySent(l.As("ana"), t, n, p, "Renewed until May.")
		}, "Renewed until May."},
	} {
		t.Run(name, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			n := l.IngestPatronMail("1", "Please renew my books.")
			ana := l.As("ana")
			p := ana.Get(stafftest.TicketURL(n))
			tc.news(l, n, p)
			p = postReply(ana, n, p, "Renewed.")
			p.AssertContains(t, http.StatusUnprocessableEntity, "Not sent yet: there is new activity on this ticket.", "Renewed.")
			if i := strings.Index(p.Text(), "Not sent yet"); !strings.Contains(p.Text()[i:], tc.says) {
				t.Error("the new message is not shown beside the unsent reply")
			}

			assertReplySent(ana, t, n, p, "Renewed.")
		})
	}
}

// postReply submits a reply with the hidden fields of the ticket page p.
func postReply(v *stafftest.Visitor, n uint64, p stafftest.Page, text string) stafftest.Page {
	return v.Post(stafftest.TicketURL(n)+"/reply", "key", p.Value("key"), "by", p.Value("by"), "seen", p.Value("seen"), "draft", p.Value("draft"), "text", text)
}

// assertReplySent posts a reply and fails the test unless it is accepted.
func assertReplySent(v *stafftest.Visitor, t *testing.T, n uint64, p stafftest.Page, text string) {
	t.Helper()
	if p := postReply(v, n, p, text); p.Status != http.StatusSeeOther {
		t.Errorf("sending %q: got %d %s, want 303", text, p.Status, p.Text())
	}
}

// A draft belongs to its author, warns of newer messages, and can still be read and discarded after
// the ticket moves to another department.
func TestDraftsGoWithTheirWriter(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Please renew my books.")
	at := stafftest.TicketURL(n)
	ana := l.As("ana")
	p := ana.Get(at)
	keep := func(v *stafftest.Visitor) stafftest.Page {
		return v.Post(at+"/kept", "by", p.Value("by"), "seen", p.Value("seen"), "draft", p.Value("draft"), "text", "Dear Mia, I will", "note", "")
	}

	keep(ana).AssertContains(t, http.StatusOK)
	lena := l.As("lena")
	keep(lena).AssertContains(t, http.StatusForbidden, "Another user has signed in to this browser.")
	if p := postReply(lena, n, p, "Dear Mia, I will"); p.Status != http.StatusSeeOther || len(l.Entries(n)) != 2 {
		t.Errorf("Lena's reply with Ana's text: got status %d and %d entries, want 303 and 2", p.Status, len(l.Entries(n)))
	}

	l.IngestPatronMail("2", "Do NOT renew!", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	ana.Get(at).AssertContains(t, http.StatusOK, "New since you started your draft:", "Dear Mia, I will")
	if strings.Contains(ana.Get(at).Text(), "since you started") {
		t.Error("a message that Ana has read is still marked as new")
	}

	l.Do("lena", &desk.AssignTicket{Ticket: n, Department: "digital"})
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "has moved to another department", "Dear Mia, I will")
	if p := ana.PostAndFollow(at + "/draft"); p.Status != http.StatusOK || strings.Contains(p.Text(), "Dear Mia") {
		t.Errorf("after discarding: got %d %s, want 200 and no draft", p.Status, p.Text())
	}
}

// waitForDraft waits until the desk has stored a text as an account's draft.
func waitForDraft(v *stafftest.Live, account string, ticket uint64, text string) {
	v.T.Helper()
	v.Eventually("the draft is "+strconv.Quote(text), func() (ok bool) {
		err := v.Store.View(context.Background(), desk.StaffActor(account, ""), func(r desk.Reader) error {
			d, err := r.Draft(ticket)
			ok = (err == nil && d.Text() == text) || (errors.Is(err, &desk.Error{Code: desk.NotFound}) && text == "")
			return nil
		})
		return err == nil && ok
	})
}

// Colleagues see who is writing a reply, on both the ticket and the list, until it is sent.
func TestBrowserWriting(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenTicket("May I renew?", "a@example.org")
	ana := stafftest.NewScreen(t, v)
	lena := stafftest.NewScreen(t, v)
	list := stafftest.NewScreen(t, v)
	ana.SignIn("ana")
	lena.SignIn("lena")
	list.SignIn("lena")
	ana.Open(stafftest.TicketURL(n))
	lena.Open(stafftest.TicketURL(n))
	list.Open("/tickets")
	const said = `$("[data-writers]") && $("[data-writers]").textContent === `
	lena.WaitFor(`$("#dock") && ` + said + `""`)
	list.WaitFor(`$("#dock") && ` + said + `""`)
	ana.TypeIn("#text", "Dear Mia")
	lena.WaitFor(said + `"Ana is writing…"`)
	list.WaitFor(said + `"Ana is writing…" && !$("[data-writers]").hidden`)
	list.Open("/tickets")
	list.WaitFor(said + `"Ana is writing…"`)
	ana.Open("/tickets")
	ana.WaitFor(`$("#ticket-list").textContent.includes("Draft") && ` + said + `""`)
	ana.Open(stafftest.TicketURL(n))
	ana.WaitFor(`$("#text") && $("#text").value === "Dear Mia"`)
	ana.TypeIn("#text", "Dear Mia, yes.")
	ana.Run(`$("#reply").requestSubmit()`)
	ana.WaitFor(`document.body.textContent.includes("Your answer is on its way") && $("#text").value === ""`)
	lena.WaitFor(said + `""`)
	list.WaitFor(`!$("[data-writers]") && $("#ticket-list .empty")`)
}

// A draft survives navigation, sign-out, an accidental Discard and edits in another window. Another
// user in the same browser cannot save or send it.
func TestBrowserKeepsDrafts(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenTicket("May I renew?", "a@example.org")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	s.TypeIn("#text", "Dear Mia, ")
	s.Open("/faqs")
	waitForDraft(v, "ana", n, "Dear Mia,")

	s.Open(stafftest.TicketURL(n))
	s.WaitFor(`$("#text") && $("#text").value === "Dear Mia," && !$("#throw-away").hidden && $("#get-back").hidden`)
	s.Click("#throw-away")
	s.WaitFor(`$("#text").value === "" && $("#throw-away").hidden`)
	waitForDraft(v, "ana", n, "")
	s.Click("#get-back")
	s.WaitFor(`$("#text").value === "Dear Mia," && $("#get-back").hidden`)
	waitForDraft(v, "ana", n, "Dear Mia,")

	s.Run(`window.WebSocket = class { send() {} close() {} }`)                    // a reconnect as Lena would make the page leave
	s.Run(`fetch("/sign-out", {method: "POST"}).then(() => (window.out = true))`) // on another tab
	s.WaitFor(`window.out`)
	s.TypeIn("#text", "Dear Mia, yes.")
	s.Run(`$("#reply").requestSubmit()`)
	s.WaitFor(`$("#draft-note").textContent.startsWith("You are signed out.") && $("#text").value === "Dear Mia, yes."`)
	enter := func(account string) {
		t.Helper()
		s.Run(fmt.Sprintf(`fetch("/sign-in", {method: "POST", body: new URLSearchParams({username: %q, password: %q})}).then(() => (window.is = %[1]q))`, account, stafftest.Password))
		s.WaitFor(`window.is === ` + strconv.Quote(account))
	}
	enter("lena")
	s.Run(`$("#reply").requestSubmit()`)
	s.WaitFor(`$("#draft-note").textContent.startsWith("Another user has signed in")`)
	waitForDraft(v, "lena", n, "")
	waitForDraft(v, "ana", n, "Dear Mia,")
	enter("ana")
	s.Run(`$("#reply").requestSubmit()`)
	s.WaitFor(`document.body.textContent.includes("Your answer is on its way") && $("#text").value === ""`)
	if all := v.Entries(n); all[len(all)-1].By != "ana" || all[len(all)-1].Text != "Dear Mia, yes." {
		t.Errorf("last entry = %+v, want Ana's reply", all[len(all)-1])
	}
	s.Do(chromedp.NavigateBack())
	s.WaitFor(`document.readyState === "complete" && $("#text") && $("#text").value === ""`)
	s.Open("/tickets")
	waitForDraft(v, "ana", n, "")

	other := stafftest.NewScreen(t, v)
	other.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	other.Open(stafftest.TicketURL(n))
	s.TypeIn("#text", "On the phone.")
	waitForDraft(v, "ana", n, "On the phone.")
	other.TypeIn("#text", "At the desk.")
	other.WaitFor(`$("#text").value === "On the phone.\n\nAt the desk." && $("#draft-note").textContent.startsWith("You also edited this draft in another window")`)
	waitForDraft(v, "ana", n, "On the phone.\n\nAt the desk.")
	other.Run(`$("#reply").requestSubmit()`)
	other.WaitFor(`document.body.textContent.includes("Your answer is on its way")`)
	s.Run(`$("#reply").requestSubmit()`)
	s.WaitFor(`$("#wrong") && $(".to-answer blockquote").textContent.includes("At the desk.") && $(".older-text").textContent.includes("On the phone.")`)
}
