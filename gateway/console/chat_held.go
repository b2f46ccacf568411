// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// maxHeldSteps limits the earlier held texts that an answer mentions.
const maxHeldSteps = 3

// parseHeldNumber parses the arguments of "!send held N".
func parseHeldNumber(args string) (n uint64, ok bool) {
	word, rest := cutWord(args)
	number, ok := parseNumber(normalizeWord(rest))
	return uint64(number), ok && normalizeWord(word) == "held"
}

func (cc *commandContext) earlierHeld(chat uint64) []*desk.HeldText {
	return get(cc, func(r desk.Reader) []*desk.HeldText { return r.EarlierHeldTexts(chat, cc.now) })
}

// findHeld returns the sender's newest held text in a chat that satisfies match, or nil.
func (cc *commandContext) findHeld(chat uint64, match func(*desk.HeldText) bool) *desk.HeldText {
	for _, t := range slices.Backward(append(cc.earlierHeld(chat), cc.heldText(chat))) {
		if t != nil && match(t) {
			return t
		}
	}
	return nil
}

// withEarlierHeld adds steps that send the newest of the sender's earlier held texts. The web UI
// omits them, because it lists those texts itself.
func (cc *commandContext) withEarlierHeld(a Answer, chat uint64) Answer {
	earlier := cc.earlierHeld(chat)
	for _, t := range earlier[max(0, len(earlier)-maxHeldSteps):] {
		if _, sent := cc.sendHeldCommand(chat, t.N, t); sent {
			continue
		}

		label := "Send your earlier message " + quoted(cc.displayText(t.Text), 40)
		step := cc.step(label, "send", chat).withArgs(fmt.Sprint("held ", t.N))
		step.Form = noForm
		a = a.withSteps(step)
	}
	return a
}
