// SPDX-License-Identifier: Apache-2.0

package textutil

import (
	"slices"
	"strings"
)

// MatchOption returns the option that text names, or "". It prefers an exact match, then one that
// ignores case and spacing, then one that also ignores accents.
func MatchOption(options []string, text string) string {
	if slices.Contains(options, text) {
		return text
	}

	for _, fold := range []func(string) string{strings.ToLower, Fold} {
		want := fold(Clean(text))
		for _, option := range options {
			if strings.EqualFold(fold(Clean(option)), want) {
				return option
			}
		}
	}
	return ""
}
