// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/mention"
)

// NotifyMentions sends a direct message to each colleague who is named as @name in a note and may
// read it. saved is the reply to the command that stored the note. It returns a warning for the
// author if a colleague was not notified, and "" otherwise.
func (c *Console) NotifyMentions(ctx context.Context, author desk.Actor, saved desk.Result, note string) string {
	return mention.Notify(ctx, c.store, author, saved, note)
}

// MentionedIn returns the chat or ticket that a message from NotifyMentions refers to. Both are 0
// for any other message.
func MentionedIn(m *desk.DirectMessage) (chat, ticket uint64) { return mention.Target(m) }

// withMentions notifies the colleagues who are named in the reason for a command, unless it failed,
// and adds any warning to its answer.
func (cc *commandContext) withMentions(a Response, reason string) Response {
	if cc.err != nil || a.Reply.Seq == 0 {
		return a
	}
	return a.withWarning(cc.NotifyMentions(cc.ctx, cc.in.Actor, desk.Result{Seq: a.Reply.Seq, Chat: a.Chat}, reason))
}
