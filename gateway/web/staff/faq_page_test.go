// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	"refdesk/cluster/desk"
)

// submitFAQ sends the form of an FAQ as browsers do.
func (v *visitor) submitFAQ(path string, pairs ...string) page {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for i := 0; i+1 < len(pairs); i += 2 {
		if err := form.WriteField(pairs[i], pairs[i+1]); err != nil {
			v.l.t.Fatal(err)
		}
	}

	if err := form.Close(); err != nil {
		v.l.t.Fatal(err)
	}

	r := httptest.NewRequest(http.MethodPost, v.base+path, &body)
	r.Header.Set("Content-Type", form.FormDataContentType())
	return v.send(r)
}

func (l *library) faq(slug string) *desk.FAQ {
	l.t.Helper()
	var q *desk.FAQ
	l.read(func(rd desk.Reader) (err error) {
		q, err = rd.FAQ(slug)
		return err
	})
	return q
}

func TestFAQs(t *testing.T) {
	l := newLibrary(t)
	v := l.as("lena")
	v.get("/faqs").assertContains(t, http.StatusOK, "No FAQs yet")
	v.get("/faq-suggestions").assertContains(t, http.StatusOK, "Nothing to review")
	for range 3 {
		l.do("", &desk.CountFAQMiss{Query: "Café opening"})
	}

	v.get("/faq-suggestions").assertContains(t, http.StatusOK, "café opening", "Start a new FAQ")
	if p := v.get("/faqs/new?question=caf%C3%A9+opening"); p.value("question") != "café opening" {
		t.Errorf("question %q", p.value("question"))
	}

	p := v.submitFAQ("/faqs/new", "key", "k1", "question", "When is the Café open?", "answer", "From **9**.\r\n\r\n- daily", "also", "coffee?\r\n\r\ntea?", "topics", "Building", "state", "draft")
	if p.location() != "/faqs/when-is-the-cafe-open" {
		t.Fatalf("got %d to %q, want a redirect to the new FAQ: %s", p.status, p.location(), p.text())
	}

	v.get(p.location()).assertContains(t, http.StatusOK, "saved as a draft", "Only staff see it")
	want := &desk.FAQ{
		Slug:     "when-is-the-cafe-open",
		Question: "When is the Café open?",
		Answer:   "From **9**.\n\n- daily",
		Also:     []string{"coffee?", "tea?"},
		Topics:   []string{"Building"},
		State:    desk.FAQDraft,
		By:       "lena",
		Made:     l.store.Now(),
		Updated:  l.store.Now(),

		DraftReason: "unpublished",
	}

	if d := cmp.Diff(want, l.faq(want.Slug)); d != "" {
		t.Errorf("saved FAQ mismatch (-want +got):\n%s", d)
	}

	l.as("ana").get("/faqs/when-is-the-cafe-open").assertContains(t, http.StatusOK, "From 9 .", "daily")
	if p := l.as("ana").get("/faqs/when-is-the-cafe-open"); strings.Contains(p.body, "<textarea") || !strings.Contains(p.body, "<strong>9</strong>") {
		t.Error("an operator gets a form, or no answer")
	}

	v.submitFAQ("/faqs/new", "question", "When is the cafe open", "answer", "x").assertContains(t, http.StatusUnprocessableEntity, "short name already")
	v.submitFAQ("/faqs/new", "question", "Which is new?", "answer", "x", "slug", "new").assertContains(t, http.StatusUnprocessableEntity, "short name already")
	for field, says := range map[string]string{"question": "Please enter a question", "answer": "Please enter an answer"} {
		pairs := []string{"question", "A?", "answer", "b"}
		pairs[slices.Index(pairs, field)+1] = ""
		v.submitFAQ("/faqs/new", append(pairs, "slug", "a")...).assertContains(t, http.StatusUnprocessableEntity, says)
	}

	long := strings.Repeat("ä", 15<<10) // 30 KiB: a form that encodes each byte as three would not get through
	if p := v.submitFAQ("/faqs/new", "question", "Long?", "answer", long, "state", "published"); p.status != http.StatusSeeOther || l.faq("long").Answer != long {
		t.Errorf("a long answer: %d %s", p.status, p.text())
	}

	v.submitFAQ("/faqs/new", "question", "Longer?", "answer", strings.Repeat("a", desk.MaxBody+1)).assertContains(t, http.StatusUnprocessableEntity, "up to 32,000")
	v.get("/faqs?show=draft").assertContains(t, http.StatusOK, "1 FAQ", "When is the Café open?")
	v.get("/faqs?q=COFFEE+tea").assertContains(t, http.StatusOK, "Published 0 Staff only 0 Drafts 1")
	v.get("/faqs?q=nothing+like+it").assertContains(t, http.StatusOK, "No FAQ matches")
	v.postAndFollow("/faqs/long/delete").assertContains(t, http.StatusOK, "The FAQ was deleted", "Published 0 Staff only 0 Drafts 1")
}

func TestFAQPreview(t *testing.T) {
	l := newLibrary(t)
	v := l.as("lena")
	const bad = "**Yes**, <script>alert(1)</script><img src=x onerror=alert(2)> [here](javascript:alert(3)) [there](https://library.example)"
	p := v.submitFAQ("/faqs/preview", "question", "May I?", "answer", bad, "state", "published")
	p.assertContains(t, http.StatusOK, "nothing is saved yet", "Yes", "there")
	shown, _, _ := strings.Cut(p.body[strings.Index(p.body, `id="shown"`):], "</section>")
	if !strings.Contains(shown, "<strong>Yes</strong>") || strings.Contains(shown, "<script") || strings.Contains(shown, "onerror") || strings.Contains(shown, "javascript:") {
		t.Errorf("preview = %s, want sanitized HTML", shown)
	}
	if !strings.Contains(html.UnescapeString(p.body), bad+"</textarea>") || p.value("question") != "May I?" {
		t.Error("what was typed is lost")
	}

	l.read(func(rd desk.Reader) error {
		if len(rd.FAQs()) != 0 {
			t.Error("the preview was saved")
		}
		return nil
	})
}

// Saving a stale FAQ form reports the conflict and keeps the typed text. Saving again overwrites.
func TestFAQEditConflict(t *testing.T) {
	l := newLibrary(t)
	first := desk.FAQ{Slug: "borrow", Question: "How long?", Answer: "Four weeks.", State: desk.FAQPublished}
	l.do("lena", &desk.SetFAQ{FAQ: first})
	v := l.as("lena")
	updated := v.get("/faqs/borrow").value("updated")
	if err := l.store.Advance(time.Minute); err != nil {
		t.Fatal(err)
	}

	first.Answer = "Five weeks."
	l.do("rosa", &desk.SetFAQ{FAQ: first})
	p := v.submitFAQ("/faqs/borrow", "updated", updated, "question", "How long?", "answer", "Six weeks.", "state", "published")
	p.assertContains(t, http.StatusConflict, "rosa has changed this FAQ in the meantime", "Six weeks.")
	if l.faq("borrow").Answer != "Five weeks." {
		t.Error("it was replaced all the same")
	}

	p = v.submitFAQ("/faqs/borrow", "updated", p.value("updated"), "question", "How long?", "answer", "Six weeks.", "state", "published")
	if p.status != http.StatusSeeOther || l.faq("borrow").Answer != "Six weeks." {
		t.Errorf("the second time: %d", p.status)
	}
}
