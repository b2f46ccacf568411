// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"strings"
	"time"
	"unicode"
)

// AddressCode is a code that was mailed to the address that a patron gave. If they write it in the chat, the address is theirs.
type AddressCode struct {
	Hash  string // see CodeHash; "" = no code is valid
	Until Time
	Wrong uint64 // how many wrong codes they have written
	Sent  uint64 // how many codes the chat has had
}

// Limits on codes.
const (
	CodeDigits = 6
	maxCodes   = 5                // of a chat
	maxWrong   = 5                // of a code
	CodeLife   = 30 * time.Minute // a mail can take a while
)

// CodeHash returns the hash under which the desk keeps a code for a chat.
func CodeHash(chat *Chat, code string) string {
	h := sha256.Sum256([]byte(chat.Token + " " + code))
	return hex.EncodeToString(h[:])
}

// setEmail sets the patron's address. What they have proved holds for the earlier one.
func (c *Chat) setEmail(address string) {
	if !SameAddress(address, c.Email) {
		c.Verified, c.Code.Hash = false, ""
	}
	c.Email = address
}

// SendAddressCode records that the patron of an open chat is sent a code, and tells them in the chat. The front end mails the code.
type SendAddressCode struct {
	Chat  uint64
	Email string // where the code goes; if the chat has another address by now, the refusal is Conflict
	Hash  string // CodeHash of the code
	Text  string // what the patron is told, in their language
}

func (x *SendAddressCode) apply(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}
	if err := firstError(checkText(x.Text, "text"), checkShort(x.Hash, "hash", 2*sha256.Size)); err != nil {
		return Reply{}, err
	}
	if s.env.Actor.Kind != StaffKind {
		return Reply{}, refuse(NotAllowed)
	}
	if err := chat.TakesCode(); err != nil {
		return Reply{}, err
	}
	if chat.Email != x.Email {
		return Reply{}, &Error{Code: Conflict, Field: "email", Chat: chat.Number}
	}
	chat.Code = AddressCode{Hash: x.Hash, Until: s.now.Add(CodeLife), Sent: chat.Code.Sent + 1}
	reply := s.addLine(chat, Line{From: FromSystem, Kind: TextLine, Text: x.Text})
	put(s, chat)
	return reply, nil
}

// TakesCode returns the refusal if a chat's patron can't be sent a code.
func (c *Chat) TakesCode() error {
	at, over := c.ended()
	switch {
	case over:
		return &Error{Code: Over, Staff: c.ClosedBy, At: at, Chat: c.Number}
	case c.Email == "":
		return &Error{Code: NeedsEmail, Field: "email", Chat: c.Number}
	case c.Verified:
		return &Error{Code: Exists, Field: "verified", Chat: c.Number}
	case c.Code.Sent >= maxCodes:
		return &Error{Code: Busy, Field: "code", Chat: c.Number}
	}
	return nil
}

// readCode looks for a chat's code in what the patron has written. The caller puts the chat.
func (s *state) readCode(chat *Chat, text string) {
	code := digitsOf(text)
	if chat.Code.Hash == "" || len(code) != CodeDigits {
		return
	}
	if valid := s.now < chat.Code.Until; !valid || subtle.ConstantTimeCompare([]byte(CodeHash(chat, code)), []byte(chat.Code.Hash)) != 1 {
		if chat.Code.Wrong++; !valid || chat.Code.Wrong >= maxWrong {
			chat.Code.Hash = ""
		}
		return
	}
	chat.Verified, chat.Code.Hash = true, ""
	if t := ticketOf(s.tx, chat.Number); t != nil && SameAddress(t.Email, chat.Email) {
		t.Verified = true
		put(s, t)
	}
	s.emitChat(chat, false, Event{Kind: ContactChanged, Value: AddressVerified})
}

// AddressVerified is the Value of the ContactChanged event after the patron has written the code that was sent to their address.
const AddressVerified = "verified"

// digitsOf returns the digits in a text, in whatever script they are: people write "123 456", or "it's １２３４５６".
func digitsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsDigit(r) {
			return -1
		}
		zero := r // in Unicode, the ten digits of a script follow each other
		for unicode.IsDigit(zero - 1) {
			zero--
		}
		return '0' + (r-zero)%10
	}, text)
}
