// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

const bulkFAQPath = "/faqs/bulk/change"

func TestBrokenFAQLinks(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	for _, q := range []desk.FAQ{
		{Slug: "fees", Library: "north", OldID: "7"},
		{Slug: "kiln", Library: "north", State: desk.FAQDraft, OldID: "8", Answer: "[broken](/faq/from-a-draft)"},
		{Slug: "loom", Library: "south", OldID: "9"},
		{Slug: "maps", Library: "east", OldID: "9"},
		{Slug: "safe", Library: "south", State: desk.FAQDraft, Question: "Zanzibar?"},
	} {
		saveTestFAQ(l, q)
	}

	nora := l.As("nora")
	home, _, _ := strings.Cut(nora.Get("/faqs").LinkTo("View help centre"), "?")
	for link, want := range map[string]string{
		"/faq/fees#top":              "",
		"fees/":                      "",
		home + "/7":                  "",
		"/faq/loom":                  "",
		"/faq/9?department=south":    "",
		"/faq/fees?department=gone":  "",
		"#top":                       "",
		"/faq?topic=x":               "",
		"https://a.example/faq/gone": "",
		"/faq/gone#top":              "Missing",
		"gone":                       "Missing",
		home + "/gone/":              "Missing",
		"/faq/Fees":                  "Missing",
		"/faq/9":                     "Missing",
		"/faq/fees?department=south": "Missing",
		"/faq/safe":                  "Missing",
		"/faq/kiln":                  "Draft kiln?",
		"/faq/8":                     "Draft kiln?",
	} {
		saveTestFAQ(l, desk.FAQ{Slug: "start", Library: "north", Answer: "[Here](" + link + ")"})
		page := nora.Get("/broken-faq-links")
		if want == "" {
			page.AssertContains(t, http.StatusOK, "No broken links")
		} else {
			page.AssertContains(t, http.StatusOK, "start?", "Here "+link+" "+want)
		}
		stafftest.AssertBodyLacks(t, page, "Zanzibar", "from-a-draft")
	}
}

func TestWithdrawingNamesFAQsWhoseLinksBroke(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	saveTestFAQ(l, desk.FAQ{Slug: "a-broken-before", Answer: "[x](/faq/gone)"})
	for i := range 7 {
		saveTestFAQ(l, desk.FAQ{Slug: fmt.Sprint("link", i), Question: fmt.Sprint(i, strings.Repeat("é", 200)), Answer: "[x](/faq/7)"})
	}

	for name, withdraw := range map[string]func() stafftest.Page{
		"delete": func() stafftest.Page { return lena.PostAndFollow("/faqs/fees/delete") },
		"bulk":   func() stafftest.Page { return lena.PostAndFollow(bulkFAQPath, "do", "state:draft", "faq", "fees") },
		"save": func() stafftest.Page {
			return lena.SaveAndFollow("/faqs/fees", "question", "Fees?", "answer", "No.", "state", "staff-only")
		},
	} {
		saveTestFAQ(l, desk.FAQ{Slug: "fees", OldID: "7"})
		t.Log(name)
		withdraw().AssertContains(t, http.StatusOK, "This broke links in “0é", "“4é", "…” and 2 more. See More actions > Broken FAQ links.")
	}

	saveTestFAQ(l, desk.FAQ{Slug: "fees", OldID: "7", State: desk.FAQDraft})
	stafftest.AssertBodyLacks(t, lena.PostAndFollow("/faqs/fees/delete"), "This broke links")
}

func assertTopics(t *testing.T, l *stafftest.Library, want map[string]string) {
	t.Helper()
	l.Read(func(rd desk.Reader) error {
		for _, q := range rd.FAQs() {
			if got := strings.Join(q.Topics, " "); want[q.Slug] != "" && got != want[q.Slug] {
				t.Errorf("%s: got topics %q, want %q", q.Slug, got, want[q.Slug])
			}
		}
		return nil
	})
}

func TestRenameTopic(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	for i := range 51 {
		saveTestFAQ(l, desk.FAQ{Slug: fmt.Sprint("n", i), Library: "north", Topics: []string{"wifi", "Study"}})
	}
	saveTestFAQ(l, desk.FAQ{Slug: "both", Library: "north", Topics: []string{"Wifi", "Study", "IT"}, State: desk.FAQStaffOnly})
	saveTestFAQ(l, desk.FAQ{Slug: "south", Library: "south", Topics: []string{"wifi"}})
	saveTestFAQ(l, desk.FAQ{Slug: "shared", Topics: []string{"wifi"}})

	const path = "/faqs/bulk/rename-topic"
	nora := l.As("nora")
	nora.Get("/faqs?topic=wifi&q=n7").AssertContains(t, http.StatusOK, "Rename topic", "Changes 52 FAQs", "URL changes")
	stafftest.AssertBodyLacks(t, nora.Get("/faqs?topic=wifi&library=-"), "Rename topic")
	stafftest.AssertBodyLacks(t, l.As("nils").Get("/faqs?topic=wifi"), "Rename topic")

	nora.PostAndFollow(path, "topic", "wifi", "name", " ").AssertContains(t, http.StatusOK, "Nothing was changed")
	nora.PostAndFollow(path, "topic", "gone", "name", "x").AssertContains(t, http.StatusOK, "Nothing was changed")
	nora.PostAndFollow(path, "topic", "wifi", "name", strings.Repeat("x", 501)).AssertContains(t, http.StatusOK, "Nothing was changed. Skipped 52")

	nora.PostAndFollow(path, "topic", "wifi", "name", "WiFi", "q", "n7", "show", "draft", "owner", "nils").
		AssertContains(t, http.StatusOK, "to “WiFi” in 52 FAQs. The old name stays on 1 shared FAQ")
	assertTopics(t, l, map[string]string{"n50": "WiFi Study", "both": "WiFi Study IT", "south": "wifi", "shared": "wifi"})

	nora.PostAndFollow(path, "topic", "wifi", "name", "it").AssertContains(t, http.StatusOK, "Merged “WiFi” into “IT” in 52 FAQs.", "Topic IT")
	assertTopics(t, l, map[string]string{"n50": "IT Study", "both": "IT Study"})

	l.As("rosa").PostAndFollow(path, "topic", "wifi", "name", "it", "library", "south").AssertContains(t, http.StatusOK, "Renamed", "in 1 FAQ.")
	assertTopics(t, l, map[string]string{"south": "it", "shared": "wifi"})
}

func TestFeatureFAQs(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	saveTestFAQ(l, desk.FAQ{Slug: "fees", Library: "north"})
	saveTestFAQ(l, desk.FAQ{Slug: "kiln", Library: "north", State: desk.FAQDraft})
	saveTestFAQ(l, desk.FAQ{Slug: "shared"})

	nora := l.As("nora")
	nora.PostAndFollow(bulkFAQPath, "do", "feature", "faq", "fees", "faq", "kiln", "faq", "shared").
		AssertContains(t, http.StatusOK, "Updated 2 FAQs. Skipped 1", "only those that are published", "fees? Featured", "kiln? Draft Featured")
	nora.PostAndFollow(bulkFAQPath, "do", "unfeature", "faq", "fees").AssertContains(t, http.StatusOK, "fees? North Library")
}

func TestBrowserNewTopicOnEnter(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLive(t)
	saveTestFAQ(l.Library, desk.FAQ{Slug: "fees"})

	b := stafftest.NewScreen(t, l)
	b.SignIn("lena")
	b.Open("/faqs")
	b.WaitFor(`!$("[data-all]").hidden`)
	b.Run(`$("[data-all]").click(), $("#add-topic").open = true, $("#new-topic").focus()`)
	b.WaitFor(`document.activeElement === $("#new-topic")`)
	b.Press(" Money  matters")
	b.Enter()
	b.WaitFor(`$("td.topic .tag")?.textContent === "Money matters"`)
}

func TestBrowserRenameTopicSelectsItsName(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLive(t)
	saveTestFAQ(l.Library, desk.FAQ{Slug: "fees", Topics: []string{"Fines"}})

	b := stafftest.NewScreen(t, l)
	b.SignIn("lena")
	b.Open("/faqs?topic=fines")
	b.WaitFor(`!$("[data-all]").hidden`)
	b.Click("#rename-topic summary")
	b.WaitFor(`document.activeElement === $("#topic-name")`)
	b.Press("Money")
	b.Enter()
	b.WaitFor(`$("td.topic .tag")?.textContent === "Money"`)
}

func TestBrowserDeletedFAQsAndBrokenLinks(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	l := stafftest.NewLive(t)
	saveTestFAQ(l.Library, desk.FAQ{Slug: "fees", Answer: "See [the kiln](/faq/kiln) and [the loom](/faq/loom)."})
	saveTestFAQ(l.Library, desk.FAQ{Slug: "kiln", State: desk.FAQStaffOnly})
	saveTestFAQ(l.Library, desk.FAQ{Slug: "loom", State: desk.FAQDraft})
	l.DoAsAdmin(&desk.DeleteFAQ{Slug: "kiln"})

	b := stafftest.NewScreen(t, l)
	b.Inject(axe)
	b.SignIn("lena")
	for path, text := range map[string]string{"/deleted-faqs": "Delete for good", "/broken-faq-links": "Missing"} {
		b.Open(path)
		b.WaitFor(fmt.Sprintf(`$("main").textContent.includes(%q)`, text))
		b.CheckBothWidths(path[1:])
	}
}
