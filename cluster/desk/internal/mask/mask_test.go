// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"
)

func TestCardNumbersAreMasked(t *testing.T) {
	for _, c := range []struct{ rule, text, want string }{
		{"sixteen digits", "4111111111111111", "[card number]"},
		{"groups of four", "it is 4111 1111 1111 1111.", "it is [card number]."},
		{"groups of four with dashes", "5500-0000-0000-0004", "[card number]"},
		{"fifteen digits, 4-6-5", "3782 822463 10005", "[card number]"},
		{"a date behind it stays", "4111 1111 1111 1111 12/27", "[card number] 12/27"},
		{"a number before it stays", "2 cards: 4111111111111111, 5500000000000004", "2 cards: [card number], [card number]"},
		{"between letters of any script", "بطاقة4111111111111111", "بطاقة[card number]"},
		{"a wrong check digit stays", "4111 1111 1111 1112", "4111 1111 1111 1112"},
		{"a patron's barcode stays", "21234000012344", "21234000012344"},
		{"an item's barcode stays", "31234000012342", "31234000012342"},
		{"an ISBN stays", "9780306400001", "9780306400001"},
		{"a telephone number stays", "+44 1225 555 0199 or 44 1225 555 0199", "+44 1225 555 0199 or 44 1225 555 0199"},
		{"other separators part numbers", "4111.1111.1111.1111", "4111.1111.1111.1111"},
		{"a longer number stays", "41111111111111111111111", "41111111111111111111111"},
		{"no digits", "How do I renew?", "How do I renew?"},
		{"nothing", "", ""},
	} {
		t.Run(c.rule, func(t *testing.T) {
			got, masked := Cards(c.text)
			if got != c.want || masked != (c.want != c.text) {
				t.Errorf("%q gives %q (%v), want %q", c.text, got, masked, c.want)
			}
		})
	}
}

// maskPersonal masks a single text, without earlier context.
func maskPersonal(text string) string { return new(Masker).Mask(text) }

func TestPersonalDataIsMasked(t *testing.T) {
	for _, c := range []struct{ rule, text, want string }{
		{"an address", "write to ada.quill+x@mail.example.org, please", "write to [masked], please"},
		{"an address in brackets", "<a@b.example>", "<[masked]>"},
		{"an address in another script", "почта@пример.рф", "[masked]"},
		{"a telephone number", "ring +44 (0)1225 555-0199 today", "ring [masked] today"},
		{"a long number", "my card is 21234000012347", "my card is [masked]"},
		{"digits of another script", "رقمي ٠١٢٣٤٥٦٧٨٩", "رقمي [masked]"},
		{"a short number stays", "room 1204, 3 books, 2026", "room 1204, 3 books, 2026"},
		{"pages stay", "pages 100-120, 130", "pages 100-120, 130"},
		{"an at-sign alone stays", "we meet @ the desk", "we meet @ the desk"},
	} {
		t.Run(c.rule, func(t *testing.T) {
			if got := maskPersonal(c.text); got != c.want {
				t.Errorf("%q gives %q, want %q", c.text, got, c.want)
			}
		})
	}
}

func TestNumbersThatIdentifyNobodyStay(t *testing.T) {
	for _, text := range []string{
		"978-1-85326-041-4", "9781853260414, 978 1 85326 041 4", "ISBN 0306406152", "0-306-40615-2", "080442957X", "the isbn is 0306406152", "ISBN-13: 9781853260414",
		"Nature, 0028-0836", "eISSN 2041-1723", "ISSN: 2049-3630", "1050-124X", "doi:10.1080/01930826.2020.1820276", "PMID 31452104",
		"due 2026-04-14", "my card expired on 14.04.2026", "04/14/2026 10:30", "2026-04-14T10:30:00", "14.04.26 10:30", "1.4.2026-3.4.2026", "open 9.00-17.00",
		"pp. 2345-2367", "1123-1145", "998-1012", "Science 171(4356), 737-738", "2019;12(3):2123-2145", "1914-1918", "2019/2020", "2018 2019 2020", "Orwell 1984 (1949)",
		"940.3 1914-1918 KEE", "823.9120924 WOO", "shelved at 616.8914", "PS3545.I345 2003", "DA566.4 .T39 1914-1918", "Per 05 1990-1999",
		"born-digital since 2026-04-14", "Biblioteca Nacional, 14.04.2026", "0028-0836 0036-8075", "ISSN 0028-0836 2019",
	} {
		if got := maskPersonal(text); got != text {
			t.Errorf("%q gives %q", text, got)
		}
	}
}

func TestNumbersThatOnlyLookHarmlessAreMasked(t *testing.T) {
	for text, want := range map[string]string{
		"born 14.03.1999":                   "born [masked]",
		"my date of birth is 1999-03-14":    "my date of birth is [masked]",
		"14.03.1999 is my birthday":         "[masked] is my birthday",
		"Дата народження: 14.03.1999":       "Дата народження: [masked]",
		"生日是1999-03-14":                     "生日是[masked]",
		"0306406152":                        "[masked]",
		"2049-3630":                         "[masked]",
		"555-0101, 555.0101":                "[masked], [masked]",
		"555.123.4567 or 555.123 4567":      "[masked] or [masked]",
		"06.12.20.26.11":                    "[masked]",
		"0251-0391 0000":                    "[masked]",
		"030 1914-1918":                     "[masked]",
		"+49 30 1998 2004":                  "[masked]",
		"(020) 1998 2004":                   "([masked]",
		"phone 2001-2004":                   "phone [masked]",
		"student number 2019/2044":          "student number [masked]",
		"1914-1918@example.org":             "[masked]",
		"10.1000/mia@example.org":           "[masked]",
		"19990314-1234":                     "[masked]",
		"2026-04-14 555 0101":               "2026-04-14 [masked]",
		"ISBN 9781853260414 01632 960111":   "ISBN 9781853260414 [masked]",
		"ISSN 0028-0836, card 212340000123": "ISSN 0028-0836, card [masked]",
	} {
		if got := maskPersonal(text); got != want {
			t.Errorf("%q gives %q, want %q", text, got, want)
		}
	}
}

// Whatever its digits, a number in the form of a phone's or a card's is masked.
func TestPhoneAndCardNumbersAreAlwaysMasked(t *testing.T) {
	number := rapid.StringMatching(`\+[1-9]\d \d{2,4} \d{4}[ -]\d{4}|0[1-9]\d{1,3}[ /-]\d{3,4} ?\d{4}|[2-9]\d\d-\d{3}-\d{4}|[2-8]\d\d-\d{4}|2\d{13}|\d{7,12}|0\d( \d\d){4}`)
	rapid.Check(t, func(t *rapid.T) {
		before := rapid.SampledFrom([]string{"", "it is ", "due 2026-04-14, ", "1914-1918 and "}).Draw(t, "before")
		if text := before + number.Draw(t, "number"); maskPersonal(text) != before+Personal {
			t.Fatalf("%q gives %q", text, maskPersonal(text))
		}
	})
}

func TestPhraseIsRedactedEverywhere(t *testing.T) {
	for _, c := range []struct{ text, word, want string }{
		{"Bath, BATH and bathing", "bath", "[redacted], [redacted] and [redacted]ing"},
		{"Ältere ÄLTERE", "ältere", "[redacted] [redacted]"},
		{"aaa", "aa", "[redacted]a"},
		{"nothing here", "word", "nothing here"},
		{"", "word", ""},
	} {
		matches := Phrase{Text: c.word}.Find(c.text)
		if got, found := RedactMatches(c.text, matches), len(matches) > 0; got != c.want || found != (c.want != c.text) {
			t.Errorf("%q in %q gives %q (%v), want %q", c.word, c.text, got, found, c.want)
		}
	}
}

func FuzzMasks(f *testing.F) {
	f.Add("4111 1111 1111 1111 12/27", "1111")
	f.Add("a@b.example +44 (0)1225 555-0199", "a")
	f.Add("٠١٢٣٤٥٦٧٨٩ \xff4111111111111111", "\xff")
	f.Fuzz(func(t *testing.T, text, w string) {
		once, masked := Cards(text)
		if len(once) > len(text) {
			t.Fatalf("%q grew to %q", text, once)
		}
		if again, more := Cards(once); more || again != once {
			t.Fatalf("%q is masked again to %q", once, again)
		}
		if !masked && once != text {
			t.Fatal("changed without saying so")
		}

		if utf8.ValidString(text) && !utf8.ValidString(once) {
			t.Fatalf("%q is no longer UTF-8", once)
		}

		if w != "" && utf8.ValidString(text) && utf8.ValidString(w) {
			matches := Phrase{Text: w}.Find(text)
			if got := RedactMatches(text, matches); len(matches) == 0 && got != text {
				t.Fatalf("%q became %q", text, got)
			}
		}
	})
}
