// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"

	"refdesk/cluster/desk/internal/mask"
)

// repeatsOf returns the entries of the tickets whose MayRepeat flag is settled by redacting a word. Call
// it before the word is removed.
//
// The desk has no copy of what was removed. A word counts as having come back if it first occurs in a
// flagged message. A word cannot account for a whole message or a file that was removed.
func (s *state) repeatsOf(word mask.Phrase, tickets []*Ticket) (repeats []EntryRef) {
	for _, t := range tickets {
		entries := withText(s.tx, scan[TicketEntry](s.tx, Range{Prefix: string(t.key())}))
		entries = slices.DeleteFunc(entries, func(e *TicketEntry) bool { return len(word.Find(e.Subject+"\n\n"+e.FullText())) == 0 })
		if len(entries) == 0 || !entries[0].MayRepeat {
			continue
		}

		removed := removalsFrom(s.tx, t)
		wholeMessage := slices.Contains(removed.Texts, redactedMask) || slices.Contains(removed.Texts, erasedMask)
		if !removed.Any || wholeMessage {
			continue
		}

		for _, e := range entries {
			doubtfulFiles := removed.Files && len(entryFiles(s.tx, e)) > 0
			if e.MayRepeat && !doubtfulFiles {
				repeats = append(repeats, EntryRef{e.Ticket, e.N})
			}
		}
	}
	return repeats
}

// clearRepeats clears the MayRepeat flag of entries.
func (s *state) clearRepeats(repeats []EntryRef) (reply Reply) {
	for _, at := range repeats {
		e := get[TicketEntry](s, entryKey(at.Ticket, at.Entry))
		e.MayRepeat = false
		put(s, e)
		reply.Value = ResultRepeatCleared
	}
	return reply
}

// ResultRepeatCleared is the Value of a reply if redacting a word also cleared TicketEntry.MayRepeat.
const ResultRepeatCleared = "repeat-cleared"
