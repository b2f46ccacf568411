// SPDX-License-Identifier: Apache-2.0

package search

import (
	"os"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/faqfile"
	"refdesk/search/faq"
)

// demoFAQs returns the frozen copy of the demo's FAQs, with their questions as IDs.
func demoFAQs(t *testing.T) (entries []faq.Entry) {
	t.Helper()
	text, err := os.ReadFile("faq/fit/demo/faqs.txt")
	if err != nil {
		t.Fatal(err)
	}
	all, err := faqfile.ReadText(strings.NewReader(string(text)))
	if err != nil {
		t.Fatal(err)
	}

	for _, q := range all {
		entries = append(entries, faq.Entry{ID: q.Question, Question: q.Question, Also: q.Also, Answer: q.Answer, Language: "en"})
	}
	return entries
}

// demoQuestion is one that patrons may type, with the FAQ that answers it, "-" if none does.
type demoQuestion struct{ text, answer string }

func demoQuestions(t *testing.T, file string) (out []demoQuestion) {
	t.Helper()
	text, err := os.ReadFile("faq/fit/demo/" + file)
	if err != nil {
		t.Fatal(err)
	}

	answer := ""
	for line := range strings.Lines(string(text)) {
		kind, rest, ok := strings.Cut(strings.TrimSpace(line), ": ")
		switch {
		case !ok || strings.HasPrefix(line, "#"):
		case kind == "F":
			answer = rest
		default:
			out = append(out, demoQuestion{rest, answer})
		}
	}

	return out
}

// judgeFAQs asks questions, with something before and after each, and says in percent how often the
// right FAQ comes first, how often it is shown to patrons too, and how often there is "no good
// answer" where there is none.
func judgeFAQs(f *FAQs, all []demoQuestion, before, after string) (first, shown, none float64) {
	var answerable, unanswerable float64
	for _, q := range all {
		a := f.Answer(before+q.text+after, FAQOptions{})
		if q.answer == "-" {
			unanswerable++
			if !a.Good {
				none++
			}
			continue
		}

		answerable++
		if len(a.Hits) > 0 && a.Hits[0].Slug == q.answer {
			first++
			if a.Good {
				shown++
			}
		}
	}

	return 100 * first / answerable, 100 * shown / answerable, 100 * none / unanswerable
}

// TestQuestionsFindTheirFAQ asks the demo's FAQs as patrons do: plainly, with a greeting, and
// inside polite sentences. It prints how often the right FAQ comes first and is shown, and fails
// where a figure has fallen clearly.
func TestQuestionsFindTheirFAQ(t *testing.T) {
	testenv.SkipIfShort(t)
	f := NewFAQs(nil)
	f.Set(demoFAQs(t))
	for _, tc := range []struct {
		name, before, after string
		first, shown, none  float64 // in percent, at least
	}{
		{"written apart", "", "", 88, 63, 90},
		{"plain", "", "", 94, 87, 80},
		{"with a greeting", "hi, could you please tell me ", "", 94, 82, 80},
		{"with thanks", "Hello! I was wondering ", " thanks", 94, 82, 80},
		{"between two polite sentences", "Good morning! I hope you are having a nice day. ", ". Thank you so much for your help, I really appreciate it.", 92, 82, 80},
		{"after a story", "Hello there, I'm a second-year student and this is my first time using this service. ", "? Thanks a lot in advance for your time!", 92, 80, 80},
		{"in a letter", "Dear librarian, sorry to bother you again, I know that you must be very busy at this time of the year. ", ". I would be really grateful if somebody could get back to me soon. Kind regards, Thomas", 90, 76, 80},
	} {
		t.Run(tc.name, func(t *testing.T) {
			file := "questions.txt"
			if tc.name == "written apart" {
				file = "questions_blind.txt"
			}

			first, shown, none := judgeFAQs(f, demoQuestions(t, file), tc.before, tc.after)
			t.Logf("right first %.1f %%, and shown %.1f %%; \"no good answer\" where there is none %.1f %%", first, shown, none)
			if first < tc.first || shown < tc.shown || none < tc.none {
				t.Errorf("want at least %.0f, %.0f and %.0f %%", tc.first, tc.shown, tc.none)
			}
		})
	}
}
