// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"strings"
	"unicode"

	"refdesk/cluster/lib/textutil"
)

// Key normalizes a heading or ID for comparison, keeping only its folded letters and digits.
func Key(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, textutil.Fold(s))
}
