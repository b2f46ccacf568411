// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

const tooSmall = `[...document.querySelectorAll("a, button, input:not([type=hidden]), select")].filter((e) => {
	const r = e.getBoundingClientRect();
	return r.height > 0 && r.height < 23.5 && getComputedStyle(e).display !== "inline" && !e.closest("label") && !e.matches(".skip, .unseen");
}).map((e) => e.outerHTML.slice(0, 90))`

// furnished is a library on an ordinary day.
func furnished(t *testing.T) (l *stafftest.Library, invitation string) {
	l = stafftest.NewLibrary(t, func(c *session.Config, d *staff.Deps) {
		c.Demo = true
		d.Admin.Cluster = stafftest.ThreeNodes{}
		d.Admin.Connect.Library = "library.example"
	})

	l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: "desk.name", Value: "Willow Library"}})
	l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}})
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:         "reference",
		Name:       "Reference",
		Default:    true,
		TimeZone:   "Europe/Dublin",
		AnsweredBy: []string{"digital"},
		Fallbacks:  []string{"lena"},
		Tags:       []string{"renewals", "printing", "opening hours"},
		Hours:      []desk.OpeningSpan{{Weekday: 1, From: 540, To: 1020}, {Weekday: 2, From: 540, To: 750}, {Weekday: 2, From: 840, To: 1200}},
	}})

	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "otto",
		Name:        "Otto Quill",
		PublicName:  "Otto",
		Role:        desk.RoleOperator,
		Email:       "otto.quill@a-rather-long-name.library.example",
		Departments: []string{"reference", "digital"},
	}})

	l.DoAsAdmin(&desk.DisableStaff{Account: "otto"})
	l.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: []desk.Shift{
		{Staff: "ana", Location: "Booking desk", Days: 62, Every: 1, From: 540, To: 780},
		{
			Staff:    "ben",
			Location: "remote",
			Days:     42,
			Every:    1,
			First:    desk.DayOf(l.Store.Now().Std()) - 30,
			From:     780,
			To:       1020,
			Except:   []desk.Day{desk.DayOf(l.Store.Now().Std()) + 2},
		},
		{
			Staff: "lena",
			Every: 1,
			First: desk.DayOf(l.Store.Now().Std()) + 5,
			Last:  desk.DayOf(l.Store.Now().Std()) + 5,
			From:  600,
			To:    720,
		},
	}})

	for i, q := range [][2]string{
		{"how-many-books-can-i-borrow", "How many books can I borrow?"},
		{"can-i-print-from-my-own-laptop-and-what-does-a", "Can I print from my own laptop, and what does a page cost?"},
		{"where-do-i-return-a-book-when-the-library-is", "Where do I return a book when the library is closed?"},
	} {
		state := desk.FAQPublished
		if i == 1 {
			state = desk.FAQDraft
		}
		l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
			Slug: q[0], Question: q[1], State: state, Topics: []string{"Borrowing", "Everyday"},
			Answer: "**Twenty** at a time, for four weeks.\n\n- Renew on the [catalogue](https://library.example)\n- or ask us\n\n## Longer?\n\nAsk at the desk.",
		}})
	}

	l.Do("", &desk.VoteFAQ{Slug: "how-many-books-can-i-borrow", Up: true})
	for range 4 {
		l.Do("", &desk.CountFAQMiss{Query: "3d printer"})
	}

	l.Do("", &desk.CountFAQMiss{Query: "a rather long question about inter-library loans from abroad and their fees"})
	l.Do("rosa", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hello", Text: "Hello {name|there}, thank you for waiting. How can I help?"}})
	l.Do("rosa", &desk.SetSavedReply{SavedReply: desk.SavedReply{
		Owner: "rosa",
		Name:  "hours",
		Text:  "We are open from nine to five on weekdays.\nOn Saturdays until one.",
	}})

	l.Do("rosa", &desk.ImportSavedReply{Import: "a", SavedReply: desk.SavedReply{Name: "atlas", Text: "The atlases are on the second floor."}})
	l.Do("rosa", &desk.ImportStaff{Import: "b", Staff: desk.Staff{
		Account:    "uma",
		Name:       "Uma Reed",
		PublicName: "Uma",
		Role:       desk.RoleOperator,
	}})

	l.Do("", &desk.RecordUnlinkedJID{Account: "ben"})
	l.QueueReply("Is the café open on Sundays?", "Yes.", stafftest.SystemMailBody)
	l.Do("", &desk.QueueSystemMail{
		To:        "nia@library.example",
		MessageID: "<n1@library.example>",
		Body:      []byte("From: Willow Library <help@library.example>\r\nSubject: Your account at the desk of Willow Library\r\n\r\nHello Nia,\r\n\r\nthis page lets you choose a password and begin.\r\n"),
	})

	l.Do("rosa", &desk.AssignTicket{Ticket: l.IngestPatronMail("waits", "Have you old maps of the harbour?"), To: "rosa"})
	l.Do("lena", &desk.RecordAccess{What: desk.AuditRead, Of: desk.AuditTicket, Ref: 1})
	l.Do("lena", &desk.ChangeSites{Add: []string{"https://www.library.example"}})
	l.As("rosa").Post("/devices", "client", "gajim", "name", "Gajim at the reference desk")
	addErasure(l)
	addImports(l)
	l.MakeConsortium()
	link, err := l.Invite(l.Service.Node(), "ben", desk.LinkInvite)
	if err != nil {
		t.Fatal(err)
	}

	return l, strings.TrimPrefix(link, l.Service.Config.URL)
}

// addErasure has two people ask, one of whom is erased while a node is away.
func addErasure(l *stafftest.Library) {
	l.T.Helper()
	for _, name := range []string{"ada", "bea"} {
		l.Do("", &desk.AskQuestion{
			ID:         name,
			Department: "reference",
			Question:   "Is the hall warm?",
			Name:       name,
			Email:      name + "@patron.example",
		})
	}

	l.Do("", &desk.NodeUp{Node: "n0", Incarnation: "one"})
	l.Do("", &desk.NodeUp{Node: "n1", Incarnation: "one"})
	l.Do("", &desk.NodeDown{Node: "n1", Incarnation: "one"})
	l.Do("", &desk.Erase{Person: desk.Person{Email: "ada@patron.example"}})
	l.Do("", &desk.ContinueErasure{})
	l.Do("", &desk.ConfirmErasure{Node: "n0", Erasure: 1})
}

// addImports has a file with chats that waits to be looked at, and another one that is being brought in.
func addImports(l *stafftest.Library) {
	l.T.Helper()
	l.Do("rosa", &desk.SetImport{
		ID:   "a",
		Kind: desk.ImportedTickets,
		Name: "tickets-2025.csv",
		File: desktest.FileHash("a"),
	})

	l.Do("rosa", &desk.BeginImport{ID: "a"})
	l.Do("", &desk.ReserveImport{ID: "a", Count: 3, Left: 2})
	l.Do("", &desk.ImportConversation{
		Import: "a",
		Last:   true,
		Conversation: desk.Conversation{
			Department: "reference",
			Opened:     1,
			Ended:      1,
			State:      desk.TicketClosed,
			Subject:    "Atlas",
		},
		Messages: []desk.ImportedMessage{{At: 1, From: desk.FromPatron, Text: "Atlas?"}},
	})

	l.As("rosa").Upload("/import/chats", "", "chats.csv", stafftest.LibAnswersChats)
}

// TestLooks checks staff pages for axe violations, overflow, layout shifts and small targets. Only a
// thorough run repeats axe in the wider viewports. REFDESK_SHOTS=DIR saves screenshots.
func TestLooks(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	l, invitation := furnished(t)
	for account, groups := range map[string][][]string{
		"lena": {
			{"/devices#alerts", "/devices?clients#devices", "/devices?keys#keys", "/devices?password#pw", "/devices?sessions#browsers"},
			{"/rota?view=shifts", "/rota?view=import", "/replies?new=1"},
		},
		"":    {{"/sign-in", "/forgot", "/forgot?asked", invitation, "/link/none"}},
		"ana": {{"/help", "/help/staff/chats", "/help?q=snooze"}},
		"rosa": {
			{"/welcome", "/devices", "/second-step", "/urgent", "/sign-out/chats", "/people", "/people/ana", "/people/rosa", "/people/otto", "/departments", "/departments/reference", "/widget", "/nothing"},
			{"/departments/reference#section-holidays", "/departments/reference/period", "/departments/reference/rule", "/departments/reference/members"},
			{"/rota", "/rota/reference?edit=1", "/figures", "/nodes", "/setup", "/details", "/mail-accounts", "/mail-accounts/new?provider=microsoft", "/audit", "/erase", "/erase/1", "/erase?sure"},
			{"/settings", "/settings?q=zzz", "/bans", "/off-campus", "/synonyms", "/search-model", "/sign-ins", "/sms", "/webhooks", "/api-keys", "/libraries", "/libraries/north", "/libraries/north/people", "/figures#libraries"},
			{"/faqs", "/faqs?q=zzz", "/faqs/how-many-books-can-i-borrow", "/faqs/new", "/import/faqs", "/import/chats", "/import/chats/waiting", "/import/people", "/import/patrons", "/import/replies", "/replies", "/replies?edit=hours", "/outbox", "/outbox/1", "/outbox/2", "menu"},
		},
	} {
		for _, paths := range groups {
			t.Run(paths[0], func(t *testing.T) {
				t.Parallel()
				b := l.Browse(t)
				b.Inject(axe)
				if account != "" {
					b.SignIn(account)
				}

				for _, path := range paths {
					checkPage(b, path, strings.Replace(path, invitation, "/invitation", 1))
				}
			})
		}
	}
}

// checkPage checks a page in a narrow and a wide window.
func checkPage(b *stafftest.Browser, path, name string) {
	b.T.Helper()
	if path == "menu" {
		b.Open("/faqs")
	} else if strings.HasPrefix(path, "/import/chats/") {
		b.Open("/import/chats")
	} else {
		b.Open(path)
	}

	b.Steady(name)
	if strings.HasPrefix(path, "/import/chats/") {
		b.Do(chromedp.Click(".imports a"), chromedp.WaitVisible("#kind"))
	}
	if path == "/erase?sure" { // this page is the answer to a form
		b.Do(chromedp.SendKeys("#email", "bea@patron.example"), chromedp.KeyEvent("\r"), chromedp.WaitVisible("#records"))
	}

	for width, accessible := range map[int64]func(string, ...func(string)){320: b.Accessible, 390: b.AccessibleWide, 1280: b.AccessibleWide} {
		if width == webtest.PhoneWidth && !webtest.Thorough() {
			continue
		}

		b.Do(chromedp.EmulateViewport(width, webtest.LaptopHeight))
		if path == "menu" {
			if width > 320 {
				continue // it stands beside the page
			}
			b.Do(chromedp.Focus("#menu"), chromedp.KeyEvent("\r"), chromedp.WaitVisible("#nav"))
		}

		state := fmt.Sprintf("%s, %d wide", name, width)
		b.Tidy(state)
		if width == 320 || webtest.Thorough() {
			accessible(state, func(scheme string) { b.Screenshot(fmt.Sprintf("%s_%s_%d", name, scheme, width)) })
		}

		b.Reachable(state)
		b.MenusReachable(state)
		for _, e := range b.EvalStrings(tooSmall) {
			b.T.Errorf("%s, %d wide: too small: %s", name, width, e)
		}
	}
}
