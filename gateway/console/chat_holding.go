// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/ops/triage"
)

// textMessage returns the command that sends text to a chat's patron.
func (cc *commandContext) textMessage(chat uint64, text string) *desk.PostChatMessage {
	return &desk.PostChatMessage{
		Chat:    chat,
		ID:      cc.stanzaID(),
		Kind:    desk.TextMessage,
		Text:    text,
		Resend:  cc.in.Resend,
		Holding: cc.isHolding(chat, text),
	}
}

// isHolding reports whether text only asks a chat's patron to wait. Saved replies are recognised by
// their text, because the web UI inserts them into the reply box.
func (cc *commandContext) isHolding(number uint64, text string) bool {
	var chat *desk.Chat
	var patron triage.Patron
	var replies []*desk.SavedReply
	cc.view(func(r desk.Reader) (err error) {
		chat, err = r.Chat(number)
		if err == nil {
			replies, err = r.HoldingReplyCandidates(number)
		}
		if err == nil {
			patron, err = triage.ReadPatron(r, chat)
		}
		return desk.IgnoreHidden(err)
	})
	if chat == nil {
		return false
	}

	if strings.HasPrefix(text, "> ") { // the patron's own words; see withQuotation
		_, text, _ = strings.Cut(text, "\n")
	}

	holding := map[string]bool{} // a reply sorts before its translations
	for _, savedReply := range replies {
		base := savedReply.Name[:max(0, strings.LastIndexByte(savedReply.Name, '.'))]
		holding[savedReply.Name] = savedReply.Holding || (holding[base] && translationNameRE().MatchString(savedReply.Name))
		if !holding[savedReply.Name] {
			continue
		}

		reply := safelink.Unwrap(savedReply.Text)
		if strings.Contains(reply, "{") {
			reply = cc.fillPlaceholders(reply, invocation{chat: number})
		}
		if triage.EndsWithSavedReply(text, reply) {
			return true
		}
	}

	return triage.IsHoldingReply(text, patron)
}
