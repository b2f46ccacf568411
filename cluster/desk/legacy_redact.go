// SPDX-License-Identifier: Apache-2.0

package desk

import "refdesk/cluster/desk/internal/mask"

// legacyRedactText is redactText before featureExactRedaction. It matches literally, in placeholders too.
func (s *state) legacyRedactText(in record, text string, p mask.Phrase) (string, bool) {
	if s.preview != nil {
		s.preview.add(in, text, p.LegacyFind(text))
	}

	text, found := mask.RedactWord(text, p.Text)
	if !p.Shortened {
		return text, found
	}

	text, truncated := mask.RedactTruncated(text, p.Text)
	return text, found || truncated
}
