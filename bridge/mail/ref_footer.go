// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
)

// markOurs flags our [ref:…] footer and the sentence above it, so that they are never taken for
// reply text, wherever the client puts them.
func markOurs(lines []line) {
	for i := range lines {
		m := refTag().FindStringSubmatch(lines[i].plain)
		if m == nil {
			continue
		}

		lines[i].ours = true
		// The sentence may be wrapped over several lines.
		for at := i - 1; at >= 0 && at > i-5 && strings.TrimSpace(lines[at].text) != ""; at-- {
			if slices.Contains(numbersIn(lines[at].plain), m[1]) {
				for ; at < i; at++ {
					lines[at].ours = true
				}
				break
			}
		}
	}
}

func numbersIn(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r < '0' || r > '9' })
}
