// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestOpeningNameIgnoresQuotationAndGreeting(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		quotation := rapid.SampledFrom([]string{"", "> Ben, hello\n", "> a\n> b\n\n"}).Draw(t, "quotation")
		greeting := rapid.SampledFrom([]string{"", "Hi ", "hello, ", "Good evening! ", "Olá ", "Hey\n"}).Draw(t, "greeting")
		name := rapid.SampledFrom([]string{"Sam", "Mary Ann", "D'Arcy", "Jean-Luc", "s.lee"}).Draw(t, "name")
		tail := hostileText().Draw(t, "tail")

		text := quotation + greeting + name + ", can you " + tail
		if got := openingNames(text); !slices.Contains(got, strings.ToLower(name)) {
			t.Errorf("%q: got %q, want %s", text, got, name)
		}

		text = quotation + greeting + name + " can help. " + tail
		if got := openingNames(text); slices.Contains(got, strings.ToLower(name)) {
			t.Errorf("%q: got %q, want no %s", text, got, name)
		}
	})
}

func FuzzOpeningNames(f *testing.F) {
	f.Add("Hi \xff Sam – our\n> x, İ and é,")
	f.Fuzz(func(t *testing.T, text string) {
		if got := openingNames(text); len(got) > maxOpeningWords {
			t.Errorf("got %q, want at most %d names", got, maxOpeningWords)
		}
		if got := openingNames("Sam, can you " + text); !slices.Equal(got, []string{"sam"}) {
			t.Errorf("got %q, want sam", got)
		}
	})
}
