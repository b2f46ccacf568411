// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// On the library's XMPP server, staff must accept each chat slot into their roster, because some
// clients, such as Converse.js, hide messages from unknown JIDs. The slots send their subscription
// requests one at a time, since a server may drop simultaneous ones.

// BeginLines enables chat slots for an account that was just linked to the library's XMPP server.
// It does nothing if the account has already chosen a mode or has a client connected to the
// built-in server. The reply's Value is "lines" if slots are enabled.
type BeginLines struct {
	Account string
	Session string // the account's session on the library's server, if any
}

func (x *BeginLines) apply(s *state) (Result, error) {
	if get[Staff](s, staffKey(x.Account)) == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}

	if l := get[FixedLines](s, staffKey(x.Account)); l != nil {
		if l.On {
			return Result{Value: ResultLines}, nil
		}
		return Result{}, nil
	}

	otherClient := func(o *Session) bool { return o.FrontEnd == "xmpp" && o.ID != x.Session }
	if slices.ContainsFunc(sessionsOf(s.tx, x.Account), otherClient) {
		return Result{}, nil
	}

	put(s, &FixedLines{Account: x.Account, On: true, Asks: 1})
	result := s.emitTo(x.Account, Event{Kind: LineModeChanged, Staff: x.Account, Value: ValueLines})
	result.Value = ResultLines
	return result, nil
}

// NoteLineRequest records which of an account's slots has a pending subscription request; 0 = none.
type NoteLineRequest struct {
	Account string
	Line    uint64
}

func (x *NoteLineRequest) apply(s *state) (Result, error) {
	if x.Line > FixedLineCount {
		return Result{}, refuseField(Invalid, FieldChatMessage)
	}
	if l := get[FixedLines](s, staffKey(x.Account)); l != nil && l.Asks != x.Line {
		l.Asks = x.Line
		put(s, l)
	}
	return Result{}, nil
}
