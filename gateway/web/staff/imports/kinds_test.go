// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package imports

import (
	"testing"

	"refdesk/gateway/ops/importer"
)

// Each import page offers every column type of its importer exactly once.
func TestColumnNames(t *testing.T) {
	for _, k := range ImportKinds() {
		names := importer.KindOf(k.kind).Headings
		offered := map[string]bool{}
		for i := 0; i < len(k.columns); i += 2 {
			c := k.columns[i]
			if _, ok := names[c]; !ok || offered[c] {
				t.Errorf("%s: field %q is offered twice or is unknown to the parser", k.Path, c)
			}
			offered[c] = true
		}

		if len(offered) != len(names) {
			t.Errorf("%s: %d fields are offered, want %d", k.Path, len(offered), len(names))
		}
	}
}
