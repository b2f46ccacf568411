// SPDX-License-Identifier: Apache-2.0

package faqs_test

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
	"refdesk/gateway/web/staff/internal/stafftest"
)

// submitFAQ sends the form of an FAQ as browsers do.
func submitFAQ(v *stafftest.Visitor, path string, pairs ...string) stafftest.Page {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for i := 0; i+1 < len(pairs); i += 2 {
		if err := form.WriteField(pairs[i], pairs[i+1]); err != nil {
			v.Library.T.Fatal(err)
		}
	}

	if err := form.Close(); err != nil {
		v.Library.T.Fatal(err)
	}

	r := httptest.NewRequest(http.MethodPost, v.Base+path, &body)
	r.Header.Set("Content-Type", form.FormDataContentType())
	return v.Send(r)
}

func TestFAQs(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("lena")
	v.Get("/faqs").AssertContains(t, http.StatusOK, "No FAQs yet")
	v.Get("/faq-suggestions").AssertContains(t, http.StatusOK, "Nothing to review")
	for range 3 {
		l.Do("", &desk.CountFAQMiss{Query: "Café opening"})
	}

	v.Get("/faq-suggestions").AssertContains(t, http.StatusOK, "café opening", "Start a new FAQ")
	if p := v.Get("/faqs/new?question=caf%C3%A9+opening"); p.Value("question") != "café opening" {
		t.Errorf("prefilled question = %q, want the one in the URL", p.Value("question"))
	}

	p := submitFAQ(v, "/faqs/new", "key", "k1", "question", "When is the Café open?", "answer", "From **9**.\r\n\r\n- daily", "also", "coffee?\r\n\r\ntea?", "topics", "Building", "state", "draft")
	if p.Location() != "/faqs/when-is-the-cafe-open" {
		t.Fatalf("got %d to %q, want a redirect to the new FAQ: %s", p.Status, p.Location(), p.Text())
	}

	v.Get(p.Location()).AssertContains(t, http.StatusOK, "saved as a draft", "Only staff see it")
	want := &desk.FAQ{
		Slug:     "when-is-the-cafe-open",
		Question: "When is the Café open?",
		Answer:   "From **9**.\n\n- daily",
		Also:     []string{"coffee?", "tea?"},
		Topics:   []string{"Building"},
		State:    desk.FAQDraft,
		By:       "lena",
		Made:     l.Store.Now(),
		Updated:  l.Store.Now(),

		DraftReason:     "unpublished",
		ProvisionalSlug: true,
	}

	if d := cmp.Diff(want, stafftest.ReadFAQ(l, want.Slug)); d != "" {
		t.Errorf("saved FAQ mismatch (-want +got):\n%s", d)
	}

	l.As("ana").Get("/faqs/when-is-the-cafe-open").AssertContains(t, http.StatusOK, "From 9 .", "daily")
	if p := l.As("ana").Get("/faqs/when-is-the-cafe-open"); strings.Contains(p.Body, "<textarea") || !strings.Contains(p.Body, "<strong>9</strong>") {
		t.Error("an operator sees the editor, or does not see the answer")
	}

	submitFAQ(v, "/faqs/new", "question", "When is the cafe open", "answer", "x").AssertContains(t, http.StatusUnprocessableEntity, "short name already")
	submitFAQ(v, "/faqs/new", "question", "Which is new?", "answer", "x", "slug", "new").AssertContains(t, http.StatusUnprocessableEntity, "short name already")
	for field, says := range map[string]string{"question": "Please enter a question", "answer": "Please enter an answer"} {
		pairs := []string{"question", "A?", "answer", "b"}
		pairs[slices.Index(pairs, field)+1] = ""
		submitFAQ(v, "/faqs/new", append(pairs, "slug", "a")...).AssertContains(t, http.StatusUnprocessableEntity, says)
	}

	long := strings.Repeat("ä", 15<<10) // 30 KiB: a form that encodes each byte as three would not get through
	if p := submitFAQ(v, "/faqs/new", "question", "Long?", "answer", long, "state", "published"); p.Status != http.StatusSeeOther || stafftest.ReadFAQ(l, "long").Answer != long {
		t.Errorf("saving a long answer: got %d %s, want 303 and the whole answer stored", p.Status, p.Text())
	}

	submitFAQ(v, "/faqs/new", "question", "Longer?", "answer", strings.Repeat("a", desk.MaxBody+1)).AssertContains(t, http.StatusUnprocessableEntity, "up to 32,000")
	v.Get("/faqs?show=draft").AssertContains(t, http.StatusOK, "1 FAQ", "When is the Café open?")
	v.Get("/faqs?q=COFFEE+tea").AssertContains(t, http.StatusOK, "Published 0 Staff only 0 Drafts 1")
	v.Get("/faqs?q=nothing+like+it").AssertContains(t, http.StatusOK, "No FAQ matches")
	v.PostAndFollow("/faqs/long/delete").AssertContains(t, http.StatusOK, "The FAQ was deleted", "Published 0 Staff only 0 Drafts 1")
}

func TestFAQPreview(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("lena")
	const bad = "**Yes**, <script>alert(1)</script><img src=x onerror=alert(2)> [here](javascript:alert(3)) [there](https://library.example)"
	p := submitFAQ(v, "/faqs/preview", "question", "May I?", "answer", bad, "state", "published")
	p.AssertContains(t, http.StatusOK, "nothing is saved yet", "Yes", "there")
	shown, _, _ := strings.Cut(p.Body[strings.Index(p.Body, `id="shown"`):], "</section>")
	if !strings.Contains(shown, "<strong>Yes</strong>") || strings.Contains(shown, "<script") || strings.Contains(shown, "onerror") || strings.Contains(shown, "javascript:") {
		t.Errorf("preview = %s, want sanitized HTML", shown)
	}
	if !strings.Contains(html.UnescapeString(p.Body), bad+"</textarea>") || p.Value("question") != "May I?" {
		t.Error("the rejected form lost its input")
	}

	l.Read(func(rd desk.Reader) error {
		if len(rd.FAQs()) != 0 {
			t.Error("the preview was saved")
		}
		return nil
	})
}

// Saving a stale FAQ form reports the conflict and keeps the typed text. Saving again overwrites.
func TestFAQEditConflict(t *testing.T) {
	l := stafftest.NewLibrary(t)
	first := desk.FAQ{Slug: "borrow", Question: "How long?", Answer: "Four weeks.", State: desk.FAQPublished}
	l.Do("lena", &desk.SetFAQ{FAQ: first})
	v := l.As("lena")
	updated := v.Get("/faqs/borrow").Value("updated")
	if err := l.Store.Advance(time.Minute); err != nil {
		t.Fatal(err)
	}

	first.Answer = "Five weeks."
	l.Do("rosa", &desk.SetFAQ{FAQ: first})
	p := v.Save("/faqs/borrow", "updated", updated, "question", "How long?", "answer", "Six weeks.", "state", "published")
	p.AssertContains(t, http.StatusConflict, "rosa has changed this FAQ in the meantime", "Six weeks.")
	if stafftest.ReadFAQ(l, "borrow").Answer != "Five weeks." {
		t.Error("a conflicting edit overwrote the answer")
	}

	p = v.Save("/faqs/borrow", "updated", p.Value("updated"), "question", "How long?", "answer", "Six weeks.", "state", "published")
	if p.Status != http.StatusSeeOther || stafftest.ReadFAQ(l, "borrow").Answer != "Six weeks." {
		t.Errorf("resubmitting after the conflict: status = %d, want 303 and the new answer stored", p.Status)
	}
}
