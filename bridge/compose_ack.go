// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/desk/rota"
)

// answerDue returns when a ticket reaches its department's response target. It returns the zero
// time if that is unknown or has passed, or if no staff would answer. The acknowledgement is then sent
// without a date.
func (b *Bridge) answerDue(r desk.Reader, t *desk.Ticket) time.Time {
	d, err := r.Department(t.Department)
	if err != nil || (t.Assignee == "" && !r.HasQueueStaff(d)) {
		return time.Time{}
	}

	due, err := rota.ReplyDue(*d, rota.SpecialHoursOf(r, d.ID), t.Since())
	if err != nil || due.Before(b.cfg.Now()) {
		return time.Time{}
	}
	return due
}

// acknowledgement returns the text of the automatic reply to a new question.
func (t *thread) acknowledgement(lang *locale.Language) string {
	if t.repliesToDigest {
		return fmt.Sprintf(digestReplyText, t.entry.Ticket) + "\n\n" + t.library
	}

	when := lang.Mail["question.undated"]
	if !t.due.IsZero() {
		when = lang.Mail.Fill("question.due", "date", lang.Date(t.locale, t.due))
	}

	number := strconv.FormatUint(t.entry.Ticket, 10)
	paragraphs := []string{lang.Mail.Fill("question.text", "number", number, "when", when)}
	if t.brand.receipt != "" {
		paragraphs = append(paragraphs, t.brand.receipt)
	}
	if slices.ContainsFunc(t.before, func(e *desk.TicketEntry) bool { return e.CardMasked && e.From == desk.FromPatron }) {
		paragraphs = append(paragraphs, lang.Pages["card.masked"])
	}
	if !t.needsFooter() { // the footer already says how to reply
		paragraphs = append(paragraphs, lang.Mail["question.add"])
	}

	paragraphs = append(paragraphs, lang.Mail["question.ignore"], t.library)
	return strings.Join(paragraphs, "\n\n")
}
