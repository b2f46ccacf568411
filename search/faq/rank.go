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

// Indexes into features. All values except questionLength range from 0 to about 1.
const (
	similarity       = iota // best cosine of the entry with the question or one of its sentences
	topicOverlap            // overlap of the topic distributions
	bestSimilarity          // best cosine of any entry with the question; the baseline to beat
	coverage                // share of the question's words matched exactly or by similar words
	sentenceCoverage        // coverage of the best-covered sentence
	rareTermShare           // share of the question matched by rare terms, such as "Embase"
	missingWeight           // weight of the most important unmatched word
	questionLength          // log of the total squared word weight
	lexicalCosine           // best IDF-weighted cosine with a phrasing or an answer sentence
	relativeBM25            // BM25 score relative to the best entry
	nearDuplicate           // an informative question almost repeats a phrasing or sentence
	nameMismatch            // the entry's question has a proper noun that the query lacks
	numFeatures
)

// regression maps features to the log-odds that an entry answers the question.
type regression struct {
	weights features
	bias    float64
}

func (r *regression) score(f *features) float64 {
	sum := r.bias
	for i, w := range r.weights {
		sum += w * f[i]
	}
	return sum
}

// The embeddings are tuned for library topics. For other subjects and unsupported languages,
// outOfDomain relies more on exact words.
var (
	inDomain = regression{
		features{
			similarity:       6.6,
			topicOverlap:     6.7,
			bestSimilarity:   -5.4,
			sentenceCoverage: 3.7,
			rareTermShare:    2.9,
			nearDuplicate:    6,
			missingWeight:    -1.1,
			questionLength:   0.6,
			nameMismatch:     -1,
		}, -5.5,
	}
	outOfDomain = regression{features{similarity: 2.8, coverage: 4.9, lexicalCosine: 7, relativeBM25: 1.05}, -7.2}
)

// Between these familiarity values, the two regressions are blended linearly.
const outOfDomainBelow, inDomainAbove = 0.51, 0.58

// candidate is an entry being ranked.
type candidate struct {
	entry    int
	features features
	score    float64 // log-odds that it answers the question
}

func (c *candidate) confidence() float64 { return 1 / (1 + math.Exp(-c.score)) }

func byScore(a, b candidate) int {
	return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.entry, b.entry))
}

// scoreCandidates retrieves and scores the candidates for q, dropping unrelated ones.
func (x *Index) scoreCandidates(q *question, o *Options) []candidate {
	all := x.candidates(q, o)
	share := x.inDomainWeight(q, all)
	for i := range all {
		d := &x.entries[all[i].entry]
		f := &all[i].features
		f[topicOverlap] = q.topics.Overlap(d.topics)
		f[lexicalCosine] = q.lexicalSimilarity(d)
		x.setCoverage(q, d, f)
		f[nameMismatch] = share * q.worstMismatch(d.properNouns)
		f[nearDuplicate] = math.Pow(f[lexicalCosine], 4) * f[sentenceCoverage]

		all[i].score = share*inDomain.score(f) + (1-share)*outOfDomain.score(f)
	}

	return slices.DeleteFunc(all, func(c candidate) bool {
		return c.features[relativeBM25] == 0 && c.confidence() < minConfidence
	})
}

// minConfidence is the cutoff for entries that share no word with the question.
const minConfidence = 0.01

// inDomainWeight returns the weight of the inDomain regression, from 0 to 1, based on the
// candidates' mean familiarity. If they share no word with the question, as is usual across
// languages, the question's own familiarity is used if higher.
func (x *Index) inDomainWeight(q *question, all []candidate) float64 {
	familiarity := 0.0
	for _, c := range all {
		familiarity += x.entries[c.entry].familiarity / float64(len(all))
	}
	if !slices.ContainsFunc(all, func(c candidate) bool { return c.features[relativeBM25] > 0 }) {
		familiarity = max(familiarity, q.familiarity)
	}
	return max(0, min(1, (familiarity-outOfDomainBelow)/(inDomainAbove-outOfDomainBelow)))
}

// maxCandidates is the number of entries that are compared word by word.
const maxCandidates = 24

// candidates returns the top entries for q by embedding similarity and BM25.
func (x *Index) candidates(q *question, o *Options) (all []candidate) {
	bm25 := x.bm25(q)
	best := 0.0
	bestBM25 := math.SmallestNonzeroFloat64
	for i := range x.entries {
		if d := &x.entries[i]; o.includes(d.library) {
			cosine := q.embedding.Cosine(&d.embedding)
			best = max(best, cosine)
			bestBM25 = max(bestBM25, bm25[i])
			for _, s := range q.sentences {
				cosine = max(cosine, s.direction.Cosine(&d.embedding))
			}
			all = append(all, candidate{entry: i, features: features{similarity: cosine}})
		}
	}

	for i := range all {
		c := &all[i]
		c.features[bestSimilarity] = best
		c.features[relativeBM25] = bm25[c.entry] / bestBM25
		c.score = 2*c.features[similarity] + c.features[relativeBM25]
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
		f[missingWeight] = max(f[missingWeight], w.weight*(1-match[w]))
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
