// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package manual

import (
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/docs"
	"refdesk/gateway/web/staff/internal/topic"
)

func loadManual(t *testing.T) map[string]*page {
	t.Helper()
	pages, err := embeddedPages()
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

// exists reports whether url leads to a page, a heading or a file.
func exists(pages map[string]*page, url string) bool {
	target, anchor, _ := strings.Cut(url, "#")
	if p, ok := pages[target]; ok {
		return anchor == "" || strings.Contains(string(p.Body), ` id="`+anchor+`"`)
	}
	_, err := fs.ReadFile(docs.Files, strings.TrimPrefix(url, rootURL+"/"))
	return err == nil
}

func TestNoDeadLinks(t *testing.T) {
	pages := loadManual(t)
	localLink := regexp.MustCompile(`(?:href|src)="([^":]*)"`)
	for _, p := range pages {
		for _, m := range localLink.FindAllStringSubmatch(string(p.Body), -1) {
			if !exists(pages, m[1]) {
				t.Errorf("%s links to %s, which is not served", p.file, m[1])
			}
		}
	}
}

func TestIndexOmitsDevelopmentPages(t *testing.T) {
	body := string(loadManual(t)[rootURL].Body)
	for text, want := range map[string]bool{"/help/reference/performance": true, "Development": false, "development/": false} {
		if got := strings.Contains(body, text); got != want {
			t.Errorf("index contains %q: got %t, want %t", text, got, want)
		}
	}
}

func TestEveryStaffPageHasATopic(t *testing.T) {
	// These are general pages, or are shown without the menu.
	exempt := []string{"layout", "manual", "trouble", "sign_in", "sign_in_code", "forgot", "link", "disown", "upload"}
	files, err := filepath.Glob("../../ui/templates/staff/*.html")
	if len(files) == 0 {
		t.Fatalf("found no templates: %v", err)
	}

	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".html")
		if strings.HasSuffix(name, ".part") || slices.Contains(exempt, name) {
			continue
		}
		if url := topic.URL(name); url == rootURL || !exists(loadManual(t), url) {
			t.Errorf("topic.URL(%q) = %s, want a page or heading of the manual", name, url)
		}
	}
}

func TestRenderPage(t *testing.T) {
	for source, want := range map[string]string{
		"[a](../admin/leads.md#rota)":   `<a href="/help/admin/leads#topic-rota">a</a>`,
		"[a](#here)":                    `<a href="/help/staff/page#topic-here">a</a>`,
		"[a](../README.md)":             `<a href="/help">a</a>`,
		"[a](https://example.org/a.md)": `<a href="https://example.org/a.md">a</a>`,
		"[a](../../search/DESIGN.md)":   `<span title="search/DESIGN.md in the source code">a</span>`,
		"![a](../images/rota.png)":      `src="/help/images/rota.png" alt="a" width="`,
		"## Who's `on`\n## Who's `on`":  `<h2 id="topic-whos-on-1">`,
		"`<script>`":                    `&lt;script&gt;`,
	} {
		p, err := renderPage("staff/page.md", []byte(source))
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(p.Body), want) {
			t.Errorf("rendering %q: got %s, want it to contain %s", source, p.Body, want)
		}
	}
}

func TestSearch(t *testing.T) {
	for query, want := range map[string]string{
		"SNOOZING":                    "Snooze a ticket",
		"How do I merge two tickets?": "Merge or split tickets",
		"holidays":                    "Close on a holiday",
		"forgot my password":          "Reset a forgotten password",
		"shibboleth":                  "Shibboleth",
		"xyzzy":                       "",
		"\xff (*":                     "",
	} {
		var got string
		if hits, _ := search(loadManual(t), query); len(hits) > 0 {
			got = hits[0].Section.Heading
		}
		if got != want {
			t.Errorf("first result for %q: got %q, want %q", query, got, want)
		}
	}
}
