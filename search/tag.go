// SPDX-License-Identifier: Apache-2.0

package search

import (
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/cluster/desk"
)

// tagRenames holds the departments that have renamed tags, by ID. Documents keep their stored tags, so
// filters and facets resolve them through each document's department.
type tagRenames map[string]*desk.Department

func readTagRenames(r desk.Reader) tagRenames {
	renames := tagRenames{}
	for _, d := range r.DepartmentsWithFormerTags() {
		renames[d.ID] = d
	}
	return renames
}

// docs returns the documents of a segment that have a tag, under any name that it has in their department.
func (renames tagRenames) docs(s *segmentReader, tag string) *roaring.Bitmap {
	found := s.docsWithValue("tag", tag)
	for id, d := range renames {
		if names := d.TagNames(tag); len(names) > 1 {
			found = roaring.Or(found, roaring.And(s.docsWithValue("dept", id), s.docsWithValue("tag", names...)))
		}
	}
	return found
}

// addChats is like facetColumn.addChats for tags, which it lists under their current names.
func (renames tagRenames) addChats(m *matches, out map[string][]uint32) {
	col := m.facetColumn("tag")
	rest := m.set
	for id, d := range renames {
		inDepartment := m.docsWithValue("dept", id)
		rest = roaring.AndNot(rest, inDepartment)

		stored := map[string][]uint32{}
		col.addChats(&matches{segmentReader: m.segmentReader, set: roaring.And(m.set, inDepartment)}, stored)
		for tag, chats := range stored {
			name := strings.ToLower(d.CurrentTag(tag))
			out[name] = append(out[name], chats...)
		}
	}

	col.addChats(&matches{segmentReader: m.segmentReader, set: rest}, out)
}
