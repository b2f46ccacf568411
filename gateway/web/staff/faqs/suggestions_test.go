// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// addSuggestions adds the FAQs "renew" and "borrow", which is full, and a suggestion from each source.
// It returns the chats of the answered and the mined question.
func addSuggestions(l *stafftest.Library) (answered, mined uint64) {
	full := desk.FAQ{Slug: "borrow", Question: "How many books can I borrow?", Answer: "Twenty.", State: desk.FAQPublished}
	for i := range desk.MaxPhrasings {
		full.Also = append(full.Also, fmt.Sprint("limit ", i))
	}
	l.Do("lena", &desk.SetFAQ{FAQ: full})
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "renew", Question: "How do I renew?", Answer: "Online.", State: desk.FAQPublished}})

	answered = l.OpenChat("p1", "Mia Lindqvist", "May I keep it another month? Thanks, Mia")
	mined = l.OpenChat("p2", "Tom", "Is there a maximum?")
	l.Do("", &desk.ProposePhrasing{Slug: "renew", Number: answered, Entry: 1})
	l.Do("", &desk.CountFAQMiss{Query: "lockers"})
	l.Do("lena", &desk.StartFAQScan{})
	l.Do("", &desk.ReportFAQScan{Number: 1, Percent: 100, Questions: []desk.MinedQuestion{{Chat: mined, MessageNumber: 1, Count: 9}}})
	return answered, mined
}

func TestReviewSuggestions(t *testing.T) {
	const path = "/faq-suggestions"
	l := stafftest.NewLibrary(t)
	answered, mined := addSuggestions(l)
	v := l.As("lena")
	v.Get(path).AssertContains(t, http.StatusOK, "1 of 3", "Past chats · asked 9 times", "Unanswered search · once")
	v.Get(path+"?source=chats&q=many").AssertContains(t, http.StatusOK, "1 of 1", "10 of 10 phrasings")

	v.Get("/faqs").AssertContains(t, http.StatusOK, "Suggestions 3", "1 suggestion")

	before := stafftest.ReadFAQ(l, "borrow").Also
	at := fmt.Sprintf("%s?at=%d.renew", path, answered)
	add := []string{"slug", "renew", "number", stafftest.Decimal(answered), "faq", "borrow", "text", "my edit"}
	v.Post(at, add...).AssertContains(t, http.StatusUnprocessableEntity, "Choose which phrasing to replace", "my edit")
	v.PostAndFollow(at, append(add, "replace-borrow", "limit 3")...).AssertContains(t, http.StatusOK, "Added", "my edit", "1 of 2")
	if got := stafftest.ReadFAQ(l, "borrow").Also; got[3] != "my edit" || len(stafftest.ReadFAQ(l, "renew").Also) > 0 {
		t.Errorf("got phrasings %q, want the fourth replaced and none added to the proposed FAQ", got)
	}
	v.PostAndFollow(at, add...).AssertContains(t, http.StatusOK, "no longer listed")
	v.PostAndFollow(path+"/undo", add...).AssertContains(t, http.StatusOK, "1 of 3")
	if got := stafftest.ReadFAQ(l, "borrow").Also; !slices.Equal(got, before) {
		t.Errorf("after undoing: got phrasings %q, want %q", got, before)
	}

	v.Post(path, "number", stafftest.Decimal(mined), "text", " ").AssertContains(t, http.StatusUnprocessableEntity, "Please enter a phrasing")
	v.PostAndFollow(path, "number", stafftest.Decimal(mined), "text", "Renew?").AssertContains(t, http.StatusOK, "Started the draft")
	if got := stafftest.ReadFAQ(l, "renew-2"); got.State != desk.FAQDraft || got.Question != "Renew?" {
		t.Errorf("got %+v, want a draft of the question", got)
	}
	v.PostAndFollow(path+"/undo", "number", stafftest.Decimal(mined)).AssertContains(t, http.StatusOK, "2 of 3")
	v.Get("/faqs/renew-2").AssertContains(t, http.StatusNotFound)

	v.PostAndFollow(path+"/scan").AssertContains(t, http.StatusOK, "Reading past chats: 0%")
	l.Do("", &desk.ReportFAQScan{Number: 2, Percent: 100, Truncated: true})
	v.Get(path).AssertContains(t, http.StatusOK, "1 of 2", "The limit of 500 questions was reached")
}

// confidentFAQSearch takes its matches for likely answers.
type confidentFAQSearch struct{ faqSearch }

func (s confidentFAQSearch) Likely(string, []string, int) ([]string, bool) { return s.slugs, true }

func TestSuggestionPreselectsOnlyLikelyFAQ(t *testing.T) {
	for _, likely := range []bool{false, true} {
		l := stafftest.NewLibrary(t, withFAQSearch("renew"), func(_ *session.Config, d *staff.Deps) {
			if likely {
				d.Admin.FAQSearch = confidentFAQSearch{faqSearch{[]string{"renew"}}}
			}
		})
		addSuggestions(l)

		page := l.As("lena").Get("/faq-suggestions?source=chats")
		page.AssertContains(t, http.StatusOK, "How do I renew?")
		if got := strings.Contains(page.Body, `value="renew" checked`); got != likely {
			t.Errorf("preselected: got %v, want %v", got, likely)
		}
	}
}

func TestBrowserSuggestionsByKeyboard(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	v := stafftest.NewLive(t, withFAQSearch("renew"))
	addSuggestions(v.Library)
	s := stafftest.NewScreen(t, v)
	s.Inject(axe)
	s.SignIn("lena")
	waitForPosition := func(position string) {
		t.Helper()
		s.WaitFor(`document.readyState === "complete" && document.activeElement.id === "phrasing" && $("#position").textContent === "` + position + `"`)
	}

	for _, width := range []int64{390, 1280} {
		s.Do(chromedp.EmulateViewport(width, webtest.LaptopHeight))
		s.Open("/faq-suggestions?at=")
		waitForPosition("1 of 3")
		s.Reachable("suggestions")
		s.Accessible("suggestions", func(scheme string) {
			s.Name = fmt.Sprint(scheme, "-", width)
			s.Screenshot("suggestions")
		})
	}

	s.Press(" Please\r")
	waitForPosition("1 of 2")
	s.WaitFor(`$("#receipt").textContent === "Added “May I keep it another month? Please”"`)

	s.Press("\t\tmany\r")
	s.WaitFor(`document.activeElement.value === "borrow"`)
	s.Press("\r")
	s.WaitFor(`document.activeElement.name === "replace-borrow"`)
	s.Press("l\r")
	waitForPosition("1 of 1")
	if got := stafftest.ReadFAQ(v.Library, "borrow").Also[0]; got != "Is there a maximum?" {
		t.Errorf("got %q as the first phrasing, want the mined question", got)
	}

	s.Run(`$("#review [accesskey=x]").click()`)
	s.WaitFor(`$("#position")?.textContent === "Nothing to review" && $(".receipt [accesskey=z]")`)
}

func TestBrowserDraftFromSuggestionNeedsConfirmation(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, withFAQSearch("renew"))
	addSuggestions(v.Library)
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open("/faq-suggestions?at=")
	s.WaitFor(`document.readyState === "complete" && document.activeElement.id === "phrasing"`)

	s.Run(`window.asked = [], window.confirm = (text) => (asked.push(text), false)`)
	s.Click("#review [value=draft]")
	s.WaitFor(`window.asked?.length === 1 && asked[0].includes("May I keep it another month?") && document.activeElement.id === "phrasing"`)

	// With no FAQ selected, Enter starts a draft too.
	s.Run(`$(".target input:checked").checked = false`)
	s.Press("\r")
	s.WaitFor(`window.asked?.length === 2`)

	s.Run(`window.confirm = () => true`)
	s.Press("\r")
	s.WaitFor(`$("#receipt")?.textContent.startsWith("Started the draft")`)

	// A search is not a conversation.
	s.Open("/faq-suggestions?source=searches&at=")
	s.WaitFor(`document.readyState === "complete" && document.activeElement.value === "lockers"`)
	s.Run(`window.confirm = () => false`)
	s.Click("#review [value=draft]")
	s.WaitFor(`$("#position")?.textContent === "Nothing to review"`)
	if got := stafftest.ReadFAQ(v.Library, "lockers").State; got != desk.FAQDraft {
		t.Errorf("got state %q, want a draft", got)
	}
}
