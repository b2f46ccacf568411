// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// ArchiveFilter selects messages from a staff member's archive (MAM). Zero fields match everything.
type ArchiveFilter struct {
	Chat          uint64 // only the messages of this chat
	Slot          uint64 // only messages in this chat slot of the actor
	Colleague     string // only messages exchanged with this account
	After, Before uint64 // seqs, exclusive
	Start, End    Time   // inclusive
	Back          bool   // return the newest matches instead of the oldest
	Limit         int    // at least 1
	Changes       bool   // also list corrections and redactions by staff, as ChatMessageRedacted events
}

// matches reports whether a seq and a time match the filter.
func (f *ArchiveFilter) matches(seq uint64, at Time) bool {
	return seq > f.After && (f.Before == 0 || seq < f.Before) && at >= f.Start && (f.End == 0 || at <= f.End)
}

// pastEnd reports whether nothing after this point of a scan can match.
func (f *ArchiveFilter) pastEnd(seq uint64, at Time) bool {
	if f.Back {
		return seq <= f.After || at < f.Start
	}
	return (f.Before != 0 && seq >= f.Before) || (f.End != 0 && at > f.End)
}

// Archive lists the messages that the actor, a staff member, exchanged with patrons and colleagues,
// in chronological order. more reports whether there are matches beyond the limit. The archive is a
// view of the records, so it omits messages that were deleted or that the actor may no longer read.
//
// Messages are returned as the events that delivered them: ChatMessagePosted, DirectMessageSent, and
// ChatClaimed or StaffJoined for a chat's introduction. Chats go back as far as events are stored. If the
// filter names a chat, all of its messages are listed, without the introduction.
func (r Reader) Archive(f ArchiveFilter) (found []Event, more bool, err error) {
	if r.who.Kind != StaffKind {
		return nil, false, refuse(NotAllowed)
	}
	if err := r.authorize(OwnAccount, AccessObject{Owner: r.who.ID}); err != nil {
		return nil, false, err
	}

	switch {
	case f.Chat != 0:
		found, err = r.archivedChatMessages(&f)
		if err == nil && f.Changes {
			found = append(found, r.archivedChanges(&f)...)
		}
	case f.Slot != 0:
		found = r.archivedChats(&f)
	case f.Colleague != "":
		found = r.archivedDirectMessages(&f, byPair, key("").word(r.who.ID).word(f.Colleague))
	default:
		found = r.archivedDirectMessages(&f, byAccount, key("").word(r.who.ID))
		found = append(found, r.archivedChats(&f)...)
	}

	slices.SortFunc(found, func(a, b Event) int {
		if f.Back {
			a, b = b, a
		}
		return cmp.Compare(a.Seq, b.Seq)
	})

	found, more = f.truncate(found)
	return found, more, err
}

// truncate applies the limit to events in scan order, and returns them in chronological order.
func (f *ArchiveFilter) truncate(found []Event) (_ []Event, more bool) {
	more = len(found) > f.Limit
	if more {
		found = found[:f.Limit]
	}
	if f.Back {
		slices.Reverse(found)
	}
	return found, more
}

// scanArchive scans a range in the filter's direction until it has Limit+1 matches. eventOf converts a
// record to its event.
func scanArchive[T any, P recordPointer[T]](r Reader, f *ArchiveFilter, in Range, eventOf func(P) (e Event, ok bool)) []Event {
	var out []Event
	in.Desc = f.Back
	in.Limit = max(f.Limit+1, 50) // many records may not match

	for x := range each[T, P](r.src, in) {
		e, ok := eventOf(x)
		if f.pastEnd(e.Seq, e.At) {
			break
		}
		if ok && f.matches(e.Seq, e.At) {
			out = append(out, e)
		}
		if len(out) > f.Limit {
			break
		}
	}

	return out
}

// startKey returns Range.After for scanning an index by sequence number.
func (f *ArchiveFilter) startKey(prefix key) string {
	switch {
	case f.Back && f.Before != 0:
		return string(prefix.num(f.Before))
	case !f.Back && f.After != 0:
		return string(prefix.num(f.After))
	}
	return ""
}

func (r Reader) archivedDirectMessages(f *ArchiveFilter, index Index, prefix key) []Event {
	in := Range{Index: index, Prefix: string(prefix), After: f.startKey(prefix)}
	return scanArchive(r, f, in, func(m *DirectMessage) (Event, bool) {
		return Event{Kind: DirectMessageSent, Seq: m.Seq, At: m.At, Staff: m.From, To: m.To, Ref: m.Number}, true
	})
}

// archivedChats lists the events of the actor's chats.
func (r Reader) archivedChats(f *ArchiveFilter) []Event {
	bounded := *f
	r.addSeqBounds(&bounded)
	slots := r.ChatSlots()
	me := r.who.ID
	prefix := key("").word(me)
	in := Range{Index: byAccount, Prefix: string(prefix), After: bounded.startKey(prefix)}

	return scanArchive(r, &bounded, in, func(e *Event) (Event, bool) {
		if f.Slot != 0 && slots.SlotOf(e.Chat, e.SlotSeq()) != f.Slot {
			return *e, false
		}

		switch e.Kind {
		case ChatMessagePosted:
			return *e, e.Staff != me || e.Value != string(NoteMessage)
		case ChatClaimed, StaffJoined:
			return *e, e.Staff == me
		}
		return *e, f.Changes && e.isStaffEdit()
	})
}

// archivedChanges lists the corrections and redactions in the filter's chat.
func (r Reader) archivedChanges(f *ArchiveFilter) []Event {
	prefix := key("").num(f.Chat)
	in := Range{Index: byChat, Prefix: string(prefix), After: f.startKey(prefix)}
	return scanArchive(r, f, in, func(e *Event) (Event, bool) { return *e, e.isStaffEdit() })
}

// isStaffEdit reports whether e is a staff member's change to a chat message, as opposed to an erasure.
func (e *Event) isStaffEdit() bool { return e.Kind == ChatMessageRedacted && e.Staff != "" }

// SlotSeq returns the sequence number that determines in which chat slot an event is shown. A
// change to a message belongs in the slot that showed the message.
func (e *Event) SlotSeq() uint64 {
	if e.Kind == ChatMessageRedacted {
		return e.Ref
	}
	return e.Seq
}

// addSeqBounds converts the filter's time bounds to sequence numbers, so that a scan can seek to them.
func (r Reader) addSeqBounds(f *ArchiveFilter) {
	if !f.Back && f.Start > 0 {
		first := scanFirst[Event](r.src, Range{Index: byTime, After: string(key("").num(uint64(f.Start) - 1))})
		if first != nil {
			f.After = max(f.After, first.Seq-1)
		}
	}
	if f.Back && f.End > 0 {
		last := scanFirst[Event](r.src, Range{Index: byTime, After: string(key("").num(uint64(f.End) + 1)), Desc: true})
		if last != nil && (f.Before == 0 || last.Seq+1 < f.Before) {
			f.Before = last.Seq + 1
		}
	}
}

// archivedChatMessages lists the messages of a chat in which the actor takes, or took, part.
func (r Reader) archivedChatMessages(f *ArchiveFilter) ([]Event, error) {
	chat, err := r.Chat(f.Chat)
	if err != nil {
		return nil, err
	}

	me := r.who.ID
	in := Range{Prefix: string(chatKey(chat.Number))}
	isMine := func(m *ChatMessage) bool { return m.By == me }
	tookPart := slices.Contains(chat.parties(), me) || slices.ContainsFunc(scan[ChatMessage](r.src, in), isMine)
	if !tookPart {
		return nil, refuseField(NotFound, FieldChat)
	}

	found := scanArchive(r, f, in, func(m *ChatMessage) (Event, bool) {
		e := Event{
			Kind:          ChatMessagePosted,
			Seq:           m.Seq,
			At:            m.At,
			Chat:          m.Chat,
			MessageNumber: m.Number,
			Department:    chat.Department,
			Staff:         m.By,
			Value:         string(m.Kind),
		}
		return e, m.Kind != NoteMessage || m.By != me
	})

	for i := range found {
		if found[i].Staff != me {
			continue
		}
		if posted := load[Event](r.src, found[i].key()); posted != nil { // events expire before messages
			found[i].Session = posted.Session
		}
	}

	return found, nil
}
