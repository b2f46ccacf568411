// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func (s faqSearch) Closest(string, []string) []string { return s.slugs }

func TestFAQListFallsBackToClosestMatches(t *testing.T) {
	l := stafftest.NewLibrary(t, withFAQSearch("deleted", "renew"))
	faq := desk.FAQ{Slug: "renew", Question: "How do I renew?", Answer: "Online.", State: desk.FAQPublished}
	l.Do("lena", &desk.SetFAQ{FAQ: faq})

	v := l.As("ana")
	v.Get("/faqs?q=extend").AssertContains(t, http.StatusOK, "closest matches", faq.Question)
	v.Get("/faqs?q=renew").AssertContains(t, http.StatusOK, "1 FAQ")
	v.Get("/faqs?q=extend&show=draft").AssertContains(t, http.StatusOK, "No FAQ matches")
}
