// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/search/analysis"
)

func languages() (out []*analysis.Language) {
	for _, tag := range []string{"en", "es", "fr"} {
		out = append(out, analysis.NewLanguage(tag))
	}
	return out
}

func entry(question string, also ...string) Entry {
	return Entry{ID: question, Question: question, Also: also, Answer: "Ask at the desk.", Language: "en"}
}

func firstMatch(a Answer) string {
	if len(a.Matches) == 0 {
		return ""
	}
	return a.Matches[0].ID
}

// shownMatch returns the entry that a patron is shown first.
func shownMatch(a Answer) string {
	if len(a.Matches) == 0 || a.Matches[0].Confidence < Likely {
		return ""
	}
	return firstMatch(a)
}

func TestSearch(t *testing.T) {
	filler := []Entry{entry("Where is the café?"), entry("Are dogs allowed?"), entry("How do I cite?"), entry("Is there a lost property office?")}
	for _, tc := range []struct {
		rule    string
		entries []Entry
		text    string
		want    string
	}{
		{"one word finds two", []Entry{entry("Is there Wi-Fi?")}, "wifi", "Is there Wi-Fi?"},
		{"two words find one", []Entry{entry("Is there wifi?")}, "wi fi", "Is there wifi?"},
		{"a hyphen finds a blank", []Entry{entry("Where is the e book?")}, "e-book", "Where is the e book?"},
		{"one word finds a verb and its particle", []Entry{entry("I can't log in")}, "login", "I can't log in"},
		{"a stop word of another language is none", []Entry{entry("Can I park my car?")}, "is there room for my car", "Can I park my car?"},
		{"when isn't why", []Entry{entry("Why does my card expire?"), entry("When does my card expire?")}, "when does my card expire", "When does my card expire?"},
		{"courtesy asks for nothing", []Entry{entry("Can you help me with a thesis?"), entry("How do I print?")}, "Hello, could you please help me? How do I print. Thank you so much for your help!", "How do I print?"},
		{"a misspelt word", []Entry{entry("How do I renew a book?")}, "how to renwe", "How do I renew a book?"},
		{"accents don't count", []Entry{entry("Is there a résumé service?")}, "resume service", "Is there a résumé service?"},
		{"a synonym of several words", []Entry{entry("What is an interlibrary loan?")}, "blue slips", "What is an interlibrary loan?"},
		{"another language", []Entry{entry("How do I print?")}, "¿cómo puedo imprimir?", "How do I print?"},
		{"nothing for what no FAQ has", nil, "zzzzzz", ""},
		{"other scripts", []Entry{entry("图书馆几点开门?"), entry("متى تفتح المكتبة؟")}, "المكتبة", "متى تفتح المكتبة؟"},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			x := New(append(tc.entries, filler...), languages())
			if got := shownMatch(x.Search(tc.text, Options{Synonyms: analysis.NewSynonyms([][]string{{"the Blue Slip", "interlibrary loan"}})})); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

func TestTheReadersLanguageComesFirst(t *testing.T) {
	x := New([]Entry{
		{
			ID:       "print",
			Question: "How do I print?",
			Answer:   "Send it to any printer, and pay with your card.",
			Language: "en-GB",
		},
		{
			ID:       "imprimer",
			Question: "Comment imprimer un document ?",
			Answer:   "Envoyez-le à une imprimante, et payez avec votre carte.",
			Language: "fr",
		},
		{ID: "wifi", Question: "Is there wifi?", Language: "en"},
		{ID: "renovar", Question: "¿Cómo puedo renovar un libro?", Language: "es"},
		{ID: "cards", Question: "Do cards expire?", Language: "en"},
	}, languages())
	for _, tc := range []struct{ text, lang, want string }{
		{"imprimer", "fr-CA", "imprimer"},
		{"imprimer", "en", "print"},
		{"je veux imprimer", "en", "imprimer"}, // who asks in French reads it
		{"how do I print", "fr", "print"},
		{"wifi", "fr", "wifi"}, // better than nothing
		{"¿dónde puedo imprimir?", "es", "print"},
		{"how do I renew a book", "en", "renovar"},
	} {
		var got []string
		for _, m := range x.Search(tc.text, Options{Language: tc.lang}).Matches {
			if m.Confidence >= Likely {
				got = append(got, m.ID)
			}
		}

		if s := strings.Join(got, " "); s != tc.want {
			t.Errorf("%q in %q: %s, want %s", tc.text, tc.lang, s, tc.want)
		}
	}
}

func TestLongQuestionsAreLimited(t *testing.T) {
	var story strings.Builder
	for i := range 300 {
		fmt.Fprintf(&story, "I went there with number%d and came back. ", i)
	}
	x := New(sampleFAQs(), languages())
	if q := x.parseQuestion(x.languages[0], story.String(), false); len(q.keywords()) > maxKeywords || len(q.sentences) > maxSentences {
		t.Errorf("%d words in %d sentences", len(q.keywords()), len(q.sentences))
	}
}

func TestSentences(t *testing.T) {
	for text, want := range map[string][]string{
		"":                            nil,
		"Hi! Where is 914.8? Thanks.": {"Hi", "Where is 914.8", "Thanks"},
		"one\ntwo;three":              {"one", "two", "three"},
		"متى تفتح؟ شكرا":              {"متى تفتح", "شكرا"},
		"write to a.b@c.example now":  {"write to a.b@c.example now"},
		"…?!":                         {"…"},
	} {
		if diff := cmp.Diff(want, Sentences(text)); diff != "" {
			t.Errorf("%q (-want +got):\n%s", text, diff)
		}
	}
}

func FuzzSearch(f *testing.F) {
	for _, s := range []string{"", "wifi", "how do i renwe my book?", "图书馆", "متى", "a-b-c", "i am a 图书馆 reader, 914.82 图书馆", "\x00\xff. .", strings.Repeat("word. ", 500), strings.Repeat("x", 20<<10)} {
		f.Add(s)
	}

	x := New([]Entry{entry("Is there Wi-Fi?", "wireless"), entry("How do I renew a book?", "", "?"), entry("图书馆几点开门?"), {}}, languages())
	f.Fuzz(func(t *testing.T, s string) {
		for _, typing := range []bool{false, true} {
			for _, m := range x.Search(s, Options{Typing: typing, Synonyms: analysis.NewSynonyms([][]string{{"a b", "wireless"}, {s, "book"}})}).Matches {
				if !(m.Confidence >= 0 && m.Confidence <= 1) {
					t.Fatalf("%q: confidence %v", s, m.Confidence)
				}
			}
		}
		New([]Entry{{ID: s, Question: s, Also: []string{s}, Answer: s, Language: s}}, languages()).Search(s, Options{})
	})
}

func BenchmarkSearch(b *testing.B) {
	var entries []Entry
	for a := range strings.FieldsSeq("book film map disc game journal atlas score print poster") {
		for v := range strings.FieldsSeq("borrow return renew reserve buy find copy scan read give") {
			entries = append(entries, entry("How do I "+v+" a "+a+"?", v+" "+a+"s", "can I "+v+" this "+a))
		}
	}

	x := New(entries, languages())
	for _, text := range []string{"renew", "how can i renwe this atlas", "Good morning! I hope you are well. How do I return a map? Thank you for your help."} {
		b.Run(text[:5], func(b *testing.B) {
			for b.Loop() {
				x.Search(text, Options{})
			}
		})
	}
}

func TestPromotionNeedsLikelyTopMatch(t *testing.T) {
	x := New([]Entry{entry("When is the annexe open?"), entry("When are you open?")}, languages())
	for best, want := range map[float64]bool{-0.1: false, 0.1: true} {
		found := []candidate{{entry: 0, score: best}, {entry: 1, score: -0.5}}
		x.promoteGeneral(found, func(c *candidate) bool { return c.entry == 0 })
		if got := found[1].confidence() >= Likely; got != want {
			t.Errorf("behind a score of %v, the other is likely: %t", best, got)
		}
	}
}
