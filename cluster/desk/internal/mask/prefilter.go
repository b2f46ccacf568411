// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"bytes"
	"slices"
)

// prefiltered speeds up a filter for the person's name or address, without changing its results. A name
// has many terms, and each costs a pass over the record. But a term can match only if the folded record
// contains all its chunks, which one pass rules out for nearly all records.
func (p Person) prefiltered(filter func(data []byte) bool) func(data []byte) bool {
	if p.Name == "" && p.Email == "" { // a number's chunks are digits, which rule out little
		return filter
	}

	required := p.foldedChunks()
	return func(data []byte) bool {
		// This is foldPhrase, without allocations for most records.
		folded := appendFolded(make([]byte, 0, 1024), data)
		if bytes.Contains(folded, []byte("’")) {
			folded = bytes.ReplaceAll(folded, []byte("’"), []byte("'"))
		}

		isMissing := func(chunk string) bool { return !bytes.Contains(folded, []byte(chunk)) }
		hasAll := func(chunks []string) bool { return !slices.ContainsFunc(chunks, isMissing) }
		return slices.ContainsFunc(required, hasAll) && filter(data)
	}
}

// foldedChunks returns the chunks of each of the person's terms, as they appear in folded text.
func (p Person) foldedChunks() (out [][]string) {
	near := p.withoutInitials()
	for _, t := range slices.Concat(p.emailTerms(), p.numberTerms(), p.termsInEachOrder(p.Name), near.termsInEachOrder(near.Name)) {
		for i, chunk := range t.chunks {
			t.chunks[i] = foldPhrase(chunk)
		}
		out = append(out, t.chunks)
	}
	for _, t := range slices.Concat(p.foldedTerms(), near.foldedTerms()) {
		out = append(out, t.chunks)
	}

	slices.SortFunc(out, slices.Compare)
	return slices.CompactFunc(out, slices.Equal)
}
