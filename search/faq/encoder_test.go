// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"slices"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/search/internal/minilm"
)

func loadModel(t *testing.T) Encoder {
	t.Helper()
	model, err := minilm.Load(testenv.Download(t, "minilm", func(dir string) error {
		return minilm.Install(t.Context(), dir, minilm.FromURL(minilm.URL), func(string, int64, int64) {})
	}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(model.Close)

	return func(texts []string) (vectors [][]float32) {
		for _, text := range texts {
			v, err := model.Encode(t.Context(), text)
			if err != nil {
				t.Fatal(err)
			}
			vectors = append(vectors, v)
		}
		return vectors
	}
}

func withAndWithoutModel(t *testing.T, test func(*testing.T, Encoder)) {
	t.Run("without the model", func(t *testing.T) { test(t, busyEncoder) })
	t.Run("with the model", func(t *testing.T) { test(t, loadModel(t)) })
}

func constantEncoder(texts []string) [][]float32 { return slices.Repeat([][]float32{{1}}, len(texts)) }

func busyEncoder([]string) [][]float32 { return nil }

func TestRankingFallsBack(t *testing.T) {
	spanish := []Entry{{ID: "renovar", Question: "¿Cómo puedo renovar un libro?", Answer: "En el mostrador de la biblioteca."}}
	for _, tc := range []struct {
		name, text   string
		entries      []Entry
		embed, query Encoder
		want         bool
	}{
		{"available", "renew my book", sampleFAQs(), constantEncoder, constantEncoder, false},
		{"busy", "renew my book", sampleFAQs(), constantEncoder, busyEncoder, true},
		{"no FAQ vectors", "renew my book", sampleFAQs(), busyEncoder, constantEncoder, true},
		{"Spanish question", "renovar libro", sampleFAQs(), constantEncoder, constantEncoder, true},
		{"Chinese question", "怎么续借图书", sampleFAQs(), constantEncoder, constantEncoder, true},
		{"Spanish FAQ", "renew my book", spanish, constantEncoder, constantEncoder, true},
	} {
		x := New(tc.entries, languages())
		without := x.Search(tc.text, Options{}).Matches
		x.Embed(tc.embed)
		got := x.Search(tc.text, Options{Encoder: tc.query}).Matches
		if len(got) == 0 || slices.Equal(got, without) != tc.want {
			t.Errorf("%s: got %v, and %v without an encoder; want equal = %t", tc.name, got, without, tc.want)
		}
	}
}

func TestQuestionIsPreparedForEncoder(t *testing.T) {
	x := New(sampleFAQs(), languages())
	for text, want := range map[string][]string{
		"Hello! Do you lend headphnoes? Thanks.": {"Hello! Do you lend headphones? Thanks.", "Do you lend headphones"},
		"do you have inksc":                      {"do you have inkscape"},
		"renew https://library.example/a now":    {"renew  now"},
	} {
		if got := x.parseQuestion(x.languages[0], text, true).encoderTexts(); !slices.Equal(got, want) {
			t.Errorf("texts for %q = %q, want %q", text, got, want)
		}
	}
}
