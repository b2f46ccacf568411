// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"iter"
	"slices"
)

// isActiveStaff reports whether the actor is a member of staff who may use their account.
func (r Reader) isActiveStaff() bool {
	return r.who.Kind == StaffKind && Can(*r.who, OwnAccount, AccessObject{Owner: r.who.ID})
}

// OwnEvents returns the stored events after a seq whose audience names the actor, oldest first.
// Unlike EventsAfter, it does not fail if earlier ones have expired.
func (r Reader) OwnEvents(after uint64) iter.Seq[*Event] {
	if !r.isActiveStaff() {
		return slices.Values([]*Event{})
	}

	prefix := key("").word(r.who.ID)
	return each[Event](r.src, Range{Index: byAccount, Prefix: string(prefix), After: string(prefix.num(after))})
}

// OwnEvent returns an event whose audience names the actor or one of their departments, or nil.
func (r Reader) OwnEvent(seq uint64) *Event {
	e := load[Event](r.src, (&Event{Seq: seq}).key())
	if e == nil || !r.isActiveStaff() {
		return nil
	}
	if !slices.Contains(e.Audience.Staff, r.who.ID) && !overlap(e.Audience.Departments, r.who.Departments) {
		return nil
	}
	return e
}

// DirectMessages returns the actor's direct messages before a seq, newest first: those exchanged with one
// colleague, or all if colleague is "".
func (r Reader) DirectMessages(colleague string, before uint64) iter.Seq[*DirectMessage] {
	if !r.isActiveStaff() {
		return slices.Values([]*DirectMessage{})
	}

	index := byAccount
	prefix := key("").word(r.who.ID)
	if colleague != "" {
		index = byPair
		prefix = prefix.word(colleague)
	}
	return each[DirectMessage](r.src, Range{Index: index, Prefix: string(prefix), After: string(prefix.num(before)), Desc: true})
}

// XMPPPosition returns the highest seq that the actor's XMPP clients have acknowledged. Below feature
// level 9 it includes the acknowledgements of staff pages, as ReadPosition does.
func (r Reader) XMPPPosition() uint64 {
	if !r.isActiveStaff() {
		return 0
	}
	return loadOr(r.src, &position{Account: r.who.ID}).xmpp()
}
