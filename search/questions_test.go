// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/faqfile"
	"refdesk/search/faq"
)

var (
	questionFile = flag.String("questions", "", "a file of questions for TestQuestions, a JSON object a line: q, and lang, kind and answers if you like")
	faqFiles     = flag.String("faqs", "", "the files of FAQs that they are put to, with commas between")
)

// askedQuestion is a question from a file.
type askedQuestion struct {
	Text    string   `json:"q"`
	Lang    string   `json:"lang"` // of the page where it is asked
	Kind    string   `json:"kind"`
	Answers []string `json:"answers"` // the FAQs that answer it; none if it is empty, not judged if it is missing
	Unclear bool     `json:"unclear"` // people may disagree whether one answers
}

// tally counts the outcomes for one kind of question.
type tally struct{ answerable, first, shown, unanswerable, none int }

// TestQuestions puts questions from a file to FAQs from others, and prints for each whether patrons
// are shown an answer, and the FAQ that comes first. DESIGN.md has the command.
func TestQuestions(t *testing.T) {
	if *questionFile == "" {
		t.Skip("no -questions")
	}

	f := NewFAQs(nil)
	f.Set(readFAQFiles(t, strings.Split(*faqFiles, ",")))
	kinds := map[string]*tally{}
	for _, q := range readQuestions(t, *questionFile) {
		a := f.Answer(q.Text, FAQOptions{Language: q.Lang})
		first := ""
		said := "not shown"
		if len(a.Hits) > 0 {
			first = a.Hits[0].Slug
		}
		if a.Good {
			said = "shown"
		}

		judged := ""
		if q.Answers != nil && !q.Unclear {
			for _, kind := range []string{q.Kind, "all"} {
				if kinds[kind] == nil {
					kinds[kind] = &tally{}
				}
				judged = kinds[kind].add(q, first, a.Good)
			}
		}

		fmt.Printf("%s\t%.2f\t%s\t%q\t%s\n", said, a.Confidence, first, q.Text, judged)
	}

	for _, kind := range slices.Sorted(maps.Keys(kinds)) {
		k := kinds[kind]
		fmt.Printf("%s: of %d with an answer it is first for %d, and shown for %d; no good answer for %d of %d without\n",
			cmp.Or(kind, "-"), k.answerable, k.first, k.shown, k.none, k.unanswerable)
	}
}

// add records a question's outcome and returns a label for it.
func (k *tally) add(q askedQuestion, first string, good bool) string {
	if len(q.Answers) == 0 {
		k.unanswerable++
		if good {
			return "should not be shown"
		}
		k.none++
		return "right"
	}

	k.answerable++
	if !slices.Contains(q.Answers, first) {
		return "should be " + q.Answers[0]
	}

	k.first++
	if !good {
		return "should be shown"
	}

	k.shown++
	return "right"
}

func readFAQFiles(t *testing.T, names []string) (entries []faq.Entry) {
	t.Helper()
	for _, name := range names {
		file, err := os.Open(name)
		if err != nil {
			t.Fatal(err)
		}

		table, err := faqfile.Read(file, faqfile.Options{})
		if err := errors.Join(err, file.Close()); err != nil {
			t.Fatalf("reading FAQs from %s: %v", name, err)
		}

		for _, q := range table.FAQs {
			if q.State != desk.FAQDraft {
				entries = append(entries, faq.Entry{
					ID:       q.Question,
					Question: q.Question,
					Also:     q.Also,
					Answer:   q.Answer,
					Language: q.Language,
				})
			}
		}
	}

	return entries
}

func readQuestions(t *testing.T, name string) (out []askedQuestion) {
	t.Helper()
	file, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()

	for dec := json.NewDecoder(file); ; {
		var q askedQuestion
		if err := dec.Decode(&q); errors.Is(err, io.EOF) {
			return out
		} else if err != nil {
			t.Fatalf("%s, question %d: %v", name, len(out)+1, err)
		}
		out = append(out, q)
	}
}
