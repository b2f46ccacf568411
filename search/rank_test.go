// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/blevesearch/bleve/v2/index/scorch/mergeplan"
	index "github.com/blevesearch/bleve_index_api"
	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/lib/testenv"
	"refdesk/search/analysis"
	"refdesk/search/query"
)

func TestRanking(t *testing.T) {
	filler := []Doc{titled("z1", "Printing", "We print paper"), titled("z2", "Parking", "Cars stand behind"), titled("z3", "Rooms", "Rooms for groups"), titled("z4", "Shop", "We sell paper")}
	for _, tc := range []struct {
		rule string
		docs []Doc
		q    string
		want string
	}{
		{
			"all words beat some", []Doc{titled("a", "x", "late late late late"), titled("b", "y", "late fee for long waits and other things that people ask about")}, "late fee", "b a",
		},
		{
			"rare beats common", []Doc{titled("a", "x", "borrow paper"), titled("b", "y", "borrow microfilm"), titled("c", "w", "borrow paper")}, "paper microfilm", "b",
		},
		{
			"title beats body", []Doc{titled("a", "Opening hours", "We say when"), titled("b", "When we are there", "Opening hours")}, "opening hours", "a b",
		},
		{
			"names count as the title", []Doc{titled("a", "When are you there", "We say", "opening hours"), titled("b", "When we are there", "Opening hours")}, "opening hours", "a b",
		},
		{
			"often beats once", []Doc{titled("a", "x", "a scanner, a printer, a toner"), titled("b", "y", "a scanner, a scanner, a toner")}, "scanner", "b a",
		},
		{
			"short beats long", []Doc{titled("a", "x", "a scanner "+strings.Repeat("among many other wonderful machines ", 9)), titled("b", "y", "a scanner is there")}, "scanner", "b a",
		},
		{
			"any form of a word", []Doc{titled("a", "Renewals", "Renew it")}, "renewing", "a",
		},
		{
			"nothing for what is nowhere", []Doc{titled("a", "Renewals", "Renew it")}, "zzzzzzzz", "",
		},
		{
			"a query of stop words alone", []Doc{titled("a", "Who are you", "A library")}, "who are you", "a",
		},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			d := open(t)
			d.add(append(tc.docs, filler...)...)
			got := d.find(tc.q, Options{Mode: Any, Limit: strings.Count(tc.want, " ") + 1})
			if got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

// TestScoreIsBM25 works out one score by hand.
func TestScoreIsBM25(t *testing.T) {
	d := open(t)
	d.add(line("a", "scanner scanner printer"), line("b", "printer"), line("c", "the toner of the printer is empty"))
	got := d.search("scanner", Options{}).Hits[0].Score
	// tf 2, length 3; lengths 3, 1, 3 (stop words don't count); one of three documents.
	want := math.Log(1+2.5/1.5) * 2 * 2.2 / (2 + 1.2*(0.25+0.75*3/(7.0/3)))
	if math.Abs(got-want) > 1e-6 {
		t.Errorf("score %v, want %v", got, want)
	}
}

// merge merges each shard into one segment.
func (x *testIndex) merge() {
	x.t.Helper()
	ctx := context.Background()
	for _, p := range x.generation().allShards() {
		if err := p.writeSync(ctx, index.NewBatch(), p.checkpoint); err != nil {
			x.t.Fatal(err)
		}
		for {
			if err := p.ix.ForceMerge(ctx, &mergeplan.SingleSegmentMergePlanOptions); err != nil {
				x.t.Fatal(err)
			}

			snap, err := p.snapshot()
			if err != nil {
				x.t.Fatal(err)
			}

			n := len(snap.Segments())
			if err := snap.Close(); err != nil {
				x.t.Fatal(err)
			}
			if n == 1 {
				break
			}
		}
	}
}

func TestRanksSurviveMergesAndDeletions(t *testing.T) {
	d := open(t)
	docs := syntheticMessages(600, 3)
	for i := 0; i < len(docs); i += 25 {
		d.add(docs[i : i+25]...)
	}

	var gone []string
	for i := 0; i < len(docs); i += 3 {
		gone = append(gone, docs[i].ID)
	}

	if err := d.Change(context.Background(), nil, gone, 100); err != nil {
		t.Fatal(err)
	}

	look := func() (out []string) {
		for i := range 40 {
			words := strings.Fields(docs[i*7].Text)
			for _, h := range d.search(strings.Join(words[:3], " "), Options{Mode: Any, Limit: 10}).Hits {
				out = append(out, fmt.Sprintf("%s %.9f", h.ID, h.Score))
			}
		}
		return out
	}

	before := look()
	if len(before) < 200 {
		t.Fatalf("only %d hits: the test asks for nothing", len(before))
	}

	d.merge()
	if diff := cmp.Diff(before, look()); diff != "" {
		t.Errorf("ranks changed with the merge:\n%s", diff)
	}
}

func TestSpelling(t *testing.T) {
	d := open(t)
	d.add(titled("a", "Interlibrary loans", "We borrow for you"), titled("b", "Borrowing limits", "Ten books"), titled("c", "Harrow campus", "A bus"), titled("d", "Fine art", "fines"))
	for _, tc := range []struct{ rule, q, want string }{
		{"one letter off", "borow", "b a"},
		{"two swapped", "lonas", "a"},
		{"two off from seven letters", "interlibary", "a"},
		{"two off in a short word is another word", "hurruw", ""},
		{"the same first letter first", "horrow", "c b a"},
		{"valid words stay, even if they aren't indexed", "barrow", ""},
		{"short words stay", "fin", ""},
		{"numbers stay", "te10", ""},
		{"known words stay", "fines", "d"},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			if got := d.find(tc.q, Options{}); got != tc.want {
				t.Errorf("%q: got %q, want %q", tc.q, got, tc.want)
			}
		})
	}

	if got := d.search("borow", Options{}).Corrected; got["borow"] != "borrow" {
		t.Errorf("what was corrected is not told: %v", got)
	}
}

func TestCorrectionsAreWords(t *testing.T) {
	d := open(t)
	d.addMessages("Ordnance Survey maps", "the survey is online", "online again", "we can lend it", "can lend, yes", "see the calendar",
		"my dissertations", "el Préstamo", "to borrow", "a trial of Scopus", "a trail map", "the trail again", "I like the back room")
	for q, want := range map[string]string{
		"ordinence survey": "ordnance", "calender": "calendar", "disertation": "dissertations", "prestmao": "préstamo", "borowing": "borrow",
		"triail": "trail", "triail scopus": "trial", "bike": "", "racks": "", "alendar": "calendar",
	} {
		if got := d.search(q, Options{}).Corrected; got[strings.Fields(q)[0]] != want {
			t.Errorf("%q: got %v, want %q", q, got, want)
		}
	}

	if got := d.find("ordinence survey", Options{}); got != "l1" {
		t.Errorf("found %q", got)
	}
}

func TestSynonyms(t *testing.T) {
	d := open(t)
	d.add(titled("a", "Document delivery", "We send copies"), titled("b", "ILL", "From elsewhere"), titled("c", "Delivery of parcels", "The document is signed"), titled("d", "Reserve", "x"))
	if got := d.find("ill", Options{}); got != "b" {
		t.Fatalf("without a list: %q", got)
	}

	d.synonyms.Store(&synonyms{shared: analysis.NewSynonyms(ParseSynonyms("ILL = document delivery, interlibrary loan\n\nlonely\nhold = reserve\n"))})
	for _, tc := range []struct{ rule, q, want string }{
		{"a word stands for several", "ill", "a b c"},
		{"several stand for a word", "document delivery", "a b c"},
		{"in the middle of others", "my ill copies", "a b c"},
		{"a part of several doesn't", "document", "a c"},
		{"one for one", "holds", "d"},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			got := map[string]bool{}
			for id := range strings.FieldsSeq(d.find(tc.q, Options{Mode: Any})) {
				got[id] = true
			}

			want := map[string]bool{}
			for id := range strings.FieldsSeq(tc.want) {
				want[id] = true
			}

			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("mismatch (-want +got):\n%s", diff)
			}
		})
	}
}

func TestQueryCostIsBounded(t *testing.T) {
	testenv.SkipIfShort(t)
	d := open(t)
	docs := syntheticMessages(3000, 5)
	d.add(docs...)
	for _, q := range []string{
		strings.Repeat("qxqxqxq1 ", 60), strings.Repeat("zqzqzqzx ", 900), strings.Repeat("ban* den* ", 40), strings.Repeat("a-", 2000), strings.Repeat(`"ban den" `, 64),
		strings.Repeat("-x ", 64), strings.Repeat("x", 10<<10), strings.Repeat("is:open ", 99), "\x00\x00", strings.Repeat("図", 1300), `"` + strings.Repeat("the ", 900) + `"`,
	} {
		d.search(q, Options{Facets: []string{"dept", "tag"}, Group: true})
	}

	for _, c := range query.Parse(strings.Repeat("word ", 5)).Clauses {
		if c.Text != "word" {
			t.Errorf("clause %q", c.Text)
		}
	}
}

func TestWordsBrokenAtTheEndOfALine(t *testing.T) {
	d := open(t)
	d.addMessages("a well-\nknown palaeo \u2010\ngraphic hand", "die Fernleihbestell-\r\n  nummernverwaltung", "micro\nfiche")
	for q, want := range map[string]string{
		"palaeographic": "l1", `"known palaeo graphic"`: "l1", `"palaeographic hand"`: "l1", `"well known"`: "l1",
		"Fernleihbestellnummernverwaltung": "l2", "microfiche": "",
	} {
		if got := d.find(q, Options{}); got != want {
			t.Errorf("%q: got %q, want %q", q, got, want)
		}
	}

	if e := d.search("palaeographic", Options{}).Hits[0].Text; len(e.Highlights) != 1 || e.Text[e.Highlights[0].Start:e.Highlights[0].End] != "palaeo \u2010\ngraphic" {
		t.Errorf("marked: %+v", e)
	}
}

// What somebody may not see takes no part in the ranking, neither of their search nor of the next.
func TestHiddenDocumentsLeaveNoScores(t *testing.T) {
	d := open(t)
	hidden := line("hidden", "late fee")
	shown := line("shown", "late again")
	hidden.Dept, shown.Dept = "digital", "reference"
	d.add(hidden, shown)
	want := d.search("late fee", Options{Mode: Any}).Hits
	d.search("late fee", Options{Mode: Any, Depts: []string{"reference"}})
	if diff := cmp.Diff(want, d.search("late fee", Options{Mode: Any}).Hits); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}
}
