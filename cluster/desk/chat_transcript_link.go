// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
)

// An emailed transcript link may have gone to a wrong address, so only the link of one address opens a
// chat: the address of the latest request, or whichever has replaced it since. Each link carries the
// TranscriptLinkID of its address, and works while that is the chat's TranscriptLink.

// TranscriptLinkID identifies the transcript link of a chat for an address, without revealing the address.
func TranscriptLinkID(chat *Chat, address string) string {
	return addressID("transcript", chat, address)
}

// addressID hashes an email address together with a purpose and the chat's token, so that the result
// cannot be matched with that of another chat or purpose.
func addressID(purpose string, chat *Chat, address string) string {
	sum := sha256.Sum256([]byte(purpose + " " + chat.Token + " " + lower(strings.TrimSpace(address))))
	return hex.EncodeToString(sum[:12])
}

// SetTranscriptAddress records that the patron has had the transcript link sent to an address, which ends
// the links to other addresses. The front end sends the email.
type SetTranscriptAddress struct {
	Chat  uint64
	Email string
}

func (x *SetTranscriptAddress) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	switch {
	case err != nil:
		return Result{}, err
	case !isPlainText(x.Email, 254):
		return Result{}, refuseField(Invalid, FieldEmail)
	case chat.Masked:
		return Result{}, chat.refuseOver()
	}

	chat.TranscriptLink = TranscriptLinkID(chat, x.Email)
	put(s, chat)
	return Result{Chat: chat.Number}, nil
}

// moveTranscriptLink ends the link to an address that is being replaced. An earlier link to the new
// address works again. The chat may be nil.
func (s *state) moveTranscriptLink(chat *Chat, old, address string) {
	if chat != nil && chat.TranscriptLink == TranscriptLinkID(chat, old) {
		chat.TranscriptLink = TranscriptLinkID(chat, address)
		put(s, chat)
	}
}
