// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

func TestStaffOnlyFAQIsHiddenFromPartners(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "older", Question: "Zanzibar?", Answer: "x", State: desk.FAQStaffOnly}})
	l.MakeConsortium()
	nora := l.As("nora")
	sue := l.As("sue")

	var picture struct{ URL string }
	if err := json.Unmarshal([]byte(nora.Upload("/faqs/pictures/add", "picture-key-1", "a.png", string(webtest.Picture(20))).Body), &picture); err != nil {
		t.Fatal(err)
	}
	nora.PostAndFollow("/faqs/new", "slug", "safe", "question", "Zanzibar?", "answer", "![]("+picture.URL+")", "topics", "Zanzibar",
		"library", "north", "state", "staff-only").AssertContains(t, http.StatusOK, "saved for staff only")

	picturePath := "/faqs/pictures/f/" + strings.TrimPrefix(picture.URL, desk.PictureScheme)
	l.As("nils").Get(picturePath).AssertContains(t, http.StatusOK)
	l.As("ana").Get("/faqs/older").AssertContains(t, http.StatusOK, "Zanzibar")
	l.As("rosa").Get("/faqs?show=staff-only").AssertContains(t, http.StatusOK, "Staff only 2")

	sue.Get("/faqs").AssertContains(t, http.StatusOK, "Staff only 0")
	for _, path := range []string{"/faqs/safe", "/faq/safe", "/faqs/older", picturePath} {
		sue.Get(path).AssertContains(t, http.StatusNotFound)
	}
	for _, path := range []string{"/faqs", "/faqs?show=staff-only", "/faqs/export/faqs.csv", "/figures"} {
		if strings.Contains(sue.Get(path).Body, "anzibar") {
			t.Errorf("%s shows a partner the staff-only FAQ", path)
		}
	}

	for _, command := range []func(slug string) desk.Command{
		func(slug string) desk.Command { return &desk.DeleteFAQ{Slug: slug} },
		func(slug string) desk.Command { return &desk.SetFAQReview{Slug: slug} },
		func(slug string) desk.Command { return &desk.VoteFAQ{Slug: slug} },
		func(slug string) desk.Command {
			return &desk.AddPhrasing{Source: desk.PhrasingSource{Slug: slug, Query: "x"}, Text: "x"}
		},
		func(slug string) desk.Command {
			return &desk.DismissPhrasing{Source: desk.PhrasingSource{Slug: slug, Query: "x"}}
		},
		func(slug string) desk.Command {
			return &desk.RestorePhrasing{Source: desk.PhrasingSource{Slug: slug, Query: "x"}}
		},
	} {
		_, got := l.Store.Do(t.Context(), desk.Request{Actor: desk.StaffActor("sue", ""), Command: command("safe")})
		_, want := l.Store.Do(t.Context(), desk.Request{Actor: desk.StaffActor("sue", ""), Command: command("missing")})
		if !cmp.Equal(got, want) {
			t.Errorf("%T: got %v, want %v as for a missing FAQ", command(""), got, want)
		}
	}

	if got := sue.Post("/faqs/new", "slug", "safe", "question", "Safe?", "answer", "x", "library", "south").Location(); got != "/faqs/safe" {
		t.Errorf("got a redirect to %q, want the short name to be free", got)
	}
	nora.Get("/faqs/safe-2").AssertContains(t, http.StatusOK, "Zanzibar?")
}

func TestFAQTabsAndBulkActions(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for _, q := range []desk.FAQ{
		{Slug: "fees", Question: "Fees?", State: desk.FAQPublished, ReviewDue: l.Store.Now()},
		{Slug: "maps", Question: "Maps?", State: desk.FAQPublished},
		{Slug: "till", Question: "Till fees?", State: desk.FAQStaffOnly},
		{Slug: "kiln", Question: "Kiln?", State: desk.FAQDraft},
	} {
		q.Answer = "Yes."
		l.Do("lena", &desk.SetFAQ{FAQ: q})
	}
	l.Do("", &desk.CountFAQViews{Slug: "maps", Views: 9})
	l.Do("", &desk.VoteFAQ{Slug: "fees"})

	lena := l.As("lena")
	lena.Get("/faqs").AssertContains(t, http.StatusOK, "All 4 Published 2", "Kiln? Draft", "Till fees? Staff only", "4 FAQs")
	lena.Get("/faqs?show=published").AssertContains(t, http.StatusOK, "Maps?", "Fees?", "2 FAQs")
	lena.Get("/faqs").InOrder(t, "Maps?", "Fees?")
	lena.Get("/faqs?sort=unhelpful").InOrder(t, "Fees?", "Maps?")
	lena.Get("/faqs?q=fees").AssertContains(t, http.StatusOK, "Published 1 Staff only 1 Drafts 0 Due for review 1")

	const bulk = "/faqs/bulk/change"
	lena.PostAndFollow(bulk, "do", "state:published", "faq", "kiln", "faq", "till").
		AssertContains(t, http.StatusOK, "Updated 1 FAQ. Skipped 1", "Published 3 Staff only 1")
	lena.PostAndFollow(bulk, "do", "topic:Money", "faq", "fees", "topic", "money").AssertContains(t, http.StatusOK, "Published 1 ")
	lena.PostAndFollow(bulk, "do", "owner:nobody", "faq", "fees").AssertContains(t, http.StatusOK, "The owner must be")

	ana := l.As("ana")
	ana.PostAndFollow("/faqs/fees/reviewed").AssertContains(t, http.StatusOK, "Nothing was changed", "Review due Today")
	lena.Post(bulk, "do", "owner:ana", "faq", "fees")
	ana.PostAndFollow("/faqs/fees/reviewed").AssertContains(t, http.StatusOK, "The next review is due")
	ana.Get("/faqs?owner=ana").AssertContains(t, http.StatusOK, "Published 1 Staff only 0 Drafts 0 Due for review 0")
}

func TestProposeFAQFromChat(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p", "Mira Quill", "Can I book the kiln?")
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	l.Do("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.NoteMessage, Text: "Zanzibar"})
	l.Do("ana", &desk.PostChatMessage{Chat: chat, Text: "Yes, Mira Quill, on Mondays. Try *kiln*."})

	ana := l.As("ana")
	path := "/faq-proposals/" + stafftest.Decimal(chat)
	form := ana.Get(path)
	form.AssertContains(t, http.StatusOK, `on Mondays. Try \*kiln\*.`)
	if form.Value("question") != "Can I book the kiln?" || strings.Contains(form.Body, "Quill") || strings.Contains(form.Body, "Zanzibar") {
		t.Errorf("got %s, want the question without the name or the note", form.Text())
	}
	ana.PostAndFollow(path, "question", "Kiln?", "answer", "On Mondays.").AssertContains(t, http.StatusOK, "Drafts 1", "Proposed")

	lena := l.As("lena")
	lena.Post(path, "question", "Oven?", "answer", "x").AssertContains(t, http.StatusUnprocessableEntity, "already proposed")
	editor := lena.Get("/faqs/new?proposal=" + stafftest.Decimal(chat))
	accept := lena.Fill(editor, "/faqs/new", "answer", "x", "state", "published")
	lena.Post("/faqs/new", accept...).AssertContains(t, http.StatusUnprocessableEntity, "Confirm that the question and answer")
	lena.Post("/faqs/new", append(accept, "confirmed", "1")...)
	lena.Get("/faqs").AssertContains(t, http.StatusOK, "Published 1 Staff only 0 Drafts 0", "Kiln?")

	l.Do("ana", &desk.MarkUrgent{Chat: chat, Why: "Help"})
	ana.Get(path).AssertContains(t, http.StatusOK, "can’t be proposed from urgent")
}

func TestFAQImportPreviewListsPictures(t *testing.T) {
	const table = "Question,Answer,URL\nMaps?,<p><img src='/map.png'></p>,https://old.example/faq/7\n"
	stafftest.NewLibrary(t).As("lena").PreviewImport("/import/faqs", "faqs.csv", table).
		AssertContains(t, http.StatusOK, "https://old.example/map.png", "Copy the pictures", "will redirect for 1 published FAQ")
}

func TestBrowserFAQBulkActions(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLive(t)
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "fees", Question: "Fees?", Answer: "No.", State: desk.FAQPublished}})

	b := stafftest.NewScreen(t, l)
	b.SignIn("lena")
	b.Open("/faqs")
	b.WaitFor(`!$("[data-all]").hidden && !$(".faqs-selection").checkVisibility()`)
	b.Run(`$("[data-all]").click()`)
	b.WaitFor(`$("#selected").textContent === "1 selected" && $(".faqs-selection").checkVisibility()`)
	b.Run(`$("[value='owner:ana']").click()`)
	b.WaitFor(`$("td.owner")?.textContent === "Ana Lima"`)
}
