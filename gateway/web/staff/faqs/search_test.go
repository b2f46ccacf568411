// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// faqSearch finds every question in one FAQ. A line of one word is no set of synonyms.
type faqSearch struct{ slugs []string }

func (s faqSearch) Likely(string, []string, int) ([]string, bool) { return s.slugs, false }

func (faqSearch) Unpaired(text string) (lines []int) {
	for i, l := range strings.Split(text, "\n") {
		if l != "" && !strings.ContainsAny(l, "#=") {
			lines = append(lines, i+1)
		}
	}
	return lines
}

func withFAQSearch(slugs ...string) func(*session.Config, *staff.Deps) {
	return func(_ *session.Config, d *staff.Deps) { d.Admin.FAQSearch = faqSearch{slugs} }
}

func TestSynonyms(t *testing.T) {
	l := stafftest.NewLibrary(t, withFAQSearch())
	v := l.As("lena")
	kept := func(want string) {
		t.Helper()
		l.Read(func(rd desk.Reader) error {
			got := rd.Setting(desk.SynonymsSetting)
			if got != want {
				t.Errorf("the desk keeps %q, want %q", got, want)
			}
			return nil
		})
	}

	p := v.Get("/synonyms")
	was := p.Value("seen")
	v.Save("/synonyms", "seen", was, "text", "ILL = document delivery\n\nlonely\n# note\nalone").
		AssertContains(t, http.StatusUnprocessableEntity, "line 3 (“lonely”) and line 5 (“alone”)", "ILL = document delivery")
	kept("")
	v.SaveAndFollow("/synonyms", "seen", was, "text", "ILL = document delivery\r\n").AssertContains(t, http.StatusOK, "The synonyms were saved", "ILL = document delivery")
	kept("ILL = document delivery")
	v.Save("/synonyms", "seen", was, "text", "a = b").AssertContains(t, http.StatusConflict, "changed the synonyms in the meantime", "a = b")
	v.Post("/synonyms", "text", strings.Repeat("a = b\n", desk.MaxSynonyms/6+1)).AssertContains(t, http.StatusRequestEntityTooLarge, "too long")
	kept("ILL = document delivery")
	v.SaveAndFollow("/synonyms", "text", "").AssertContains(t, http.StatusOK, "The synonyms were saved")
	kept("")
}

// Leads can edit, add, dismiss and restore suggested phrasings, up to the limit per FAQ.
func TestAlternativePhrasings(t *testing.T) {
	l := stafftest.NewLibrary(t, withFAQSearch("renew", "borrow"))
	faq := desk.FAQ{Slug: "renew", Question: "How do I renew?", Answer: "Online.", State: desk.FAQPublished}
	l.Do("lena", &desk.SetFAQ{FAQ: faq})
	v := l.As("lena")
	v.Get("/faq-suggestions").AssertContains(t, http.StatusOK, "When staff answer with an FAQ, the patron’s question appears here")
	v.Get("/faqs/renew").AssertContains(t, http.StatusOK, "Questions that staff answer with this FAQ appear here")
	chat := l.OpenChat("p1", "Mia Lindqvist", "May I have the book for another month? Thanks, Mia")
	l.Do("", &desk.ProposePhrasing{Slug: "renew", Number: chat, Entry: 1})
	for range 3 {
		l.Do("", &desk.CountFAQMiss{Query: "keep it longer"})
	}
	v.Get("/faq-suggestions").AssertContains(t, http.StatusOK, "Chat #"+stafftest.Decimal(chat), "How do I renew?", "Unanswered search · 3 times")
	if got := v.Get("/faqs/renew").Value("text"); got != "May I have the book for another month?" {
		t.Errorf("proposed phrasing = %q, want the patron's question", got)
	}
	v.Get("/faqs/renew").AssertContains(t, http.StatusOK, "Asked in chat "+stafftest.Decimal(chat), "Searched for 3 times")
	if p := l.As("ana").Get("/faqs/renew"); strings.Contains(p.Body, "another month") {
		t.Error("an operator sees proposed phrasings")
	}

	here := []string{"back", "/faqs/renew", "slug", "renew"}
	v.PostAndFollow("/faqs/wordings/add", append(here, "query", "keep it longer", "text", " keep a book  longer ")...).
		AssertContains(t, http.StatusOK, "Added to “How do I renew?”: keep a book longer", "Undo")
	if also := stafftest.ReadFAQ(l, "renew").Also; len(also) != 1 || also[0] != "keep a book longer" {
		t.Errorf("alternative phrasings = %q, want only the added one", also)
	}
	if p := v.Get("/faq-suggestions"); strings.Contains(p.Text(), "Unanswered search ·") {
		t.Error("the search is still on the list")
	}
	v.PostAndFollow("/faqs/wordings/restore", append(here, "query", "keep it longer")...).AssertContains(t, http.StatusOK, "on the list again", "Searched for 3 times")
	v.PostAndFollow("/faqs/wordings/dismiss", append(here, "number", stafftest.Decimal(chat))...).AssertContains(t, http.StatusOK, "Dismissed.", "Undo")
	v.PostAndFollow("/faqs/wordings/dismiss", append(here, "number", stafftest.Decimal(chat))...).AssertContains(t, http.StatusOK, "no longer listed")
	v.PostAndFollow("/faqs/wordings/dismiss", append(here, "query", "keep it longer")...).AssertContains(t, http.StatusOK, "Nothing to review")
	v.Get("/faq-suggestions").AssertContains(t, http.StatusOK, "Unanswered search · 3 times")
	v.PostAndFollow("/faqs/wordings/dismiss?all=1", "back", "https://elsewhere.example/", "slug", "renew", "query", "keep it longer").
		AssertContains(t, http.StatusOK, "Nothing to review")

	l.Do("lena", &desk.RestorePhrasing{Source: desk.PhrasingSource{Slug: "renew", Number: chat}})
	for i := range desk.MaxPhrasings {
		faq.Also = append(faq.Also, fmt.Sprint("wording ", i))
	}
	l.Do("lena", &desk.SetFAQ{FAQ: faq})
	v.Get("/faqs/renew").AssertContains(t, http.StatusOK, "the maximum number of phrasings")
	v.PostAndFollow("/faqs/wordings/add", append(here, "number", stafftest.Decimal(chat), "text", "x")...).AssertContains(t, http.StatusOK, "already has 10 alternative phrasings")
	v.Save("/faqs/renew", "question", "How do I renew?", "answer", "Online.", "state", "published", "also", strings.Join(faq.Also, "\n")+"\nx").
		AssertContains(t, http.StatusUnprocessableEntity, "can have up to 10 alternative phrasings")
}

// Failed searches are listed 50 at a time and are hidden from viewers.
func TestFailedSearchesArePaginated(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for i := range 51 {
		l.Do("", &desk.CountFAQMiss{Query: fmt.Sprintf("search %02d", i)})
	}

	if p := l.As("vera").Get("/faqs"); strings.Contains(p.Body, "search 0") {
		t.Errorf("a viewer got %s, want no searches", p.Text())
	}

	countSearches := func(text string) (n int) {
		for i := range 51 {
			if strings.Contains(text, fmt.Sprintf("search %02d", i)) {
				n++
			}
		}
		return n
	}

	v := l.As("lena")
	if p := v.Get("/faq-suggestions"); countSearches(p.Text()) != 50 {
		t.Errorf("the first page does not list 50 searches: %s", p.Text())
	}

	more := regexp.MustCompile(`href="([^"]+)"><svg[^>]*><use[^>]*></svg>More suggestions`).FindStringSubmatch(v.Get("/faq-suggestions").Body)
	if more == nil {
		t.Fatal("got no link to more suggestions, want one")
	}
	if p := v.Get(more[1]); countSearches(p.Text()) != 1 {
		t.Errorf("the second page = %s, want one search", p.Text())
	}
	v.Get("/faq-suggestions?at=-5").AssertContains(t, http.StatusOK, "1 of 51")
}

// The FAQ and synonym pages are accessible, and a phrasing can be added and undone by keyboard.
func TestBrowserFAQPages(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	v := stafftest.NewLive(t, withFAQSearch("borrow", "renew"))
	for slug, question := range map[string]string{"borrow": "How many books can I borrow?", "renew": "How do I renew a loan?"} {
		v.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
			Slug:     slug,
			Question: question,
			Answer:   "Yes.",
			State:    desk.FAQPublished,
		}})
	}

	v.Do("", &desk.CountFAQMiss{Query: "can i keep it longer"})
	v.Do("", &desk.ProposePhrasing{
		Slug:   "renew",
		Number: v.OpenChat("p1", "Mia Lindqvist", "May I have the book for another month? Thanks, Mia"),
		Entry:  1,
	})

	s := stafftest.NewScreen(t, v)
	s.Inject(axe)
	s.SignIn("lena")
	for _, width := range []int64{1280, 360} {
		s.Do(chromedp.EmulateViewport(width, 800))
		for _, page := range []struct{ name, path, ready string }{
			{"faqs", "/faqs", `$("main table")`},
			{"faq", "/faqs/renew", `$("#wordings li")`},
			{"synonyms", "/synonyms", `$("textarea")`},
		} {
			s.Open(page.path)
			s.WaitFor(page.ready)
			if page.name == "synonyms" {
				s.Run(`$("textarea").value += "\nlonely", $("textarea").dispatchEvent(new Event("input"))`)
				s.WaitFor(`$("#unpaired").textContent.startsWith("Line 2: ")`)
			}

			s.Accessible(page.name, func(scheme string) {
				s.Name = fmt.Sprint(scheme, "-", width)
				s.Run(`$("#wordings") && $("#wordings").scrollIntoView()`)
				s.Screenshot(page.name)
			})
		}
	}

	s.Open("/faqs/renew") // by keyboard alone: edit, add, undo
	s.WaitFor(`$("#wordings li")`)
	s.Run(`$("#wordings input[name=text]").focus()`)
	s.Press("Please ")
	s.Press("\r")
	s.WaitFor(`$("#wordings [role=status]") && $("#wordings [role=status]").textContent.includes("Please May I")`)
	s.Accessible("faq-added", func(scheme string) { s.Name = scheme + "-360"; s.Screenshot("faq-added") })
	s.Run(`$("#wordings").focus()`)
	s.Press("\t\r") // the section has the focus, the next thing in it is Undo
	s.WaitFor(`$(".flash") && $("#wordings li") && !$("#wordings [role=status]")`)
}
