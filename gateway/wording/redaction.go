// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// TicketRedacted confirms a desk.RedactTicket, and says what it could not reach.
func TicketRedacted(result desk.Result) string {
	text := fmt.Sprintf("Redacted from ticket %d. Copies in mailboxes and on phones remain.", result.Ticket)
	both := result.Value == desk.ResultFlaggedProposalDeleted
	if both || result.Value == desk.ResultFlagged {
		text += fmt.Sprintf(" Other messages still have some of its words. Check those marked %q here, in forwards and in linked tickets.",
			MayRepeatRedacted)
	}
	if both || result.Value == desk.ResultProposalDeleted {
		text += " The FAQ proposed from this ticket was deleted, because it may quote the message."
	}
	return text
}

// MarkedChecked confirms a desk.MarkEntryChecked.
const MarkedChecked = "Marked as checked. Replies and forwards can now quote the message."

// QuoteMasked explains desk.TicketEntry.QuoteMasked.
func QuoteMasked(e *desk.TicketEntry) string {
	text := "Quoted words were removed again, as earlier in this conversation."
	if e.MayRepeat {
		text = "Some quoted words were replaced, but the redacted text may still be here."
	}

	text += " If the sender typed something new in their place, "
	if e.Blob != "" {
		return text + "it is only in the original email."
	}
	return text + "ask them to repeat it."
}

// Matches returns "1 match" or "N matches".
func Matches(n int) string {
	if n == 1 {
		return "1 match"
	}
	return fmt.Sprintf("%d matches", n)
}

// RedactionCounts says how often a word occurs and which files it affects, without quoting any text.
func RedactionCounts(p *desk.RedactionPreview) string {
	text := "Found " + Matches(p.Total())
	if p.InWords > 0 {
		text += fmt.Sprintf(", %d inside longer words", p.InWords)
	}
	text += "."

	if slices.ContainsFunc(p.Matches, func(m desk.RedactionMatch) bool { return m.InDetails }) {
		text += " Subjects, names and other details count too."
	}
	for _, n := range p.OtherTickets {
		text += fmt.Sprintf(" That includes ticket %d.", n)
	}
	if p.DeletedFiles > 0 {
		text += " This deletes " + Count(p.DeletedFiles, "file") + " of that name."
	}
	return text + renamedFiles(p) + SoleOriginals(p.SoleOriginals)
}

// SoleOriginals warns that a redaction deletes these emails, in sentences with a leading space. It omits
// the senders, whose names may be what is being redacted.
func SoleOriginals(originals []desk.IrreplaceableOriginal) string {
	return soleOriginals("deletes", originals)
}

// SoleOriginalsAtRisk is like SoleOriginals, for desk.ErasurePlan.
func SoleOriginalsAtRisk(originals []desk.IrreplaceableOriginal) string {
	return soleOriginals("may also delete", originals)
}

func soleOriginals(verb string, originals []desk.IrreplaceableOriginal) string {
	if len(originals) == 0 {
		return ""
	}

	var names []string
	for _, o := range originals {
		names = append(names, fmt.Sprintf("%s in ticket %d", o.At.Std().Format("2 Jan 2006 15:04 MST"), o.Ticket))
	}
	return fmt.Sprintf(" This %s %s that may have text, pictures or files stored nowhere else (received %s). Save what you need first.",
		verb, Count(len(originals), "original email"), strings.Join(names, "; "))
}

// RedactionKeptElsewhere is like RedactionRemains, for a redaction that was limited to one ticket.
func RedactionKeptElsewhere(p *desk.RedactionPreview) (text string) {
	for _, n := range p.OtherTickets {
		text += fmt.Sprintf(" Ticket %d still has it.", n)
	}
	return text
}

// RedactionRemains says what stays after a word was redacted, in sentences with a leading space. p is
// the preview from before, and may be nil.
func RedactionRemains(p *desk.RedactionPreview, wholeWords bool) string {
	switch {
	case p == nil:
		return ""
	case wholeWords && p.InWords > 0:
		return " Kept " + Matches(p.InWords) + " inside longer words." + renamedFiles(p)
	}
	return renamedFiles(p)
}

func renamedFiles(p *desk.RedactionPreview) string {
	if p.RenamedFiles == 0 {
		return ""
	}
	return " A file with this text in its name can still be opened, unless you remove the file itself."
}
