// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/search/query"
)

func (td *testDesk) page(text string, kinds ...Kind) desk.SearchResults {
	td.t.Helper()
	td.waitIndexed()
	page, err := td.searcher.Search(td.t.Context(), ana, text, Options{Kinds: kinds})
	if err != nil {
		td.t.Fatal(err)
	}
	return page
}

func sortedNumbers(page desk.SearchResults) string {
	var numbers []string
	for _, h := range page.Hits {
		numbers = append(numbers, formatNumber(h.Number))
	}
	slices.Sort(numbers)
	return strings.Join(numbers, " ")
}

func TestFindPatronByPart(t *testing.T) {
	td := newTestDesk(t)
	for i, open := range []desk.OpenChat{
		{Name: "Kwame Osei-Bonsu", Email: "kob@uni.example", Question: "My card is S20418876"},
		{Name: "Ann Okafor", Email: "ann@uni.example", Question: "Where is the atlas?"},
		{Email: "Ann@uni.example", Question: "The scanner shows E4711"},
		{Name: "Annabel", Email: "mary.ann@uni.example", Question: "Okay, and the globe?"},
		{Email: "jvandersloot7@uni.example", Question: "Please write to ann@uni.example."},
		{Name: "Kwamena", Question: "Is there a locker?"},
	} {
		open.ID = fmt.Sprint(i)
		td.converse(&open, "ana: Ask upstairs.")
	}

	for _, tc := range []struct{ text, staff, api string }{
		{"patron:Osei-Bonsu", "1", "1"},
		{`patron:"Bonsu, Kwame"`, "1", "1"},
		{"patron:Kwame Osei-Bonsu", "1", "1"},
		{"patron:kwame locker", "", ""},
		{"patron:kwame*", "1 6", "1 6"},
		{"patron:Okaf", "2", ""},
		{"-patron:Okaf atlas", "2", "2"},
		{"patron:Okaf OR patron:Bons", "1 2", ""},
		{"patron:mary.ann", "4", "4"},
		{"patron:mary.ann@uni", "4", ""},
		{"patron:ann@uni.example", "2 3", "2 3"},
		{"patron:sloot", "5", ""},
		{"Okaf", "2", "2"},
		{"okaf atlas", "2", "2"},
		{"vandersloot", "5", ""},
		{"20418876", "1", "1"},
		{"2041 8876", "1", "1"},
		{"4711", "3", "3"},
		{"Ann Okafor <ann@uni.example>", "2 3 5", "2 3 5"},
		{`From: "Okafor, Ann (Student)" <ANN@uni.example>;`, "2 3 5", "2 3 5"},
		{"patron:Dr Okafor <ann@uni.example>", "2 3 5", "2 3 5"},
		{`patron:"Ann Okafor <ann@uni.example>"`, "2 3", "2 3"},
		{"Ann Okafor <ann@uni.example> scanner", "3", "3"},
		{"Ann Okafor <nobody@uni.example> scanner", "", ""},
	} {
		if got := sortedNumbers(td.page(tc.text)); got != tc.staff {
			t.Errorf("%s: staff found %q, want %q", tc.text, got, tc.staff)
		}

		search := desk.OpenedSearch{Text: tc.text}
		search.Departments = []string{"reference"}
		search.To = math.MaxInt64
		page, err := td.searcher.SearchOpened(t.Context(), search)
		if got := sortedNumbers(page); err != nil || got != tc.api {
			t.Errorf("%s: the API found %q, %v; want %q", tc.text, got, err, tc.api)
		}

		page, err = td.searcher.Search(t.Context(), desk.StaffActor("dora", ""), tc.text, Options{})
		if err != nil || page.Total > 0 || strings.Contains(fmt.Sprint(page.Remarks), "part of a name") {
			t.Errorf("%s: another department got %+v, %v; want nothing", tc.text, page, err)
		}
	}

	if got := td.page("patron:Okaf").Remarks; !strings.Contains(fmt.Sprint(got), "part of a name") {
		t.Errorf("got remarks %q, want one about the partial name", got)
	}
}

func TestPatronFilterPrefersWholeName(t *testing.T) {
	td := newTestDesk(t)
	td.converse(&desk.OpenChat{ID: "a", Name: "Ann Lee", Question: "Where is the atlas?"}, "ana: Upstairs.")
	td.converse(&desk.OpenChat{ID: "b", Name: "Lee Ann Smith", Question: "Where is the globe?"}, "ana: Upstairs.")
	td.converse(&desk.OpenChat{ID: "c", Name: "Lee, Ann", Email: "lee@ann.test", Question: "Where is the map?"}, "ana: Upstairs.")

	for text, want := range map[string]string{
		`patron:"Ann Lee"`:                  "1 3",
		`patron:"Ann Lee" globe`:            "",
		`-patron:"Ann Lee" upstairs`:        "2",
		`patron:"Ann Lee" OR patron:Okafor`: "1 3",
		`patron:"Lee, Ann"`:                 "1 3",
		`patron:"Smith, Lee Ann"`:           "2",
		`patron:"Ann Lee*"`:                 "1 2 3",
		`patron:Lee`:                        "1 2 3",
		`-patron:ann@test.lee upstairs`:     "1 2 3",
	} {
		if got := sortedNumbers(td.page(text)); got != want {
			t.Errorf("%s: found %q, want %q", text, got, want)
		}
	}
}

func TestWholeNameDependsOnlyOnVisiblePatrons(t *testing.T) {
	x := open(t)
	x.add(Doc{ID: "ann", Kind: ChatMessage, Dept: "law", Text: "atlas", Patron: []string{"Ann Lee"}})
	x.add(Doc{ID: "smith", Kind: Entry, Dept: "maps", Text: "atlas", Patron: []string{"Lee Ann Smith"}})

	for _, tc := range []struct {
		opts Options
		want string
	}{
		{Options{}, "ann"},
		{Options{Depts: []string{"maps"}}, "smith"},
		{Options{Depts: []string{"maps"}, otherDepts: []string{"law"}}, ""},
		{Options{Kinds: []Kind{Entry}}, ""},
		{Options{Kinds: []Kind{Entry}, visibleKinds: []Kind{Entry}}, "smith"},
	} {
		if got := x.find(`patron:"Ann Lee"`, tc.opts); got != tc.want {
			t.Errorf("with %+v: found %q, want %q", tc.opts, got, tc.want)
		}
	}
}

func TestStaffFilterFindsImportedColleagues(t *testing.T) {
	x := open(t)
	for i, name := range []string{"Greta Lindström", "greta (earlier)", "Margreta Holm"} {
		x.add(Doc{ID: fmt.Sprint(i), Kind: ChatMessage, Text: "atlas", Staff: []string{name}})
	}

	for text, want := range map[string]string{
		"staff:greta": "1 0", "staff:lindstrom": "0", "staff:Greta Lindström atlas": "0", "-staff:greta": "2", "by:holm": "2",
	} {
		q, _, err := (&Searcher{index: x.Index}).interpret(t.Context(), nil, text)
		if got := x.find(q.String(), Options{Mode: All}); err != nil || got != want {
			t.Errorf("%s: got %q, %v; want %q", text, got, err, want)
		}
	}
}

func TestRareWordsAmongFrequentQuestions(t *testing.T) {
	td := newTestDesk(t)
	zotero := td.converse(&desk.OpenChat{ID: "z", Question: "Zotero is broken"})
	chatGPT := td.converse(&desk.OpenChat{ID: "c", Question: "May I use ChatGPT?"})
	noise := td.converse(&desk.OpenChat{ID: "n", Question: "What a noise"})
	td.openTicket("ida@example.org", "Is Zotero on the laptops?")
	for i := range 30 {
		td.converse(&desk.OpenChat{ID: fmt.Sprint(i), Question: "Can I borrow a laptop for my essay? It is too loud to chat."})
	}

	td.assertFound("ana", []uint64{chatGPT}, "chatgpt")
	td.assertFound("ana", []uint64{noise}, "noise")
	td.assertFound("ana", nil, "giraffe trombone laptop")

	questions := []string{
		"I borrowed a laptop for my essay, and now Zotero has lost my references",
		"Why did all my references vanish from Zotero yesterday?",
	}
	for _, text := range questions {
		if got := td.find("ana", text); !slices.Contains(got[:min(len(got), 3)], zotero) {
			t.Errorf("%s: found %v, want %d among the first three", text, got, zotero)
		}
	}

	for _, text := range append(questions, "zotero laptop", "zotero broken", "laptop essay", "computer", "patron:id", "today") {
		all := td.page(text).Total
		chats := td.page(text, Chat, ChatMessage).Total
		tickets := td.page(text, Ticket, Entry).Total
		if chats+tickets != all {
			t.Errorf("%s: got %d chats and %d tickets, want %d together", text, chats, tickets, all)
		}
	}
}

func TestWithoutExclusions(t *testing.T) {
	for text, want := range map[string]string{
		"stops with error -1202":                    "stops with error 1202",
		"laptop -charger -cable":                    "laptop",
		"laptop NOT (charger OR cable)":             "laptop",
		`-after:"2026-01-01" -is:missed a -"b c" d`: `-after:"2026-01-01" -is:missed a d`,
		`"error -5" --verbose`:                      `"error -5"`,
		"-charger":                                  "charger",
		"wi-fi - broken -tag:x":                     "",
	} {
		if got := withoutExclusions(query.Parse(text), text); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func FuzzPastedQuery(f *testing.F) {
	for _, seed := range []string{"Ann <ann@uni.example> -5", `NOT ("a" -"`, "@@.a@\xff@b.", "patron:<a@b> -<c@d>"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		q, _ := withoutDisplayName(query.Parse(text))
		withoutExclusions(q, text)
		addressTerms(text, func(start, end int, term string) {
			if want := "@" + strings.ToLower(text[start:end]); term != want {
				t.Errorf("got term %q, want %q", term, want)
			}
		})
	})
}

func TestHitShowsReply(t *testing.T) {
	td := newTestDesk(t)
	td.converse(&desk.OpenChat{ID: "1", Name: "Ida Quill", Question: "Can I keep the atlas longer?"},
		"ana: Hello Ida, one moment please.", "ana: Which one do you mean?", "the big one", "ana: It renews by itself.",
		"And where is the microfilm?", "ana: In the cellar, behind the green door next to the lift.", "Thanks!", "ana: You're welcome. Bye!")
	td.converse(&desk.OpenChat{ID: "2", Question: "Is there a piano?"})
	td.converse(&desk.OpenChat{ID: "3", Question: "Is there a harp?"}, "ana: Hello, one moment please.", "ana: Which size do you need?")

	root := td.openTicket("tom@example.org", "Do you sell stamps?")
	part := td.openTicket("tom@example.org", "Where is the globe?")
	td.do(ana, &desk.ReplyTicket{Ticket: part, Text: "In the map room."})
	td.do(ana, &desk.MergeTickets{Ticket: part, Into: root})

	for text, want := range map[string]string{
		"atlas":        "It renews by itself.",
		"patron:quill": "It renews by itself.",
		"Quill":        "It renews by itself.",
		"microfilm":    "In the cellar, behind the green door next to the lift.",
		"globe":        "In the map room.",
		"cellar":       "",
		"piano":        "",
		"harp":         "",
	} {
		got := ""
		if reply := td.page(text).Hits[0].Reply; reply != nil {
			got = reply.Text.Text
		}
		if got != want {
			t.Errorf("%s: got the reply %q, want %q", text, got, want)
		}
	}
}

func TestHitShowsRepliesTogether(t *testing.T) {
	td := newTestDesk(t)
	td.converse(&desk.OpenChat{ID: "1", Question: "Is the herbarium open?"},
		"ana: "+strings.Repeat("Welcome to the university library's research chat! ", 9), "ana: Which day?", "ana: One moment.",
		"Friday evening", "ana: Let me check.", "ana: The herbarium? Until 9pm.", "Where is the microfilm?", "ana: In the cellar.")

	replies := td.page("herbarium").Hits[0].Replies
	if len(replies) != maxReplies || !replies[0].Text.More {
		t.Fatalf("got %+v, want %d replies, the first one shortened", replies, maxReplies)
	}
	if last := replies[maxReplies-1]; !strings.HasSuffix(last.Text.Text, "9pm.") || last.By != "ana" || len(last.Text.Highlights) != 1 {
		t.Errorf("got %+v, want Ana's answer with a highlight", last)
	}
}

func TestProposeListsClosestFAQs(t *testing.T) {
	td := newTestDesk(t)
	for i, q := range []string{"How do I print?", "Is there wifi?", "Where can I park?", "Are dogs allowed?"} {
		answer := "Hello! Ask at the green desk in the morning, where anyone can help with a question."
		td.do(admin, &desk.SetFAQ{FAQ: desk.FAQ{Slug: fmt.Sprint("faq", i), Question: q, Answer: answer, State: desk.FAQPublished}})
	}
	td.waitIndexed()

	for question, wantWeak := range map[string][]bool{
		"How can I print my essay?":              {false, true, true},
		"how do I apply for a green passport":    {true, true, true},
		"Hello, good morning!":                   nil,
		"Hi, can anyone help? I have a question": nil,
		"xyzzy plugh":                            nil,
	} {
		found, err := NewAnswerSuggester(td.searcher, td.faqs).Suggest(t.Context(), ana, 0, question)
		var weak []bool
		for _, p := range found {
			weak = append(weak, p.Weak)
		}
		if err != nil || !slices.Equal(weak, wantWeak) {
			t.Errorf("%s: got %+v, %v; want Weak = %v", question, found, err, wantWeak)
		}
	}
}

func TestHasSubject(t *testing.T) {
	faqs := NewFAQs(nil)
	for want, texts := range map[bool][]string{
		false: {"Good evening!", "Hello, is anyone there?", "hola, buenos días", "Bonjour", "Guten Tag", "Добрий день", "你好", "ok", "That's fine"},
		true:  {"Good evening, are you open?", "evening hours", "hi wifi", "IT help", "Hi, I have a fine", "你好，图书馆几点开门", "Bonjour, je cherche un livre"},
	} {
		for _, text := range texts {
			if got := faqs.HasSubject(text); got != want {
				t.Errorf("HasSubject(%q) = %t, want %t", text, got, want)
			}
		}
	}
}
