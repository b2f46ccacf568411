// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// facetColumn maps each document of a segment to its set of values for one facet key. Sets are
// interned: there are few distinct ones, because the messages of a chat, and many chats, share the
// same values.
type facetColumn struct {
	values  []string
	sets    []valueSet // sets[0] is the empty set
	docSets []uint32   // document number → index into sets
}

// valueSet is a linked-list node: sets[parent] plus values[value].
type valueSet struct{ parent, value uint32 }

// maxFacetValues limits the distinct values of a key per segment.
const maxFacetValues = 100_000

// facetColumn returns the column of a key.
func (s *segmentReader) facetColumn(key string) *facetColumn {
	l, _ := s.cols.facets.LoadOrStore(key, new(lazy[facetColumn]))
	return l.(*lazy[facetColumn]).get(s.snap, func() *facetColumn { return s.readFacetColumn(key + "=") })
}

func (s *segmentReader) readFacetColumn(prefix string) *facetColumn {
	col := &facetColumn{sets: make([]valueSet, 1), docSets: make([]uint32, s.data.Count())}
	known := map[valueSet]uint32{}
	for term := range s.terms(keyField, prefix) {
		if len(col.values) == maxFacetValues {
			break
		}

		value := uint32(len(col.values))
		col.values = append(col.values, strings.TrimPrefix(term, prefix))
		for docs := bitmapOf(s.postingsExcept(keyField, term, nil)).Iterator(); docs.HasNext(); {
			doc := docs.Next()
			extended := valueSet{col.docSets[doc], value}
			set, ok := known[extended]
			if !ok {
				set = uint32(len(col.sets))
				known[extended] = set
				col.sets = append(col.sets, extended)
			}

			col.docSets[doc] = set
		}
	}

	return col
}

// addChats appends the chat or ticket number of each matching document to out, under each of the
// document's values.
func (col *facetColumn) addChats(m *matches, out map[string][]uint32) {
	byValue := make([][]uint32, len(col.values))
	for i, value := range col.values {
		byValue[i] = out[value]
	}

	m.set.Iterate(func(doc uint32) bool {
		for at := col.docSets[doc]; at > 0; at = col.sets[at].parent {
			value := col.sets[at].value
			byValue[value] = append(byValue[value], m.cols.chats[doc])
		}
		return true
	})

	for i, chats := range byValue {
		if len(chats) > 0 {
			out[col.values[i]] = chats
		}
	}
}

// countMatches returns the number of matching documents or, with Options.Group, of distinct chats
// and tickets.
func (s *searcher) countMatches() (n uint64) {
	var seen chatSet
	for _, m := range s.sets {
		if !s.opts.Group {
			n += m.set.GetCardinality()
			continue
		}
		m.set.Iterate(func(doc uint32) bool {
			if chat := m.cols.chats[doc]; chat == 0 || seen.add(chat) {
				n++
			}
			return true
		})
	}
	return n
}

// facets counts the values of the requested keys among the matches, the commonest first. A chat or
// ticket counts once, however many of its documents match.
func (s *searcher) facets() map[string][]desk.FacetCount {
	if len(s.opts.Facets) == 0 {
		return nil
	}

	var seen chatSet
	out := map[string][]desk.FacetCount{}
	for _, key := range s.opts.Facets {
		chats := map[string][]uint32{}
		for _, m := range s.sets {
			if s.snap.aborted() {
				return nil
			}
			switch {
			case m.set.IsEmpty():
			case key == "tag":
				s.opts.tagRenames.addChats(m, chats)
			default:
				m.facetColumn(key).addChats(m, chats)
			}
		}

		var all []desk.FacetCount
		for value, group := range chats {
			all = append(all, desk.FacetCount{Value: value, Docs: seen.countDistinct(group)})
		}

		slices.SortFunc(all, func(a, b desk.FacetCount) int {
			return cmp.Or(cmp.Compare(b.Docs, a.Docs), cmp.Compare(a.Value, b.Value))
		})

		if len(all) > 0 {
			out[key] = all
		}
	}

	return out
}
