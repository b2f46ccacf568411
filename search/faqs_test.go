// SPDX-License-Identifier: Apache-2.0

package search

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"refdesk/search/faq"
)

// sample is a question with the FAQ that answers it, "" if none does.
type sample struct{ text, answer string }

func readFAQs(t testing.TB) (entries []faq.Entry, samples []sample) {
	t.Helper()
	text, err := os.ReadFile("testdata/faqs.txt")
	if err != nil {
		t.Fatal(err)
	}

	id := ""
	for line := range strings.Lines(string(text)) {
		kind, rest, _ := strings.Cut(strings.TrimSpace(line), ": ")
		switch kind {
		case "F":
			part := strings.Split(rest, " | ")
			id = part[0]
			entries = append(entries, faq.Entry{
				ID:       id,
				Question: id,
				Also:     strings.Split(part[1], ", "),
				Answer:   part[2],
			})
		case "Q":
			samples = append(samples, sample{rest, id})
		case "N":
			samples = append(samples, sample{rest, ""})
		}
	}

	return entries, samples
}

// balancedAccuracy returns the accuracy of a threshold, weighting positive and negative samples
// equally.
func balancedAccuracy(threshold float64, yes, no []float64) float64 {
	above, below := 0, 0
	for _, c := range yes {
		if c >= threshold {
			above++
		}
	}

	for _, c := range no {
		if c < threshold {
			below++
		}
	}
	return (float64(above)/float64(len(yes)) + float64(below)/float64(len(no))) / 2
}

// TestThreshold learns from the samples where to draw the line between answers and junk, and
// compares with the shipped one.
func TestThreshold(t *testing.T) {
	f := NewFAQs(nil)
	entries, samples := readFAQs(t)
	f.Set(entries)
	var yes, no []float64
	first := 0

	for _, s := range samples {
		a := f.Answer(s.text, FAQOptions{})
		if s.answer == "" {
			no = append(no, a.Confidence)
			if a.Good {
				t.Logf("junk shown for %q: %s (%.2f)", s.text, a.Hits[0].Slug, a.Confidence)
			}
			continue
		}

		yes = append(yes, a.Confidence)
		if len(a.Hits) > 0 && a.Hits[0].Slug == s.answer {
			first++
		} else if len(a.Hits) > 0 {
			t.Logf("%q finds %q first", s.text, a.Hits[0].Slug)
		}

		if !a.Good {
			t.Logf("no answer to %q (%.2f)", s.text, a.Confidence)
		}
	}

	best := 0.0
	lines := []float64(nil)
	for line := 0.05; line <= 1; line += 0.01 {
		switch r := balancedAccuracy(line, yes, no); {
		case r > best+1e-9:
			best = r
			lines = []float64{line}
		case math.Abs(r-best) < 1e-9:
			lines = append(lines, line)
		}
	}

	shipped := balancedAccuracy(faq.Likely, yes, no)
	t.Logf("learned %.2f to %.2f, judging %.1f %% rightly; shipped %.2f judges %.1f %%; the right FAQ is first for %d of %d",
		slices.Min(lines), slices.Max(lines), 100*best, faq.Likely, 100*shipped, first, len(yes))
	if shipped < 0.9 || shipped < best-0.05 {
		t.Errorf("the shipped threshold judges %.1f %% rightly, the best one %.1f %%", 100*shipped, 100*best)
	}
	if first*100 < 90*len(yes) {
		t.Errorf("the right FAQ is first for only %d of %d", first, len(yes))
	}
}

func TestAnswerAsYouType(t *testing.T) {
	f := NewFAQs(nil)
	entries, _ := readFAQs(t)
	f.Set(entries)
	for _, tc := range []struct{ text, want string }{
		{"h", ""},
		{"pr", "Where can I print and copy?"},
		{"wif", "How do I connect to the wifi?"},
		{"how many boo", "How many books can I borrow?"},
		{"opening ho", "When is the library open?"},
		{"tag:fines", "What happens if I bring a book back late?"}, // patrons know no filters
		{"interlibary", "How do I get an article or book that you don't have?"},
	} {
		t.Run(tc.text, func(t *testing.T) {
			got := ""
			if a := f.Answer(tc.text, FAQOptions{Typing: true, Limit: 5}); len(a.Hits) > 0 {
				got = a.Hits[0].Slug
			}
			if got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

func TestAnswerWithoutFAQs(t *testing.T) {
	if a := NewFAQs(nil).Answer("anything", FAQOptions{}); a.Good || len(a.Hits) > 0 {
		t.Errorf("a desk without FAQs answers: %+v", a)
	}
}
