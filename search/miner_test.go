// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/faq"
)

func TestMinerListsFrequentQuestions(t *testing.T) {
	f := newTestDesk(t)

	lena := desk.StaffActor("lena", "")
	miner := &Miner{FAQs: f.faqs, Store: f.Store, Node: "n0", Exclude: func(_ desk.Reader, c *desk.Chat) (bool, error) {
		return c.Name == "Excluded", nil
	}}
	assertScan := func(want ...string) []desk.Suggestion {
		t.Helper()
		f.do(lena, &desk.StartFAQScan{})
		if err := miner.RunOnce(t.Context()); err != nil {
			t.Fatal(err)
		}

		all, err := desk.Get(t.Context(), f.Store, lena, func(r desk.Reader) []desk.Suggestion { return r.Suggestions(r.FAQs()) })
		var got []string
		for _, s := range all {
			got = append(got, fmt.Sprint(s.Count, " ", s.Text))
		}
		if err != nil || !slices.Equal(got, want) {
			t.Fatalf("got %q, %v; want %q", got, err, want)
		}
		return all
	}
	chats := 0
	chat := func(name, question string, lines ...string) uint64 {
		chats++
		return f.converse(&desk.OpenChat{ID: fmt.Sprint(chats), Name: name, Question: question}, append(lines, "ana: Yes.")...)
	}

	f.faqs.Set([]faq.Entry{{ID: "renew", Question: "How do I renew a book?", Answer: "In your account."}})
	assertScan()
	chat("Mia", "Do you have lockers? Thanks, Mia")
	chat("", "hello", "ana: How can I help?", "are there any lockers here please")
	chat("", "Hello! Have you got any lockers?")
	chat("", "Is the moon made of cheese?")
	for range 2 {
		chat("Zed Quill", "Ana, can Quill see the 1921 census?")
		chat("", "can I renew my loans online")
		chat("Excluded", "Where is the chaplain?")
		urgent := chat("", "Where is the nurse?")
		f.do(ana, &desk.MarkUrgent{Chat: urgent})
		if err := f.Admin(&desk.ResolveUrgent{Chat: urgent}); err != nil {
			t.Fatal(err)
		}
	}
	all := assertScan("3 Do you have lockers?", "2 can see the 1921 census?", "1 Is the moon made of cheese?")

	f.do(lena, &desk.DismissPhrasing{Source: all[0].PhrasingSource})
	chat("", "Do you have any lockers?")
	assertScan("2 can see the 1921 census?", "1 Is the moon made of cheese?")
}

func TestQuestionGroupsAreBounded(t *testing.T) {
	const limit = 20
	english := analysis.NewLanguage("en")
	groups := newQuestionGroups(limit)
	add := func(department, text string) {
		q := &questionGroup{gist: gistOf(english, text), department: department, text: text}
		q.Count = 1
		groups.add(q)
	}

	add("quiet", "lockers")
	for i := range 200 {
		add("busy", fmt.Sprint("zq", i))
		add("busy", "lockers")
	}

	all := groups.ranked()
	if len(all) > limit || len(groups.byKeyword) > gistKeywords*limit {
		t.Errorf("got %d groups under %d keywords, want at most %d groups", len(all), len(groups.byKeyword), limit)
	}
	if all[0].Count != 200 || all[1].department != "quiet" {
		t.Errorf("got a count of %d, then department %q; want 200, quiet", all[0].Count, all[1].department)
	}
}
