// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"
)

func newPages(t *testing.T) *Pages {
	t.Helper()
	p, err := New()
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// hostile is a value that would break out of every place where a page can put it.
const hostile = `"></script><script>alert(1)</script>'<img src=x onerror=alert(2)>{{.}} javascript:alert(3) </p>` + "\u2028\x00"

// renderPages renders every template, with one value wherever strangers' words may stand.
func renderPages(t *testing.T, p *Pages, value string) map[string]string {
	t.Helper()
	out := map[string]string{}
	in := func(locale string) Frame { return p.Frame(Brand{}, locale, nil) }
	render := func(name, template string, data any) {
		var buf bytes.Buffer
		if err := p.Render(&buf, template, data); err != nil {
			t.Fatalf("rendering %s: %v", name, err)
		}
		out[name] = buf.String()
	}

	chat := ChatPage{
		Frame: in("en"), Lang: "en", Department: value, Name: value, State: "online", NextOpen: value,
		Nodes: []string{value}, Sites: []string{value}, Embedded: true, Titles: true, WaitSeconds: 60,
		Form: AskForm{
			Department: value,
			ID:         value,
			Stamp:      value,
			Question:   value,
			Person:     value,
			Email:      value,
			Problem:    "need.field",
			Bad:        "email",
			Fields: []AskField{{Name: value, Label: value, Value: value}, {
				Name:     value,
				Label:    value,
				Choices:  []string{value},
				Required: true,
				Value:    value,
			}},
		},
	}

	render("chat", "chat", chat)
	departments := []DepartmentLink{{Department: value, Name: value}}
	render("demo", "demo", DemoPage{Department: value, Departments: departments})
	render("index", "index", IndexPage{p.Frame(Brand{Name: value, Color: value}, "fr", &url.URL{Path: "/"}), departments, true})
	render("ask", "ask", AskPage{Frame: in("fr"), Name: value, Department: value, Form: chat.Form})
	render("asked", "ask", AskPage{Frame: in("en"), Name: value, Department: value, Email: value, Number: 57})
	links := []FAQLink{{Slug: value, Question: value, Snippet: value, Lang: value}}

	list := FAQsPage{
		Frame:      in("en"),
		Lang:       value,
		Department: value,
		Keep:       "?" + value,
		Query:      value,
		Ask:        "/chat/" + value,
	}

	list.Groups = []FAQGroup{{Topic: value, Links: links}, {Links: links}}
	render("faqs", "faq", list)
	list.Searched = true
	render("faqs in vain", "faq", list)
	list.Found = links
	render("faqs found", "faq", list)

	render("faq", "answer", FAQPage{
		Frame:    in("es"),
		Slug:     value,
		Question: value,
		Answer:   p.Markdown("A *good* answer.", ""),
		Lang:     value,
		ID:       value,
		Stamp:    value,
		Keep:     "?" + value,
		Ask:      "/chat/" + value,
	})

	render("transcript", "transcript", TranscriptPage{
		Frame:  in("en"),
		Number: 57,
		Text:   slices.Values([]TranscriptPiece{{Text: value}, {Text: value, URL: "/f/1"}}),
	})

	render("notice", "notice", ErrorPage{Frame: in("es"), Code: value, Detail: value})
	return out
}

// User input containing markup produces the same elements and attributes as harmless text.
func TestHostileValuesAreInert(t *testing.T) {
	p := newPages(t)
	harmless := renderPages(t, p, "reference")
	bad := renderPages(t, p, hostile)
	for name, page := range bad {
		if diff := cmp.Diff(markup(harmless[name]), markup(page)); diff != "" {
			t.Errorf("%s: other markup:\n%s", name, diff)
		}
		for _, link := range regexp.MustCompile(`(?:href|src)="([^"]*)"`).FindAllStringSubmatch(page, -1) {
			if !strings.HasPrefix(link[1], "/") && !strings.HasPrefix(link[1], "#") && link[1] != "data:," {
				t.Errorf("%s links %s", name, link[1])
			}
		}
	}

	for name, page := range harmless {
		if strings.Contains(page, " style=") || strings.Contains(page, "<style") || regexp.MustCompile(`<script>|\son[a-z]+=`).MatchString(page) {
			t.Errorf("%s: inline script or style", name)
		}
		if strings.Contains(page, "https://") || strings.Contains(page, "http://") || strings.Contains(page, `src="//`) {
			t.Errorf("%s asks a third party", name)
		}
	}
}

// markup lists a page's elements with the names of their attributes, as a browser reads them.
func markup(page string) []string {
	var out []string
	for z := html.NewTokenizer(strings.NewReader(page)); ; {
		switch z.Next() {
		case html.ErrorToken:
			return out
		case html.StartTagToken, html.SelfClosingTagToken:
			token := z.Token()
			s := token.Data
			for _, a := range token.Attr {
				s += " " + a.Key
			}
			out = append(out, s)
		}
	}
}

// Pseudo-locales transform the page texts and must be selected explicitly, not by Accept-Language.
func TestPseudoLocales(t *testing.T) {
	p := newPages(t)
	for locale, dir := range map[string]string{pseudoLocale: "ltr", rtlPseudoLocale: "rtl"} {
		if got := p.Locale(locale, "fr"); got != locale {
			t.Errorf("Locale(%q) = %q, want it unchanged", locale, got)
		}

		table := p.Texts(locale)
		if table["dir"] != dir {
			t.Errorf("%s is written %s", locale, table["dir"])
		}

		for k, text := range p.languages.Get("en").Pages {
			if k != "dir" && k != "lang" && !strings.HasPrefix(k, "times.") && table[k] == text {
				t.Errorf("%s: %s is the same", locale, k)
			}
		}

		if got := table.Fill("ask.thanks", "number", "57"); !strings.Contains(got, "57") {
			t.Errorf("ask.thanks in %s = %q, want it to contain 57", locale, got)
		}
	}

	if got := p.Locale("", "hu-HU,hu;q=0.9,en-XA;q=0.5"); got != "en" {
		t.Errorf("a reader of Hungarian gets %s", got)
	}
}

func gzipSize(t *testing.T, data []byte) int {
	t.Helper()
	var buf bytes.Buffer
	z, err := gzip.NewWriterLevel(&buf, gzip.BestCompression)
	if err == nil {
		_, err = z.Write(data)
	}
	if err == nil {
		err = z.Close()
	}
	if err != nil {
		t.Fatal(err)
	}

	return buf.Len()
}

func TestSizeBudgets(t *testing.T) {
	p := newPages(t)
	const button = 5400 // with its headers of 500 bytes it stays below 6 kB
	if n := gzipSize(t, p.assets["/widget.js"].data); n > button {
		t.Errorf("widget.js has %d bytes, the limit is %d", n, button)
	}
	for script, limit := range map[string]int{"/panel.js": 6600, "/faq.js": 6 << 10, "/inline.js": 6 << 10, "/invite.js": 6 << 10} {
		if n := gzipSize(t, p.assets[script].data); n > limit {
			t.Errorf("%s has %d bytes, the limit is %d", script, n, limit)
		}
	}

	linked := regexp.MustCompile(`(?:src|rel="stylesheet" href)="(/[^"]+)"`)
	for _, language := range p.languages.All() {
		lang := language.Tag
		var buf bytes.Buffer
		if err := p.Render(&buf, "chat", ChatPage{Frame: p.Frame(Brand{}, lang, nil), Lang: lang, Department: "reference", Name: "Reference", State: "online"}); err != nil {
			t.Fatal(err)
		}

		sum := gzipSize(t, buf.Bytes())
		files := linked.FindAllStringSubmatch(buf.String(), -1)
		for _, m := range files {
			a, ok := p.assets[m[1]]
			if !ok {
				t.Errorf("%s: the page links %s, which is not there", lang, m[1])
			}
			sum += gzipSize(t, a.data)
		}

		if len(files) != 2 || sum > 60<<10 {
			t.Errorf("%s: the chat page has %d bytes with its %d files, the limit is %d", lang, sum, len(files), 60<<10)
		}
	}
}

func TestStaffPagesParse(t *testing.T) {
	p := newPages(t)
	names, err := fs.Glob(files, staffDir+"/*.html")
	if err != nil || len(names) == 0 {
		t.Fatalf("staff templates = %v, %v; want at least one", names, err)
	}

	for _, name := range names {
		if _, err := p.staffPage(strings.TrimSuffix(path.Base(name), ".html")); err != nil {
			t.Errorf("parsing template %s: %v", name, err)
		}
	}

	if err := p.Staff(io.Discard, "nowhere", nil); err == nil {
		t.Error("a page that doesn't exist is rendered")
	}
}

func TestStaffPagesAreParsedOnce(t *testing.T) {
	p, err := parse()
	if err != nil {
		t.Fatal(err)
	}
	first, _ := p.staffPage("board")
	if again, _ := p.staffPage("board"); first == nil || again != first {
		t.Error("a page is parsed each time")
	}
}

// BenchmarkParseStaffPage measures the extra cost of a page's first view: parsing and escaping its
// template. It passes no page data, so rendering stops early.
func BenchmarkParseStaffPage(b *testing.B) {
	p, err := parse()
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		p.staff.Clear()
		_ = p.Staff(io.Discard, "board", 0)
	}
}

func TestAssets(t *testing.T) {
	p := newPages(t)
	get := func(path string, headers ...string) *http.Response {
		r := httptest.NewRequestWithContext(t.Context(), "GET", path, nil)
		for i := 0; i < len(headers); i += 2 {
			r.Header.Set(headers[i], headers[i+1])
		}
		w := httptest.NewRecorder()
		p.Assets().ServeHTTP(w, r)
		return w.Result()
	}

	for plain, mime := range map[string]string{"app.css": "text/css; charset=utf-8", "chat.js": "text/javascript; charset=utf-8", "widget.js": "text/javascript; charset=utf-8", "panel.js": "text/javascript; charset=utf-8", "faq.js": "text/javascript; charset=utf-8"} {
		path, err := p.asset(plain)
		if err != nil {
			t.Fatal(err)
		}

		whole := get(path)
		packed := get(path, "Accept-Encoding", "gzip, br")
		if whole.StatusCode != 200 || whole.Header.Get("Content-Type") != mime || whole.Header.Get("Content-Encoding") != "" {
			t.Errorf("GET %s = %d with headers %v, want 200 and uncompressed %s", path, whole.StatusCode, whole.Header, mime)
		}
		if hashed := plain != "widget.js" && plain != "panel.js" && plain != "faq.js"; strings.Contains(whole.Header.Get("Cache-Control"), "immutable") != hashed {
			t.Errorf("%s: Cache-Control %q", path, whole.Header.Get("Cache-Control"))
		}

		z, err := gzip.NewReader(packed.Body)
		if err != nil {
			t.Fatal(err)
		}

		a, err1 := io.ReadAll(z)
		b, err2 := io.ReadAll(whole.Body)
		if err1 != nil || err2 != nil || !bytes.Equal(a, b) || whole.Header.Get("ETag") == packed.Header.Get("ETag") {
			t.Errorf("%s: packed it is something else, or has the same tag (%v, %v)", path, err1, err2)
		}
		if again := get(path, "If-None-Match", whole.Header.Get("ETag")); again.StatusCode != http.StatusNotModified {
			t.Errorf("%s again: %d", path, again.StatusCode)
		}
	}

	if _, err := p.asset("no.js"); err == nil {
		t.Error("an asset that is not there has a URL")
	}

	for _, path := range []string{"/assets/", "/assets/../locale/en.json", "/locale/en.json", "/dist/widget.js"} {
		if got := get(path).StatusCode; got != 404 {
			t.Errorf("GET %s = %d, want 404", path, got)
		}
	}
}
