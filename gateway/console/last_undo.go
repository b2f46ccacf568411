// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// undoOffer is the step with which the bot's latest answer to an account can be undone.
type undoOffer struct {
	step Step
	at   desk.Time
}

// rememberUndo records how to undo an answer at the bot, or forgets the previous offer.
func (cc *commandContext) rememberUndo(a Answer) {
	if !cc.atBot() {
		return
	}

	cc.undoOffers.Remove(cc.me())
	for _, step := range a.Next {
		undoes := strings.HasPrefix(step.Command, "!undo ") && !strings.HasSuffix(step.Command, " draft")
		if undoes || step.Command == "!record undo" {
			cc.undoOffers.Add(cc.me(), undoOffer{step, cc.now})
		}
	}
}

// withLastUndo repeats the latest offer in the answer to an !undo that lacks its number.
func (cc *commandContext) withLastUndo(inv invocation, a Answer) Answer {
	offer, ok := cc.undoOffers.Get(cc.me())
	if !ok || inv.cmd.name != "undo" || isUndoDraft(inv) {
		return a
	}
	if cc.now.Sub(offer.at) > get(cc, func(r desk.Reader) time.Duration { return r.Clock(desk.ClockList) }) {
		return a
	}

	if len(a.Choices) == 0 {
		a.Text = "Nothing was undone yet."
	}
	return a.withSteps(offer.step)
}
