// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"
)

var markedText = regexp.MustCompile(`(?s)«(.*?)»`)

// assertMasks checks that f replaces exactly the parts of a text that are marked «like this».
func assertMasks(t *testing.T, f func(string) string, mask, marked string) {
	t.Helper()
	text := markedText.ReplaceAllString(marked, "$1")
	if got, want := f(text), markedText.ReplaceAllString(marked, mask); got != want {
		t.Errorf("%q: got %q, want %q", text, got, want)
	}
}

func maskerFor(name string) *Masker {
	m := &Masker{}
	m.names.add(name)
	return m
}

func TestNamesAreMasked(t *testing.T) {
	for name, texts := range map[string][]string{
		"Tova Okafor": {
			"Hello «Tova», «tova»'s hold is under «OKAFOR», «TOVA».", "Regards\n«Tova\u00a0Okafor»", "«Tovas» Buch",
			"«tova_okafor».pdf, «tovaokafor», «tova99»", "a hold for «Okaf»…", "Mantova and Tovarich", "你好«Tova»你好",
			"«tova.okafor@example.org»", "https://tova.example/people/«Tova%20Okafor»/1234567",
		},
		"Dr. José A. de la Peña": {"Dr «Jose Pena»", "«José A. de la Peña»", "«Jose\u0301», a las 3 de la tarde"},
		"O'Brien, Anne-Marie":    {"«Anne-Marie O’Brien»", "«Marie» or «obrien», at 5 o'clock"},
		"Jörg Müller":            {"Herr «Mueller», «Jorg»"},
		"Işık Yılmaz":            {"«IŞIK» ve «Yilmaz»'a"},
		"Олена Коваль":           {"Дякую, «Олено»! Книга для «Олени Коваль»."},
		"ليلى أحمد":              {"مرحبا «ليلى احمد»", "الكتاب «لليلى»"},
		"王小明":                    {"«王小明»你好，«小明»的书。«王»先生喜欢王朝史"},
		"山田 太郎":                  {"«山田»さん、«山田太郎»様"},
		"김민수":                    {"«민수»님, «김민수»입니다"},
		"tova@mail.example":      {"«Tova» sent mail, for example"},
		"tova.quinn92":           {"Dear Ms «Quinn», or «quinn92», see page 92"},
		"Guest4821":              {"Guest passes are at the desk, «Guest4821»"},
		"Tova via Music List":    {"«Tova» asked the Music List"},
		"Anonymous Student":      {"An anonymous Student asked"},
		"Alma Card":              {"[card number] is not my card", "https://alma.example/alma991234567"},
		"May Lindqvist": {
			"Hi «May», you may renew it in May.", "May I keep it until 5 May? Due May 12, or May 2027.", "Thanks,\n«May»",
			"Hello, may I help?", "thanks «may»!", "«may lindqvist»", "«Lindqvist» may call", "I told «May» about the May issue",
			"my name is «may» and I study law", "«May» called. «May»'s book is in.",
		},
		"Will Page": {
			"Hi «Will» how are you? It will be on page 3.", "Will you call? Page numbers are missing.", "Thanks, will do",
			"Hi, Will you help?", "«Will», it's here", "Dear Mr. «Page»", "I WILL ASK «WILL PAGE»", "«Will» wants it",
			"hi «will» how can I help", "https://find.example/page/2?page=3", "Yes, I will.",
		},
		"He An": {"He is writing an essay.", "Hello «An», or «He An»"},
	} {
		for _, text := range texts {
			assertMasks(t, maskerFor(name).Mask, Personal, text)
		}
	}
}

func TestAnyDistinctNameIsMasked(t *testing.T) {
	part := rapid.StringMatching(`[A-ZÉЖ]q[a-zñж]{2,8}`)
	separator := rapid.SampledFrom([]string{" ", ", ", "\n> ", " (", "\u00a0", "—", "'", "的"})
	rapid.Check(t, func(t *rapid.T) {
		parts := rapid.SliceOfN(part, 1, 4).Draw(t, "parts")
		recase := rapid.SampledFrom([]func(string) string{strings.ToUpper, strings.ToLower, strings.Clone}).Draw(t, "case")
		before := "book" + separator.Draw(t, "before")
		after := separator.Draw(t, "after") + "shelf"
		text := before + recase(rapid.SampledFrom(parts).Draw(t, "part")) + after

		if got, want := maskerFor(strings.Join(parts, " ")).Mask(text), before+Personal+after; got != want {
			t.Fatalf("got %q, want %q", got, want)
		}
	})
}

func FuzzPatronMasking(f *testing.F) {
	f.Add("Hi May, see https://a.example/?u=%2540é&token=%C3 4111\u00a01111 1111 1111", "May O'Neil")
	f.Add("王先生 card 12-345…", "王")
	f.Fuzz(func(t *testing.T, text, name string) {
		m := maskerFor(name)
		m.LearnNumbers(text, true)
		withoutCards, _ := Cards(text)
		erased, _ := Person{Name: name, Card: name}.Redact(text)
		question := CleanQuestion(text, true, []string{name})
		unquoted := ReplaceQuotations(text, name, Erased)

		for _, got := range []string{m.Mask(text), withoutCards, erased, question, unquoted} {
			if utf8.ValidString(text) && !utf8.ValidString(got) {
				t.Fatalf("%q became invalid UTF-8: %q", text, got)
			}
		}
	})
}
