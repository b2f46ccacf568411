// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"slices"
	"strings"

	"refdesk/gateway/ops/ticketops"
)

// countTags returns how many of the rows a filter for each of their tags, or for the selected one, would
// list. Tags that differ only in case are offered once.
func countTags(rows []ticketops.Row, selected string) map[string]int {
	spellings := map[string]string{} // by lower-case name
	matches := map[string]int{}      // likewise, including earlier names
	for _, row := range rows {
		var names []string
		for _, tag := range row.Tags {
			// Of several spellings, the choice must not depend on the order of the rows.
			folded := strings.ToLower(tag)
			spellings[folded] = max(spellings[folded], tag)

			for _, name := range row.TagNames(tag) {
				names = append(names, strings.ToLower(name))
			}
		}

		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			matches[name]++
		}
	}
	if selected != "" {
		spellings[strings.ToLower(selected)] = selected
	}

	counts := map[string]int{}
	for folded, tag := range spellings {
		counts[tag] = matches[folded]
	}
	return counts
}
