// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// On the library's XMPP server, staff must accept each chat slot into their roster, because some
// clients, such as Converse.js, hide messages from unknown JIDs. The slots send their subscription
// requests one at a time, since a server may drop simultaneous ones.

// EnableSlots enables chat slots for an account that was just linked to the library's XMPP server.
// It does nothing if the account has already chosen a mode or has a client connected to the
// built-in server. The reply's Value is "lines" if slots are enabled.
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
