// SPDX-License-Identifier: Apache-2.0

package desk

// ClearChat records that the patron has removed the chat from their browser, so that pages on other
// sites forget it too. It changes neither the chat's state nor its retention.
//
// A page that still holds the chat no longer speaks for the patron: it cannot attach, and its receipts
// for later lines are ignored, so those lines are emailed.
type ClearChat struct{ Chat uint64 }

func (x *ClearChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	if err != nil {
		return Result{}, err
	}

	if !chat.Cleared() {
		chat.ClearedSeq = s.meta.Seq
		put(s, chat)
	}
	return Result{Chat: chat.Number}, nil
}

// Cleared reports whether the patron has removed the chat from their browser.
func (c *Chat) Cleared() bool { return c.ClearedSeq != 0 }

// receivable limits seq to what can have reached the patron in the widget. Receipts are committed
// late, so one for an earlier line can follow ClearChat.
func (c *Chat) receivable(seq uint64) uint64 {
	if c.Cleared() {
		return min(seq, c.ClearedSeq)
	}
	return seq
}
