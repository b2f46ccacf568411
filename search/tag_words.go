// SPDX-License-Identifier: Apache-2.0

package search

import (
	"maps"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
)

// renamedTag lets the words of a tag's new name match the chats and tickets that store an earlier one.
type renamedTag struct {
	department string
	name       string
	former     []string
	terms      []string          // under which name would be indexed
	docs       []*roaring.Bitmap // by segment; nil until the query has one of the terms
}

// addRenamedTags makes the departments' renamed tags known to the snapshot.
func (s *searcher) addRenamedTags() {
	for _, id := range slices.Sorted(maps.Keys(s.opts.tagRenames)) {
		d := s.opts.tagRenames[id]
		a := s.index.newAnalyzer(s.index.langs)
		seen := map[string]bool{}
		for _, rename := range d.FormerTags {
			name := d.CurrentTag(rename.Was)
			if seen[name] || rename.OnlyChangesCase() {
				continue
			}

			seen[name] = true
			s.snap.renamedTags = append(s.snap.renamedTags, &renamedTag{
				department: id,
				name:       name,
				former:     d.TagNames(name)[1:],
				terms:      slices.Concat(newScannedText(a, name).terms...),
			})
		}
	}
}

// lookupInRenamedTags returns a term of the details field for each renamed tag whose name has it.
func (sn *snapshot) lookupInRenamedTags(text string, script analysis.Script, weight float64) (out []*term) {
	for _, tag := range sn.renamedTags {
		if !slices.Contains(tag.terms, text) {
			continue
		}

		if df := tag.load(sn); df > 0 {
			out = append(out, &term{
				field: fieldOf(detailsField, script), text: text, weight: weight * fieldWeights[detailsField], df: df, tag: tag,
			})
		}
	}
	return out
}

// countRenamedTagCompletions is countCompletions for the names of renamed tags.
func (sn *snapshot) countRenamedTagCompletions(prefix string, counts map[string]uint64) {
	for _, tag := range sn.renamedTags {
		for _, text := range tag.terms {
			if strings.HasPrefix(text, prefix) {
				counts[text] += tag.load(sn)
			}
		}
	}
}

// load fills tag.docs, and returns their number. Only the documents of whole conversations have details.
func (tag *renamedTag) load(sn *snapshot) (n uint64) {
	for _, s := range sn.segments[len(tag.docs):] {
		tag.docs = append(tag.docs, roaring.FastAnd(
			s.docsWithValue("tag", tag.former...),
			s.docsWithValue("dept", tag.department),
			s.docsWithValue("kind", string(Chat), string(Ticket)),
		))
	}

	for _, docs := range tag.docs {
		n += docs.GetCardinality()
	}
	return n
}

// withRenamedTags returns a document's stored details, and those new names of its tags that the query may match.
func (s *segmentReader) withRenamedTags(doc uint32, details []detail) []detail {
	for _, tag := range s.snap.renamedTags {
		renamed := detail{"Tag", tag.name}
		if tag.docs != nil && tag.docs[s.index].Contains(doc) && !slices.Contains(details, renamed) {
			details = append(slices.Clip(details), renamed)
		}
	}
	return details
}
