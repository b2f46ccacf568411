// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// HeldText is a message that was not delivered, for example because it looked like a mistyped command.
// Its author can still send it. Each account has at most one current text per chat. The author's next
// message, held text or SetAsideHeldText displaces it. Displaced texts are numbered and can be sent only
// by number, so that a request to send the current one never sends an abandoned one.
type HeldText struct {
	Account string `departure:"own"`
	Chat    uint64
	ID      string
	Text    string `text:"words"`
	At      Time
	N       uint64 `since:"6"` // 0 for the current text
	Why     string `since:"6"` // as HoldText.Why
}

// maxEarlierHeld limits an account's displaced texts per chat. The oldest is dropped first.
const maxEarlierHeld = 20

func heldKey(account string, chat uint64) key { return key("").word(account).num(chat) }
func (t *HeldText) table() Table              { return "held" }
func (t *HeldText) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(t.At)))}}
}

func (t *HeldText) key() key {
	if t.N == 0 {
		return heldKey(t.Account, t.Chat)
	}
	return heldKey(t.Account, t.Chat).num(t.N)
}

// heldRange selects an account's held texts in a chat, ordered by N.
func heldRange(account string, chat uint64) Range {
	return Range{Prefix: string(heldKey(account, chat))}
}

// EarlierHeldTexts returns the actor's displaced, unexpired held texts in a chat, oldest first.
func (r Reader) EarlierHeldTexts(chat uint64, now Time) []*HeldText {
	return slices.DeleteFunc(scan[HeldText](r.src, heldRange(r.who.ID, chat)), func(t *HeldText) bool {
		return t.N == 0 || now.Sub(t.At) > r.Timeout(TimeoutHeldText)
	})
}

// HeldTexts returns the actor's unexpired held texts in all chats, both current and displaced.
func (r Reader) HeldTexts(now Time) []*HeldText {
	all := scan[HeldText](r.src, Range{Prefix: string(key("").word(r.who.ID))})
	return slices.DeleteFunc(all, func(t *HeldText) bool { return now.Sub(t.At) > r.Timeout(TimeoutHeldText) })
}

// ChatsWithHeldText returns the chats in which the actor has a current, unexpired held text.
func (r Reader) ChatsWithHeldText(now Time) (chats []uint64) {
	for _, t := range r.HeldTexts(now) {
		if t.N == 0 {
			chats = append(chats, t.Chat)
		}
	}
	return chats
}

// heldText returns the actor's held text number n in a chat, or nil.
func (s *state) heldText(chat, n uint64) *HeldText {
	return get[HeldText](s, (&HeldText{Account: s.env.Actor.ID, Chat: chat, N: n}).key())
}

// displaceHeld stores a numbered copy of the current held text, unless next repeats it or only adds
// lines to it.
func (s *state) displaceHeld(next *HeldText) {
	all := find[HeldText](s, heldRange(next.Account, next.Chat))
	if len(all) == 0 || all[0].N != 0 || strings.HasPrefix(next.Text+"\n", all[0].Text+"\n") {
		return
	}
	if len(all) > maxEarlierHeld {
		remove(s, all[1])
	}

	earlier := *all[0]
	earlier.N = all[len(all)-1].N + 1
	put(s, &earlier)
}

// displaceHeldByMessage leaves the author of a new staff message without a current held text.
func (s *state) displaceHeldByMessage(m *ChatMessage) {
	if m.From != FromStaff {
		return
	}

	held := get[HeldText](s, heldKey(m.By, m.Chat))
	if held == nil {
		return
	}

	file, isFile := s.env.Command.(*PostFile)
	sentAsFile := isFile && file.ID != "" && file.ID == held.ID
	if !sentAsFile {
		s.displaceHeld(&HeldText{Account: m.By, Chat: m.Chat})
	}
	remove(s, held)
	s.emitTo(m.By, Event{Kind: TextHeld, Chat: m.Chat, Staff: m.By, Value: ValueReplaced})
}

// SetAsideHeldText numbers the actor's current held text in a chat, because they have moved on from it.
type SetAsideHeldText struct{ Chat uint64 }

func (x *SetAsideHeldText) apply(s *state) (Result, error) {
	if s.env.Actor.Kind != StaffKind {
		return Result{}, refuse(NotAllowed)
	}

	t := s.heldText(x.Chat, 0)
	if t == nil {
		return Result{}, nil
	}

	s.displaceHeld(&HeldText{Account: t.Account, Chat: x.Chat})
	remove(s, t)
	return s.emitTo(t.Account, Event{Kind: TextHeld, Chat: x.Chat, Staff: t.Account, Value: ValueReplaced}), nil
}

// HoldText stores the actor's current HeldText for a chat.
type HoldText struct {
	Chat uint64
	ID   string
	Text string
	Why  string // the reason in a word: "slip", "unknown", "late", "long", …
}

func (x *HoldText) apply(s *state) (Result, error) {
	if s.env.Actor.Kind != StaffKind {
		return Result{}, refuse(NotAllowed)
	}
	if len(x.Text) == 0 || len(x.Text) > 32<<10 || !isPlainText(x.Why, 32) {
		return Result{}, refuseField(Invalid, FieldText)
	}
	if err := checkShort(x.ID, FieldID, 256); err != nil {
		return Result{}, err
	}

	held := &HeldText{Account: s.env.Actor.ID, Chat: x.Chat, ID: x.ID, Text: x.Text, At: s.now, Why: x.Why}
	s.displaceHeld(held)
	put(s, held)

	result := s.emitTo(s.env.Actor.ID, Event{Kind: TextHeld, Chat: x.Chat, Staff: s.env.Actor.ID, Value: x.Why})
	result.Chat = x.Chat
	return result, nil
}

// SendHeldText sends the text that was held back for a chat.
type SendHeldText struct {
	Chat    uint64
	Holding bool   `since:"6"` // as PostChatMessage.Holding
	N       uint64 `since:"6"` // as HeldText.N
}

// asSent returns a copy without Holding, which a retry cannot derive once the text has been sent.
func (x *SendHeldText) asSent() Command {
	sent := *x
	sent.Holding = false
	return &sent
}

func (x *SendHeldText) apply(s *state) (Result, error) {
	t := s.heldText(x.Chat, x.N)
	if t == nil || s.now.Sub(t.At) > s.timeout(TimeoutHeldText) {
		return Result{}, refuseField(NotFound, FieldHeld)
	}
	if err := checkText(t.Text, FieldText); err != nil {
		return Result{}, err
	}

	remove(s, t)
	return s.addStaffChatMessage(&PostChatMessage{Chat: x.Chat, ID: t.ID, Text: t.Text, Holding: x.Holding})
}

// HeldDropped is the Value of the TextHeld event for a text that was edited or discarded.
const HeldDropped = "dropped"

// DiscardHeldText discards the actor's held text for a chat, if there is one.
type DiscardHeldText struct {
	Chat uint64
	N    uint64 `since:"6"` // as HeldText.N
}

func (x *DiscardHeldText) apply(s *state) (Result, error) {
	if s.env.Actor.Kind != StaffKind {
		return Result{}, refuse(NotAllowed)
	}

	t := s.heldText(x.Chat, x.N)
	if t == nil {
		return Result{}, nil
	}

	remove(s, t)
	return s.emitTo(t.Account, Event{Kind: TextHeld, Chat: x.Chat, Staff: t.Account, Value: HeldDropped}), nil
}
