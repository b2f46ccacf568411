// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// Replacements for removed text.
const (
	personalMask = mask.Personal
	redactedMask = mask.Redacted
	erasedMask   = mask.Erased
)

// HasRedaction reports whether a redaction or an erasure has removed a part of text.
func HasRedaction(text string) bool { return strings.Contains(text, redactedMask) }

// masker masks the texts of one chat or ticket. retention_patron.go teaches it about the patron.
type masker struct {
	mask.Masker
	level       uint64   // decides which text tags apply
	fieldNames  []string // the names that were found in fields
	senderNames []string // the names that were found on emails
}

// maskLiveCards masks payment card numbers in a text that is about to be stored, unless an admin
// has turned that off. It reports whether it masked any, and so does the command's Result.CardMasked.
func (s *state) maskLiveCards(text string) (string, bool) { return s.maskLiveField("", text) }

// maskLiveField is like maskLiveCards for the value of a field with the given label.
func (s *state) maskLiveField(label, text string) (string, bool) {
	masked, found := mask.CardsInField(label, text)
	if !found || settingOf(s.tx, KeepPaymentCardsSetting) == SettingOn {
		return text, false
	}

	s.cardMasked = true
	return masked, true
}

// RemovePersonalData removes personal data from a question: addresses, numbers with four or more
// digits, the given names, and names with which people introduce themselves. It misses some, so a
// person has to read the result.
func RemovePersonalData(text string, names ...string) string {
	return mask.CleanQuestion(cleanText(text), false, names)
}

// CleanPhrasing is like RemovePersonalData, but keeps years, as in "the 1921 census", unless the text
// suggests that one could be a PIN or a date of birth.
func CleanPhrasing(text string, names ...string) string {
	return mask.CleanQuestion(cleanText(text), true, names)
}
