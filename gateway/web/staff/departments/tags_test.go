// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const referenceTags = "/departments/reference/tags"

func TestRenameMergeAndSeparateTags(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p1", "Mia", "Can I renew?")
	l.Do("ana", &desk.TagChat{Chat: chat, Tags: []string{"renewals", "printing"}})
	l.Do("ana", &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk, Tag: "renewals"})
	l.DoAsAdmin(&desk.ImportQuestions{Import: "1", Department: "reference", Questions: []desk.RecordedQuestion{
		{ID: "1", At: l.Store.Now(), Channel: desk.ChannelPhone, Tag: "print credit"},
	}})

	lena := l.As("lena")
	rename := func(was, now string) stafftest.Page {
		return lena.PostAndFollow(referenceTags, "tag", was, "new_tag", now)
	}
	lena.Get("/departments/reference").AssertContains(t, http.StatusOK, "Rename or merge tags")
	lena.Get(referenceTags).InOrder(t, "opening hours", "renewals", "print credit (not on the list)")

	rename("renewals", " Loans ").AssertContains(t, http.StatusOK, "“renewals” was renamed to “Loans”", "renewals counts as Loans")
	rename("printing", "LOANS").AssertContains(t, http.StatusOK, "“printing” was merged into “Loans”")
	rename("printing", "loans").AssertContains(t, http.StatusOK, "already counts as")
	for want, names := range map[string][2]string{
		"has no tag “nope”":             {"nope", "maps"},
		"is an earlier name of “Loans”": {"print credit", "printing"},
		"at most 64 characters":         {"Loans", strings.Repeat("x", 65)},
	} {
		lena.Post(referenceTags, "tag", names[0], "new_tag", names[1]).AssertContains(t, http.StatusUnprocessableEntity, want)
	}

	for path, want := range map[string]string{
		"/figures.csv?table=tags":               "\nLoans,2,",
		"/figures.csv?table=tags&tag=printing":  "\nLoans,2,",
		"/figures.csv?tag=RENEWALS":             "\nTag,Loans,1,",
		"/chats.csv?tag=printing":               ",Loans,",
		"/record/export.csv?tag=loans":          ",desk,Loans,",
		"/record":                               "Loans",
		"/chats/" + stafftest.Decimal(chat):     `<bdi class="tag">Loans</bdi> </dd>`,
		"/figures/annual?month=1&year=2026&x=1": "Loans",
	} {
		if body := lena.Get(path).Body; !strings.Contains(body, want) || strings.Contains(strings.ToLower(body), "renewals") {
			t.Errorf("%s: want %q and no old name, got:\n%s", path, want, body)
		}
	}

	lena.PostAndFollow(referenceTags, "separate", "printing").AssertContains(t, http.StatusOK, "“printing” no longer counts as “Loans”", "back on the list")
	lena.Get("/figures").AssertContains(t, http.StatusOK, "Loans 2", "printing 1")

	seen := lena.Get("/departments/reference").Value("seen")
	lena.SaveAndFollow("/departments/reference", "seen", seen, "name", "Reference", "tags", "Loans\nrenewals").
		AssertContains(t, http.StatusOK, "was saved", "“renewals” no longer counts as “Loans”")
	lena.Get("/figures").AssertContains(t, http.StatusOK, "renewals 2")
}

func TestTagsPageLinksToMembers(t *testing.T) {
	const want = "/departments/reference/members"
	if got := stafftest.NewLibrary(t).As("lena").Get(referenceTags).LinkTo("Members"); got != want {
		t.Errorf("the Members tab: got %q, want %q", got, want)
	}
}

func TestOtherDepartmentsLeadCannotRenameTags(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	if p := lena.Get("/departments/digital/tags"); p.HasField("new_tag") {
		t.Error("the page offers the form")
	}
	lena.Post("/departments/digital/tags", "tag", "research", "new_tag", "x").AssertContains(t, http.StatusForbidden)
}

func TestWhereToAsk(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	edit := func(more ...string) stafftest.Page {
		return lena.PostBlankAndFollow(stafftest.ReferenceFields, append([]string{"label", "Why", "pre_chat", "1"}, more...)...)
	}

	const badge = `<span class="badge">Form only</span>`
	if !strings.Contains(edit("ask", "form").Body, badge) {
		t.Error("the new question is not limited to the form")
	}
	if !strings.Contains(edit("name", "why").Body, badge) {
		t.Error("a form without the control changed the place")
	}
	if strings.Contains(edit("name", "why", "ask", "").Body, badge) {
		t.Error("the place was not reset")
	}
	lena.Post(stafftest.ReferenceFields, "label", "Cost", "ask", "form").AssertContains(t, http.StatusUnprocessableEntity, "Only questions for patrons")
}

func TestFAQTopicFilterKeepsCapitals(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "ill", Question: "How?", Answer: "So.", State: desk.FAQPublished, Topics: []string{"ILL"}}})
	if got := l.As("lena").Get("/faqs").LinkTo("ILL"); got != "/faqs?topic=ill" {
		t.Errorf("the filter for ILL: got %q, want /faqs?topic=ill", got)
	}
}
