// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"time"
)

// Times after which, below feature level 5, a chat counts as too quiet to be told that the link to the library's own XMPP server broke.
const (
	quietAfter    = 2 * time.Minute  // since somebody wrote
	answeredAfter = 15 * time.Minute // since the patron wrote, if staff haven't answered
	sameBreak     = time.Minute      // links that break again within this time have one break
)

// libraryLink is the desk's connection to the library's own XMPP server, where staff have accounts. The leading node holds it.
type libraryLink struct {
	Node     string // the node that holds it; "" = that node has ended it in good order
	Restored Time   // when it last replaced one that had broken
	Term     uint64 `since:"5"` // in which it was opened
}

func (x *libraryLink) table() Table { return "librarylink" }
func (x *libraryLink) key() key     { return "link" }

// OpenLibraryLink records that a node has connected the desk to the library's own XMPP server. If the link before it broke, some of what
// staff wrote then may be lost without an error. So LinkRestored names, in each chat that somebody has, the last line of staff that
// the patron has; nothing that another node has read can follow it, see linkLost. After the end of its term it is a Conflict.
type OpenLibraryLink struct {
	Node  string
	Lost  Time     // below level 5: since when there has been no link, as far as the node knows
	Typed []Typing // below level 5: what staff were typing shortly before
	Term  uint64   `since:"5"` // in which the node leads
}

// Typing says when staff last typed in a chat.
type Typing struct {
	Chat uint64
	At   Time
}

func (x *OpenLibraryLink) apply(s *state) (reply Reply, err error) {
	if !plain(x.Node, 64) {
		return Reply{}, refuseField(Invalid, "node")
	}
	if x.Term != 0 && x.Term < s.env.Term {
		return Reply{}, refuseField(Conflict, "term")
	}
	was := loadOr(s.tx, &libraryLink{})
	now := &libraryLink{Node: x.Node, Restored: was.Restored, Term: x.Term}
	skipped := was.Term != 0 && x.Term > was.Term+1 // a leader in between may have had a link that it never recorded
	if was.Node != "" || skipped {
		now.Restored = s.now
		for _, chat := range find[Chat](s, chatsIn(Claimed, "")) {
			reply = reply.and(s.confirmLines(chat, x, was.Restored))
		}
	}
	put(s, now)
	return reply, nil
}

// confirmLines emits LinkRestored for a chat. restored is when the event was last emitted.
func (s *state) confirmLines(chat *Chat, x *OpenLibraryLink, restored Time) Reply {
	newest, answer := lastLines(s.tx, chat.Number)
	if newest == nil {
		return Reply{}
	}
	var typed Time
	for _, t := range x.Typed {
		if t.Chat == chat.Number && (answer == nil || t.At > answer.At) {
			typed = max(typed, t.At)
		}
	}
	lost := min(x.Lost, s.now)
	underWay := typed != 0 || lost.Sub(newest.At) < quietAfter || newest.From == FromPatron && lost.Sub(newest.At) < answeredAfter
	if s.now.Sub(restored) < sameBreak {
		underWay = max(typed, newest.At) > restored
	}
	if !underWay && s.meta.Level < level5 {
		return Reply{}
	}
	e := Event{Kind: LinkRestored, Chat: chat.Number, Department: chat.Department}
	e.Audience.Staff = unique(append([]string{chat.Owner}, chat.Joined...))
	if answer != nil {
		e.Line = answer.Line
	}
	return s.emit(e)
}

// linkLost reports whether the command comes from somebody on the library's own XMPP server, by way of a node that no longer holds the
// link. Staff have been told which of their lines arrived, and have sent the others again.
func (s *state) linkLost() bool {
	if s.meta.Level < level5 || s.env.Actor.Session == "" {
		return false
	}
	l := get[libraryLink](s, (&libraryLink{}).key())
	if l == nil {
		return false
	}
	x := get[Session](s, key("").word(s.env.Actor.Session))
	return x != nil && x.Library && x.Node != l.Node
}

// BrokeAgain reports whether a LinkRestored has been followed by another one, which says all that there is to say.
func (r Reader) BrokeAgain(e Event) bool {
	if FeatureLevel(r.src) < level5 {
		return false
	}
	l := load[libraryLink](r.src, (&libraryLink{}).key())
	return l != nil && l.Restored > e.At
}

// lastLines returns the newest line of a chat, and the newest one by staff; nil if there is none. Notes, and what the desk itself says,
// don't count.
func lastLines(src Source, chat uint64) (newest, staff *Line) {
	for l := range linesBack(src, chat) {
		if l.Kind == NoteLine || l.From == FromSystem {
			continue
		}
		newest = cmp.Or(newest, l)
		if l.From == FromStaff {
			return newest, l
		}
	}
	return newest, nil
}

// CloseLibraryLink records that a node has ended the link in good order: everything that staff had written was handled. It does nothing
// if another link has been opened since.
type CloseLibraryLink struct {
	Node string
	Term uint64 `since:"5"` // as in OpenLibraryLink
}

func (x *CloseLibraryLink) apply(s *state) (Reply, error) {
	if l := get[libraryLink](s, (&libraryLink{}).key()); l != nil && l.Node == x.Node && (l.Term == 0 || l.Term == x.Term) {
		put(s, &libraryLink{Restored: l.Restored, Term: l.Term})
	}
	return Reply{}, nil
}
