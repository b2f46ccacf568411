// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/cluster/desk"
)

// facetColumn says which values of a key each document of a segment has, as one number: that of a set. The lines of a chat, and many
// chats, have the same set, so that there are few.
type facetColumn struct {
	values []string
	sets   []valueSet // the first is the empty one
	of     []uint32   // a set for each document
}

// valueSet is another set with one value more.
type valueSet struct{ less, value uint32 }

// maxValues limits the values of a key that are counted.
const maxValues = 100_000

// facetColumn returns the column of a key.
func (s *seg) facetColumn(key string) *facetColumn {
	l, _ := s.cols.values.LoadOrStore(key, new(lazy[facetColumn]))
	return l.(*lazy[facetColumn]).get(s.r, func() *facetColumn { return s.readFacetColumn(key + "=") })
}

func (s *seg) readFacetColumn(prefix string) *facetColumn {
	x := &facetColumn{sets: make([]valueSet, 1), of: make([]uint32, s.data.Count())}
	known := map[valueSet]uint32{}
	for term := range s.terms(keyField, prefix) {
		if len(x.values) == maxValues {
			break
		}
		value := uint32(len(x.values))
		x.values = append(x.values, strings.TrimPrefix(term, prefix))
		for docs := bits(s.listExcept(keyField, term, nil)).Iterator(); docs.HasNext(); {
			doc := docs.Next()
			more := valueSet{x.of[doc], value}
			set, ok := known[more]
			if !ok {
				set = uint32(len(x.sets))
				known[more] = set
				x.sets = append(x.sets, more)
			}
			x.of[doc] = set
		}
	}
	return x
}

// addChats adds the chats and tickets of some documents to those of each of their values.
func (x *facetColumn) addChats(m *matches, out map[string]*roaring.Bitmap) {
	sets := make([]chatSet, len(x.sets))
	for it := m.set.Iterator(); it.HasNext(); {
		doc := it.Next()
		sets[x.of[doc]].add(m.cols.chats[doc])
	}
	for i, of := range sets {
		for at := uint32(i); of.chats != nil && at > 0; at = x.sets[at].less {
			value := x.values[x.sets[at].value]
			if out[value] == nil {
				out[value] = roaring.New()
			}
			out[value].Or(of.chats)
		}
	}
}

// chatSet is a set of chat and ticket numbers.
type chatSet struct {
	chats *roaring.Bitmap // nil while it is empty
	last  uint32          // that was added: the next document is often of the same chat
}

func (c *chatSet) add(chat uint32) {
	if c.chats == nil {
		c.chats = roaring.New()
	} else if c.last == chat {
		return
	}
	c.chats.Add(chat)
	c.last = chat
}

// countMatches counts the documents that match or, with Group, the chats and tickets that these are of.
func (s *searching) countMatches() (n uint64) {
	var all chatSet
	for _, m := range s.sets {
		if !s.opts.Group {
			n += m.set.GetCardinality()
			continue
		}
		for it := m.set.Iterator(); it.HasNext(); {
			if chat := m.cols.chats[it.Next()]; chat != 0 {
				all.add(chat)
			} else {
				n++
			}
		}
	}
	if all.chats != nil {
		n += all.chats.GetCardinality()
	}
	return n
}

// facets counts the values of the requested keys among the matches, the commonest first. A chat or ticket counts once, however many of its
// documents match.
func (s *searching) facets() map[string][]desk.FacetCount {
	if len(s.opts.Facets) == 0 {
		return nil
	}
	out := map[string][]desk.FacetCount{}
	for _, key := range s.opts.Facets {
		chats := map[string]*roaring.Bitmap{}
		for _, m := range s.sets {
			if s.r.over() {
				return nil
			}
			if !m.set.IsEmpty() {
				m.facetColumn(key).addChats(m, chats)
			}
		}
		var all []desk.FacetCount
		for value, of := range chats {
			all = append(all, desk.FacetCount{Value: value, Docs: of.GetCardinality()})
		}
		slices.SortFunc(all, func(a, b desk.FacetCount) int {
			return cmp.Or(cmp.Compare(b.Docs, a.Docs), cmp.Compare(a.Value, b.Value))
		})
		if len(all) > 0 {
			out[key] = all[:min(len(all), facetValues)]
		}
	}
	return out
}
