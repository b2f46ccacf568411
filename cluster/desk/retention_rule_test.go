// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"
	"testing"
)

// TestEveryRecordHasRetentionRule: every table must declare its retention period and the reason for it.
func TestEveryRecordHasRetentionRule(t *testing.T) {
	terms := RetentionRules()
	for i, x := range Tables() {
		if i >= len(terms) || terms[i].Table != x.Table {
			t.Fatalf("the table %s has no term, or not in its place", x.Table)
		}
		for _, said := range []string{terms[i].Holds, terms[i].Until, terms[i].Why} {
			if said == "" || strings.HasSuffix(said, ".") {
				t.Errorf("%s: got %q, want a non-empty clause without a full stop", x.Table, said)
			}
		}
	}

	if len(terms) != len(Tables()) {
		t.Errorf("%d terms for %d tables", len(terms), len(Tables()))
	}
}
