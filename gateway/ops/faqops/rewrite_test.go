// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/markdown"
)

func sampleLinks() *LinkRewriter {
	return NewLinkRewriter([]*desk.FAQ{
		{Slug: "fees", Question: "Fees?", State: desk.FAQPublished, OldID: "12", OldURL: "https://old.example/faq/12"},
		{Slug: "maps", Question: "Maps?", State: desk.FAQPublished, OldURL: "https://old.example/help/maps/"},
		{Slug: "kiln", Question: "Kiln?", State: desk.FAQPublished, OldID: "345678"},
		{Slug: "zanzibar", Question: "zanzibar", State: desk.FAQStaffOnly, OldID: "13", OldURL: "https://old.example/faq/13"},
	})
}

// rewrites maps answers to their rewritten form; "" = unchanged.
var rewrites = map[string]string{
	`[a](http://WWW.old.example/faq/12/#x "t")`:                `[a](/faq/fees "t")`,
	"[a](https://old.example/law/faq/12)":                      "[a](/faq/fees)",
	"[a](https://old.example/a.php?qid=12)":                    "[a](/faq/fees)",
	"[a](https://old.example/hc/en-us/articles/12-Fees)":       "[a](/faq/fees)",
	"[https://old.example/faq/12](https://old.example/faq/12)": "[Fees?](/faq/fees)",
	"[![a](picture:x)](https://old.example/faq/12)":            "[![a](picture:x)](/faq/fees)",
	"See https://old.example/help/maps?utm_source=x.":          "See [Maps?](/faq/maps).",
	"<https://any.example/faq/345678>":                         "[Kiln?](/faq/kiln)",
	`Wow\![a](https://old.example/faq/12)`:                     `Wow\![a](/faq/fees)`,
	"[1]: https://old.example/faq/12":                          "[1]: /faq/fees",
	"https://old.example/faq/13":                               "[/faq/13](/faq/13)",
	"https://old.example/faq/123 https://other.example/faq/12": "",
	"https://old.example/sections/12 [a](#top)":                "",
}

func TestRewriteLinks(t *testing.T) {
	for answer, want := range rewrites {
		wantRemaining := 0
		if want == "" {
			want = answer
			wantRemaining = 1
		}

		if got, remaining := sampleLinks().Rewrite(&desk.FAQ{Answer: answer}); got != want || len(remaining) != wantRemaining {
			t.Errorf("%s: got %q and %q, want %q and %d old links", answer, got, remaining, want, wantRemaining)
		}
	}
}

func FuzzRewriteLinks(f *testing.F) {
	for answer := range rewrites {
		f.Add(answer)
	}

	f.Fuzz(func(t *testing.T, answer string) {
		faq := &desk.FAQ{Answer: answer}
		if got, _ := sampleLinks().Rewrite(faq); strings.Count(got, "zanzibar") > strings.Count(answer, "zanzibar") {
			t.Errorf("%q reveals a staff-only FAQ", got)
		}

		got, _ := NewLinkRewriter(nil).Rewrite(faq)
		if got = markdown.ReplaceRemotePictures(got, func(string) string { return "" }); got != answer {
			t.Errorf("with nothing to replace: got %q, want %q", got, answer)
		}
	})
}
