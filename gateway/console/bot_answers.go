// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// withAnswers adds what !answers finds for the plain text of the input: the best FAQ whole, and the rest as a
// list. ok is false if it finds nothing. The text may have been meant for a patron, so it is not kept, not
// even in a link.
func (cc *commandContext) withAnswers(a Response, p parsedInput) (_ Response, ok bool) {
	all := cc.answersToText(p)
	if len(all) == 0 {
		return a, false
	}

	best := slices.IndexFunc(all, isMatchingFAQ)
	if best < 0 {
		a.Text += "\n" + cc.indexProgress() + "These may help:"
		return cc.withList(cc.answersList(invocation{}, all), a), true
	}

	a.Text += "\n" + cc.wholeFAQ(all[best])
	l := cc.answersList(invocation{}, slices.Concat(all[best:best+1], all[:best], all[best+1:]))
	l.entries[0].unlisted = true
	return cc.withList(l, a), true
}

// withMatchingFAQs lists the FAQs that match the input below the proposal in a, because text that follows a
// claim may as well be a search. The proposal stays directly under the text that it would send.
func (cc *commandContext) withMatchingFAQs(a Response, p parsedInput) Response {
	if strings.Contains(a.Text, "\n") { // leading steps would split the quotation
		return a
	}

	faqs := slices.DeleteFunc(cc.answersToText(p), func(x desk.SuggestedAnswer) bool { return !isMatchingFAQ(x) })
	if len(faqs) == 0 {
		return a
	}

	a.Text += "\nIf you were searching, these may help:"
	return cc.withList(cc.answersList(invocation{}, faqs), a.withLeadingSteps())
}

// answersToText returns what !answers finds for the plain text of the input.
func (cc *commandContext) answersToText(p parsedInput) []desk.SuggestedAnswer {
	sender := cc.sender()
	permitted := sender != nil && sender.Role >= cc.grammar.byName["answers"].minRole
	if !permitted || cc.onPages || cc.isLoneTypo(p) {
		return nil
	}
	return earlierAnswersLast(cc.answers(0, answersQuestion(cc.in.Body), maxSavedReplies))
}

func isMatchingFAQ(x desk.SuggestedAnswer) bool {
	return !x.Weak && (x.Kind == desk.SuggestedFAQ || x.Kind == desk.SuggestedStaffFAQ)
}

// wholeFAQ returns the question and answer of a suggested FAQ.
func (cc *commandContext) wholeFAQ(p desk.SuggestedAnswer) string {
	if p.Kind == desk.SuggestedStaffFAQ {
		return cc.useFAQ(invocation{}, p.Slug, "show").Text
	}
	return "FAQ " + wording.Quoted(p.Title, 200) + ": " + p.Text
}

// answersQuestion returns typed text as a question to search for.
func answersQuestion(text string) string {
	return desk.CutBytes(wording.OneLine(text), 4*desk.MaxText)
}
