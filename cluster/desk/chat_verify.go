// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"time"

	"refdesk/cluster/desk/internal/mask"
)

// AddressCode is a verification code emailed to a patron. Typing it into the chat verifies their
// address.
type AddressCode struct {
	Hash  string // see CodeHash; "" = no code is valid
	Until Time
	Wrong uint64 // failed attempts
	Sent  uint64 // codes sent for this chat
}

// Limits on verification codes.
const (
	CodeDigits             = 6
	maxAddressCodes        = 5                // per chat
	maxAddressCodeAttempts = 5                // per code
	CodeTTL                = 30 * time.Minute // allows for slow email delivery
)

// CodeHash returns the stored form of a chat's verification code.
func CodeHash(chat *Chat, code string) string {
	h := sha256.Sum256([]byte(chat.Token + " " + code))
	return hex.EncodeToString(h[:])
}

// setChatEmail sets the patron's address. A change resets verification, and stops the system emails
// and the transcript link to the old address. The caller stores the chat.
func (s *state) setChatEmail(c *Chat, address string) {
	if !SameAddress(address, c.Email) {
		s.cancelSystemMailTo(c.Number, c.Email)
		s.moveTranscriptLink(c, c.Email, address)
		s.retireEmail(c, c.Email, address)
		c.Verified = false
		c.EmailFromPatron = false
		c.Code.Hash = ""
		s.withholdUnseen(c)
	}
	c.Email = address
}

// SendAddressCode records a verification code for an open chat, and posts a system message about it.
// The front end emails the code.
type SendAddressCode struct {
	Chat  uint64
	Email string // the recipient; Conflict if the chat's address has changed
	Hash  string // CodeHash of the code
	Text  string // the system message, in the patron's language
}

func (x *SendAddressCode) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}
	if err := firstError(checkText(x.Text, FieldText), checkShort(x.Hash, FieldHash, 2*sha256.Size)); err != nil {
		return Result{}, err
	}
	if s.env.Actor.Kind != StaffKind {
		return Result{}, refuse(NotAllowed)
	}

	if err := chat.CheckCanSendCode(); err != nil {
		return Result{}, err
	}
	if chat.Email != x.Email {
		return Result{}, &Error{Code: Conflict, Field: FieldEmail, Chat: chat.Number}
	}

	chat.Code = AddressCode{Hash: x.Hash, Until: s.now.Add(CodeTTL), Sent: chat.Code.Sent + 1}
	result := s.addChatMessage(chat, ChatMessage{From: FromSystem, Kind: TextMessage, Text: x.Text})
	put(s, chat)
	return result, nil
}

// CheckCanSendCode returns an error if a verification code can't be sent to the chat's patron.
func (c *Chat) CheckCanSendCode() error {
	at, over := c.ended()
	switch {
	case over:
		return &Error{Code: Ended, Staff: c.ClosedBy, At: at, Chat: c.Number}
	case c.Email == "":
		return &Error{Code: NeedsEmail, Field: FieldEmail, Chat: c.Number}
	case c.Verified:
		return &Error{Code: Exists, Field: FieldVerified, Chat: c.Number}
	case c.Code.Sent >= maxAddressCodes:
		return &Error{Code: Busy, Field: FieldCode, Chat: c.Number}
	}

	return nil
}

// checkAddressCode checks a patron's message against the pending verification code. The caller stores
// the chat.
func (s *state) checkAddressCode(chat *Chat, text string) {
	code := mask.Digits(text)
	if chat.Code.Hash == "" || len(code) != CodeDigits {
		return
	}

	valid := s.now < chat.Code.Until
	if !valid || subtle.ConstantTimeCompare([]byte(CodeHash(chat, code)), []byte(chat.Code.Hash)) != 1 {
		chat.Code.Wrong++
		if !valid || chat.Code.Wrong >= maxAddressCodeAttempts {
			chat.Code.Hash = ""
		}
		return
	}

	chat.Verified = true
	chat.Code.Hash = ""
	if t := ticketOf(s.tx, chat.Number); t != nil && SameAddress(t.Email, chat.Email) {
		t.Verified = true
		put(s, t)
	}
	s.emitChat(chat, false, Event{Kind: ContactChanged, Value: AddressVerified})
}

// AddressVerified is the Value of the ContactChanged event after the patron has written the code
// that was sent to their address.
const AddressVerified = "verified"
