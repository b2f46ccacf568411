// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"cmp"
	"math"
	"slices"

	"refdesk/search/meaning"
)

// features is the regression input for one question and one entry.
type features [numFeatures]float64

// Indexes into features. All values except questionLength and bm25Gap range from 0 to about 1.
const (
	similarity       = iota // best cosine of the entry with the question or one of its sentences
	partSimilarity          // best cosine of a phrasing or an answer sentence
	topicOverlap            // overlap of the topic distributions, times the candidates' squared familiarity
	familiarity             // cosine of the question with the nearest library topic
	coverage                // share of the question's words matched exactly or by similar words
	sentenceCoverage        // coverage of the best-covered sentence
	rareTermShare           // share of the question matched by rare terms, such as "Embase"
	questionLength          // log of the total squared word weight
	lexicalCosine           // best IDF-weighted cosine with a phrasing or an answer sentence
	bm25Gap                 // how far the BM25 score is below that of the best entry
	nearDuplicate           // an informative question almost repeats a phrasing or sentence
	nameMismatch            // the entry's question has a proper noun that the query lacks
	offTopicCosine          // lexicalCosine, as far as the candidates are outside library topics
	numFeatures
)

// weights and bias are the regression's coefficients. fit/README.md describes how to fit them.
var weights = features{
	similarity:       2.16,
	partSimilarity:   3.35,
	topicOverlap:     12,
	familiarity:      0.94,
	coverage:         1.58,
	sentenceCoverage: 0.71,
	rareTermShare:    1.8,
	questionLength:   -0.25,
	lexicalCosine:    0.72,
	bm25Gap:          -0.15,
	nearDuplicate:    6,
	nameMismatch:     -0.57,
	offTopicCosine:   3.2,
}

const bias = -6.85

// score returns the log-odds that the entry answers the question.
func (f *features) score() float64 {
	sum := bias
	for i, w := range weights {
		sum += w * f[i]
	}
	return sum
}

// candidate is an entry being ranked.
type candidate struct {
	entry    int
	features features
	reranked *rerankFeatures // nil without the sentence encoder
	bm25     float64
	score    float64 // log-odds that it answers the question
}

func (c *candidate) confidence() float64 { return probability(c.score) }

func probability(logOdds float64) float64 { return 1 / (1 + math.Exp(-logOdds)) }

func byScore(a, b candidate) int {
	return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.entry, b.entry))
}

// scoreCandidates retrieves and scores the candidates for q. It drops unrelated ones, except as
// o.Fill requires.
func (x *Index) scoreCandidates(q *question, o *Options) []candidate {
	unrelated := func(c candidate) bool { return c.bm25 == 0 && probability(c.features.score()) < minConfidence }
	all := x.compareCandidates(q, o)
	slices.SortFunc(all, byScore)
	if !o.Fill || len(all) == 0 || unrelated(all[0]) {
		return slices.DeleteFunc(all, unrelated)
	}

	n := min(len(all), Closest)
	return append(all[:n], slices.DeleteFunc(all[n:], unrelated)...)
}

// compareCandidates retrieves the candidates for q, and computes their features and scores.
func (x *Index) compareCandidates(q *question, o *Options) []candidate {
	all := x.candidates(q, o)

	// Topics are unreliable for FAQs on subjects or in languages that the table does not cover.
	topicWeight := 0.0
	for _, c := range all {
		topicWeight += x.entries[c.entry].familiarity / float64(len(all))
	}
	offTopic := min(1, max(0, (onTopicFamiliarity-topicWeight)/(onTopicFamiliarity-offTopicFamiliarity)))

	for i := range all {
		d := &x.entries[all[i].entry]
		f := &all[i].features
		f[partSimilarity] = q.partSimilarity(d)
		f[topicOverlap] = topicWeight * topicWeight * q.topicOverlap(d)
		f[familiarity] = q.familiarity
		f[lexicalCosine] = q.lexicalSimilarity(d)
		f[offTopicCosine] = offTopic * f[lexicalCosine]
		x.setCoverage(q, d, f)
		f[nameMismatch] = q.worstMismatch(d.properNouns)
		f[nearDuplicate] = math.Pow(f[lexicalCosine], 4) * f[sentenceCoverage]

		all[i].score = f.score()
	}

	x.rerank(q, all)
	return all
}

// Candidates count as outside library topics below a mean familiarity of offTopicFamiliarity, and as
// inside from onTopicFamiliarity upwards.
const offTopicFamiliarity, onTopicFamiliarity = 0.45, 0.6

// minConfidence is the cutoff for entries that share no word with the question.
const minConfidence = 0.01

// topicOverlap returns the mean of d's topic overlap with the whole question and with its best
// sentence.
func (q *question) topicOverlap(d *document) float64 {
	whole := q.topics.Overlap(d.topics)
	best := whole
	for _, s := range q.sentences {
		best = max(best, s.topics.Overlap(d.topics))
	}
	return (whole + best) / 2
}

// partSimilarity returns the highest cosine between a part of d and q or one of its sentences.
func (q *question) partSimilarity(d *document) (best float64) {
	for i := range d.parts {
		part := &d.parts[i].direction
		best = max(best, q.embedding.Cosine(part))
		for _, s := range q.sentences {
			best = max(best, s.share*s.direction.Cosine(part))
		}
	}
	return best
}

// maxCandidates is the number of entries that are compared word by word.
const maxCandidates = 24

// candidates returns the top entries for q by embedding similarity and BM25.
func (x *Index) candidates(q *question, o *Options) (all []candidate) {
	bm25 := x.bm25(q)
	bestBM25 := math.SmallestNonzeroFloat64
	for i := range x.entries {
		if d := &x.entries[i]; o.includes(d.source.Library) {
			cosine := q.embedding.Cosine(&d.embedding)
			bestBM25 = max(bestBM25, bm25[i])
			for _, s := range q.sentences {
				cosine = max(cosine, s.direction.Cosine(&d.embedding))
			}
			all = append(all, candidate{entry: i, bm25: bm25[i], features: features{similarity: cosine}})
		}
	}

	for i := range all {
		c := &all[i]
		c.features[bm25Gap] = bestBM25 - c.bm25
		c.score = 2*c.features[similarity] + c.bm25/bestBM25
	}

	slices.SortFunc(all, byScore)
	return all[:min(len(all), maxCandidates)]
}

// maxRareEntries is the highest document frequency at which a term counts as rare.
const maxRareEntries = 2

// setCoverage computes the features that come from matching each word of q against d.
func (x *Index) setCoverage(q *question, d *document, f *features) {
	match := make(map[*queryWord]float64, maxKeywords)
	total := math.SmallestNonzeroFloat64
	matched := 0.0
	sumSquares := 0.0
	isRareMatch := func(t *term) bool { return len(t.postings) <= maxRareEntries && slices.Contains(d.terms, t) }

	for _, w := range q.keywords() {
		match[w] = w.bestMatch(d)
		sumSquares += w.weight * w.weight
		weight := w.weight * w.idf * w.idf
		total += weight
		matched += weight * match[w]
		if slices.ContainsFunc(w.terms, isRareMatch) {
			f[rareTermShare] += weight
		}
	}

	f[coverage] = matched / total
	f[rareTermShare] = math.Pow(f[rareTermShare]/total, 4)
	f[questionLength] = math.Log1p(sumSquares)

	for _, s := range q.sentences {
		total = 0.15 * x.idf(1) // smoothing keeps the coverage of uninformative sentences low
		matched = 0
		for _, w := range s.words {
			weight := w.weight * w.weight * w.idf
			total += weight
			matched += weight * match[w]
		}
		f[sentenceCoverage] = max(f[sentenceCoverage], matched/total)
	}
}

// worstMismatch returns 0 if q matches all the given words, rising to 1 if it has nothing similar
// to one of them.
func (q *question) worstMismatch(words []meaning.Direction) (worst float64) {
	for i := range words {
		cosine := unrelatedCosine
		for _, w := range q.keywords() {
			cosine = max(cosine, w.direction.Cosine(&words[i]))
		}
		worst = max(worst, 1-matchStrength(cosine))
	}
	return worst
}

// Words count as unrelated below unrelatedCosine and as equivalent from synonymCosine upwards.
const unrelatedCosine, synonymCosine = 0.25, 0.8

func matchStrength(cosine float64) float64 {
	return min(1, (cosine-unrelatedCosine)/(synonymCosine-unrelatedCosine))
}

// bestMatch returns how well the most similar term of d matches w, from 0 to 1.
func (w *queryWord) bestMatch(d *document) float64 {
	best := unrelatedCosine
	for _, t := range d.terms {
		if slices.Contains(w.terms, t) {
			return 1
		}
		if t.direction != nil {
			best = max(best, w.direction.Cosine(t.direction))
		}
	}

	return matchStrength(best)
}
