// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"slices"

	"refdesk/search/internal/minilm"
)

// The coefficients of the second regression, which adds the sentence encoder's similarity to the
// score from rank.go. fit/README.md describes how to fit them.
const (
	baseWeight   = 0.63  // the score without the encoder
	cosineWeight = 2     // the encoder's similarity
	gapWeight    = -5.24 // how far that is below the best candidate's
	leadWeight   = 3.17  // how far it is above the mean of the best numRivals candidates
	rerankBias   = -1.18
)

const numRivals = 5

// rerankFeatures is the input of the second regression.
type rerankFeatures struct{ cosine, gap, lead float64 }

// rerank rescores the English candidates, if q is encoded.
func (x *Index) rerank(q *question, all []candidate) {
	if q.encoding == nil {
		return
	}

	var english []*candidate
	var cosines []float64
	for i := range all {
		if entry := (*x.encodings.Load())[all[i].entry]; entry != nil {
			english = append(english, &all[i])
			cosines = append(cosines, q.encoding.similarity(entry))
		}
	}

	rivals := slices.Sorted(slices.Values(cosines))[max(0, len(cosines)-numRivals):]
	mean := 0.0
	for _, cosine := range rivals {
		mean += cosine / float64(len(rivals))
	}

	for i, c := range english {
		f := rerankFeatures{cosine: cosines[i], gap: slices.Max(rivals) - cosines[i], lead: cosines[i] - mean}
		c.reranked = &f
		c.score = baseWeight*c.score + cosineWeight*f.cosine + gapWeight*f.gap + leadWeight*f.lead + rerankBias
	}
}

// similarity returns the mean of a question's best cosine with the whole entry and with one of its parts.
func (e encoding) similarity(entry encoding) float64 {
	return (e.bestCosine(entry[:1]) + e.bestCosine(entry[1:])) / 2
}

func (e encoding) bestCosine(others [][]float32) float64 {
	best := -1.0
	for _, a := range e {
		for _, b := range others {
			best = max(best, minilm.Dot(a, b))
		}
	}
	return best
}
