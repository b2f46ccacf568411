// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/search/query"
)

// sampleIndex returns an index with a varied set of documents.
func sampleIndex(t testing.TB) *testIndex {
	d := open(t)
	at := func(n int) time.Time { return day.Add(time.Duration(n) * time.Hour) }
	d.add(
		Doc{
			ID:     "001",
			Kind:   ChatMessage,
			Chat:   1,
			Time:   at(1),
			Text:   "How do I renew my books?",
			Dept:   "reference",
			Staff:  []string{"ana"},
			Patron: []string{"p1"},
			Role:   "patron",
			Tags:   []string{"loans", "web"},
			Is:     []string{"closed"},
			Rating: 5,
		},
		Doc{
			ID:     "002",
			Kind:   ChatMessage,
			Chat:   1,
			Time:   at(2),
			Text:   "You can renew on the web",
			Dept:   "reference",
			Staff:  []string{"ana"},
			Patron: []string{"p1"},
			Role:   "staff",
			Tags:   []string{"loans", "web"},
			Is:     []string{"closed"},
			Rating: 5,
		},
		Doc{
			ID:    "003",
			Kind:  ChatMessage,
			Chat:  2,
			Time:  at(30),
			Text:  "Is there a late fee for books?",
			Dept:  "digital",
			Staff: []string{"ben"},
			Role:  "patron",
			Tags:  []string{"Fines"},
			Is:    []string{"missed", "ticket"},
			Has:   []string{"email"},
		},
	)

	d.add(
		Doc{
			ID:     "004",
			Kind:   ChatMessage,
			Chat:   3,
			Time:   at(60),
			Text:   "no late fees, and the fee was small",
			Dept:   "digital",
			Staff:  []string{"ana", "ben"},
			Role:   "staff",
			Tags:   []string{"fines", "inter library"},
			Is:     []string{"open"},
			Has:    []string{"file"},
			Rating: 2,
		},
		Doc{
			ID:   "005",
			Kind: Chat,
			Chat: 1,
			Time: at(1),
			Text: "How do I renew my books? You can renew on the web",
			Dept: "reference",
			Is:   []string{"closed"},
			Bare: true,
		},
		Doc{
			ID:    "006",
			Kind:  Ticket,
			Time:  at(100),
			Title: "Fee for a lost book",
			Text:  "The patron lost a book",
			Dept:  "reference",
		},
	)

	return d
}

func TestQueries(t *testing.T) {
	d := sampleIndex(t)
	for _, tc := range []struct {
		rule, q, want string
		o             Options
	}{
		{"all words", "late fee", "003 004", Options{}},
		{"a minus keeps out every form", "fee -books", "004", Options{}},
		{"a minus on a word of two parts wants both", "fee -late-small", "003 006", Options{}},
		{"a phrase is exact", `"late fee"`, "003", Options{}},
		{"a phrase may have stop words", `"renew my books"`, "001", Options{}},
		{"a phrase of stop words alone", `"how do i"`, "001", Options{}},
		{"a phrase kept out", `fee -"late fee"`, "004 006", Options{}},
		{"words are not a phrase the other way round", `"fee late"`, "", Options{}},
		{"a prefix", "ren*", "001 002 005", Options{}},
		{"a prefix longer than the stem", "books*", "001 003 005 006", Options{}},
		{"a prefix kept out", "fee -boo*", "004", Options{}},
		{"a prefix after a word", "late fee*", "003 004", Options{}},
		{"a tag, whatever its case", "fee tag:fines", "003 004", Options{}},
		{"tags all hold", "tag:loans tag:web", "001 002", Options{}},
		{"a tag of two words", `tag:"inter library"`, "004", Options{}},
		{"departments: either", "dept:digital dept:reference fee", "003 004 006", Options{}},
		{"a department kept out", "fee -dept:digital", "006", Options{}},
		{"whoever took part", "staff:ben", "003 004", Options{}},
		{"a patron", "patron:p1 web", "002", Options{}},
		{"has", "has:file", "004", Options{}},
		{"has a rating", "has:rating fee", "004", Options{}},
		{"is", "is:missed", "003", Options{}},
		{"states all hold", "is:missed is:ticket", "003", Options{}},
		{"no chat is both", "is:open is:ticket", "", Options{}},
		{"ratings", "rating:<3", "004", Options{}},
		{"ratings from", "rating:>=2", "001 002 004", Options{}},
		{"before a day", "books before:2026-09-02", "001 005", Options{}},
		{"after a day", "fee after:2026-09-02", "004 006", Options{}},
		{"the last days", "fee last:5d", "006", Options{Now: day.Add(200 * time.Hour)}},
		{"a document by its ID", "id:004", "004", Options{}},
		{"a chat by its number", "id:#1", "001 002 005", Options{}},
		{"only the asker's departments", "fee", "003 004", Options{Depts: []string{"digital"}}},
		{"a filter can't widen them", "dept:reference fee", "", Options{Depts: []string{"digital"}}},
		{"nobody's departments", "fee", "", Options{Depts: []string{}}},
		{"one kind", "books", "006", Options{Kinds: []Kind{Ticket}}},
		{"an unknown key is text", "x:fee", "003 004 006", Options{Mode: Any}},
		{"nothing", "", "", Options{}},
		{"only marks", "?!", "", Options{}},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			got := strings.Fields(d.find(tc.q, tc.o))
			slices.Sort(got)
			if diff := cmp.Diff(strings.Fields(tc.want), got); diff != "" {
				t.Errorf("%q (-want +got):\n%s", tc.q, diff)
			}
		})
	}
}

func TestRelaxed(t *testing.T) {
	d := sampleIndex(t)
	if r := d.search("late fee", Options{}); r.Relaxed {
		t.Error("all words were found, and the result says otherwise")
	}
	if r := d.search("web fee", Options{Facets: []string{"kind"}}); !r.Relaxed || r.Total == 0 || r.Total != uint64(len(r.Hits)) {
		t.Errorf("any word: relaxed %v, %d documents, %d hits", r.Relaxed, r.Total, len(r.Hits))
	}
	if r := d.search("web scanner toner", Options{Facets: []string{"kind"}}); !r.Relaxed || ids(r) != "002 005" {
		t.Errorf("got %+v, want a partial match for the one rare word", r)
	}

	if r := d.search("renew fee", Options{Mode: All}); r.Relaxed || r.Total != 0 {
		t.Errorf("all words demanded: relaxed %v, %d documents", r.Relaxed, r.Total)
	}
	if r := d.search(`renew "late fee"`, Options{}); !r.Relaxed || ids(r) != "003" {
		t.Errorf("a phrase is never relaxed: %q", ids(r))
	}
}

// A plain question that nothing answers wholly doesn't bring up everything that has a word of it.
func TestRelaxedHitsAreLimited(t *testing.T) {
	d := open(t)
	var docs []Doc
	for i := range 60 {
		docs = append(docs, line(fmt.Sprintf("p%02d", i), "The printer is out of paper"), line(fmt.Sprintf("q%02d", i), "The paper is on the shelf"))
	}

	d.add(append(docs, line("best", "Colour posters come out of the big printer"))...)
	for _, order := range []Order{ByRelevance, ByDate} {
		r := d.search("which printer prints colour posters on photo paper", Options{Order: order, Limit: 100})
		if !r.Relaxed || r.Total > maxRelaxedHits || !slices.ContainsFunc(r.Hits, func(h Hit) bool { return h.ID == "best" }) {
			t.Errorf("order %d: relaxed %v, %d documents: %s", order, r.Relaxed, r.Total, ids(r))
		}
	}
}

func TestOrderAndPages(t *testing.T) {
	d := open(t)
	docs := syntheticMessages(400, 9)
	docs = append(docs, Doc{
		ID:   "next-year",
		Kind: ChatMessage,
		Text: docs[0].Text,
		Time: day.AddDate(1, 0, 0),
	}, Doc{ID: "no time", Kind: ChatMessage, Text: docs[0].Text})

	for i := 0; i < len(docs); i += 67 {
		d.add(docs[i:min(i+67, len(docs))]...)
	}

	if n := len(d.generation().allShards()); n != 3 {
		t.Errorf("%d parts, want one a year", n)
	}

	word := strings.Fields(docs[0].Text)[0]
	for _, order := range []Order{ByRelevance, ByDate} {
		o := Options{Mode: Any, Order: order, Limit: 200}
		all := d.search(word, o)
		if all.Next != "" || len(all.Hits) < 30 {
			t.Fatalf("%d hits, next %q: the test needs some pages", len(all.Hits), all.Next)
		}

		for i := 1; i < len(all.Hits); i++ {
			a := all.Hits[i-1]
			b := all.Hits[i]
			if (order == ByDate && a.Time.Before(b.Time)) || (order == ByRelevance && a.Score < b.Score) {
				t.Errorf("order %d: hits %d and %d are the wrong way round", order, i-1, i)
			}
		}

		var paged []Hit
		for o.Limit = 7; ; {
			r := d.search(word, o)
			paged = append(paged, r.Hits...)
			o.After = r.Next
			if r.Next == "" {
				break
			}
		}

		if diff := cmp.Diff(all.Hits, paged); diff != "" {
			t.Errorf("order %d: pages differ from the whole:\n%s", order, diff)
		}
	}
}

func TestNewMessagesDoNotShiftPagesByDate(t *testing.T) {
	d := open(t)
	d.addMessages("fee one", "fee two", "fee three", "fee four")
	o := Options{Order: ByDate, Limit: 2}
	first := d.search("fee", o)
	d.add(Doc{ID: "l9", Kind: ChatMessage, Text: "fee nine", Time: day.Add(time.Hour)})
	o.After = first.Next
	if got := ids(first) + " " + d.find("fee", o); got != "l4 l3 l2 l1" {
		t.Errorf("got %q", got)
	}
}

func TestGroups(t *testing.T) {
	d := open(t)
	var docs []Doc
	for i := range 60 {
		docs = append(docs, Doc{
			ID:   fmt.Sprintf("%03d", i),
			Kind: ChatMessage,
			Chat: uint64(i%12 + 1),
			Time: day.Add(time.Duration(i) * time.Minute),
			Text: "fee " + strings.Repeat("word ", i%7),
		})
	}

	docs = append(docs, Doc{
		ID:   "sum",
		Kind: Chat,
		Chat: 5,
		Time: day,
		Text: "fee",
		Bare: true,
	}, Doc{ID: "alone", Kind: Ticket, Time: day, Text: "fee"})

	d.add(docs...)
	seen := map[uint64]bool{}
	o := Options{Group: true, Limit: 5}
	hits := 0

	for {
		r := d.search("fee", o)
		for _, h := range r.Hits {
			hits++
			if h.Chat != 0 && seen[h.Chat] {
				t.Errorf("chat %d comes twice", h.Chat)
			}

			seen[h.Chat] = true
			if h.Chat != 0 && len(h.Messages) != messagesPerChat {
				t.Errorf("chat %d has %d messages", h.Chat, len(h.Messages))
			}

			for i, l := range h.Messages {
				if l.Chat != h.Chat || l.Kind != ChatMessage || (i > 0 && l.Time.Before(h.Messages[i-1].Time)) {
					t.Errorf("chat %d: message %+v", h.Chat, l)
				}
			}
		}

		o.After = r.Next
		if r.Next == "" {
			break
		}
	}

	if hits != 13 {
		t.Errorf("%d groups, want 12 chats and a ticket", hits)
	}
}

func TestFacets(t *testing.T) {
	d := sampleIndex(t)
	r := d.search("fee", Options{Facets: []string{"dept", "tag", "nonsense"}})
	want := map[string][]desk.FacetCount{"dept": {{Value: "digital", Docs: 2}, {Value: "reference", Docs: 1}}, "tag": {{Value: "fines", Docs: 2}, {Value: "inter library", Docs: 1}}}
	if diff := cmp.Diff(want, r.Facets); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}
	if r := d.search(`"late fee"`, Options{Facets: []string{"dept"}}); r.Total != 1 || r.Facets["dept"][0].Docs != 1 {
		t.Errorf("phrases are not counted exactly: %+v", r)
	}
	if r := d.search("fee", Options{}); r.Facets != nil {
		t.Error("facets that nobody asked for")
	}
}

// Beside one hit a chat, the numbers are of chats and tickets too, not of their messages.
func TestFacetsCountChatsOnce(t *testing.T) {
	d := sampleIndex(t)
	d.add(
		Doc{
			ID:    "101",
			Kind:  Entry,
			Chat:  9,
			Time:  day,
			Text:  "Ruler, please",
			Staff: []string{"ana"},
			Tags:  []string{"shop"},
		},
		Doc{
			ID:    "102",
			Kind:  Entry,
			Chat:  9,
			Time:  day.AddDate(1, 0, 0),
			Text:  "Which ruler?",
			Staff: []string{"ana"},
			Tags:  []string{"shop", "post"},
		},
		Doc{ID: "103", Kind: Entry, Chat: 8, Time: day, Text: "A ruler", Staff: []string{"ana", "ben"}},
		Doc{
			ID:    "104",
			Kind:  Entry,
			Chat:  9,
			Time:  day,
			Text:  "The long ruler",
			Staff: []string{"ana"},
			Tags:  []string{"shop"},
		},
	)

	r := d.search("ruler", Options{Group: true, Facets: []string{"staff", "tag"}})
	want := map[string][]desk.FacetCount{"staff": {{Value: "ana", Docs: 2}, {Value: "ben", Docs: 1}}, "tag": {{Value: "post", Docs: 1}, {Value: "shop", Docs: 1}}}
	if diff := cmp.Diff(want, r.Facets); diff != "" || r.Total != 2 || len(r.Hits) != 2 {
		t.Errorf("%d in all, %d hits\n%s", r.Total, len(r.Hits), diff)
	}
}

func TestExcerpts(t *testing.T) {
	d := open(t)
	long := strings.Repeat("filler words that say nothing at all ", 40) + "then the overdue <b>fine</b> is five pounds " + strings.Repeat("and more of the filler text follows ", 40)
	d.add(line("a", long), line("b", "Café fines & überfällige fines"), line("c", "图书馆 opening"))
	marked := func(e desk.Excerpt) (out []string) {
		for _, m := range e.Highlights {
			out = append(out, e.Text[m.Start:m.End])
		}
		return out
	}

	a := d.search("overdue fine -café", Options{}).Hits[0].Text
	if diff := cmp.Diff([]string{"overdue", "fine"}, marked(a)); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}
	if len(a.Text) > 220 || !a.Cut || !a.More || !strings.Contains(long, a.Text) || !strings.Contains(a.Text, "<b>fine</b>") {
		t.Errorf("a bad piece: %+v", a)
	}
	if diff := cmp.Diff([]string{"Café", "fines", "fines"}, marked(d.search("cafe fine", Options{}).Hits[0].Text)); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}

	if diff := cmp.Diff([]string{"图书馆"}, marked(d.search("图书馆", Options{}).Hits[0].Text)); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}
}

func TestScriptsAndLanguages(t *testing.T) {
	d := open(t, "en", "es", "cy")
	d.add(
		line("zh", "我想续借图书馆的书"), line("ar", "كيف أجدد الكتب في المكتبة"), Doc{
			ID:   "es",
			Kind: ChatMessage,
			Text: "Quiero renovar los préstamos",
			Time: day,
		},
		Doc{
			ID:   "cy",
			Kind: ChatMessage,
			Text: "Mae’r llyfrgell ar gau yn yr ŵyl",
			Time: day,
		}, line("mix", "library 図書館 مكتبة"), line("en", "The libraries are closed"),
	)

	for _, tc := range []struct{ q, want string }{
		{"图书馆", "zh"}, {"图书", "zh"}, {"مكتبة", "mix ar"}, {"préstamo", "es"}, {"prestamos", "es"}, {"llyfrgell", "cy"}, {"wyl", "cy"}, {"ŵyl", "cy"}, {"LIBRARY", "mix en"}, {`"想续借"`, "zh"}, {"図書館 library", "mix"},
	} {
		got := strings.Fields(d.find(tc.q, Options{}))
		want := strings.Fields(tc.want)
		slices.Sort(got)
		slices.Sort(want)
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", tc.q, diff)
		}
	}
}

func TestHostileText(t *testing.T) {
	d := open(t)
	for i, s := range []string{
		"", "\x00", "late\x00fee", "\xff\xfe\xfd", strings.Repeat("x", 10<<10), strings.Repeat("ab\x00", 9000), strings.Repeat("é", 10<<10), "<script>alert(1)</script>", "' OR 1=1 --", strings.Repeat("🙂", 999), "col\x00time len.text key=1", "\u202efee",
	} {
		id := fmt.Sprintf("h%02d", i)
		d.add(Doc{
			ID:     id,
			Kind:   ChatMessage,
			Title:  s,
			People: []string{s, s},
			Text:   s,
			Dept:   s,
			Staff:  []string{s},
			Tags:   []string{s},
			Patron: []string{s},
			Time:   time.Unix(-1<<40, 0),
		})

		if got := d.find("id:"+id, Options{}); got != id {
			t.Errorf("%.20q is not in the index: %q", s, got)
		}
		d.search(s, Options{Facets: []string{"dept", "tag", "staff"}, Group: true})
	}

	if got := d.find("late fee", Options{Mode: All}); got != "h02" {
		t.Errorf("a nul byte swallowed words: %q", got)
	}

	for _, id := range []string{"", strings.Repeat("x", maxIDLength+1), tombstone} {
		if err := d.Change(context.Background(), []Doc{{ID: id}}, nil, 99); err == nil {
			t.Errorf("the id %.20q was taken", id)
		}
	}
}

func TestSearchTimeout(t *testing.T) {
	d := open(t)
	d.add(syntheticMessages(500, 2)...)
	r := d.search("ban den gin", Options{Timeout: 1})
	if !r.Partial {
		t.Errorf("a search that had no time is said to be whole: %+v", r)
	}

	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := d.Search(ctx, query.Parse("ban"), Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("a search that was called off: %v", err)
	}
}

func TestBadCursorsStartAtTheBeginning(t *testing.T) {
	d := open(t)
	d.addMessages("fee one", "fee two")
	for _, c := range []string{"x", "!!!", strings.Repeat("A", 4000), "f_gAAAAAAAAAAAAAAAAAAA"} {
		if got := d.search("fee", Options{After: c}); len(got.Hits) != 2 {
			t.Errorf("%.20q: %d hits", c, len(got.Hits))
		}
	}

	if p := parsePageCursor(pageCursor{1.5, 77, "id"}.String()); p == nil || *p != (pageCursor{1.5, 77, "id"}) {
		t.Errorf("a cursor comes back as %v", p)
	}
}

func FuzzSearch(f *testing.F) {
	for _, s := range []string{`late "fee for" -web tag:fines`, "ren* -boo*", "is:open rating:<3 last:30d", "图书 مكتبة", "\x00\xff", "a-b-c -d-e", `-"how do i"`, "boks fes"} {
		f.Add(s)
	}

	d := sampleIndex(f)
	f.Fuzz(func(t *testing.T, s string) {
		for _, o := range []Options{{Facets: []string{"tag"}}, {Group: true, Mode: Any, Order: ByDate}, {}} {
			r, err := d.Search(context.Background(), query.Parse(s), o)
			if err != nil || r.Partial {
				t.Fatalf("%q: %v, partial %v", s, err, r.Partial)
			}

			for _, h := range r.Hits {
				for _, e := range []desk.Excerpt{h.Title, h.Text} {
					for _, m := range e.Highlights {
						if m.Start < 0 || m.Start >= m.End || m.End > len(e.Text) {
							t.Fatalf("%q: mark %v in %q", s, m, e.Text)
						}
					}
				}
			}
		}
	})
}
