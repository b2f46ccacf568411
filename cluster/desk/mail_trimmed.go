// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// ProblemText in [TicketEntry.Problems] means that some text is only in the original email.
const ProblemText = "text"

// FullText returns Text followed by Trimmed. It must not be quoted, forwarded or indexed.
func (e *TicketEntry) FullText() string {
	if e.Trimmed == "" {
		return e.Text
	}
	return e.Text + "\n\n" + e.Trimmed
}

// HasUnsentText reports whether e is an emailed reply that the desk sent on without its Trimmed text.
func (e *TicketEntry) HasUnsentText() bool { return e.Purpose == MailAnswer && e.Trimmed != "" }

// HasNewTrimmedText reports whether Trimmed has a line that no earlier email in thread has. A signature
// is thus new only once.
func (e *TicketEntry) HasNewTrimmedText(thread []*TicketEntry) bool {
	unknown := map[string]bool{}
	for line := range strings.Lines(e.Trimmed) {
		unknown[strings.TrimSpace(line)] = true
	}
	delete(unknown, "")

	for _, earlier := range thread {
		if len(unknown) > 0 && earlier.Seq < e.Seq && earlier.Held == NotHeld {
			for line := range strings.Lines(earlier.FullText()) {
				delete(unknown, strings.TrimSpace(line))
			}
		}
	}
	return len(unknown) > 0
}

func (x *IngestMail) tidyTrimmed() {
	trimmed := cleanText(x.Trimmed)
	x.Trimmed = CutBytes(trimmed, MaxBody)
	if len(x.Trimmed) < len(trimmed) && !slices.Contains(x.Problems, ProblemText) {
		x.Problems = append([]string{ProblemText}, x.Problems...)
	}
}

// setTrimmed sets an entry's trimmed text, with card numbers masked.
func (s *state) setTrimmed(e *TicketEntry, text string) {
	text, masked := s.maskLiveCards(text)
	e.Trimmed = text
	e.CardMasked = e.CardMasked || masked
}
