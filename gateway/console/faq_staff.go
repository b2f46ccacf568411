// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/wording"
)

const staffOnlyMark = "[Staff only] "

// staffOnlyMarkRE matches staffOnlyMark, even if quoting has rewrapped it.
var staffOnlyMarkRE = lazyregexp.New(`\[Staff[\s>]+only\]`)

func quotesStaffFAQ(text string) bool { return staffOnlyMarkRE().MatchString(text) }

// quotesStaffText reports whether text quotes a note or a staff-only FAQ.
func quotesStaffText(text string) bool { return quotesNote(text) || quotesStaffFAQ(text) }

// quotationReason explains why a text that quotesStaffText is not sent.
func quotationReason(text string) string {
	if quotesStaffFAQ(text) {
		return "your text quotes an FAQ that only staff see."
	}
	return quotedNoteReason
}

// faqLabel returns a search hit's question for a list.
func faqLabel(h desk.FAQHit) string {
	if h.StaffOnly {
		return staffOnlyMark + wording.Inline(h.Question.Text, 160)
	}
	return wording.Inline(h.Question.Text, 160)
}

// withStaffFAQs adds the matching staff-only FAQs to the published hits. They come first only if
// they are the likelier answer.
func (cc *commandContext) withStaffFAQs(hits []desk.FAQHit, number uint64, text string) []desk.FAQHit {
	if cc.opts.FAQs == nil || cc.err != nil {
		return hits
	}

	var found []desk.FAQHit
	found, cc.err = cc.opts.FAQs.StaffFAQs(cc.ctx, cc.in.Actor, number, text)
	hits = hits[:min(len(hits), max(0, maxFAQs-len(found)))]
	if len(found) > 0 && len(hits) > 0 && found[0].Likely && !hits[0].Likely {
		return slices.Concat(found, hits)
	}
	return slices.Concat(hits, found)
}

// showStaffFAQ shows a staff-only FAQ, whatever the action. No command sends one.
func (cc *commandContext) showStaffFAQ(inv invocation, q *desk.FAQ, action string) Response {
	text := staffOnlyMark + wording.OneLine(q.Question) + "\n" + wording.Truncate(markdown.Text(q.Answer, ""), maxAnswerLen)
	if inv.number() != 0 && action != "show" {
		return cc.refusef(inv.publishMarker(), "that FAQ is for staff only.\n%s", text)
	}
	return cc.answerf("%s", text)
}

// staffFAQEntry returns the list entry for a suggested staff-only FAQ.
func staffFAQEntry(p desk.SuggestedAnswer) listEntry {
	return listEntry{label: staffOnlyMark + wording.Inline(p.Title, 120), value: p.Slug, command: "faq", args: "show"}
}
