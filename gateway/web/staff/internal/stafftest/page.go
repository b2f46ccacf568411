// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"errors"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// Page is a recorded HTTP response.
type Page struct {
	Status int
	Header http.Header
	Body   string
}

// Location returns the redirect target.
func (p Page) Location() string { return p.Header.Get("Location") }

// Text returns the page's text without markup, with whitespace collapsed.
func (p Page) Text() string {
	var b strings.Builder
	skip := 0
	z := html.NewTokenizer(strings.NewReader(p.Body))
	for {
		switch z.Next() {
		case html.ErrorToken:
			if !errors.Is(z.Err(), io.EOF) {
				return z.Err().Error()
			}
			return strings.Join(strings.Fields(b.String()), " ")
		case html.StartTagToken:
			if n, _ := z.TagName(); string(n) == "head" || string(n) == "script" {
				skip++
			}
		case html.EndTagToken:
			if n, _ := z.TagName(); string(n) == "head" || string(n) == "script" {
				skip--
			}
			b.WriteByte(' ')
		case html.TextToken:
			if skip == 0 {
				b.Write(z.Text())
				b.WriteByte(' ')
			}
		}
	}
}

// AssertContains fails the test unless the page has the status and contains all the strings.
func (p Page) AssertContains(t testing.TB, status int, words ...string) {
	t.Helper()
	if p.Status != status {
		t.Errorf("status %d, want %d: %s", p.Status, status, p.Text())
	}

	text := html.UnescapeString(p.Text())
	for _, w := range words {
		if !strings.Contains(text, w) {
			t.Errorf("the page does not contain %q:\n%s", w, text)
		}
	}
}

// Value returns the value of the named input, or "" if there is none.
func (p Page) Value(name string) string {
	for z := html.NewTokenizer(strings.NewReader(p.Body)); ; {
		switch z.Next() {
		case html.ErrorToken:
			return ""
		case html.StartTagToken, html.SelfClosingTagToken:
			t := z.Token()
			attr := map[string]string{}
			for _, a := range t.Attr {
				attr[a.Key] = a.Val
			}
			if t.Data == "input" && attr["name"] == name {
				return attr["value"]
			}
		}
	}
}

// Setting returns the value in a setting's form.
func (p Page) Setting(name string) string {
	_, p.Body, _ = strings.Cut(p.Body, `action="/settings/`+name+`"`)
	return p.Value("value")
}

var formActions = regexp.MustCompile(`action="(/import/[^"]+)"`)

// Action returns the form action that ends with the given suffix.
func (p Page) Action(t *testing.T, end string) string {
	t.Helper()
	for _, m := range formActions.FindAllStringSubmatch(p.Body, -1) {
		if strings.HasSuffix(m[1], end) {
			return m[1]
		}
	}
	t.Fatalf("no form action ends with %s:\n%s", end, p.Text())
	return ""
}

// Next returns the URL of a list's next page, or "" on the last one.
func (p Page) Next() string { return p.Link(`rel="next"`) }

// Previous returns the URL of a list's previous page, or "" on the first one.
func (p Page) Previous() string { return p.Link(`rel="prev"`) }

// Link returns the URL of the first link with the attribute.
func (p Page) Link(attribute string) string {
	before, _, ok := strings.Cut(p.Body, attribute)
	if !ok {
		return ""
	}
	_, link, _ := strings.Cut(before[strings.LastIndex(before, "<a "):], `href="`)
	link, _, _ = strings.Cut(link, `"`)
	return strings.ReplaceAll(link, "&amp;", "&")
}

// HasField reports whether the page has the named form field.
func (p Page) HasField(field string) bool { return strings.Contains(p.Body, `name="`+field+`"`) }

// LinkTo returns the URL of the first link whose text starts with words.
func (p Page) LinkTo(words string) string {
	for _, m := range regexp.MustCompile(`(?s)<a [^>]*href="([^"]*)"[^>]*>(.*?)</a>`).FindAllStringSubmatch(p.Body, -1) {
		if text := strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(m[2], " ")), " "); strings.HasPrefix(text, words) {
			return strings.ReplaceAll(m[1], "&amp;", "&")
		}
	}
	return ""
}

// InOrder fails the test unless the page contains the strings in this order.
func (p Page) InOrder(t *testing.T, words ...string) {
	t.Helper()
	rest := p.Text()
	for _, w := range words {
		var found bool
		_, rest, found = strings.Cut(rest, w)
		if !found {
			t.Fatalf("%q is missing or out of order, want %q:\n%s", w, words, p.Text())
		}
	}
}

// AssertBodyLacks fails the test if the page's HTML contains any of the texts.
func AssertBodyLacks(t *testing.T, page Page, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if strings.Contains(page.Body, text) {
			t.Errorf("got %q in %s, want it left out", text, page.Text())
		}
	}
}

// AssertWarning checks that a page has the given warning, or none if it is "".
func AssertWarning(t *testing.T, p Page, want string) {
	t.Helper()
	_, got, _ := strings.Cut(p.Body, `class="flash bad"`)
	got, _, _ = strings.Cut(got, "</p>")
	if !strings.Contains(got, want) || (want == "" && got != "") {
		t.Errorf("warning = %q, want %q", got, want)
	}
}
