// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"unicode"
)

// Rules for chats at earlier feature levels.

// legacyContinueByMail moves the patron's unanswered message into the chat's ticket, for a reply by
// email. With featureSingleWait, moveWaits does this instead.
func (s *state) legacyContinueByMail(chat *Chat) {
	t := answerTicket(s.tx, chat)
	if t == nil && chat.Email == "" {
		return
	}

	if t == nil {
		// Send no acknowledgement: the patron may only have said thank you.
		t = s.newTicketFrom(chat, "", "", "")
		t.Unread = 1
		put(s, t)
		return
	}

	t = s.resolveTicket(t.Number)
	if t == nil {
		return
	}

	t.Unread++
	t.addWait(Wait{Last: s.meta.Seq, Since: s.now}) // their message is in the chat
	t.Updated = s.now
	s.updateState(t)
}

// legacyChatActive reports whether a chat was active when the link broke. Before
// featureComponentLinkBreaks, only active chats get LinkRestored. newest is the chat's last line,
// and answer its last staff line or nil.
func (s *state) legacyChatActive(x *OpenLibraryLink, newest, answer *Line, restored Time) bool {
	var typed Time
	for _, t := range x.Typed {
		if t.Chat == newest.Chat && (answer == nil || t.At > answer.At) {
			typed = max(typed, t.At)
		}
	}

	if s.now.Sub(restored) < legacySameBreakWindow {
		return max(typed, newest.At) > restored
	}

	idle := min(x.Lost, s.now).Sub(newest.At)
	return typed != 0 || idle < legacyActiveWindow || (newest.From == FromPatron && idle < legacyUnansweredWindow)
}

// updateToTag is the rule before featureWrapUp: a closed chat without a tag is listed for its owner.
// The caller stores the chat.
func (s *state) updateToTag(chat *Chat) {
	chat.ToTag = false
}

// legacyPatronWroteAddress reports whether one of the patron's lines has the chat's address as a whole
// word. With featureGuardedAddresses, givenAddresses decides instead.
func legacyPatronWroteAddress(src Source, chat *Chat) bool {
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,;:<>()"`, r) }
	isAddress := func(word string) bool { return sameAddress(strings.TrimRight(word, ".!?"), chat.Email) }
	for l := range each[Line](src, Range{Prefix: string(chat.key())}) {
		if l.From == FromPatron && slices.ContainsFunc(strings.FieldsFunc(l.Text, isSeparator), isAddress) {
			return true
		}
	}
	return false
}
