// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// Limits on chat slots, which the API calls fixed lines.
const (
	ChatSlotCount = 4                // slots per account
	SlotCooldown  = 15 * time.Minute // delay before a slot is reused
	maxSlotUses   = 500              // history entries per account
)

// ChatSlots holds a staff member's slots: a few fixed JIDs that successive chats reuse, instead of one
// JID per chat.
type ChatSlots struct {
	Account string    `departure:"own"`
	On      bool      // newly claimed chats get a slot
	Uses    []SlotUse // in chronological order

	Asks uint64 `since:"4"` // the slot with a pending subscription request on the library's server; 0 = none
}

// SlotUse is the assignment of a chat to a slot. It lasts until another chat takes the slot.
type SlotUse struct {
	Slot  uint64 // 1 to ChatSlotCount
	Chat  uint64
	Seq   uint64 // seq of the event that assigned the slot
	Ended Time   // when the chat ended or changed owner; 0 = in progress
}

// Free reports whether another chat can use the slot at now. A nil SlotUse is free.
func (u *SlotUse) Free(now Time) bool {
	return u == nil || (u.Ended != 0 && now.Sub(u.Ended) >= SlotCooldown)
}

func (x *ChatSlots) table() Table { return "fixed-lines" }
func (x *ChatSlots) key() key     { return staffKey(x.Account) }

func (x *ChatSlots) entries() (out []IndexEntry) {
	for _, u := range x.Uses {
		if u.Ended == 0 {
			out = append(out, IndexEntry{byChat, string(key("").num(u.Chat))})
		}
	}
	return out
}

// Last returns the latest use of a slot, or nil if it was never used.
func (x *ChatSlots) Last(slot uint64) *SlotUse {
	if x == nil {
		return nil
	}

	for i := len(x.Uses) - 1; i >= 0; i-- {
		if x.Uses[i].Slot == slot {
			return &x.Uses[i]
		}
	}
	return nil
}

// SlotUseAt returns a chat's slot assignment as of event seq, or the current one if seq is 0. It
// returns nil if the chat had its own JID.
func (x *ChatSlots) SlotUseAt(chat, seq uint64) (found *SlotUse) {
	if x == nil {
		return nil
	}

	for i := range x.Uses {
		u := &x.Uses[i]
		switch {
		case seq != 0 && u.Seq > seq:
			return found
		case u.Chat == chat:
			found = u
		case found != nil && u.Slot == found.Slot:
			found = nil // another chat has taken it
		}
	}

	return found
}

// SlotOf returns the slot number that SlotUseAt finds, or 0.
func (x *ChatSlots) SlotOf(chat, seq uint64) uint64 {
	if u := x.SlotUseAt(chat, seq); u != nil {
		return u.Slot
	}
	return 0
}

// freeSlot returns the least recently used free slot, or 0 if all are in use.
func (x *ChatSlots) freeSlot(now Time) (slot uint64) {
	var since Time
	for n := uint64(1); n <= ChatSlotCount; n++ {
		var ended Time
		u := x.Last(n)
		if !u.Free(now) {
			continue
		}
		if u != nil {
			ended = u.Ended
		}
		if slot == 0 || ended < since {
			slot = n
			since = ended
		}
	}

	return slot
}

// prune drops uses that are older than the stored events or beyond maxSlotUses, except the latest
// of each slot.
func (x *ChatSlots) prune(now Time) {
	excess := len(x.Uses) - maxSlotUses
	x.Uses = slices.DeleteFunc(slices.Clone(x.Uses), func(u SlotUse) bool {
		excess--
		old := u.Ended != 0 && now.Sub(u.Ended) >= eventTTL
		return (old || excess >= 0) && x.Last(u.Slot).Seq != u.Seq
	})
}

// updateChatSlots releases the slots of a chat's previous owners, and assigns one of the current
// owner's if they use slots. If none is free, the chat gets its own JID. seq identifies the event
// that announces the change.
func (s *state) updateChatSlots(chat *Chat, seq uint64) {
	owner := ""
	if chat.State == Claimed {
		owner = chat.Owner
	}

	for _, x := range find[ChatSlots](s, Range{Index: byChat, Prefix: string(key("").num(chat.Number))}) {
		if x.Account == owner {
			continue
		}

		for i := range x.Uses {
			if u := &x.Uses[i]; u.Chat == chat.Number && u.Ended == 0 {
				u.Ended = s.now
			}
		}
		put(s, x)
	}

	if owner == "" {
		return
	}

	x := get[ChatSlots](s, staffKey(owner))
	if x == nil {
		return
	}

	if u := x.SlotUseAt(chat.Number, 0); u != nil { // the slot has not been reused
		u.Ended = 0
		put(s, x)
	} else if slot := x.freeSlot(s.now); x.On && slot != 0 {
		x.prune(s.now)
		x.Uses = append(x.Uses, SlotUse{Slot: slot, Chat: chat.Number, Seq: seq})
		put(s, x)
	}
}

// SetSlotMode chooses whether chats that the actor claims from now on use chat slots or one JID
// each.
type SetSlotMode struct{ Fixed bool }

func (x *SetSlotMode) apply(s *state) (Result, error) {
	me, err := s.ownAccount()
	if err != nil {
		return Result{}, err
	}

	l := loadOr(s.tx, &ChatSlots{Account: me})
	if l.On == x.Fixed {
		return Result{}, nil
	}

	l.On = x.Fixed
	put(s, l)
	e := Event{Kind: SlotModeChanged, Staff: me, Value: ValueChats, Audience: toStaff(me)}
	if x.Fixed {
		e.Value = ValueSlots
	}
	return s.emit(e), nil
}

// ChatSlots returns the actor's chat slots, or nil if they have never used any.
func (r Reader) ChatSlots() *ChatSlots { return load[ChatSlots](r.src, staffKey(r.who.ID)) }

// On the library's XMPP server, staff must accept each chat slot into their roster, because some
// clients, such as Converse.js, hide messages from unknown JIDs. The slots send their subscription
// requests one at a time, since a server may drop simultaneous ones.

// EnableSlots enables chat slots for an account that was just linked to the library's XMPP server. It
// does nothing if the account has already chosen a mode or has a client connected to the built-in
// server. The result's Value is "lines" if slots are enabled.
type EnableSlots struct {
	Account string
	Session string // the account's session on the library's server, if any
}

func (x *EnableSlots) apply(s *state) (Result, error) {
	if get[Staff](s, staffKey(x.Account)) == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}

	if l := get[ChatSlots](s, staffKey(x.Account)); l != nil {
		if l.On {
			return Result{Value: ResultSlots}, nil
		}
		return Result{}, nil
	}

	otherClient := func(o *Session) bool { return o.FrontEnd == "xmpp" && o.ID != x.Session }
	if slices.ContainsFunc(sessionsOf(s.tx, x.Account), otherClient) {
		return Result{}, nil
	}

	put(s, &ChatSlots{Account: x.Account, On: true, Asks: 1})
	result := s.emitTo(x.Account, Event{Kind: SlotModeChanged, Staff: x.Account, Value: ValueSlots})
	result.Value = ResultSlots
	return result, nil
}

// RecordSlotRequest records which of an account's slots has a pending subscription request; 0 = none.
type RecordSlotRequest struct {
	Account string
	Slot    uint64
}

func (x *RecordSlotRequest) apply(s *state) (Result, error) {
	if x.Slot > ChatSlotCount {
		return Result{}, refuseField(Invalid, FieldChatMessage)
	}
	if l := get[ChatSlots](s, staffKey(x.Account)); l != nil && l.Asks != x.Slot {
		l.Asks = x.Slot
		put(s, l)
	}
	return Result{}, nil
}
