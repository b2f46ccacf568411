// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"strings"
	"unicode"

	"refdesk/gateway/format/xmpp/element"
)

// ThumbsUp is the emoji U+1F44D, as ReadReactions returns it.
const ThumbsUp = "\U0001F44D"

// Reactions is the complete set of a sender's reactions to one message (XEP-0444 §3). Clients send it
// again whenever the user adds or removes one.
type Reactions struct {
	ID     string   // of the message reacted to
	Emojis []string // without skin tones and variation selectors; empty if all were removed
}

// ReadReactions returns the reactions in a message. ok is false if it is not a reaction.
func ReadReactions(message *element.Element) (r Reactions, ok bool) {
	el := message.Child(NSReactions, "reactions")
	if el == nil {
		return r, false
	}

	r.ID = el.Attr("id")
	for reaction := range el.Named(NSReactions, "reaction") {
		r.Emojis = append(r.Emojis, strings.TrimFunc(reaction.Content(), isEmojiPadding))
	}
	return r, true
}

// isEmojiPadding reports whether r can surround an emoji without changing its meaning.
func isEmojiPadding(r rune) bool {
	isSkinTone := r >= 0x1F3FB && r <= 0x1F3FF
	return isSkinTone || unicode.Is(unicode.Variation_Selector, r) || unicode.IsSpace(r)
}
