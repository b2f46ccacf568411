// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/search/faq"
	"refdesk/search/internal/minilm"
)

// recordingEncoder takes a millisecond for each text.
type recordingEncoder struct{ texts chan string }

func (recordingEncoder) Close() {}

func (e recordingEncoder) Encode(_ context.Context, text string) ([]float32, error) {
	time.Sleep(time.Millisecond)
	e.texts <- text
	return []float32{1}, nil
}

func (e recordingEncoder) assertEncodes(t *testing.T, want ...string) {
	t.Helper()
	time.Sleep(time.Second)

	var got []string
	for len(e.texts) > 0 {
		got = append(got, <-e.texts)
	}
	if !slices.Equal(got, want) {
		t.Errorf("encoded %q, want %q", got, want)
	}
}

func TestModelEncodesOnlyChangedTexts(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "model.safetensors"), nil, 0o600); err != nil {
		t.Fatal(err)
	}

	synctest.Test(t, func(t *testing.T) {
		encoder := recordingEncoder{make(chan string, 10)}
		faqs := NewFAQs(nil)
		model := NewModel(dir, faqs)
		model.open = func(string) (minilm.TextEncoder, error) { return encoder, nil }
		go func() { _ = model.Run(t.Context()) }()

		assertAnswers := func(want ModelState) {
			t.Helper()
			if got := model.State(); got != want {
				t.Errorf("state = %q, want %q", got, want)
			}
			if got := faqs.Answer("is there wifi", FAQOptions{}); !got.Good {
				t.Errorf("while %s: got %+v, want a good answer", want, got)
			}
		}

		wifi := faq.Entry{ID: "wifi", Question: "Is there wifi?", Answer: "Yes."}
		faqs.Set([]faq.Entry{wifi})
		encoder.assertEncodes(t, "Is there wifi?\nYes.", "Is there wifi?", "Yes")

		wifi.Also = []string{"wireless"}
		faqs.Set([]faq.Entry{wifi})
		assertAnswers(ModelPreparing)
		encoder.assertEncodes(t, "wireless")

		assertAnswers(ModelReady)
		encoder.assertEncodes(t, "is there wifi")
	})
}
