// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"encoding/hex"
	"time"
)

// Corrected is the Value of a ChatMessageRedacted event when the message's author corrected it.
const Corrected = "corrected"

// CorrectChatMessage replaces the text of a message to the patron. Only its author can do that, and
// only while they may write in the chat.
type CorrectChatMessage struct {
	Chat          uint64
	MessageNumber uint64
	Text          string

	Holding bool `since:"6"` // as PostChatMessage.Holding
}

func (x *CorrectChatMessage) apply(s *state) (Result, error) {
	if err := checkText(x.Text, FieldText); err != nil {
		return Result{}, err
	}

	chat, err := s.writableChat(x.Chat)
	if err != nil {
		return Result{}, err
	}

	m := get[ChatMessage](s, chatMessageKey(chat.Number, x.MessageNumber))
	if m == nil || m.By != s.env.Actor.ID || m.From != FromStaff || m.Kind != TextMessage {
		return Result{}, refuseField(NotFound, FieldChatMessage)
	}

	text, masked := s.maskLiveCards(x.Text)
	result := Result{Chat: chat.Number, MessageNumber: m.Number}
	if m.Text != text {
		becomesAnswer := m.Holding && !x.Holding
		m.Text = text
		m.CardMasked = masked
		m.Holding = x.Holding
		put(s, m)
		if becomesAnswer {
			chat.Answered = true
			chat.Owed = chat.Owed && m.Number != chat.MessageCount
			s.restartSilence(chat)
			put(s, chat)
		}

		result = result.and(s.emitChat(chat, true, Event{
			Kind: ChatMessageRedacted, MessageNumber: m.Number, Staff: m.By, Ref: m.Seq, Value: Corrected, Session: s.env.Actor.Session,
		}))
	}

	if masked {
		result.Value = ResultMasked
	}
	return result, nil
}

// Correction maps the ID of an XEP-0308 correction to that of the original message. In a later
// correction or retraction, some XMPP clients refer to the original and others to the correction.
type Correction struct {
	Account string `departure:"own"`
	Chat    uint64 // chat or ticket number
	Hash    string // of the correction's id
	ID      string // client-generated ID of the original message
	At      Time
}

const correctionTTL = 24 * time.Hour

func (c *Correction) table() Table { return "correction" }
func (c *Correction) key() key     { return heldKey(c.Account, c.Chat).word(c.Hash) }
func (c *Correction) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(c.At)))}}
}

// idHash hashes a message ID, which may contain any characters, for use in a key.
func idHash(id string) string {
	sum := sha256.Sum256([]byte(id))
	return hex.EncodeToString(sum[:16])
}

// Correction looks up the actor's correction in a chat by its ID, or returns NotFound.
func (r Reader) Correction(chat uint64, id string) (*Correction, error) {
	return readOne[Correction](r, (&Correction{Account: r.who.ID, Chat: chat, Hash: idHash(id)}).key(), "correction")
}

// RecordCorrection records that the actor's message Of was corrected or retracted by message ID,
// which may be empty. If the original is a HeldText, it is discarded.
type RecordCorrection struct {
	Chat   uint64
	ID, Of string
}

func (x *RecordCorrection) apply(s *state) (Result, error) {
	me := s.env.Actor.ID
	if s.env.Actor.Kind != StaffKind {
		return Result{}, refuse(NotAllowed)
	}
	if err := firstError(checkShort(x.ID, FieldID, 256), checkShort(x.Of, "of", 256)); err != nil {
		return Result{}, err
	}
	if x.ID != "" {
		put(s, &Correction{Account: me, Chat: x.Chat, Hash: idHash(x.ID), ID: x.Of, At: s.now})
	}

	for _, t := range find[HeldText](s, heldRange(me, x.Chat)) {
		if t.ID == x.Of {
			remove(s, t)
			return s.emitTo(me, Event{Kind: TextHeld, Chat: x.Chat, Staff: me, Value: ValueReplaced}), nil
		}
	}
	return Result{}, nil
}
