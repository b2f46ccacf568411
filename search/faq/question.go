// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// MaxText is the maximum length of a question in bytes. It equals the limit for a chat message.
const MaxText = 16 << 10

// Per-question limits that bound the cost of searching with a long email.
const (
	maxSentences   = 12 // sentences compared, most informative first
	maxKeywords    = 32 // words compared, most informative first
	maxCorrected   = 12 // spelling corrections attempted
	maxCompletions = 48 // completions of a partly typed word
	maxVariants    = 4  // variants made by synonym expansion
)

// question is an analysed query.
type question struct {
	embedding   meaning.Direction
	topics      meaning.Topics
	familiarity float64
	sentences   []sentence
	words       []*queryWord // distinct words, by descending weight

	text     string // with corrected spelling and the last word completed
	english  bool
	encoding encoding // nil without the sentence encoder
}

type sentence struct {
	text      string // corrected like question.text
	direction meaning.Direction
	topics    meaning.Topics
	weight    float64
	share     float64 // weight relative to the most informative sentence
	words     []*queryWord
}

// queryWord is a distinct word of a question.
type queryWord struct {
	direction meaning.Direction
	weight    float64 // the length of its vector
	terms     []*term // index terms that match it
	idf       float64 // lowest IDF among terms
	count     float64 // occurrences in the question
	stop      bool
}

// parseQuestion analyses text for ranking. If typing is true, the last word is treated as a prefix.
func (x *Index) parseQuestion(l *analysis.Language, text string, typing bool) *question {
	emb := newEmbedder(l, text)
	all := Sentences(text)
	q := &question{english: emb.table.English()}
	known := map[string]*queryWord{}
	corrections := 0
	var whole meaning.Vector
	var correctedSentences []replacement
	offset := 0

	for i, s := range all {
		words := emb.embed(s)
		var sentenceWords []*queryWord
		var replacements []replacement
		for j := range words {
			w := &words[j]
			var alternatives []word
			unfinished := typing && i == len(all)-1 && w.End == len(s) && strings.HasSuffix(text, s)
			if unfinished {
				alternatives = x.completions(emb, w)
			}
			if len(alternatives) == 0 && !w.known && corrections < maxCorrected {
				alternatives = x.correction(emb, w)
				corrections++
			}

			if len(alternatives) > 0 {
				replacements = append(replacements, replacement{w.Start, w.End, alternatives[0].Word})
				w.vector = meaning.Vector{}
				w.Stop = alternatives[0].Stop
				total := sum(alternatives)
				w.vector.Add(&total, 1/float64(len(alternatives)))
			}

			if known[w.Word] == nil {
				known[w.Word] = x.newQueryWord(w, alternatives)
				q.words = append(q.words, known[w.Word])
			}

			known[w.Word].count++
			sentenceWords = append(sentenceWords, known[w.Word])
		}

		corrected := replaceSpans(s, replacements)
		start := offset + strings.Index(text[offset:], s)
		offset = start + len(s)
		correctedSentences = append(correctedSentences, replacement{start, offset, corrected})

		v := sum(words)
		q.sentences = append(q.sentences, sentence{text: corrected, direction: v.Direction(), weight: v.Length(), words: sentenceWords})
		whole.Add(&v, 1)
	}

	q.text = replaceSpans(text, correctedSentences)
	q.embedding = whole.Direction()
	q.topics, q.familiarity = q.embedding.Topics()

	slices.SortStableFunc(q.words, func(a, b *queryWord) int { return cmp.Compare(b.weight, a.weight) })
	slices.SortStableFunc(q.sentences, func(a, b sentence) int { return cmp.Compare(b.weight, a.weight) })
	q.sentences = q.sentences[:min(len(q.sentences), maxSentences)]
	for i := range q.sentences {
		s := &q.sentences[i]
		s.topics, _ = s.direction.Topics()
		s.share = s.weight / max(q.sentences[0].weight, minWordWeight)
	}

	return q
}

// newQueryWord builds the queryWord for w. alternatives are its completions or spelling correction.
func (x *Index) newQueryWord(w *word, alternatives []word) *queryWord {
	a := &queryWord{
		direction: w.vector.Direction(),
		weight:    w.vector.Length(),
		terms:     x.lookupTerms(append(alternatives, *w)...),
		idf:       x.idf(1),
		stop:      w.Stop,
	}

	for _, t := range a.terms {
		a.idf = min(a.idf, t.idf)
	}
	return a
}

// keywords returns the highest-weighted words, which are matched individually.
func (q *question) keywords() []*queryWord {
	n := 0
	for n < min(len(q.words), maxKeywords) && q.words[n].weight >= minWordWeight {
		n++
	}
	return q.words[:n]
}

// lookupTerms returns the distinct index terms for words, stemmed in each indexed language.
func (x *Index) lookupTerms(words ...word) (out []*term) {
	for i := range words {
		for _, l := range x.stemmers {
			if t := x.terms[stem{l, words[i].stem(l)}]; t != nil && !slices.Contains(out, t) {
				out = append(out, t)
			}
		}
	}
	return out
}

// indexedWordBoost favours spelling corrections that occur in an entry.
const indexedWordBoost = 8

// correction returns the best spelling correction for a word missing from the embedding table. It
// returns nil if an entry contains the word or nothing is close.
func (x *Index) correction(emb embedder, w *word) []word {
	if w.Script != analysis.Latin || len(x.lookupTerms(*w)) > 0 {
		return nil
	}

	count := func(word string) int {
		return (1 + emb.table.Count(word)) * (1 + indexedWordBoost*min(x.counts[word], 1))
	}
	guesses := analysis.Closest(w.Word, count, x.spelling, emb.table.Common())
	if len(guesses) == 0 {
		return nil
	}
	return emb.embed(guesses[0].Word)
}

// completeWordCount is the training frequency at which a partly typed word is assumed to be
// complete: "car" reaches it, "boo" does not.
const completeWordCount = 8

// completions returns the most frequent indexed words that start with w.
func (x *Index) completions(emb embedder, w *word) (out []word) {
	if x.counts[w.Word] > 0 || (len(w.Word) > 2 && emb.table.Count(w.Word) >= completeWordCount) {
		return nil
	}

	all := slices.Collect(maps.Keys(x.counts))
	all = slices.DeleteFunc(all, func(word string) bool { return !strings.HasPrefix(word, w.Word) })
	slices.SortFunc(all, func(a, b string) int { return cmp.Or(cmp.Compare(x.counts[b], x.counts[a]), cmp.Compare(a, b)) })
	return emb.embed(strings.Join(all[:min(len(all), maxCompletions)], ","))
}

// expandSynonyms returns text followed by variants with one phrase replaced by a synonym. It skips
// synonyms with words that are not indexed.
func (x *Index) expandSynonyms(l *analysis.Language, text string, synonyms analysis.Synonyms) []string {
	out := []string{text}
	for phrase, other := range synonyms.In(l, l.Tokens(text)) {
		if len(out) > maxVariants {
			break
		}
		if !slices.ContainsFunc(newEmbedder(l, other).embed(other), func(w word) bool { return len(x.lookupTerms(w)) == 0 }) {
			out = append(out, text[:phrase[0].Start]+other+text[phrase[len(phrase)-1].End:])
		}
	}

	return out
}
