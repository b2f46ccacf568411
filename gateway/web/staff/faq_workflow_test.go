// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

func TestStaffOnlyFAQIsHiddenFromPartners(t *testing.T) {
	l := newLibrary(t)
	l.do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "older", Question: "Zanzibar?", Answer: "x", State: desk.FAQStaffOnly}})
	l.makeConsortium()
	nora := l.as("nora")
	sue := l.as("sue")

	var picture struct{ Text string }
	if err := json.Unmarshal([]byte(nora.upload("/faqs/pictures/add", "picture-key-1", "a.png", string(webtest.Picture(20))).body), &picture); err != nil {
		t.Fatal(err)
	}
	nora.postAndFollow("/faqs/new", "slug", "safe", "question", "Zanzibar?", "answer", picture.Text, "topics", "Zanzibar",
		"library", "north", "state", "staff-only").assertContains(t, http.StatusOK, "saved for staff only")

	picturePath := "/faqs/pictures/f/" + desk.Pictures(picture.Text)[0]
	l.as("nils").get(picturePath).assertContains(t, http.StatusOK)
	l.as("ana").get("/faqs/older").assertContains(t, http.StatusOK, "Zanzibar")
	l.as("rosa").get("/faqs?show=staff-only").assertContains(t, http.StatusOK, "Staff only 2")

	sue.get("/faqs").assertContains(t, http.StatusOK, "Staff only 0")
	for _, path := range []string{"/faqs/safe", "/faq/safe", "/faqs/older", picturePath} {
		sue.get(path).assertContains(t, http.StatusNotFound)
	}
	for _, path := range []string{"/faqs", "/faqs?show=staff-only", "/faqs/export/faqs.csv", "/figures"} {
		if strings.Contains(sue.get(path).body, "anzibar") {
			t.Errorf("%s shows a partner the staff-only FAQ", path)
		}
	}

	for _, command := range []func(slug string) desk.Command{
		func(slug string) desk.Command { return &desk.DeleteFAQ{Slug: slug} },
		func(slug string) desk.Command { return &desk.SetFAQReview{Slug: slug} },
		func(slug string) desk.Command { return &desk.VoteFAQ{Slug: slug} },
		func(slug string) desk.Command {
			return &desk.AddWording{Source: desk.WordingSource{Slug: slug, Query: "x"}, Text: "x"}
		},
		func(slug string) desk.Command {
			return &desk.DismissWording{Source: desk.WordingSource{Slug: slug, Query: "x"}}
		},
		func(slug string) desk.Command {
			return &desk.RestoreWording{Source: desk.WordingSource{Slug: slug, Query: "x"}}
		},
	} {
		_, got := l.store.Do(t.Context(), desk.Request{Actor: desk.StaffActor("sue", ""), Command: command("safe")})
		_, want := l.store.Do(t.Context(), desk.Request{Actor: desk.StaffActor("sue", ""), Command: command("missing")})
		if !cmp.Equal(got, want) {
			t.Errorf("%T: got %v, want %v as for a missing FAQ", command(""), got, want)
		}
	}

	if got := sue.post("/faqs/new", "slug", "safe", "question", "Safe?", "answer", "x", "library", "south").location(); got != "/faqs/safe" {
		t.Errorf("got a redirect to %q, want the short name to be free", got)
	}
	nora.get("/faqs/safe-2").assertContains(t, http.StatusOK, "Zanzibar?")
}

func TestFAQTabsAndBulkActions(t *testing.T) {
	l := newLibrary(t)
	for _, q := range []desk.FAQ{
		{Slug: "fees", Question: "Fees?", State: desk.FAQPublished, ReviewDue: l.store.Now()},
		{Slug: "maps", Question: "Maps?", State: desk.FAQPublished},
		{Slug: "till", Question: "Till fees?", State: desk.FAQStaffOnly},
		{Slug: "kiln", Question: "Kiln?", State: desk.FAQDraft},
	} {
		q.Answer = "Yes."
		l.do("lena", &desk.SetFAQ{FAQ: q})
	}
	l.do("", &desk.CountFAQViews{Slug: "maps", Views: 9})
	l.do("", &desk.VoteFAQ{Slug: "fees"})

	lena := l.as("lena")
	lena.get("/faqs").assertContains(t, http.StatusOK, "All 4 Published 2", "Kiln? Draft", "Till fees? Staff only", "4 FAQs")
	lena.get("/faqs?show=published").assertContains(t, http.StatusOK, "Maps?", "Fees?", "2 FAQs")
	lena.get("/faqs").inOrder(t, "Maps?", "Fees?")
	lena.get("/faqs?sort=unhelpful").inOrder(t, "Fees?", "Maps?")
	lena.get("/faqs?q=fees").assertContains(t, http.StatusOK, "Published 1 Staff only 1 Drafts 0 Due for review 1")

	const bulk = "/faqs/bulk/change"
	lena.postAndFollow(bulk, "do", "state:published", "faq", "kiln", "faq", "till").
		assertContains(t, http.StatusOK, "Updated 1 FAQ. Skipped 1", "Published 3 Staff only 1")
	lena.postAndFollow(bulk, "do", "topic:Money", "faq", "fees", "topic", "money").assertContains(t, http.StatusOK, "Published 1 ")
	lena.postAndFollow(bulk, "do", "owner:nobody", "faq", "fees").assertContains(t, http.StatusOK, "The owner must be")

	ana := l.as("ana")
	ana.postAndFollow("/faqs/fees/reviewed").assertContains(t, http.StatusOK, "Nothing was changed", "Review due Today")
	lena.post(bulk, "do", "owner:ana", "faq", "fees")
	ana.postAndFollow("/faqs/fees/reviewed").assertContains(t, http.StatusOK, "The next review is due")
	ana.get("/faqs?owner=ana").assertContains(t, http.StatusOK, "Published 1 Staff only 0 Drafts 0 Due for review 0")
}

func TestProposeFAQFromChat(t *testing.T) {
	l := newLibrary(t)
	chat := l.openChat("p", "Mira Quill", "Can I book the kiln?")
	l.do("ana", &desk.ClaimChat{Chat: chat})
	l.do("ana", &desk.PostLine{Chat: chat, Kind: desk.NoteLine, Text: "Zanzibar"})
	l.do("ana", &desk.PostLine{Chat: chat, Text: "Yes, Mira Quill, on Mondays. Try *kiln*."})

	ana := l.as("ana")
	path := "/faq-proposals/" + decimal(chat)
	form := ana.get(path)
	form.assertContains(t, http.StatusOK, `on Mondays. Try \*kiln\*.`)
	if form.value("question") != "Can I book the kiln?" || strings.Contains(form.body, "Quill") || strings.Contains(form.body, "Zanzibar") {
		t.Errorf("got %s, want the question without the name or the note", form.text())
	}
	ana.postAndFollow(path, "question", "Kiln?", "answer", "On Mondays.").assertContains(t, http.StatusOK, "Drafts 1", "Proposed")

	lena := l.as("lena")
	lena.post(path, "question", "Oven?", "answer", "x").assertContains(t, http.StatusUnprocessableEntity, "already proposed")
	editor := lena.get("/faqs/new?proposal=" + decimal(chat))
	lena.post("/faqs/new", "proposal", editor.value("proposal"), "question", editor.value("question"), "answer", "x", "state", "published")
	lena.get("/faqs").assertContains(t, http.StatusOK, "Published 1 Staff only 0 Drafts 0", "Kiln?")

	l.do("ana", &desk.MarkUrgent{Chat: chat, Why: "Help"})
	ana.get(path).assertContains(t, http.StatusOK, "can’t be proposed from urgent")
}

func TestFAQImportPreviewListsPictures(t *testing.T) {
	const table = "Question,Answer,URL\nMaps?,<p><img src='/map.png'></p>,https://old.example/faq/7\n"
	newLibrary(t).as("lena").previewImport("/import/faqs", "faqs.csv", table).
		assertContains(t, http.StatusOK, "https://old.example/map.png", "Copy the pictures", "will redirect for 1 published FAQ")
}

func TestBrowserFAQBulkActions(t *testing.T) {
	l := newLive(t)
	l.do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "fees", Question: "Fees?", Answer: "No.", State: desk.FAQPublished}})

	b := newScreen(t, l)
	b.signIn("lena")
	b.open("/faqs")
	b.waitFor(`!$("[data-all]").hidden && !$(".faqs-selection").checkVisibility()`)
	b.run(`$("[data-all]").click()`)
	b.waitFor(`$("#selected").textContent === "1 selected" && $(".faqs-selection").checkVisibility()`)
	b.run(`$("[value='owner:ana']").click()`)
	b.waitFor(`$("td.owner")?.textContent === "Ana Lima"`)
}
