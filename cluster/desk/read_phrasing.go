// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

const (
	maxPhrasingRunes  = 200  // of a suggested phrasing
	maxPhrasingSource = 2000 // bytes of a message that are read for it
)

// phrasingFrom returns the start of a patron's message, without its signature and the given names.
// It cuts the text last, because half of a phone number would not be recognised.
func phrasingFrom(message string, names []string) string {
	message = mask.WithoutSignature(CutBytes(message, maxPhrasingSource), names)
	runes := []rune(CleanPhrasing(message, names...))
	if len(runes) <= maxPhrasingRunes {
		return string(runes)
	}

	head := string(runes[:maxPhrasingRunes+1])
	if space := strings.LastIndexByte(head, ' '); space > len(head)/2 {
		return head[:space]
	}
	return string(runes[:maxPhrasingRunes]) // a script without spaces
}
