// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestTooComplexAnswer(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	answer := strings.Repeat(">", 100) + " On the third floor"

	lena.Post("/faqs/new", "question", "Maps?", "answer", answer).
		AssertContains(t, http.StatusUnprocessableEntity, "formatting is too complex", "On the third floor")

	// An earlier release stored it. It can be read and withdrawn, but not extended.
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "maps", Question: "Maps?", Answer: answer, State: desk.FAQPublished}, New: true})
	l.As("ana").Get("/faqs/maps").AssertContains(t, http.StatusOK, "On the third floor")
	lena.Save("/faqs/maps", "question", "Maps?", "answer", answer+".").
		AssertContains(t, http.StatusUnprocessableEntity, "formatting is too complex")
	lena.SaveAndFollow("/faqs/maps", "question", "Maps?", "answer", answer).AssertContains(t, http.StatusOK, "saved as a draft")
}
