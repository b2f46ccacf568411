// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

var ada = Person{
	Name: "Ada Byron", Email: "ada_b@example.org", Card: "4821", Others: "Mary Ada Byron",
	Inverted: true, WholeName: true,
}

// eraseAda redacts a text as an erasure does: only if the filter accepts its record.
func eraseAda(text string) string {
	if ada.Filter()([]byte("\x01*[x](" + "\x07" + text + "\x00)")) {
		text, _ = ada.Redact(text)
	}
	return text
}

func TestLongerAddressesAndNamesStayWhenDecoded(t *testing.T) {
	for _, text := range []string{
		"?e=nada_b%40example.org", "?e=jo.ada_b%40example.org", "?e=jo%2Eada_b%40example.org", "?e=jo%2bada_b%40example.org",
		"?u=%3Fe%3Djo%252Bada_b%2540example.org", "?e=o%27ada_b%40example.org", "?e=%6Eada_b%40example.org",
		"?e=ada_b%40example.org.uk", "?E=ADA_B%40EXAMPLE.ORG.UK", "?e=ada_b%40example.organic", "?e=ada_b%40example.org-mail.test",
		"jo+ada_b@example.org", "o'ada_b@example.org", `jo\_ada_b@example.org`, "**gran**ada_b@example.org",
		"Mary-Ada **Byron**", "Ada **Byron**-King", "Mary **Ada Byron**", "Ada **Byron**ic", "* Ada\n* Byron", "48*21", "[48][21]",
	} {
		assertMasks(t, eraseAda, Redacted, text)
	}
}

func TestDecodedMentionsAreErased(t *testing.T) {
	for _, marked := range []string{
		"«Ada» **«Byron»**", "_«Ada»_ _«Byron»_", "«Ada» ~~«Byron»~~", "«Ada» `«Byron»`[1]", "**«A»**«da Byron»", "**«Byron»**«, Ada»",
		`«Ada» [«Byron»](/faq/x_(y) "Title")`, "[«Ada»][1] «Byron»", `«Ada» <b class="x">«Byron»</b>`, "«Ada&nbsp;Byron»",
		"«Ad&#97;» **«Byron»**", "> «Ada»\n> «Byron»", "«Ada»\\\n«Byron»", "**«Ada Byron»**", "«Ada Byron»*1", "«Ada_Byron»",
		`«ada\_b@example.org»`, "**«ada_b»**«@example.org»", "«ada_b@example.org»[1]", "[x]«ada_b@example.org»", "'«ada_b@example.org»'",
		"[«ada_b@example.org»](mailto:«ada_b@example.org»)", "?q=write+«ada_b@example.org»",
		"https://x.test/?e=«ada_b%40example.org»&p=2", "?E=«ADA%5fB%40Example%2EORG».", "mailto:«%61da_b%40example.org»",
		"?u=%3Fe%3D«ada_b%2540example.org»%26p", "?q=write+«ada_b%40example.org»", "?q=to%20«ada_b@example.org»",
		"/u/«ada_b%40example.org».json", "?n=«Ada%20Byron»",
	} {
		assertMasks(t, eraseAda, Redacted, marked)
	}
}

func TestLongerFormattedNameIsListed(t *testing.T) {
	if got, want := ada.Similar("Ask Mary **Ada** Byron."), []string{"Mary **Ada** Byron"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFormattingNeverHidesName(t *testing.T) {
	styles := [][2]string{{}, {"**", "**"}, {"*", "*"}, {"~~", "~~"}, {"`", "`"}, {"[", "](/a)"}, {"<i>", "</i>"}}
	random := rand.New(rand.NewPCG(1, 2))

	for range 500 {
		text := "Ask "
		for rest := ada.Name; rest != ""; {
			style := styles[random.IntN(len(styles))]
			part := rest[:1+random.IntN(len(rest))]
			rest = rest[len(part):]
			if strings.TrimSpace(part) != part {
				style = styles[0]
			}
			text += style[0] + part + style[1]
		}

		got := eraseAda(text + " today")
		if left := stripMarkup(strings.ReplaceAll(got, Redacted, "x")); strings.Trim(left, "x ") != left || !strings.HasPrefix(left, "Ask x") ||
			strings.Trim(left[len("Ask"):], "x ") != "today" {
			t.Fatalf("%q: got %q, want only the name replaced", text, got)
		}
	}
}

func FuzzDecoded(f *testing.F) {
	f.Add("Ada **Byron** [x](y) &amp; \\* <b>")
	f.Add("?e=ada_b%2540example.org%\xff&#0;\\")
	f.Fuzz(func(t *testing.T, text string) {
		if shown := readMarkup(text); len(shown.sources) != len(shown.text) {
			t.Fatalf("got %d sources for %q", len(shown.sources), shown.text)
		}

		ada.Similar(text)
		got, found := ada.Redact(text)
		if found != (got != text) || (utf8.ValidString(text) && !utf8.ValidString(got)) {
			t.Fatalf("%q became %q (found: %t)", text, got, found)
		}
	})
}

func TestPhraseIsFoundAcrossItalics(t *testing.T) {
	p := Phrase{Text: "red fox, den", WholeWords: true}
	assertMasks(t, func(text string) string { return RedactMatches(text, p.Find(text)) }, Redacted, "«red _fox_, den», r_ed fox, den")
}

func TestPhraseIsFoundInEncodedLinks(t *testing.T) {
	for marked, phrase := range map[string]string{
		"«Numbat#5521» x.test/?a=«Numbat%235521»&b=«numbat%25235521»&c=Numbat%2355210": "Numbat#5521",
		"x.test/?q=a+«red+fox»&r=a%20«red%20fox», but red+fox, 100% «red fox»":         "red fox",
		"«a+b» x.test/?p=«a+b»&q=«a%2Bb»":                                              "a+b",
		"x.test/«K%C3%B6ln»/%ff":                                                       "Köln",
	} {
		p := Phrase{Text: phrase, WholeWords: true}
		assertMasks(t, func(text string) string { return RedactMatches(text, p.Find(text)) }, Redacted, marked)
	}
}
