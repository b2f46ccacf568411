// SPDX-License-Identifier: Apache-2.0

package mask

import "testing"

func TestWholeNamesMatchWhateverTheirAccents(t *testing.T) {
	for name, marked := range map[string]string{
		"José Núñez":  "«Jose Nunez», «JOSÉ\nNÚÑEZ», «Jose\u0301 Nun\u0303ez», not José, Nunez or Jose Nunezco",
		"Zoe Andre":   "«Zoë Andre\u0301».",
		"Jörg Weiß":   "«Joerg Weiss» or «Jorg WEISS»",
		"Ann O'Brien": "«Ann O’Brien», «ann obrien»",
		"राम शर्मा":   "«राम शर्मा» की किताब, रमा शर्मा",
		"王小明":         "我是«王小明»，不是小明",
	} {
		p := Person{Name: name}
		assertMasks(t, func(text string) string {
			if p.Filter()([]byte("\xc3" + text)) {
				text, _ = p.Redact(text)
			}
			return text
		}, Redacted, marked)
	}
}

func TestAddressDoesNotMatchWithinAnother(t *testing.T) {
	assertMasks(t, func(text string) string {
		text, _ = Person{Email: "ann@uni.edu"}.Redact(text)
		return text
	}, Redacted, "Ask «ann@uni.edu».Not jo.ann@uni.edu or ann@uni.edu.au")
}

func TestQuestionsLoseOnlyNames(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"José Núñez", "Can Jose Nunez renew?", "Can renew?"},
		{"Student", "Can a student book the piano room?", "Can a student book the piano room?"},
		{"Will Page", "Will you scan a page?", "Will you scan a page?"},
		{"王小明", "王小明可以续借吗", "可以续借吗"},
		{"", "卡号4711可以续借吗", "卡号 可以续借吗"},
		{"राम कुमार", "राम: क्या मैं किताब ले सकता हूँ?", "क्या मैं किताब ले सकता हूँ?"},
	} {
		if got := CleanQuestion(c.text, true, []string{c.name}); got != c.want {
			t.Errorf("%q from %q: got %q, want %q", c.text, c.name, got, c.want)
		}
	}
}

func TestQuotationsAreFoundAfterRewrapping(t *testing.T) {
	assertMasks(t, func(text string) string {
		return ReplaceQuotations(text, "> Which PIN?\nIt is 4711,\nI think.", Redacted)
	}, Redacted, ">> Which PIN?\n> «It is»\n> «4711, I think.»\n>\nI think.\n> hin")
}

func TestNameDoesNotMatchWithinACompound(t *testing.T) {
	assertMasks(t, func(text string) string {
		text, _ = Person{Name: "Ann Lee", WholeName: true}.Redact(text)
		return text
	}, Redacted, "Mary-Ann Lee-Smith, mary-ann lee, ANN LÉE‑SMITH, D’Ann Lee, but «Ann Lee»'s, '«Ann Lee»', d'«Ann Lee», "+
		"-«Ann Lee» - Smith, «Ann Lee»—Smith, scan-«Ann Lee»-2.pdf")
}

func TestOtherNamesAndLongerNumbersStay(t *testing.T) {
	for marked, p := range map[string]Person{
		"Mary Ann Lee, MARY\nANN LÉE. Dear «Ann Lee», Rosemary «Ann Lee»":         {Name: "Ann Lee", Others: "Ann Lee\nLee, Mary Ann"},
		"Lee, Ann Marie; «Lee, Ann»":                                              {Name: "Ann Lee", Others: "Ann Marie Lee"},
		"王小明和«王小»":                                                                {Name: "王小", Others: "王小明"},
		"4821.5, 973.4821, 4821,50, 555-4821, but «4821». 5, «48 21», «4821».pdf": {Card: "4821"},
		"17,«21234000012345»,2027":                                                {Card: "21234000012345"},
	} {
		p.WholeName = true
		p.Inverted = true
		assertMasks(t, func(text string) string {
			text, _ = p.Redact(text)
			return text
		}, Redacted, marked)
	}
}
