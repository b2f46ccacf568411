// SPDX-License-Identifier: Apache-2.0

package search

import (
	"bytes"
	"context"
	"slices"
	"strings"
)

// Contains reports whether word occurs, ignoring case, in any term or stored text, including
// deleted documents that are still on disk. It scans the whole index and is meant for verifying
// erasure.
func (x *Index) Contains(ctx context.Context, word string) (found bool, err error) {
	word = strings.ToLower(word)
	err = x.view(ctx, func(snap *snapshot) {
		found = slices.ContainsFunc(snap.segments, func(s *segmentReader) bool { return s.inTerms(word) || s.inTexts(word) })
	})
	return found, err
}

func (s *segmentReader) inTerms(word string) bool {
	for _, field := range s.data.Fields() {
		if s.snap.aborted() {
			break
		}
		for term := range s.terms(field, "") {
			if strings.Contains(strings.ToLower(term), word) {
				return true
			}
		}
	}
	return false
}

func (s *segmentReader) inTexts(word string) (found bool) {
	want := []byte(word)
	for n := uint64(0); n < s.data.Count() && !found && !s.snap.aborted(); n++ {
		s.snap.recordErr(s.data.VisitStoredFields(n, func(_ string, _ byte, value []byte, _ []uint64) bool {
			found = found || bytes.Contains(bytes.ToLower(value), want)
			return !found
		}))
	}
	return found
}
