// SPDX-License-Identifier: Apache-2.0

package locale

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"
)

// TestComplete lists what is left to translate.
func TestComplete(t *testing.T) {
	for _, l := range All() {
		for _, m := range l.missing {
			t.Errorf("%s.json lacks %s", l.Tag, m)
		}
	}
}

// TestLoadReportsErrors loads translation files with typical editing errors.
func TestLoadReportsErrors(t *testing.T) {
	whole, err := fs.ReadFile(Files, "es.json")
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct{ old, new, want string }{
		{`"name": "Tu nombre",`, `"name": "Tu nombre"`, "es.json: line "},
		{`"name": "Tu nombre",`, `"name": "Tu nombre", "nombre": "Tu nombre",`, `pages has a text "nombre", which English doesn't have`},
		{`"{by} ha salido del chat"`, `"{nombre} ha salido del chat"`, `the text "left" has the placeholder {nombre}; in English it has {by}`},
		{`"Tu nombre"`, `["Tu nombre"]`, `the text "name" must be a text in quotation marks`},
		{`"Tu nombre"`, `" "`, `the text "name" is empty`},
		{`{"one": "{n} día", "other": "{n} días"}`, `{"one": "{n} día"}`, `the text "days" lacks the form "other"`},
		{`{"one": "{n} día", "other": "{n} días"}`, `{"uno": "{n} día", "other": "{n} días"}`, `the text "days" has a form "uno"; the forms are zero, one, two, few, many and other`},
		{`"direction": "ltr"`, `"direction": "left"`, `the direction must be ltr or rtl, not "left"`},
		{`"direction": "ltr"`, `"dir": "ltr"`, `unknown field "dir"`},
		{`"enero", `, ``, "times has 11 months"},
		{`d 'de' MMMM 'de' y`, `d de MMMM de y`, `"de" in "d de MMMM de y" is no field`},
	} {
		if !strings.Contains(string(whole), c.old) {
			t.Fatalf("es.json has no %s", c.old)
		}

		files := fstest.MapFS{"es.json": {Data: []byte(strings.Replace(string(whole), c.old, c.new, 1))}}
		en, err := fs.ReadFile(Files, "en.json")
		if err != nil {
			t.Fatal(err)
		}

		files["en.json"] = &fstest.MapFile{Data: en}
		if _, err := Load(files); err == nil || !strings.Contains(err.Error(), c.want) || !strings.Contains(err.Error(), "es.json") {
			t.Errorf("%s instead of %s: %v", c.new, c.old, err)
		}
	}

	if _, err := Load(fstest.MapFS{"es.json": {Data: whole}}); err == nil || !strings.Contains(err.Error(), "en.json is missing") {
		t.Errorf("without English: %v", err)
	}
}

// TestMissingTextsAreEnglish: a new text needs no translation at once.
func TestMissingTextsAreEnglish(t *testing.T) {
	en, err := fs.ReadFile(Files, "en.json")
	if err != nil {
		t.Fatal(err)
	}

	const cy = `{"about": "A test.", "name": "Cymraeg", "english": "Welsh", "direction": "ltr", "pages": {"yes": "Ie"}, "times": {
		"region": "GB", "date": "d MMMM y", "time": "HH:mm", "halves": ["yb", "yh"], "months": ["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12"]}}`
	s, err := Load(fstest.MapFS{"en.json": {Data: en}, "cy.json": {Data: []byte(cy)}})
	if err != nil {
		t.Fatal(err)
	}

	l := s.Get(s.Match("cy-GB"))
	if l.Name != "Cymraeg" || l.Pages["yes"] != "Ie" || l.Pages["name"] != "Your name" || l.Pages.Count("days", "n", 1) != "1 day" || l.Mail["reach"] == "" {
		t.Errorf("got %+v, want Welsh with English fallbacks", l)
	}
}

func TestMatch(t *testing.T) {
	for _, c := range []struct {
		name        string
		preferences []string
		want        string
	}{
		{"none", nil, "en"},
		{"the first that there is", []string{"hu-HU,hu;q=0.9,fr;q=0.8,en;q=0.7"}, "fr"},
		{"a region", []string{"es-MX"}, "es-MX"},
		{"capitals", []string{"ES"}, "es"},
		{"an underscore", []string{"es_AR"}, "es-AR"},
		{"the page's wish before the browser's", []string{"fr", "es"}, "fr"},
		{"the browser's region for the page's language", []string{"en", "en-IE,en;q=0.9"}, "en-IE"},
		{"no region of another language", []string{"en", "fr-CA"}, "en"},
		{"a wish that there is not", []string{"hu", "es"}, "es"},
		{"an Austrian", []string{"de-AT"}, "de-AT"},
		{"Brazilian Portuguese with an underscore", []string{"pt_BR"}, "pt-BR"},
		{"Chinese in China", []string{"zh-CN"}, "zh-CN"},
		{"Chinese in simplified characters", []string{"zh-Hans"}, "zh"},
		{"Chinese in Taiwan", []string{"zh-TW"}, "zh-Hant-TW"},
		{"Chinese in Hong Kong", []string{"zh-HK,zh;q=0.9"}, "zh-Hant-HK"},
		{"Turkish in Germany", []string{"tr-DE"}, "tr-DE"},
		{"garbage", []string{"\x00;;q=;", "<script>"}, "en"},
	} {
		if got := Match(c.preferences...); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

func TestFill(t *testing.T) {
	texts := Texts{"a": "{n} of {max}: {n}", "dir": "ltr"}
	if got := texts.Fill("a", "n", "{max}", "max", "9"); got != "{max} of 9: {max}" {
		t.Errorf("filled: %q", got)
	}
	if got := texts.Fill("missing"); got != "" {
		t.Errorf("a key that is not there: %q", got)
	}
}

// TestBidiIsolation: a name in another script would reorder the words around it, and a bidi mark next to
// a link would break the link.
func TestBidiIsolation(t *testing.T) {
	const begin, end = "\u2068", "\u2069"
	for _, c := range []struct {
		dir, value string
		kept       bool
	}{
		{"ltr", "Ana", false},
		{"ltr", "سلمى", true},
		{"ltr", "+353 1 896 1000", false},
		{"rtl", "سلمى", false},
		{"rtl", "Ana", true},
		{"rtl", "noor@example.org", true},
		{"rtl", "+353 1 896 1000", true},
		{"rtl", "57", false},
		{"rtl", "https://desk.example.org/transcript/x", false},
	} {
		want := c.value
		if c.kept {
			want = begin + want + end
		}
		if got := (Texts{"a": "{x}", "dir": c.dir}).Fill("a", "x", c.value); got != want {
			t.Errorf("%s in a text that is %s: %q", c.value, c.dir, got)
		}
	}
}

func TestTimes(t *testing.T) {
	at := time.Date(2026, 12, 18, 21, 7, 0, 0, time.UTC)
	for tag, want := range map[string]string{
		"en": "18 December 2026, 21:07", "en-IE": "18 December 2026, 21:07", "en-US": "December 18, 2026, 9:07 PM",
		"es": "18 de diciembre de 2026, 21:07", "fr-CA": "18 décembre 2026, 21:07",
		"tr": "18 Aralık 2026, 21:07", "zh-Hant-TW": "2026年12月18日, 21:07",
		"de": "18. Dezember 2026, 21:07", "pt": "18 de dezembro de 2026, 21:07", "uk": "18 грудня 2026 р., 21:07", "ar": "18 ديسمبر 2026, 9:07 م", "zh-CN": "2026年12月18日, 21:07",
	} {
		l := Get(tag)
		if got := fmt.Sprintf("%s, %s", l.Date(tag, at), l.Time(tag, at)); got != want {
			t.Errorf("%s: %s, want %s", tag, got, want)
		}
	}
}

// forEachText calls f for every text of every language.
func forEachText(f func(l *Language, key, text string)) {
	for _, l := range All() {
		for group, texts := range l.groups() {
			for key, text := range *texts {
				f(l, group+": "+key, text)
			}
		}
	}
}

// TestTextsUsePlainLanguage checks that sentences and words are short enough for a twelve-year-old to
// read.
func TestTextsUsePlainLanguage(t *testing.T) {
	ends := regexp.MustCompile(`[.!?:;؟。！？：\n](?:\s|$)|[。！？：]`)
	forEachText(func(l *Language, key, text string) {
		longest := 13
		if l.Tag == "de" { // words that others write apart
			longest = 18
		}

		for _, sentence := range ends.Split(text, -1) {
			words := strings.Fields(sentence)
			long := 0
			for _, w := range words {
				if len([]rune(w)) > longest {
					long++
				}
			}

			if len(words) > 18 || long > 1 {
				t.Errorf("%s: %s has a sentence of %d words, %d of them long: %s", l.Tag, key, len(words), long, sentence)
			}
		}
	})
}

// TestTextsAvoidStaffJargon checks that the texts use only words that patrons know.
func TestTextsAvoidStaffJargon(t *testing.T) {
	ours := regexp.MustCompile(`(?i)\b(patron|operator|ticket|desk|queue|claim|node|agent|guest|session|token)s?\b`)
	forEachText(func(l *Language, key, text string) {
		if w := ours.FindString(text); w != "" {
			t.Errorf("%s: %s says %q", l.Tag, key, w)
		}
	})
}

// TestPlural checks the CLDR plural rules of a language with many forms.
func TestPlural(t *testing.T) {
	texts := Texts{"lang": "ar", "a": "other", "a:zero": "zero", "a:one": "one", "a:two": "two", "a:few": "few", "a:many": "many"}
	var got []string
	for _, n := range []int{0, 1, 2, 3, 11, 100} {
		got = append(got, texts.Count("a", "n", n))
	}
	if diff := cmp.Diff([]string{"zero", "one", "two", "few", "many", "other"}, got); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}
}

// FuzzLoad checks that Load returns either working languages or an error, however a file was edited.
func FuzzLoad(f *testing.F) {
	en, err := fs.ReadFile(Files, "en.json")
	if err != nil {
		f.Fatal(err)
	}

	f.Add(string(en))
	f.Add(`{"pages": {"yes": {"one": 1}}}`)
	f.Add(`{"about": "x", "name": "x", "english": "x", "direction": "rtl", "times": {"date": "'", "time": "a", "months": null}}`)
	f.Fuzz(func(t *testing.T, file string) {
		s, err := Load(fstest.MapFS{"en.json": {Data: en}, "xx.json": {Data: []byte(file)}})
		if err != nil {
			return
		}
		l := s.Get("xx")
		if l.Tag != "xx" || l.Pages["yes"] == "" || l.Date("xx", time.Time{}) == "" {
			t.Errorf("got %+v, want language xx with texts and a date format", l)
		}
	})
}
