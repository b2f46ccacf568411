// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"reflect"
	"strings"
)

// lateAddition records that a masked chat or ticket got new text, such as a note, a name or an
// email address. It is masked again one retention period after the last addition.
type lateAddition struct {
	Number uint64 // chat or ticket
	At     Time
}

func (a *lateAddition) table() Table { return "late-addition" }
func (a *lateAddition) key() key     { return key("").num(a.Number) }

// trackLateAddition is called by put for every changed record, so that no command can add text to a
// masked chat or ticket unnoticed.
func (s *state) trackLateAddition(before, after record) {
	switch s.env.Command.(type) {
	case *Expire, *ImportConversation: // they write only masked text to masked records
		return
	}

	switch was := before.(type) {
	case *Chat:
		chat := after.(*Chat)
		grew := chat.MessageCount > was.MessageCount || chat.ContactUntil > was.ContactUntil // see PendingTicket.Subject
		if was.Masked && (grew || s.personalText(chat) != s.personalText(was)) {
			put(s, &lateAddition{Number: chat.Number, At: s.now})
		}
	case *Ticket:
		t := after.(*Ticket)
		if was.Masked() && (t.Entries > was.Entries || s.personalText(t) != s.personalText(was)) {
			put(s, &lateAddition{Number: t.Number, At: s.now})
		}
	}
}

// personalText joins the fields of a record that retention clears or masks.
func (s *state) personalText(r record) string {
	var text strings.Builder
	v := reflect.ValueOf(r).Elem()
	shapeOf(v.Type()).eachText(v, s.meta.Level, func(kind textKind, field reflect.Value) {
		if kind != textItem {
			fmt.Fprintf(&text, "%q", field.Interface())
		}
	})
	return text.String()
}

// expireLateAdditions masks the chats and tickets whose additions have expired. It returns the
// number of records changed.
func (s *state) expireLateAdditions() (n int) {
	for _, a := range find[lateAddition](s, Range{}) {
		changed, done := s.maskAddition(a)
		if done {
			remove(s, a)
			n += changed + 1
		}
		if n >= batchRecords {
			break
		}
	}
	return n
}

// maskAddition masks a chat or ticket again if that is due. done is also true if there is nothing to
// do: it was erased or removed, or it was reopened and will expire like any other.
func (s *state) maskAddition(a *lateAddition) (changed int, done bool) {
	if chat := get[Chat](s, chatKey(a.Number)); chat != nil && !chat.Erased() {
		d := loadOr(s.tx, &Department{ID: chat.Department})
		period := d.RetentionPeriod()
		if chat.NoStore && chat.List() != Missed {
			period = s.timeout(TimeoutResumable)
		}

		end, over := chat.ended()
		if !over || s.now.Sub(max(a.At, end)) < period || s.keepsChat(chat, d) {
			return 0, false
		}
		return s.maskChat(chat), true
	}

	if t := get[Ticket](s, ticketKey(a.Number)); t != nil && t.Masked() && !t.Erased() {
		d := loadOr(s.tx, &Department{ID: t.Department})
		if s.now.Sub(a.At) < d.RetentionPeriod() || s.keepsTicket(t, d) {
			return 0, false
		}
		return s.maskTicket(t), true
	}
	return 0, true
}
