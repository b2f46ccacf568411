// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
)

// questionFAQs returns the closest FAQs to the patron's question, or nil if the sender cannot read it.
func (cc *commandContext) questionFAQs(number uint64) (hits []desk.FAQHit) {
	if cc.opts.Answers == nil || number == 0 || cc.err != nil {
		return nil
	}

	found, err := cc.opts.Answers.SuggestFAQs(cc.ctx, cc.in.Actor, number)
	cc.err = desk.IgnoreHidden(err)
	for _, p := range found {
		hits = append(hits, desk.FAQHit{
			Slug:      p.Slug,
			Question:  desk.Excerpt{Text: p.Title},
			Score:     p.Fit,
			Likely:    !p.Weak,
			StaffOnly: p.Kind == desk.SuggestedStaffFAQ,
		})
	}
	return hits
}

// minHintScore is the confidence from which FAQs are offered without being asked for.
const minHintScore = 0.3

// FAQHint offers the published FAQs that may answer a chat's question, for its introduction in XMPP.
// It returns "" if none is likely, the patron may be in danger, or the search fails.
func (c *Console) FAQHint(ctx context.Context, actor desk.Actor, chat uint64) string {
	cc := c.newContext(ctx, Input{Actor: actor})
	likely := slices.ContainsFunc(cc.questionFAQs(chat), func(h desk.FAQHit) bool { return h.Score >= minHintScore && !h.StaffOnly })
	if !likely || cc.inDanger(invocation{chat: chat}) {
		return ""
	}
	return NextStep{Label: "FAQs that may help", Command: "!faq"}.String()
}
