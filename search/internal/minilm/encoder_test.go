// SPDX-License-Identifier: Apache-2.0

package minilm

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

var kernels = map[string]kernel{"fastest": fastestKernel(), "portable": portableKernel}

func loadModel(t testing.TB) *Encoder {
	t.Helper()
	e, err := Load(testenv.Download(t, "minilm", func(dir string) error {
		return Install(t.Context(), dir, FromURL(URL), func(string, int64, int64) {})
	}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(e.Close)
	return e
}

func assertClose(t *testing.T, subject string, got, want []float32) {
	t.Helper()
	for i := range got {
		if near := math.Abs(float64(got[i]-want[i])) < 1e-5; !near {
			t.Fatalf("%s: element %d = %v, want %v", subject, i, got[i], want[i])
		}
	}
}

func TestEncodeMatchesReference(t *testing.T) {
	e := loadModel(t)
	data, err := os.ReadFile("testdata/reference.jsonl")
	if err != nil || len(data) == 0 {
		t.Fatalf("got %d bytes of reference vectors: %v", len(data), err)
	}

	// The longest text comes first, so that the others run with its leftovers in the buffers.
	for _, line := range slices.Backward(slices.Collect(bytes.Lines(data))) {
		var want struct {
			Text   string
			Tokens []int
			Vector []float32
		}
		if err := json.Unmarshal(line, &want); err != nil {
			t.Fatal(err)
		}
		if got := e.vocabulary.tokenize(want.Text); !slices.Equal(got, want.Tokens) {
			t.Errorf("tokens of %q = %v, want %v", want.Text, got, want.Tokens)
		}

		for name, k := range kernels {
			e.kernel = k
			got, err := e.Encode(t.Context(), want.Text)
			if err != nil {
				t.Fatal(err)
			}
			assertClose(t, name+" kernel on "+want.Text, got, want.Vector)
		}
	}

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := e.Encode(ctx, "wifi"); !errors.Is(err, context.Canceled) {
		t.Errorf("after cancelling: got %v, want context.Canceled", err)
	}
}

func TestLinearMatchesDotProducts(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	randomMatrix := func(rows, columns int) matrix {
		m := newMatrix(rows, columns)
		for i := range m.data {
			m.data[i] = random.Float32() - 0.5
		}
		return m
	}

	const outputs = 3 * tileColumns
	for name, k := range kernels {
		for n := 1; n < 20; n++ {
			in := randomMatrix(n+tileRows, 1+random.IntN(40))
			weights := randomMatrix(outputs, in.stride)
			bias := randomMatrix(1, outputs).data
			got := randomMatrix(n+tileRows, outputs)
			newLinear(slices.Clone(weights.data), bias).apply(k, got, in, n)

			for i := range n {
				want := slices.Clone(bias)
				for j := range want {
					want[j] += float32(Dot(in.row(i), weights.row(j)))
				}
				assertClose(t, name, got.row(i), want)
			}
		}
	}
}

const testVocabulary = "[CLS]\n[SEP]\n[UNK]\nre\nrenew\n##al\n?\n#\n"

func TestTokenize(t *testing.T) {
	got := parseVocabulary(testVocabulary).tokenize(" RÉ\u00adnewal?\nrenews [SEP]")
	if want := []int{0, 4, 5, 6, 2, 2, 2, 2, 1}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func FuzzTokenize(f *testing.F) {
	for _, text := range []string{"", "##al \xff\x00", strings.Repeat("?", maxTokens-1), strings.Repeat("renewal ", maxTokens)} {
		f.Add(text)
	}

	v := parseVocabulary(testVocabulary)
	f.Fuzz(func(t *testing.T, text string) {
		got := v.tokenize(text)
		if len(got) > maxTokens || got[0] != v["[CLS]"] || slices.Index(got, v["[SEP]"]) != len(got)-1 {
			t.Errorf("got %v, want at most %d tokens from [CLS] to [SEP]", got, maxTokens)
		}
	})
}

func BenchmarkEncode(b *testing.B) {
	e := loadModel(b)
	for name, k := range kernels {
		b.Run(name, func(b *testing.B) {
			e.kernel = k
			for b.Loop() {
				if _, err := e.Encode(b.Context(), "Can I keep my books for another week if nobody else wants them?"); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
