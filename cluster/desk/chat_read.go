// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// ChatFilter selects chats. Zero fields match everything.
type ChatFilter struct {
	State      ChatState // required unless Owner or Party is set
	Department string
	Owner      string // owned or joined; only claimed chats
	Party      string // Chats only: like Owner, plus chats that the account watches or is offered
	Excluding  string // only for ChatPage: skip chats that this account owns, has joined or is offered
	ToTag      string // only for ChatPage: ended chats that this account has to wrap up
}

// readable reports whether the actor may read a chat. If IsOnlyRungAsFallback applies to the actor, it also
// removes the patron's details from *chat. It also applies showCurrentTags.
func (r Reader) readable(chat *Chat) bool {
	ok, _ := r.access(chat)
	return ok
}

// access is like readable, but also reports whether the actor may read the chat's messages.
func (r Reader) access(chat *Chat) (ok, lines bool) {
	var d *Department // access depends on it only for staff
	if r.who.Kind == StaffKind {
		d = load[Department](r.src, departmentKey(chat.Department))
	}
	r.showCurrentTags(chat.Department, d, &chat.Tags)

	if r.who.Kind == APIKeyKind {
		return r.who.apiKey.chatAccess(r.src, chat)
	}
	if r.who.Kind != StaffKind {
		ok = CanRead(*r.who, chat.State, objectOf(chat, nil))
		return ok, ok
	}

	o := r.AccessObjectOf(chat, d)
	if !CanRead(*r.who, chat.State, o) {
		return false, false
	}

	lines = !IsOnlyRungAsFallback(*r.who, o)
	if !lines {
		*chat = *chat.WithoutPatronDetails()
	}
	return true, lines
}

// Chat returns a chat.
func (r Reader) Chat(number uint64) (*Chat, error) {
	chat, _, err := r.chat(number)
	return chat, err
}

// chat is like Chat, but also reports whether the actor may read its messages and files.
func (r Reader) chat(number uint64) (chat *Chat, lines bool, err error) {
	chat, err = readOne[Chat](r, chatKey(number), FieldChat)
	if err != nil {
		return nil, false, err
	}

	ok, lines := r.access(chat)
	if !ok {
		return nil, false, refuseField(NotFound, FieldChat)
	}
	return chat, lines, nil
}

// QueuePosition returns the chat's 1-based position in its department's queue, or 0 if it isn't
// waiting.
func (r Reader) QueuePosition(number uint64) (int, error) {
	chat, err := r.Chat(number)
	if err != nil || chat.State != Waiting {
		return 0, err
	}

	rank := 1
	for _, other := range r.queue(Waiting, chat.Department) {
		if other.Queued < chat.Queued || (other.Queued == chat.Queued && other.Number < chat.Number) {
			rank++
		}
	}
	return rank, nil
}

// Chats lists chats, longest waiting first.
func (r Reader) Chats(f ChatFilter) []*Chat {
	var found []*Chat
	switch {
	case f.Party != "":
		asGuest := Range{Index: byGuest, Prefix: string(staffKey(f.Party))}
		found = append(chatsOf(r.src, f.Party), scan[Chat](r.src, asGuest)...)
	case f.Owner != "":
		found = chatsOf(r.src, f.Owner)
	default:
		found = r.queue(f.State, f.Department)
	}

	var out []*Chat
	for _, chat := range found {
		if r.readable(chat) && (f.Department == "" || chat.Department == f.Department) {
			out = append(out, chat)
		}
	}

	slices.SortStableFunc(out, func(a, b *Chat) int { return cmp.Compare(a.Queued, b.Queued) })
	return out
}

// ChatPage returns a page of the chats in a state, longest waiting first, or of those that an
// account has to wrap up, by number.
func (r Reader) ChatPage(f ChatFilter, p PageRequest) Page[*Chat] {
	if f.ToTag != "" {
		l := &listing[Chat, *Chat]{
			ranges:  []Range{{Index: byToTag, Prefix: string(key("").word(f.ToTag))}},
			keySize: 8,
			keep:    r.readable,
			sortKey: func(chat *Chat) string { return string(key("").num(chat.Number)) },
		}
		return l.page(r.src, p)
	}

	l := chatsByWait(r, f.State, f.Department)
	l.keep = func(chat *Chat) bool {
		involved := chat.Owner == f.Excluding || chat.Offer.To == f.Excluding || slices.Contains(chat.Joined, f.Excluding)
		if f.Excluding != "" && involved {
			return false
		}
		return r.readable(chat)
	}
	return l.page(r.src, p)
}

// ChatMessage returns a message. Patrons can't read notes.
func (r Reader) ChatMessage(chat, line uint64) (*ChatMessage, error) {
	_, m, err := r.ChatAndMessage(chat, line)
	return m, err
}

// ChatAndMessage returns a message and its chat, which the permission check loads anyway.
func (r Reader) ChatAndMessage(chat, line uint64) (*Chat, *ChatMessage, error) {
	c, lines, err := r.chat(chat)
	if !lines {
		return nil, nil, firstError(err, refuseField(NotFound, FieldChatMessage))
	}

	m, err := readOne[ChatMessage](r, chatMessageKey(chat, line), FieldChatMessage)
	if err == nil && m.Kind == NoteMessage && r.who.Kind == PatronKind {
		return nil, nil, refuseField(NotFound, FieldChatMessage)
	}
	return c, m, err
}

// OwnChat returns the newest chat of the patron who is reading, or nil if there is none.
func (r Reader) OwnChat() *Chat {
	if r.who.Kind != PatronKind {
		return nil
	}
	return lastChatOf(r.src, r.who.ID)
}

// ChatMessages returns the messages of a chat after a message, at most limit (0 = all). Patrons don't get notes.
func (r Reader) ChatMessages(chat, after uint64, limit int) ([]*ChatMessage, error) {
	if _, lines, err := r.chat(chat); !lines {
		return nil, err
	}
	found := scan[ChatMessage](r.src, Range{Prefix: string(chatKey(chat)), After: string(chatMessageKey(chat, after)), Limit: limit})
	if r.who.Kind == PatronKind {
		found = slices.DeleteFunc(found, func(m *ChatMessage) bool { return m.Kind == NoteMessage })
	}
	return found, nil
}

// HeldText returns the actor's text that was held back in a chat, or NotFound.
func (r Reader) HeldText(chat uint64) (*HeldText, error) {
	return readOne[HeldText](r, heldKey(r.who.ID, chat), FieldHeld)
}

// ClosedChats lists the chats that an account owned, joined or watched and that were closed after a
// time. It considers at most the newest limit chats of each department.
func (r Reader) ClosedChats(account string, after Time, limit int) (out []*Chat) {
	for _, d := range scan[Department](r.src, Range{}) {
		found := scan[Chat](r.src, Range{Index: byEnd, Prefix: string(key("").word(d.ID)), Limit: limit, Desc: true})
		for _, chat := range found {
			if chat.EndTime() <= after {
				break
			}
			if r.readable(chat) && chat.State == Closed && slices.Contains(chat.parties(), account) {
				out = append(out, chat)
			}
		}
	}
	return out
}

// recentChatLimit is how many of a department's newest chats HasAnswered considers.
const recentChatLimit = 20

// HasAnswered reports whether a current or recent chat, other than a practice chat, has an owner.
// It requires ManageDesk.
func (r Reader) HasAnswered() bool {
	for _, d := range scanAuthorized[Department](r, ManageDesk, Range{}) {
		for _, in := range []Range{
			{Index: byState, Prefix: string(key("").word(string(Claimed)).word(d.ID)), Limit: 1},
			{Index: byEnd, Prefix: string(key("").word(d.ID)), Limit: recentChatLimit, Desc: true},
		} {
			found := scan[Chat](r.src, in)
			if slices.ContainsFunc(found, func(chat *Chat) bool { return chat.Owner != "" && !chat.Practice() }) {
				return true
			}
		}
	}
	return false
}
