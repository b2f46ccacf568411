// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"encoding/hex"
	"time"
)

// Corrected is the Value of a LineRedacted event when the line's author corrected it.
const Corrected = "corrected"

// CorrectLine replaces the text of a line to the patron. Only its author can do that, and only
// while they may write in the chat.
type CorrectLine struct {
	Chat uint64
	Line uint64
	Text string

	Holding bool `since:"6"` // as PostLine.Holding
}

func (x *CorrectLine) apply(s *state) (Result, error) {
	if err := checkText(x.Text, FieldText); err != nil {
		return Result{}, err
	}

	chat, err := s.writableChat(x.Chat)
	if err != nil {
		return Result{}, err
	}

	l := get[Line](s, lineKey(chat.Number, x.Line))
	if l == nil || l.By != s.env.Actor.ID || l.From != FromStaff || l.Kind != TextLine {
		return Result{}, refuseField(NotFound, FieldLine)
	}

	text, masked := s.maskLiveCards(x.Text)
	result := Result{Chat: chat.Number, Line: l.Line}
	if l.Text != text {
		becomesAnswer := l.Holding && !x.Holding
		l.Text = text
		l.CardMasked = masked
		l.Holding = x.Holding
		put(s, l)
		if becomesAnswer {
			chat.Answered = true
			chat.Owed = chat.Owed && l.Line != chat.Lines
			s.restartSilence(chat)
			put(s, chat)
		}

		result = result.and(s.emitChat(chat, true, Event{
			Kind: LineRedacted, Line: l.Line, Staff: l.By, Ref: l.Seq, Value: Corrected, Session: s.env.Actor.Session,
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

// ReplaceMessage records that the actor's message Of was corrected or retracted by message ID,
// which may be empty. If the original is a HeldText, it is discarded.
type ReplaceMessage struct {
	Chat   uint64
	ID, Of string
}

func (x *ReplaceMessage) apply(s *state) (Result, error) {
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
