// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"maps"
	"slices"
)

// Outcome counts the new or changed items that get the same visibility or role.
type Outcome struct {
	Name  string // such as "draft" or "operator"
	Count int
}

// Outcomes returns the counts behind Access, sorted by name.
func (p *Plan) Outcomes() (out []Outcome) {
	for _, name := range slices.Sorted(maps.Keys(p.access)) {
		out = append(out, Outcome{name, p.access[name]})
	}
	return out
}

// Published returns the number of new or changed FAQs that patrons can read.
func (p *Plan) Published() int { return p.access[publicFAQ] }

// RowsWith returns the previews of the items with an outcome, or of all items if it is "". Bulk
// imports have only Rows.
func (p *Plan) RowsWith(outcome string) (rows []Row) {
	if len(p.changes) == 0 {
		return p.Rows
	}

	for _, c := range p.changes {
		if outcome == "" || c.access == outcome {
			rows = append(rows, c.row)
		}
	}
	return rows
}
