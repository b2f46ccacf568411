// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestSavingFAQKeepsAnswer(t *testing.T) {
	l := stafftest.NewLibrary(t)
	const answer = "\n    code\n\n* one  \n* __two__\n"
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "a", Question: "A?", Answer: answer, State: desk.FAQPublished}})

	posted := strings.ReplaceAll(answer[1:], "\n", "\r\n") // a textarea drops its first newline
	lena := l.As("lena")
	submitFAQ(lena, "/faqs/a", lena.Fill(lena.Get("/faqs/a"), "/faqs/a", "question", "B?", "answer", posted, "state", "published")...)
	if got := stafftest.ReadFAQ(l, "a"); got.Question != "B?" || got.Answer != answer {
		t.Errorf("got %q and %q, want B? and %q", got.Question, got.Answer, answer)
	}
}

func TestFAQPreviewFollowsLanguage(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	for language, want := range map[string]string{"ar": "rtl", "en": "ltr", "": "auto", `"><`: "auto"} {
		got := lena.Post("/faqs/preview/answer", "answer", "eduroam", "language", language).Body
		if !strings.Contains(got, `dir="`+want+`"><p>eduroam`) {
			t.Errorf("language %q: got %s, want dir=%s", language, got, want)
		}
	}
}

func TestLeadWritesFAQFromConversation(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p", "Mira Quill", "Can I book the kiln?")
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	l.Do("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.NoteMessage, Text: "Zanzibar"})
	l.Do("ana", &desk.PostChatMessage{Chat: chat, Text: "Yes, Mira Quill, on Mondays."})

	lena := l.As("lena")
	number := stafftest.Decimal(chat)
	path := "/faq-proposals/" + number
	editor := lena.Get(path)
	editor.AssertContains(t, http.StatusOK, "on Mondays.", "hold no personal details", "Publish")
	if editor.Value("source") != number || strings.Contains(editor.Body, "Quill") || strings.Contains(editor.Body, "Zanzibar") {
		t.Errorf("got %s, want the editor without the name or the note", editor.Text())
	}
	l.As("ana").Get(path).AssertContains(t, http.StatusOK, "Propose draft")

	fields := []string{"source", number, "question", "Kiln?", "answer", "On Mondays."}
	for _, state := range []string{"draft", "staff-only", "published"} {
		lena.Post("/faqs/new", append(fields, "state", state)...).
			AssertContains(t, http.StatusUnprocessableEntity, "Confirm that", "On Mondays.")
	}
	lena.PostAndFollow("/faqs/new", append(fields, "confirmed", "1")...).AssertContains(t, http.StatusOK, "saved as a draft")

	// A colleague's proposal opens instead of a second draft.
	l.Do("ana", &desk.ProposeFAQ{Number: chat, Question: "Oven?", Answer: "On Fridays."})
	lena.Get(path).AssertContains(t, http.StatusOK, "Discard proposal", "On Fridays.", "hold no personal details")

	l.Do("ana", &desk.MarkUrgent{Chat: chat, Why: "Help"})
	lena.Get(path).AssertContains(t, http.StatusNotFound)
	lena.Post("/faqs/new", append(fields, "confirmed", "1", "slug", "late")...).
		AssertContains(t, http.StatusUnprocessableEntity, "can’t be proposed from urgent")
	lena.Get("/faqs").AssertContains(t, http.StatusOK, "All 1 ")
}

func TestFAQFromConversationBelongsToItsLibrary(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	ticket := l.Do("nora", &desk.OpenTicket{Department: "north", Email: "mira@patron.example", Text: "Kilns?"}).Ticket

	editor := l.As("rosa").Get("/faq-proposals/" + stafftest.Decimal(ticket))
	if !strings.Contains(editor.Body, `<option value="north" selected>`) {
		t.Errorf("got %s, want North Library to be selected", editor.Text())
	}
}

func TestFAQReviewSorts(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for _, slug := range []string{"maps", "kiln", "fees", "maps"} {
		l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: slug, Question: slug + "?", Answer: "x", State: desk.FAQPublished}})
		l.AdvanceClock(time.Hour)
	}
	l.Do("", &desk.CountFAQViews{Slug: "kiln", Views: 9})
	l.Do("", &desk.CountFAQViews{Slug: "fees", Views: 2})

	lena := l.As("lena")
	list := lena.Get("/faqs")
	lena.Get(list.LinkTo("Least viewed")).InOrder(t, "maps?", "fees?", "kiln?")
	lena.Get(list.LinkTo("Oldest")).InOrder(t, "kiln? Updated", "fees?", "maps?")
}

func TestBulkRemovesOneTopic(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for slug, topics := range map[string][]string{"a": {"Loans", "fees: late"}, "b": {"Loans"}, "c": {"Fees: late"}} {
		l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: slug, Question: "Q?", Answer: "x", Topics: topics, State: desk.FAQPublished}})
	}

	l.As("lena").PostAndFollow("/faqs/bulk/change", "do", "remove-topic:Fees: late", "faq", "a", "faq", "b").
		AssertContains(t, http.StatusOK, "Updated 1 FAQ. Skipped 1: FAQs without that topic", "Remove Loans")
	for slug, want := range map[string][]string{"a": {"Loans"}, "b": {"Loans"}, "c": {"Fees: late"}} {
		if got := stafftest.ReadFAQ(l, slug).Topics; !slices.Equal(got, want) {
			t.Errorf("topics of %s = %q, want %q", slug, got, want)
		}
	}
}

func TestLinkTargetsArePublishedFAQs(t *testing.T) {
	l := stafftest.NewLibrary(t, withFAQSearch("draft", "secret", "renew"))
	faqs := []desk.FAQ{
		{Slug: "fees", Question: "Fees?", Answer: "Renew in time.", State: desk.FAQPublished},
		{Slug: "renew", Question: "How do I renew?", Answer: "x", State: desk.FAQPublished},
		{Slug: "draft", Question: "Renew?", Answer: "x", State: desk.FAQDraft},
		{Slug: "secret", Question: "Renew?", Answer: "x", State: desk.FAQStaffOnly},
	}
	for i := range 6 {
		faqs = append(faqs, desk.FAQ{Slug: fmt.Sprint("r", i), Question: "Room?", Answer: "x", State: desk.FAQPublished})
	}
	for _, q := range faqs {
		l.Do("lena", &desk.SetFAQ{FAQ: q})
	}

	lena := l.As("lena")
	for query, want := range map[string]string{
		"q=RENEW":            "{[{/faq/renew} {/faq/fees}] false}",
		"q=renew&from=renew": "{[{/faq/fees}] false}",
		"q=extend":           "{[{/faq/renew}] false}",
		"q=":                 "{[] false}",
		"q=room":             "{[{/faq/r0} {/faq/r1} {/faq/r2} {/faq/r3} {/faq/r4}] true}",
	} {
		var found struct {
			FAQs []struct{ URL string }
			More bool
		}
		if err := json.Unmarshal([]byte(lena.Get("/faqs/links/find?"+query).Body), &found); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(found); got != want {
			t.Errorf("%s: got %s, want %s", query, got, want)
		}
	}
}

// deletingStore deletes an FAQ just before each edit of it is committed.
type deletingStore struct{ desk.Store }

func (s deletingStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	if save, ok := r.Command.(*desk.SetFAQ); ok && !save.New {
		if _, err := s.Store.Do(ctx, desk.Request{Actor: r.Actor, Command: &desk.DeleteFAQ{Slug: save.FAQ.Slug}}); err != nil {
			return desk.Result{}, err
		}
	}
	return s.Store.Do(ctx, r)
}

func TestSaveRacingWithDeletionKeepsText(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Store = deletingStore{d.Store} })
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "map", Question: "Map?", Answer: "Upstairs.", State: desk.FAQPublished}})
	lena := l.As("lena")

	fields := []string{"slug", "map", "question", "Map?", "answer", "In the annex.", "state", "published"}
	lena.Save("/faqs/map", append(fields, "old", "map")...).
		AssertContains(t, http.StatusConflict, "Not saved: this FAQ was deleted", "In the annex.")
	lena.Get("/faqs/map").AssertContains(t, http.StatusNotFound)

	lena.PostAndFollow("/faqs/new", fields...).AssertContains(t, http.StatusOK, "The FAQ is published.")
	lena.PostAndFollow("/faqs/bulk/change", "do", "topic:Maps", "faq", "map").
		AssertContains(t, http.StatusOK, "Skipped 1", "it may have been deleted")
	lena.Get("/faqs/map").AssertContains(t, http.StatusNotFound)
}
