// SPDX-License-Identifier: Apache-2.0

// Package articleurl recognises the URLs under which other systems publish their FAQs.
package articleurl

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"
)

// articleID matches the ID in the page URLs of LibAnswers, Zendesk, Freshdesk and similar systems.
var articleID = regexp.MustCompile(`(?i)/(?:faqs?|articles?|kb)/(\d+)(?:-[^/]*)?/?$`)

// ID returns the numeric FAQ ID in a page URL, or "".
func ID(u *url.URL) string {
	if m := articleID.FindStringSubmatch(u.Path); m != nil {
		return m[1]
	}

	query := u.Query()
	if strings.Contains(u.Path, "faq") && query.Has("id") {
		return query.Get("id")
	}
	return cmp.Or(query.Get("qid"), query.Get("faqid"), query.Get("article"))
}

// TrimTitle removes what follows the ID in a page's path. Some systems append the title, so the URL
// changes with the question.
func TrimTitle(path string) string {
	if m := articleID.FindStringSubmatchIndex(path); m != nil {
		return path[:m[3]]
	}
	return path
}
