// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"net/url"
	"strings"
	"testing"

	"refdesk/bridge/mail"
)

const safeLinks = "https://eur03.safelinks.protection.outlook.com/?url="

func safeLink(target string) string {
	return safeLinks + url.QueryEscape(target) + "&data=05%7C02&reserved=0"
}

func TestUnwrapSafeLinks(t *testing.T) {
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
		safeLink(link): link,
	} {
		if got := mail.UnwrapSafeLinks(text); got != want {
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
	} {
		if got := mail.UnwrapSafeLinks(text); got != text {
			t.Errorf("got %q, want %q unchanged", got, text)
		}
	}
}

func FuzzUnwrapSafeLinks(f *testing.F) {
	f.Add("See lib.example <" + safeLink("https://lib.example") + ">.")
	f.Add("'https://lib.example/a' <https://lib.example/b>")
	f.Fuzz(func(t *testing.T, text string) {
		got := mail.UnwrapSafeLinks(text)
		hasWrapper := strings.Contains(strings.ToLower(text), "safelinks")
		if len(got) > len(text) || (!hasWrapper && got != text) || strings.Count(got, "\n") != strings.Count(text, "\n") {
			t.Errorf("got %q from %q", got, text)
		}
	})
}
