// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const askPath = "/faqs/ask"

func TestConflictKeepsColleaguesOtherFields(t *testing.T) {
	l := stafftest.NewLibrary(t)
	storeFAQ(l, "Us.", desk.FAQPublished)
	lena := l.As("lena")
	opened := lena.Get(askPath)
	if err := l.Store.Advance(time.Minute); err != nil {
		t.Fatal(err)
	}

	l.Do("rosa", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug: "ask", Question: "Whom?", Answer: "Us, by phone.", Topics: []string{"Contact"}, Language: "fr", State: desk.FAQPublished,
	}})
	conflict := submitFAQ(lena, askPath, lena.Fill(opened, askPath, "question", "Whom do I ask?", "language", "de", "state", "published")...)
	conflict.AssertContains(t, http.StatusConflict, "has changed this FAQ")
	submitFAQ(lena, askPath, lena.Fill(conflict, askPath, "state", "published")...)

	got := stafftest.ReadFAQ(l, "ask")
	if got.Question != "Whom do I ask?" || got.Language != "de" {
		t.Errorf("question and language = %q, %q; want Lena's", got.Question, got.Language)
	}
	if got.Answer != "Us, by phone." || !slices.Equal(got.Topics, []string{"Contact"}) {
		t.Errorf("answer and topics = %q, %q; want Rosa's", got.Answer, got.Topics)
	}
}

// A review is not an edit, so it causes no conflict.
func TestOpenFormKeepsLaterReview(t *testing.T) {
	l := stafftest.NewLibrary(t)
	storeFAQ(l, "Us.", desk.FAQPublished)
	lena := l.As("lena")
	opened := lena.Get(askPath)

	due := desk.TimeOf(time.Date(2040, time.March, 1, 12, 0, 0, 0, time.UTC))
	l.Do("rosa", &desk.SetFAQReview{Slug: "ask", Owner: "rosa", Due: due})
	submitFAQ(lena, askPath, lena.Fill(opened, askPath, "answer", "Ask us.", "state", "published")...)

	if got := stafftest.ReadFAQ(l, "ask"); got.Answer != "Ask us." || got.Owner != "rosa" || got.ReviewDue != due {
		t.Errorf("answer, owner and review date = %q, %q, %v; want Ask us., rosa, %v", got.Answer, got.Owner, got.ReviewDue, due)
	}
}
