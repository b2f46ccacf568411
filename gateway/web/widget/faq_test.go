// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
)

// publish puts FAQs into the desk.
func (h *testDesk) publish(list ...desk.FAQ) {
	h.t.Helper()
	for _, q := range list {
		if q.State == "" {
			q.State = desk.FAQPublished
		}
		if err := h.store.Admin(&desk.SetFAQ{FAQ: q}); err != nil {
			h.t.Fatalf("saving FAQ %s: %v", q.Slug, err)
		}
	}

	for _, d := range h.services {
		d.faqCache.mu.Lock()
		d.faqCache.list = nil
		d.faqCache.mu.Unlock()
	}
}

func mapFAQ() desk.FAQ {
	return desk.FAQ{
		Slug: "maps", Question: "Have you old maps of the town?", Also: []string{"Where is the map room?"}, Topics: []string{"Collections"},
		Answer: "We have **three**, the oldest from 1872.\n\n1. Ask at the desk.\n2. Look at <https://maps.example/>.",
	}
}

// sampleFAQs is a handful of FAQs.
func sampleFAQs() []desk.FAQ {
	return []desk.FAQ{
		mapFAQ(),
		{
			Slug:     "borrow",
			Question: "How many books can I borrow?",
			Answer:   "Twenty, for four weeks.",
			Topics:   []string{"Borrowing"},
		},
		{
			Slug:     "renew",
			Question: "How do I renew my books?",
			Answer:   "They renew by themselves.",
			Topics:   []string{"Borrowing"},
		},
		{Slug: "heures", Question: "Quelles sont vos heures d’ouverture ?", Answer: "De 8 h à 22 h.", Language: "fr"},
		{Slug: "secret", Question: "A draft about maps", Answer: "Not yet.", State: desk.FAQDraft},
	}
}

// byWord is a fake search. It finds the FAQs, including drafts, whose questions contain one of the
// longer words of a text.
type byWord struct {
	store desk.Store
	pages *ui.Pages
}

func (x byWord) Answer(ctx context.Context, text, _, _ string, _ int) (hits []FAQHit, good bool, err error) {
	all, err := desk.Get(ctx, x.store, desk.NodeActor("test"), desk.Reader.FAQs)
	words := regexp.MustCompile(`\pL{4,}`).FindAllString(strings.ToLower(text), -1)
	for _, q := range all {
		if slices.ContainsFunc(words, func(w string) bool { return strings.Contains(strings.ToLower(q.Question), w) }) {
			hits = append(hits, FAQHit{Slug: q.Slug, Snippet: x.pages.PlainText(q.Answer), Score: 1})
		}
	}
	return hits, len(hits) > 0, err
}

func (byWord) Building() bool { return false }

func (byWord) Nearest(string, string, string, int) []string { return nil }

func (h *testDesk) find(query string) faqResponse {
	h.t.Helper()
	a := h.call("GET", "/api/v1/faqs?"+query, "", nil)
	if a.status != http.StatusOK {
		h.t.Fatalf("FAQ search %s = %d %s, want 200", query, a.status, a.body)
	}
	var f faqResponse
	a.decode(h.t, &f)
	return f
}

func TestFAQSearch(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	for _, c := range []struct {
		name, query string
		good        bool
		want        []string
	}{
		{"whole words", "q=borrow+books", true, []string{"borrow", "renew"}},
		{"nothing good", "q=parking+for+bicycles", false, nil},
		{"one character", "q=b", false, nil},
		{"nothing", "q=", false, nil},
		{"a draft is nobody's", "q=draft", false, nil},
		{"another language is better than nothing", "q=heures+ouverture&lang=es", true, []string{"heures"}},
		{"its own language", "q=heures+ouverture&lang=fr-CA", true, []string{"heures"}},
		{"a limit", "q=books&limit=1", true, []string{"borrow"}},
		{"signs of a query language are words", "q=%22maps%22+OR+title%3A%2F.*%2F", true, []string{"maps"}},
		{"longer than it may be", "q=maps+" + strings.Repeat("x", 5000), true, []string{"maps"}},
	} {
		f := h.find(c.query)
		var got []string
		for _, a := range f.Answers {
			got = append(got, a.Slug)
		}
		if f.Good != c.good || !slices.Equal(got, c.want) {
			t.Errorf("%s: %v %v, want %v %v", c.name, f.Good, got, c.good, c.want)
		}
	}

	for lang, want := range map[string]string{"es": "français", "fr-CA": "", "": ""} {
		if a := h.find("q=heures&lang=" + lang).Answers[0]; a.Lang != "fr" || a.Language != want {
			t.Errorf("read in %q: marked %q, %q; want fr, %q", lang, a.Lang, a.Language, want)
		}
	}

	hit := h.find("q=maps").Answers[0]
	if want := "We have three, the oldest from 1872. Ask at the desk. Look at https://maps.example/."; hit.Snippet != want || hit.Score <= 0 {
		t.Errorf("hit: %+v", hit)
	}

	for _, bad := range []string{"q=maps&limit=x", "q=%ff", "q=maps&lang=" + strings.Repeat("x", 40)} {
		if a := h.call("GET", "/api/v1/faqs?"+bad, "", nil); a.status != 400 {
			t.Errorf("FAQ search %s = %d, want 400", bad, a.status)
		}
	}
}

// index is a search that is not our own.
type index struct {
	hits []FAQHit
	good bool
	err  error
	got  []string
}

func (x *index) Answer(_ context.Context, text, lang, _ string, _ int) ([]FAQHit, bool, error) {
	x.got = append(x.got, text+"|"+lang)
	return x.hits, x.good, x.err
}

func (*index) Building() bool { return false }

func (*index) Nearest(string, string, string, int) []string { return nil }

func TestStaleFAQHitsAreDropped(t *testing.T) {
	x := &index{good: true, hits: []FAQHit{
		{Slug: "gone", Question: "Deleted", Score: 3},
		{Slug: "secret", Score: 2},
		{Slug: "maps", Question: "An older wording", Snippet: "We \u202ehave\x00 <b>three</b>", Score: 1},
	}}

	h := newTestDesk(t, options{faqs: x})
	h.publish(sampleFAQs()...)
	f := h.find("q=++the%20%20maps&lang=es")
	want := []FAQHit{{
		Slug:     "maps",
		Question: "Have you old maps of the town?",
		Snippet:  "We have <b>three</b>",
		Score:    1,
	}}

	if diff := cmp.Diff(want, f.Answers); diff != "" || !f.Good {
		t.Errorf("FAQ search has Good = %v, want true; answers (-want +got):\n%s", f.Good, diff)
	}
	if !slices.Equal(x.got, []string{"the maps|es"}) {
		t.Errorf("asked for %q", x.got)
	}

	x.good = false
	if f := h.find("q=maps"); f.Good || len(f.Answers) > 0 {
		t.Errorf("junk is shown: %+v", f)
	}

	x.err = context.DeadlineExceeded
	if a := h.call("GET", "/api/v1/faqs?q=maps", "", nil); a.status != 500 && a.status != 503 {
		t.Errorf("the index fails: %d", a.status)
	}
}

// faq reads one FAQ's record.
func (h *testDesk) faq(slug string) (out desk.FAQ) {
	h.t.Helper()
	err := h.store.View(h.t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		q, err := rd.FAQ(slug)
		if err == nil {
			out = *q
		}
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}

	return out
}

func TestVotes(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{Votes: 4, VoteEvery: time.Hour}})
	h.publish(sampleFAQs()...)
	vote := func(slug string, body any) httpResult { return h.call("POST", "/api/v1/faqs/"+slug+"/vote", "", body) }
	for _, body := range []obj{{"up": true, "id": "v1"}, {"up": true, "id": "v1"}, {"up": false}} {
		if a := vote("maps", body); a.status != 204 {
			t.Errorf("vote %v = %d %s, want 204", body, a.status, a.body)
		}
	}

	if q := h.faq("maps"); q.Up != 1 || q.Down != 1 {
		t.Errorf("up %d, down %d", q.Up, q.Down)
	}
	if a := vote("maps", obj{"up": false, "id": "v1"}); a.status != 422 || a.code() != web.CodeReused {
		t.Errorf("other vote, same id: %d %s", a.status, a.body)
	}
	if a := vote("maps", obj{"up": true}); a.status != 429 {
		t.Errorf("too many: %d", a.status)
	}

	for name, c := range map[string]struct {
		slug   string
		body   any
		status int
	}{
		"a draft":     {"secret", obj{"up": true}, 404},
		"no such":     {"nowhere", obj{"up": true}, 404},
		"no vote":     {"renew", obj{}, 422},
		"bad id":      {"renew", obj{"up": true, "id": "a b"}, 422},
		"endless":     {strings.Repeat("x", 300), obj{"up": true}, 404},
		"not a voter": {"renew", "[]", 400},
	} {
		if a := vote(c.slug, c.body); a.status != c.status {
			t.Errorf("%s: vote = %d %s, want %d", name, a.status, a.body, c.status)
		}
	}
}

func TestFAQPages(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	page := func(path string) string {
		a := h.call("GET", path, "", nil)
		if a.status != 200 || !strings.HasPrefix(a.header.Get("Content-Type"), "text/html") {
			t.Fatalf("GET %s = %d %s, want 200 text/html", path, a.status, a.header.Get("Content-Type"))
		}
		if strings.Count(string(a.body), "<script") != strings.Count(string(a.body), `src="/assets/help-`) { // it only continues chats
			t.Errorf("%s needs a script", path)
		}
		return string(a.body)
	}

	list := page("/faq?view=all")
	for _, want := range []string{`>Borrowing</bdi></h2>`, `href="/faq/maps"`, `lang="fr"`, `>More questions</h2>`, `href="/chat/reference"`} {
		if !strings.Contains(list, want) {
			t.Errorf("/faq has no %s", want)
		}
	}

	if strings.Contains(list, "draft") {
		t.Error("/faq shows a draft")
	}

	hits := page("/faq?q=books&lang=es&department=digital")
	if !strings.Contains(hits, "2 respuestas") || !strings.Contains(hits, `href="/faq/renew?department=digital&amp;lang=es"`) ||
		!strings.Contains(hits, `href="/form/digital?lang=es&amp;q=books"`) || !strings.Contains(hits, `value="books"`) {
		t.Errorf("found: %s", hits)
	}
	if other := page("/faq?q=heures&lang=es"); !strings.Contains(other, `<span lang="fr"`) || !strings.Contains(other, `<span class="in-language">français</span>`) {
		t.Errorf("in another language, not marked: %s", other)
	}
	if none := page("/faq?q=bicycles"); !strings.Contains(none, "Nothing matched “bicycles”") {
		t.Errorf("none: %s", none)
	}

	one := page("/faq/maps")
	for _, want := range []string{
		"<strong>three</strong>", "<ol>", `<a href="https://maps.example/" rel="noreferrer noopener" target="_blank">`, `action="/faq/maps?voted=now#vote"`,
	} {
		if !strings.Contains(one, want) {
			t.Errorf("/faq/maps has no %s in %s", want, one)
		}
	}

	for _, path := range []string{"/faq/secret", "/faq/nowhere", "/faq/" + strings.Repeat("x", 200), "/faq/%00"} {
		if a := h.call("GET", path, "", nil); a.status != 404 || !strings.Contains(string(a.body), `role="search"`) {
			t.Errorf("GET %s = %d, %s; want 404 with the search", path, a.status, a.body)
		}
	}
}

func TestDeadFAQLinkSuggestsAnswers(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)

	for path, want := range map[string]string{
		"/faq/how-many-books-can-i-borow": `href="/faq/borrow"`,
		"/faq/old_maps.html?lang=es":      `href="/faq/maps?lang=es"`,
		"/faq/a-draft":                    `value="a draft"`,
	} {
		a := h.call("GET", path, "", nil)
		if page := string(a.body); a.status != 404 || !strings.Contains(page, want) || strings.Contains(page, "/faq/secret") {
			t.Errorf("GET %s = %d, %s; want 404 with %s and no draft", path, a.status, page, want)
		}
	}
}

// FAQ views and failed searches are counted, except searches that contain personal data.
func TestFAQStatistics(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	for _, path := range []string{
		"/faq/maps", "/faq/maps", "/faq/maps?voted=up", "/faq?q=Bicycle+parking", "/faq?q=bicycle++PARKING", "/faq?q=maps",
		"/faq?q=my+mail+is+noor%40example.org", "/faq?q=card+1234-567", "/faq?q=zz",
	} {
		h.call("GET", path, "", nil)
	}

	h.services[0].commitFAQCounts(t.Context())
	if got := h.faq("maps").Views; got != 2 {
		t.Errorf("got %d views, want 2: the page after a vote does not count", got)
	}

	var got []string
	err := h.store.View(t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		list := rd.FAQMisses(0)
		for _, m := range list {
			got = append(got, m.Query)
			if m.Count != 2 {
				t.Errorf("count of failed search %q = %d, want 2", m.Query, m.Count)
			}
		}
		return nil
	})
	if err != nil || !slices.Equal(got, []string{"bicycle parking"}) {
		t.Errorf("in vain: %q (%v)", got, err)
	}
}

var hidden = regexp.MustCompile(`name="(id|stamp)" value="([^"]*)"`)

// hiddenFields reads the hidden values of the one form of a page.
func hiddenFields(t *testing.T, page []byte) url.Values {
	t.Helper()
	v := url.Values{}
	for _, m := range hidden.FindAllSubmatch(page, -1) {
		v.Set(string(m[1]), string(m[2]))
	}

	if v.Get("id") == "" || v.Get("stamp") == "" {
		t.Fatalf("no hidden values in %s", page)
	}
	return v
}

func asForm(r *http.Request) { r.Header.Set("Content-Type", "application/x-www-form-urlencoded") }

func TestVoteWithoutScript(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	form := hiddenFields(t, h.call("GET", "/faq/maps?lang=es", "", nil).body)
	form.Set("up", "0")

	for range 2 { // a second press counts once
		a := h.call("POST", "/faq/maps?lang=es", "", form.Encode(), asForm)
		if a.status != 200 || !strings.Contains(string(a.body), "Envíanos tu pregunta") {
			t.Fatalf("vote form = %d, want 200 and the Spanish prompt to ask a question:\n%s", a.status, a.body)
		}
	}

	form.Set("stamp", "0."+form.Get("stamp"))
	h.call("POST", "/faq/maps", "", form.Encode(), asForm) // forged: thanked, not counted
	if q := h.faq("maps"); q.Up != 0 || q.Down != 1 {
		t.Errorf("up %d, down %d", q.Up, q.Down)
	}

	elsewhere := func(r *http.Request) { r.Header.Set("Origin", "https://evil.example") }
	if a := h.call("POST", "/faq/maps", "", form.Encode(), asForm, elsewhere); a.status != 403 {
		t.Errorf("from elsewhere: %d", a.status)
	}
}

func TestVoteFromTheSameFormCountsOnce(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	form := hiddenFields(t, h.call(get, "/faq/maps", "", nil).body)
	for _, up := range []string{"1", "0", "0"} {
		form.Set("up", up)
		assertStatus(t, "vote", h.call(post, "/faq/maps", "", form.Encode(), asForm), http.StatusOK)
	}

	if q := h.faq("maps"); q.Up != 0 || q.Down != 1 {
		t.Errorf("got %d up and %d down, want 0 and 1", q.Up, q.Down)
	}
}

func TestVoteOverTheLimitReturnsToTheAnswer(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	for i := range 7 {
		form := hiddenFields(t, h.call(get, "/faq/maps", "", nil).body)
		form.Set("up", []string{"0", "1"}[i%2])
		got := h.call(post, "/faq/maps", "", form.Encode(), asForm)

		page := string(got.body)
		if got.status != http.StatusOK || !strings.Contains(page, "help-prose") || strings.Contains(page, "yours wasn’t counted") != (i >= 5) {
			t.Errorf("vote %d: got %d %s", i+1, got.status, page)
		}
	}

	if q := h.faq("maps"); q.Up+q.Down != 5 {
		t.Errorf("got %d votes, want 5", q.Up+q.Down)
	}
}
