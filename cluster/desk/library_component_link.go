// SPDX-License-Identifier: Apache-2.0

package desk

import "cmp"

// libraryLink is the state of the XEP-0114 component link to the library's XMPP server, where staff
// have accounts. The Raft leader holds the link.
type libraryLink struct {
	Node     string // the node that holds it; "" = closed cleanly
	Restored Time   // when it was last reopened after a break
	Term     uint64 `since:"5"` // the Raft term in which it was opened
}

func (x *libraryLink) table() Table { return "librarylink" }
func (x *libraryLink) key() key     { return "link" }

// OpenComponentLink records that a node has opened the component link. If the previous link broke,
// staff messages may have been lost silently. In that case it emits ComponentLinkRestored for each
// claimed chat, with the last staff message that arrived; linkLost rejects any that the old node
// proposes later. A stale Term is a Conflict.
type OpenComponentLink struct {
	Node  string
	Lost  Time     // ignored; old logs contain it
	Typed []Typing // likewise
	Term  uint64   `since:"5"` // the node's Raft term as leader
}

// Typing records when staff last typed in a chat.
type Typing struct {
	Chat uint64
	At   Time
}

func (x *OpenComponentLink) apply(s *state) (result Result, err error) {
	if !isPlainText(x.Node, 64) {
		return Result{}, refuseField(Invalid, FieldNode)
	}
	if x.Term != 0 && x.Term < s.env.Term {
		return Result{}, refuseField(Conflict, FieldTerm)
	}

	was := loadOr(s.tx, &libraryLink{})
	link := &libraryLink{Node: x.Node, Restored: was.Restored, Term: x.Term}
	skipped := was.Term != 0 && x.Term > was.Term+1 // a leader in between may have had a link that it never recorded
	if was.Node != "" || skipped {
		link.Restored = s.now
		for _, chat := range find[Chat](s, chatsIn(Claimed, "")) {
			result = result.and(s.emitLinkRestored(chat))
		}
	}

	put(s, link)
	return result, nil
}

// emitLinkRestored emits ComponentLinkRestored for a chat.
func (s *state) emitLinkRestored(chat *Chat) Result {
	newest, answer := lastMessages(s.tx, chat.Number)
	if newest == nil {
		return Result{}
	}

	e := Event{Kind: ComponentLinkRestored, Chat: chat.Number, Department: chat.Department}
	e.Audience.Staff = unique(append([]string{chat.Owner}, chat.Joined...))
	if answer != nil {
		e.MessageNumber = answer.Number
	}
	return s.emit(e)
}

// linkLost reports whether the command came over the component link through a node that no longer
// holds it. Such a command could be a duplicate: staff were shown which messages arrived, and resend
// the rest.
func (s *state) linkLost() bool {
	if s.env.Actor.Session == "" {
		return false
	}

	l := get[libraryLink](s, (&libraryLink{}).key())
	if l == nil {
		return false
	}

	x := get[Session](s, key("").word(s.env.Actor.Session))
	return x != nil && x.Library && x.Node != l.Node
}

// IsLinkRestoreSuperseded reports whether a ComponentLinkRestored event has been superseded by a later one.
func (r Reader) IsLinkRestoreSuperseded(e Event) bool {
	l := load[libraryLink](r.src, (&libraryLink{}).key())
	return l != nil && l.Restored > e.At
}

// lastMessages returns a chat's newest message and newest staff message, ignoring notes and system
// messages. Either may be nil.
func lastMessages(src ReadTx, chat uint64) (newest, staff *ChatMessage) {
	for m := range messagesBack(src, chat) {
		if m.Kind == NoteMessage || m.From == FromSystem {
			continue
		}
		newest = cmp.Or(newest, m)
		if m.From == FromStaff {
			return newest, m
		}
	}
	return newest, nil
}

// CloseComponentLink records that a node closed the link cleanly, with all staff messages handled. It
// does nothing if another link has been opened since. Only earlier releases propose it.
type CloseComponentLink struct {
	Node string
	Term uint64 `since:"5"` // as in OpenComponentLink
}

func (x *CloseComponentLink) apply(s *state) (Result, error) {
	l := get[libraryLink](s, (&libraryLink{}).key())
	if l != nil && l.Node == x.Node && (l.Term == 0 || l.Term == x.Term) {
		put(s, &libraryLink{Restored: l.Restored, Term: l.Term})
	}
	return Result{}, nil
}
