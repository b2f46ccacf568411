// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"bytes"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/internal/htmltext"
)

func TestReadText(t *testing.T) {
	got, err := ReadText(strings.NewReader("\ufeff\n# How many books?\r\nalso: limit; loans at once\ntopics: loans\nTwenty.\n\n also: not a head\n # Longer?\n\n# Où imprimer ?\nslug: imprimer\nlanguage: fr\nstate: draft\n\nAu sous-sol.\n"))
	if err != nil {
		t.Fatal(err)
	}

	want := []desk.FAQ{
		{
			Question: "How many books?",
			Slug:     "how-many-books",
			Also:     []string{"limit", "loans at once"},
			Topics:   []string{"loans"},
			State:    desk.FAQPublished,
			Answer:   "Twenty.\n\n also: not a head\n# Longer?",
		},
		{Question: "Où imprimer ?", Slug: "imprimer", Language: "fr", State: desk.FAQDraft, Answer: "Au sous-sol."},
	}

	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("mismatch (-want +got):\n%s", d)
	}
}

func TestErrorsIncludeLineNumber(t *testing.T) {
	for name, tc := range map[string]struct{ text, want string }{
		"text before the first question": {"Hello\n# Q?\nA", "line 1"},
		"no answer":                      {"# Q?\n\n# R?\nA", "line 1: «Q?» has no answer"},
		"no slug":                        {"# ?!\nTwenty.", "line 1: «?!» needs a short name"},
		"two for one page":               {"# Q?\nA\n# Q!\nB", "line 3: «Q?» and «Q!» would have the same page, q"},
		"a state of its own":             {"\n# Q?\nstate: hidden\nA", "line 2: «Q?» has the status"},
	} {
		if _, err := ReadText(strings.NewReader(tc.text)); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: got error %v, want %q", name, err, tc.want)
		}
	}
}

func FuzzText(f *testing.F) {
	f.Add("# Q?\nalso: a; b\n\nA\n # B\n  # C\n")
	f.Add("# also: x\nslug: s\nstate: draft\n\nalso: y")
	f.Fuzz(func(t *testing.T, text string) {
		first, err := ReadText(strings.NewReader(text))
		if err != nil {
			return
		}

		var b bytes.Buffer
		if err := WriteText(&b, first); err != nil {
			t.Fatal(err)
		}

		second, err := ReadText(&b)
		if err != nil {
			t.Fatalf("reading the exported FAQs: %v\n%s", err, b.String())
		}
		if d := cmp.Diff(first, second); d != "" {
			t.Errorf("mismatch (-want +got):\n%s", d)
		}
	})
}

// allocatedBytes returns the total bytes that f allocates.
func allocatedBytes(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

// Twice the lines, or twice the questions, take twice the memory, and no more.
func TestLargeFiles(t *testing.T) {
	lines := "# Why?\n" + strings.Repeat("x\n", 200_000)
	if n := allocatedBytes(func() {
		if all, err := ReadText(strings.NewReader(lines)); err != nil || len(all) != 1 {
			t.Errorf("got %d FAQs, %v, want 1", len(all), err)
		}
	}); n > 20*uint64(len(lines)) {
		t.Errorf("an answer of many lines takes %d bytes", n)
	}

	same := "Question,Answer\n"
	for i := range 3000 {
		same += fmt.Sprintf("%s %d,x\n", strings.Repeat("long ", 20), i)
	}

	if n := allocatedBytes(func() {
		all, err := Read(strings.NewReader(same), Options{Table: true})
		if err != nil || len(all.FAQs) != 3000 || !strings.HasSuffix(all.FAQs[2999].Slug, "-3000") {
			t.Errorf("got %d FAQs, %v, want 3000 with numbered slugs", len(all.FAQs), err)
		}
	}); n > 500*uint64(len(same)) {
		t.Errorf("questions that begin alike take %d bytes", n)
	}

	if got, _ := htmltext.Markdown("<p>"+strings.Repeat("[", 600), ""); got != strings.Repeat("[", 600) {
		t.Errorf("brackets become %.40s", got)
	}
	if all, err := Read(strings.NewReader("Question,Answer\n"+strings.Repeat("x,\n", 20_000)), Options{Table: true}); err == nil || len(all.Remarks) > 10_000 {
		t.Errorf("a file of something else: %v", err)
	}
}

func TestTextFromAWordProcessor(t *testing.T) {
	got, err := Read(strings.NewReader("#\u00a0Where\u00a0is the key?\nState\u00a0: Draft\n\nIn the safe.\n\n#\u00a0Is there a lift?\nAlso: elevator\nYes.\n"), Options{})
	want := []desk.FAQ{
		{Question: "Where is the key?", Answer: "In the safe.", State: desk.FAQDraft, Slug: "where-is-the-key"},
		{Question: "Is there a lift?", Answer: "Yes.", State: desk.FAQPublished, Slug: "is-there-a-lift", Also: []string{"elevator"}},
	}
	if err != nil || !cmp.Equal(got.FAQs, want) {
		t.Errorf("got %+v, %v, want %+v", got, err, want)
	}
}
