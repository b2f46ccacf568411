// SPDX-License-Identifier: Apache-2.0

// Package notice decides which notifications and messages are waiting for a member of staff. The bell,
// the Team chat page and XMPP offline delivery all use it.
//
// Nothing is copied: notifications are the account's stored events, checked against the current records
// with its current permissions. One is read once an XMPP client has acknowledged it, or a read marker
// from the staff pages covers it.
package notice

import (
	"cmp"
	"math"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/mention"
)

// EncryptedPlaceholder is stored as the body of an encrypted message.
const EncryptedPlaceholder = "This message is encrypted and can only be read in your XMPP client."

// Inbox reads one account's notifications. It is valid as long as its Reader.
type Inbox struct {
	r  desk.Reader
	me string

	delivered uint64 // acknowledged by XMPP clients
	since     uint64 // anything earlier predates read markers
	markers   map[desk.ReadScope]uint64
}

// Open returns the inbox of me, who must be r's actor.
func Open(r desk.Reader, me string) *Inbox {
	in := &Inbox{r: r, me: me, delivered: r.XMPPPosition(), markers: map[desk.ReadScope]uint64{}}
	in.since = r.ReadMarkersSince()
	return in
}

func (in *Inbox) marker(scope desk.ReadScope) uint64 {
	seq, ok := in.markers[scope]
	if !ok {
		seq = in.r.ReadMarker(scope)
		in.markers[scope] = seq
	}
	return seq
}

// markedUpTo returns how far the notifications of a chat or colleague were read on the staff pages.
func (in *Inbox) markedUpTo(scope desk.ReadScope) uint64 {
	return max(in.marker(desk.ReadScope{}), in.marker(scope))
}

// readUpTo is like markedUpTo, for all front ends.
func (in *Inbox) readUpTo(scope desk.ReadScope) uint64 {
	return max(in.since, in.delivered, in.markedUpTo(scope))
}

// IsMarkedRead reports whether a notification or a DirectMessageSent event was read on the staff pages.
func (in *Inbox) IsMarkedRead(e desk.Event) bool {
	return e.Seq <= in.markedUpTo(scopeOf(e)) || in.readInTicket(e)
}

// Unread reports whether a notification or a DirectMessageSent event is unread.
func (in *Inbox) Unread(e desk.Event) bool {
	if e.Seq > in.readUpTo(scopeOf(e)) {
		return !in.readInRoom(e) && !in.readInTicket(e)
	}
	return e.Seq > in.readInBellUpTo() && in.onlyInBell(e)
}

// readInBellUpTo is like readUpTo, for the notifications that XMPP clients don't get.
func (in *Inbox) readInBellUpTo() uint64 {
	return max(in.since, in.marker(desk.ReadScope{}))
}

// readInRoom reports whether e is a mention whose room has been read. A mention is sent after the room's
// message, so the read marker need not have reached the mention's own seq.
func (in *Inbox) readInRoom(e desk.Event) bool {
	if e.Kind != desk.DirectMessageSent {
		return false
	}

	direct, err := in.r.DirectMessage(e.Ref)
	if err != nil || mention.Room(direct) == "" {
		return false
	}

	room := mention.Room(direct)
	for m := range RoomMessages(in.r, room, math.MaxUint64) {
		if m.Seq <= in.marker(desk.ReadScope{Room: room}) {
			return true
		}
		if m.From == e.Staff && m.Seq < e.Seq {
			break
		}
	}
	return false
}

func scopeOf(e desk.Event) desk.ReadScope {
	if e.Kind == desk.DirectMessageSent {
		return desk.ReadScope{Colleague: e.Staff}
	}
	return desk.ReadScope{Chat: e.Chat}
}

// Events returns the stored events after a seq that wait for the account, oldest first. It scans all
// of the account's events in that range. The result depends on no other records, so it can be cached.
func (in *Inbox) Events(after uint64) (events []desk.Event) {
	for e := range in.r.OwnEvents(after) {
		if IsKeptWhileAway(in.me, *e) {
			events = append(events, *e)
		}
	}
	return events
}

// Recent returns the bell's contents, oldest first: everything unread, and up to maxRead each of read
// messages and read notifications. events is the result of Events.
func (in *Inbox) Recent(events []desk.Event, now desk.Time, maxRead int) []desk.Event {
	found := in.current(events, now, maxRead, in.IsRelevantInBell)

	read := 0
	edits := DirectEdits(in.r, "", 0)
	for m := range in.r.DirectMessages("", math.MaxUint64) {
		if read == maxRead && m.Seq <= in.readUpTo(desk.ReadScope{}) {
			break
		}

		switch e := eventOf(m); {
		case !in.isIncoming(m), edits[m.Seq].Hidden():
		case in.Unread(e):
			found = append(found, e)
		case read < maxRead:
			found = append(found, e)
			read++
		}
	}
	return sortedBySeq(found)
}

// Undelivered returns what an XMPP client gets when it comes online, oldest first. acked is the highest
// seq whose acknowledgement may not be committed yet.
func (in *Inbox) Undelivered(acked uint64, now desk.Time) []desk.Event {
	delivered := max(in.delivered, acked)
	events := in.Events(max(delivered, in.marker(desk.ReadScope{})))
	found := slices.DeleteFunc(in.current(events, now, math.MaxInt, in.IsRelevant), in.IsMarkedRead)

	for m := range in.r.DirectMessages("", math.MaxUint64) {
		if m.Seq <= delivered {
			break
		}
		if e := eventOf(m); m.To == in.me && (!in.IsMarkedRead(e) || in.needsXMPP(m)) {
			found = append(found, e)
		}
	}
	return sortedBySeq(found)
}

// current returns those of the events that still matter, with at most maxRead read ones.
func (in *Inbox) current(
	events []desk.Event, now desk.Time, maxRead int, matters func(desk.Event, desk.Time) bool,
) (found []desk.Event) {
	read := 0
	newer := map[subject]uint64{}
	newerUnread := map[subject]bool{}
	for _, e := range slices.Backward(events) {
		if read == maxRead && e.Seq <= in.readInBellUpTo() {
			break
		}

		// After a merge, a note that was read can be newer than one that was not.
		s, limit := in.subjectOf(e)
		stillNews := isColleagueEntry(e) && !newerUnread[s] && in.Unread(e)
		if (newer[s] >= limit && !stillNews) || !matters(e, now) {
			continue
		}

		unread := in.Unread(e)
		newer[s]++
		newerUnread[s] = newerUnread[s] || unread

		switch {
		case unread:
			found = append(found, e)
		case read < maxRead:
			found = append(found, e)
			read++
		}
	}
	return found
}

// isIncoming reports whether a message is from a colleague and has text.
func (in *Inbox) isIncoming(m *desk.DirectMessage) bool { return m.From != in.me && m.Body != "" }

// needsXMPP reports whether a read marker may have passed a message without its content being shown,
// or the client may still display what it retracts.
func (in *Inbox) needsXMPP(m *desk.DirectMessage) bool {
	_, kind := storedDirect(in.r, m).edit()
	return kind == Retraction || !in.isIncoming(m) || m.Body == EncryptedPlaceholder || ForOneClient(in.r, m.Number)
}

// ForOneClient reports whether a message was addressed to a particular XMPP client.
func ForOneClient(r desk.Reader, message uint64) bool {
	stanza, err := r.Stanza(message)
	return err == nil && stanza != nil && stanza.Session != ""
}

func eventOf(m *desk.DirectMessage) desk.Event {
	return desk.Event{Kind: desk.DirectMessageSent, Seq: m.Seq, At: m.At, Staff: m.From, To: m.To, Ref: m.Number}
}

func sortedBySeq(events []desk.Event) []desk.Event {
	slices.SortFunc(events, func(a, b desk.Event) int { return cmp.Compare(a.Seq, b.Seq) })
	return events
}
