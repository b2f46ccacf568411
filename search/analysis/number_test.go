// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"slices"
	"testing"
)

func numberTerms(text string) (out []string) {
	for _, n := range Numbers(text) {
		out = append(out, n.Term)
	}
	return out
}

func TestNumberFormatsShareTerm(t *testing.T) {
	for _, tc := range []struct {
		rule  string
		forms []string
	}{
		{"an ISBN in both lengths", []string{"9780141036144", "978-0-14-103614-4", "978 0 14 103614 4", "0141036141", "0-14-103614-1", "ISBN 0 14 103614 1.", "978 0 14 103614 4 23 pages"}},
		{"an ISBN that ends with an X", []string{"080442957X", "0-8044-2957-X", "0 8044 2957 x", "9780804429573"}},
		{"a phone number", []string{"+49 30 123456789", "0049 30 123456789", "(030) 123 456 789", "030/123456789", "030-123.456.789"}},
		{"a card number", []string{"21234000012345", "2 1234 00001 2345", "2-1234-00001-2345"}},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			want := numberTerms(tc.forms[0])[0]
			for _, form := range tc.forms {
				if got := numberTerms("see " + form + " please"); !slices.Contains(got, want) {
					t.Errorf("%q gives %q, want %q among them", form, got, want)
				}
			}
		})
	}
}

func TestNumbersIgnoresOtherDigits(t *testing.T) {
	for _, text := range []string{"", "17", "#17", "12.50", "room 914.82", "ab1234567", "v1234567", "0000000", "()", "1 2 3"} {
		if got := numberTerms(text); got != nil {
			t.Errorf("%q gives %q", text, got)
		}
	}
}

func TestAdjacentNumbersAreFoundSeparately(t *testing.T) {
	if got := numberTerms("12345678 23456789"); !slices.Contains(got, "#12345678") || !slices.Contains(got, "#23456789") {
		t.Errorf("got %q", got)
	}
}

func FuzzNumbers(f *testing.F) {
	for _, s := range []string{"978-0-14-103614-4", "080442957X", "+49 (30) 1", "1  -2345678x", "١٢٣٤٥٦٧"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, n := range Numbers(text) {
			if n.Term == "" || n.Start < 0 || n.Start >= n.End || n.End > len(text) {
				t.Fatalf("%q: got %+v, want a term and offsets within the text", text, n)
			}
		}
	})
}
