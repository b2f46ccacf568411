// SPDX-License-Identifier: Apache-2.0

package safelink_test

import (
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/lib/safelink"
)

const safeLinks = "https://eur03.safelinks.protection.outlook.com/?url="

func safeLink(target string) string {
	return safeLinks + url.QueryEscape(target) + "&data=05%7C02&reserved=0"
}

func TestUnwrap(t *testing.T) {
	const page = "https://lib.example/a%20b?q=x+y&n=%2541#top"
	link := safeLink(page)

	for text, want := range map[string]string{
		"See " + link + ", or (" + link + ").":                       "See " + page + ", or (" + page + ").",
		"Book<" + link + ">":                                         "Book<" + page + ">",
		"At " + page + "<" + link + ">.":                             "At " + page + ".",
		link + " <" + link + ">":                                     page,
		"www.lib.example <" + safeLink("http://lib.example/") + ">!": "www.lib.example!",
		"https://a.example <" + link + ">":                           "https://a.example <" + page + ">",
		safeLinks + "https://lib.example/a+b&data=%":                 "https://lib.example/a+b",
		strings.Replace(link, "eur03.safe", "EUR03.Safe", 1):         page,
		safeLink(link): page,

		"[Hours](" + link + ") [Hours](<" + link + ">)":                             "[Hours](" + page + ") [Hours](<" + page + ">)",
		"[" + link + "](" + link + ")":                                              "[" + page + "](" + page + ")",
		"**" + link + "** _" + link + "_":                                           "**" + page + "** _" + page + "_",
		"|" + link + "|" + link + "|x|":                                             "|" + page + "|" + page + "|x|",
		"&lt;" + link + "&gt; " + link + "请":                                        "&lt;" + page + "&gt; " + page + "请",
		"**" + safeLinks + "https://lib.example**":                                  "**https://lib.example**",
		strings.Replace(link, "?", "?a=1&amp;", 1):                                  page,
		strings.Replace(link, "%7C", "|", 1):                                        page,
		page + " (" + link + ").":                                                   page + ".",
		"See lib.example <" + safeLink("https://lib.example/") + ">":                "See https://lib.example/",
		"mylib.example <" + safeLink("https://lib.example") + ">":                   "mylib.example <https://lib.example>",
		safeLink("https://lib.example/Emma_(novel)"):                                "https://lib.example/Emma_(novel)",
		safeLinks + url.PathEscape("https://lib.example/a b|{c}).") + "&reserved=0": "https://lib.example/a%20b%7C%7Bc%7D%29%2E",
		safeLink("https://proxy.example/login?url=https://db.example/"):             "https://proxy.example/login?url=https://db.example/",
		strings.Replace(link, "outlook.com", "office365.us", 1):                     page,
		"https://statics.teams.cdn.office.net/evergreen-assets/safelinks/1/atp-safelinks.html?url=" + url.QueryEscape(page): page,
	} {
		if got := safelink.Unwrap(text); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}

	for _, text := range []string{
		"", safeLinks, safeLink("javascript:alert(1)"), safeLink("mailto:ana@uni.example"), safeLink("https:///path"),
		safeLink("https://lib.example/\nnote: x"), safeLink("https://lib.example/\u202e"), safeLink("https://lib.example/\xff"),
		strings.Replace(link, "outlook.com", "outlook.com.other.example", 1),
		strings.Replace(link, "outlook.com", "outlook.com@other.example", 1),
		strings.Replace(link, "eur03.", "not", 1),
		"https://archive.example/web/" + link,
		"https://proxy.example/login?url=" + link,
	} {
		if got := safelink.Unwrap(text); got != text {
			t.Errorf("got %q, want %q unchanged", got, text)
		}
	}
}

func TestUnwrapSharePointLinks(t *testing.T) {
	const (
		file     = "https://uni-my.sharepoint.com/:w:/r/Shared%20Documents/a+b.docx"
		tracking = "xsdata=MDV8MDJ8YW5hQHVuaS5leGFtcGxlfA%3d%3d&sdata=c2ln/mF0+XJl%3D"
		link     = file + "?e=x%3a1&" + tracking
		clean    = file + "?e=x%3a1"
	)

	for text, want := range map[string]string{
		"See " + link + ".":                    "See " + clean + ".",
		link + "&web=1&&b&a=%#page=2":          clean + "&web=1&&b&a=%#page=2",
		file + "?" + tracking:                  file,
		file + "?" + tracking + "#top":         file + "#top",
		file + "?" + tracking + "&e=1":         file + "?e=1",
		strings.ToUpper(link):                  strings.ToUpper(clean),
		safeLink(link):                         clean,
		"Guide<" + link + ">":                  "Guide<" + clean + ">",
		clean + " <" + link + ">":              clean,
		"[" + link + "](" + link + ")":         "[" + clean + "](" + clean + ")",
		"**" + link + "** |" + link + "|next|": "**" + clean + "** |" + clean + "|next|",
		link + "请":                             clean + "请",

		strings.ReplaceAll(link+"&web=1", "&", "&amp;"): clean + "&amp;web=1",
		strings.ReplaceAll(link+"&web=1", "&", `\&`):    clean + `\&web=1`,
	} {
		if got := safelink.Unwrap(text); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}

	for _, text := range []string{
		clean, file + "?", clean + "&newsdata=1&x=sdata=2", clean + "#a&sdata=1", file + "&sdata=1",
		strings.Replace(link, "sharepoint.com", "sharepoint.com.other.example", 1),
		strings.Replace(link, "sharepoint.com", "sharepoint.com@other.example", 1),
		strings.Replace(link, "uni-my.", "not", 1),
		"https://proxy.example/login?url=" + link,
		"https://teams.public.onecdn.static.microsoft/evergreen-assets/other?sdata=1&url=https%3A%2F%2Flib.example",
	} {
		if got := safelink.Unwrap(text); got != text {
			t.Errorf("got %q, want %q unchanged", got, text)
		}
	}
}

func FuzzUnwrap(f *testing.F) {
	f.Add("https://uni.sharepoint.com/a?xsdata=MDV8&amp;e=1&sdata=c2ln#top")
	f.Add("See lib.example <" + safeLink("https://lib.example") + ">.")
	f.Add("'https://lib.example/a' <https://lib.example/b>")
	f.Fuzz(func(t *testing.T, text string) {
		got := safelink.Unwrap(text)
		hasWrapper := strings.Contains(strings.ToLower(text), "safelinks") || strings.Contains(strings.ToLower(text), ".sharepoint.com")
		if len(got) > 3*len(text) || (!hasWrapper && got != text) || strings.Count(got, "\n") != strings.Count(text, "\n") {
			t.Errorf("got %q from %q", got, text)
		}
	})
}
