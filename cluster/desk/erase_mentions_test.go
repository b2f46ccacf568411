// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"reflect"
	"slices"
	"testing"
)

// A text tag has no effect in a table that erasure does not search.
func TestEveryTaggedRecordIsSearched(t *testing.T) {
	for _, r := range recordTypes {
		searched := slices.ContainsFunc(searches(), func(s tableSearch) bool { return s.table == r.zero.table() })
		if hasText(shapeOf(reflect.TypeOf(r.zero).Elem())) && !searched {
			t.Errorf("%T has a text tag, but erasing a person doesn't look at it; add it to the end of searches, under the newest level", r.zero)
		}
	}
}

func hasText(s *shape) bool {
	return (s.elem != nil && hasText(s.elem)) || slices.ContainsFunc(s.fields, func(f field) bool { return f.text.kind != "" || hasText(f.shape) })
}
