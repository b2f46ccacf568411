// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"slices"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// Encoder returns the all-MiniLM-L6-v2 embedding of each text, or nil if the model is unavailable.
type Encoder func(texts []string) [][]float32

// encoding holds the embedding of a whole entry or question, followed by those of its parts.
type encoding [][]float32

const (
	maxEncodedAnswerSentences   = 12
	maxEncodedQuestionSentences = 3
	minEncodedShare             = 0.5 // sentences with a lower share are mostly courtesies
)

// Embed computes the vectors that Options.Encoder needs, which can take minutes. Searches may run
// meanwhile. If encode fails, the index is unchanged.
func (x *Index) Embed(encode Encoder) {
	all := make([]encoding, len(x.entries))
	for i := range x.entries {
		if e := x.entries[i].source; e.isEnglish() {
			all[i] = encode(e.encoderTexts())
			if all[i] == nil {
				return
			}
		}
	}
	x.encodings.Store(&all)
}

// Embedded reports whether Embed has succeeded.
func (x *Index) Embedded() bool { return x.encodings.Load() != nil }

func (e Entry) isEnglish() bool {
	if e.Language != "" {
		return analysis.SameLanguage(e.Language, "en")
	}
	return meaning.For(e.Question + "\n" + e.Answer).English()
}

// encoderTexts returns the texts of the entry's encoding.
func (e Entry) encoderTexts() []string {
	answer := link.ReplaceAllString(e.Answer, "")
	sentences := Sentences(answer)
	sentences = sentences[:min(len(sentences), maxEncodedAnswerSentences)]
	return slices.Concat([]string{e.Question + "\n" + answer, e.Question}, e.Also, sentences)
}

// encoderTexts returns the texts of the question's encoding.
func (q *question) encoderTexts() []string {
	texts := []string{link.ReplaceAllString(q.text, "")}
	for _, s := range q.sentences[:min(len(q.sentences), maxEncodedQuestionSentences)] {
		if len(q.sentences) > 1 && s.share >= minEncodedShare {
			texts = append(texts, link.ReplaceAllString(s.text, ""))
		}
	}
	return texts
}

// encodeQuestions encodes either all variants of a question or none, so that their scores are
// comparable.
func (x *Index) encodeQuestions(variants []*question, encode Encoder) {
	if encode == nil || !x.Embedded() || len(x.entries) == 0 || !variants[0].english {
		return
	}

	var texts []string
	for _, q := range variants {
		texts = append(texts, q.encoderTexts()...)
	}
	slices.Sort(texts)
	texts = slices.Compact(texts)

	vectors := encode(texts)
	if vectors == nil {
		return
	}
	for _, q := range variants {
		for _, text := range q.encoderTexts() {
			q.encoding = append(q.encoding, vectors[slices.Index(texts, text)])
		}
	}
}
