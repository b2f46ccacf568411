// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"context"

	"refdesk/cluster/desk"
)

// AnswersForNewTicket is like Answers, for a ticket that has not been created yet. Placeholders are
// filled from unsaved. Without a search text, it returns the answers to the patron's question, followed
// by all saved replies.
func (c *Console) AnswersForNewTicket(
	ctx context.Context, actor desk.Actor, unsaved *desk.Ticket, question, search string,
) (all []desk.SuggestedAnswer, err error) {
	cc := c.newContext(ctx, Input{Actor: actor})
	cc.unsaved = unsaved

	if text := cmp.Or(search, question, unsaved.Subject); text != "" {
		all = cc.answers(0, text, allReplies)
	}
	if search == "" && cc.err == nil {
		all = dedupeReplies(append(all, cc.proposeReplies(invocation{}, "", allReplies)...))
	}
	return all, cc.err
}
