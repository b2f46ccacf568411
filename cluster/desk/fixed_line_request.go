// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// On the library's own XMPP server, fixed lines are contacts that staff have to accept. Some clients, such as Converse.js, show nothing
// from strangers. The lines ask one after another, since a server may drop several requests at once.

// BeginLines gives somebody fixed lines who has just been connected with their account on the library's own XMPP server. It changes nothing
// for those who have chosen before, or whose program is signed in at the desk's own server. The reply's Value is "lines" if they have
// lines.
type BeginLines struct {
	Account string
	Session string // theirs on the library's server, if they are online there
}

func (x *BeginLines) apply(s *state) (Reply, error) {
	if get[Staff](s, staffKey(x.Account)) == nil {
		return Reply{}, refuseField(NotFound, "account")
	}
	if l := get[FixedLines](s, staffKey(x.Account)); l != nil {
		if l.On {
			return Reply{Value: "lines"}, nil
		}
		return Reply{}, nil
	}
	if slices.ContainsFunc(sessionsOf(s.tx, x.Account), func(o *Session) bool { return o.FrontEnd == "xmpp" && o.ID != x.Session }) {
		return Reply{}, nil
	}
	put(s, &FixedLines{Account: x.Account, On: true, Asks: 1})
	reply := s.emitTo(x.Account, Event{Kind: LineModeChanged, Staff: x.Account, Value: "lines"})
	reply.Value = "lines"
	return reply, nil
}

// NoteLineRequest records which of somebody's lines is asking to become their contact; 0 = none.
type NoteLineRequest struct {
	Account string
	Line    uint64
}

func (x *NoteLineRequest) apply(s *state) (Reply, error) {
	if x.Line > FixedLineCount {
		return Reply{}, refuseField(Invalid, "line")
	}
	if l := get[FixedLines](s, staffKey(x.Account)); l != nil && l.Asks != x.Line {
		l.Asks = x.Line
		put(s, l)
	}
	return Reply{}, nil
}
