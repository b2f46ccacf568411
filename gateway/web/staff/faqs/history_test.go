// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// saveTestFAQ saves an FAQ as an admin. By default it is published, and its slug is its question.
func saveTestFAQ(l *stafftest.Library, q desk.FAQ) {
	l.T.Helper()
	if q.Question == "" {
		q.Question = q.Slug + "?"
	}
	if q.Answer == "" {
		q.Answer = "Yes."
	}
	if q.State == "" {
		q.State = desk.FAQPublished
	}
	l.DoAsAdmin(&desk.SetFAQ{FAQ: q})
}

func TestSavingAnFAQWarnsOfADeletedPicture(t *testing.T) {
	l := stafftest.NewLibrary(t)
	const id = "picture-of-the-entrance"
	const answer = "![Entrance](picture:" + id + ")"
	const warning = "A picture in the answer has been deleted"
	l.DoAsAdmin(&desk.AddFile{File: id, Hash: strings.Repeat("a", 64), Name: "a.png", Type: "image/png", Size: 1})
	saveTestFAQ(l, desk.FAQ{Slug: "where"})

	lena := l.As("lena")
	save := func(answer string) stafftest.Page {
		return lena.SaveAndFollow("/faqs/where", "question", "where?", "answer", answer, "state", "published")
	}

	stafftest.AssertBodyLacks(t, save(answer), warning)
	stafftest.AssertBodyLacks(t, save("Upstairs."), warning)
	lena.Post("/faqs/where/delete-history")
	save(answer).AssertContains(t, http.StatusOK, "The FAQ is published.", warning)
}

func TestSavingAnFAQThatMovedToAnotherLibraryIsRefused(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	saveTestFAQ(l, desk.FAQ{Slug: "wifi", Library: "south"})

	page := l.As("nora").PostBlank("/faqs/wifi", "old", "wifi", "updated", "1", "question", "wifi?", "answer", "My text", "library", "north")
	page.AssertContains(t, http.StatusForbidden)
	stafftest.AssertBodyLacks(t, page, "My text")
}

func TestFAQHistoryIsOnlyForEditors(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	saveTestFAQ(l, desk.FAQ{Slug: "wifi", Answer: "The password is zanzibar today.", Library: "north"})

	nora := l.As("nora")
	save := func(answer string) stafftest.Page {
		return nora.SaveAndFollow("/faqs/wifi", "question", "wifi?", "answer", answer, "library", "north", "state", "published")
	}

	page := save("The password is <secret> today.")
	page.AssertContains(t, http.StatusOK, "The old text stays under History for 90 days.", "History (1)", "by Nora")
	if want := "The password is <del>zanzibar</del><ins>&lt;secret&gt;</ins> today."; !strings.Contains(page.Body, want) {
		t.Errorf("got %s, want %q", page.Body, want)
	}
	stafftest.AssertBodyLacks(t, save("The password is <secret> today."), "The old text stays", "History (2)")

	for _, account := range []string{"nils", "sue"} {
		stafftest.AssertBodyLacks(t, l.As(account).Get("/faqs/wifi"), "zanzibar", "History")
	}
	for _, path := range []string{"/faqs", "/faqs/export/faqs.csv"} {
		stafftest.AssertBodyLacks(t, nora.Get(path), "zanzibar")
	}
	l.As("sue").Post("/faqs/wifi/delete-history").AssertContains(t, http.StatusForbidden)

	page = nora.PostAndFollow("/faqs/wifi/delete-history")
	page.AssertContains(t, http.StatusOK, "The history was deleted.", "No earlier versions.")
	stafftest.AssertBodyLacks(t, page, "zanzibar")
	l.As("rosa").Get("/audit").AssertContains(t, http.StatusOK, "removed the history for published FAQ")
}

func TestDeletedFAQs(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	nora := l.As("nora")
	sue := l.As("sue")
	saveTestFAQ(l, desk.FAQ{Slug: "fees", Answer: "Zanzibar.", Library: "north", OldID: "7"})
	saveTestFAQ(l, desk.FAQ{Slug: "till", Library: "north", State: desk.FAQStaffOnly, OldURL: "https://old.example/till"})

	nora.PostAndFollow("/faqs/fees/delete").AssertContains(t, http.StatusOK, "restore it under More actions > Deleted FAQs")
	nora.Post("/faqs/till/delete")
	nora.Get("/deleted-faqs").InOrder(t, "till?", "Staff only", "fees?", "Nora", "Zanzibar.")

	sue.Get("/deleted-faqs").AssertContains(t, http.StatusOK, "No deleted FAQs.")
	for _, path := range []string{"/deleted-faqs/1/restore", "/deleted-faqs/1/delete", "/deleted-faqs/x/delete"} {
		sue.PostAndFollow(path).AssertContains(t, http.StatusOK, "Nothing was changed.")
	}

	saveTestFAQ(l, desk.FAQ{Slug: "fees", Question: "New?", Library: "north", OldID: "7"})
	nora.PostAndFollow("/deleted-faqs/1/restore").
		AssertContains(t, http.StatusOK, "restored as a draft", "it is now “fees-2”", "it has no redirect", "Zanzibar.")
	nora.PostAndFollow("/deleted-faqs/1/restore").AssertContains(t, http.StatusOK, "already been restored")

	saveTestFAQ(l, desk.FAQ{Slug: "cash", Library: "south", OldURL: "https://old.example/till"})
	page := nora.PostAndFollow("/deleted-faqs/2/restore")
	page.AssertContains(t, http.StatusOK, "restored for staff only")
	stafftest.AssertBodyLacks(t, page, "no redirect", "it is now")

	l.Read(func(rd desk.Reader) error {
		for slug, want := range map[string]string{"fees": "7", "fees-2": "", "till": "https://old.example/till"} {
			if q, err := rd.FAQ(slug); err != nil || q.OldID+q.OldURL != want {
				t.Errorf("%s: got %+v and %v, want the origin %q", slug, q, err, want)
			}
		}
		return nil
	})

	nora.Post("/faqs/till/delete")
	nora.PostAndFollow("/deleted-faqs/3/delete").AssertContains(t, http.StatusOK, "deleted for good", "No deleted FAQs.")
	l.As("rosa").Get("/audit").AssertContains(t, http.StatusOK, "removed the copy kept for a deleted FAQ")

	saveTestFAQ(l, desk.FAQ{Slug: "kiln", Answer: "To be written.", Library: "north", State: desk.FAQDraft})
	stafftest.AssertBodyLacks(t, nora.PostAndFollow("/faqs/kiln/delete"), "you can restore it")
}

func TestBrowserRestoreFAQVersion(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	l := stafftest.NewLive(t)
	saveTestFAQ(l.Library, desk.FAQ{Slug: "wifi", Question: "Code?", Answer: "It is \"1234\".\n\n- Ask", State: desk.FAQStaffOnly})
	saveTestFAQ(l.Library, desk.FAQ{Slug: "wifi", Question: "Wlan?", Answer: "Use eduroam."})
	saveTestFAQ(l.Library, desk.FAQ{Slug: "wifi", Question: "Wifi?", Answer: "Use the guest network."})

	b := stafftest.NewScreen(t, l)
	b.Inject(axe)
	b.SignIn("lena")
	b.Open("/faqs/wifi")
	b.WaitFor(`document.readyState === "complete" && $("#history details") && !$("#history details[open]")`)
	b.Run(`window.asked = [], window.agree = false, window.confirm = (text) => (asked.push(text), agree)`)
	b.Run(`document.addEventListener("faq:replace", () => (window.replaced = $("#answer").value))`)
	b.Run(`document.querySelectorAll("#history details").forEach((d) => (d.open = true))`)
	b.CheckBothWidths("FAQ history")

	b.Run(`$("#answer").form.removeAttribute("data-unsaved"), $("[data-question='Wlan?']").click()`)
	b.WaitFor(`asked.length === 0 && $("#question").value === "Wlan?" && window.replaced === "Use eduroam."`)

	b.Run(`$("[data-question='Code?']").click()`)
	b.WaitFor(`/staff only[^]*unsaved/.test(asked[0]) && $("#question").value === "Wlan?"`)

	b.Run(`window.agree = true, $("[data-question='Code?']").click()`)
	b.WaitFor(`window.replaced === 'It is "1234".\n\n- Ask' && document.activeElement === $("#restored")`)

	b.Run(`$("button.main[name=state]").click()`)
	b.WaitFor(`$(".flash")?.textContent.startsWith("The FAQ is published.") && $("#question").defaultValue === "Code?"`)
}

func TestBrowserRestoreFAQVersionOverKeptDraft(t *testing.T) {
	t.Parallel()
	s := openStoredFAQ(t, desk.FAQPublished)
	s.Live.AdvanceClock(time.Minute)
	storeFAQ(s.Live.Library, "Current", desk.FAQPublished)

	const restore = `window.confirm = () => true, $("#history [data-answer]").click()`
	const restored = `$("#answer-editor").textContent.startsWith("Ask us") && ` + markedUnsaved
	reopen(s, "/faqs/ask")
	s.Run(restore)
	s.WaitFor(restored)

	reopen(s, "/faqs/ask")
	s.WaitFor(draftRestored + ` && ` + restored)
	s.Run(restore)
	s.WaitFor(`$("#restored") && !$("#answer-editor").hidden`)

	s.Click("#draft-discard")
	s.WaitFor(`$("#answer-editor").textContent === "Current" && !$("#restored")`)
}
