// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
)

// containsAny reports whether s contains any of the substrings.
func containsAny(s string, words []string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(s, w) })
}
