// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Other systems export chats, tickets and reference transactions separately. Imported records of one
// library that share a SourceRef are one question. Whenever a record is imported or removed, the joins
// of those that share a ref with it are derived again, so the order of imports doesn't matter.
//
// IDs can match by accident, so a join affects only statistics, tags and multiple-choice fields. It
// never sets Ticket.Chat, which would give one patron the other's transcript.

// QuestionJoin records which conversation a RecordedQuestion describes, and what it added to it.
type QuestionJoin struct {
	Number uint64 // of the chat or ticket; 0 = none
	Tag    bool
	Fields []uint16 // indexes into RecordedQuestion.Fields
}

// joiner derives joins for an import or its undo.
type joiner struct {
	*state
	who AccessSubject // only departments into which they may import are changed
}

func mayJoinIn(src ReadTx, who AccessSubject, department string) bool {
	return Can(who, ImportInto, loadOr(src, &Department{ID: department}).importObject())
}

// recordImported counts a conversation whose messages have just been stored, and records its origin.
// After the last messages, it joins it.
func (s *state) recordImported(i *Import, number uint64, c *Conversation, last bool) {
	if get[importOrigin](s, chatKey(number)) == nil { // these are its first messages
		i.Done++
		put(s, i)
	}

	o := &importOrigin{
		Number:     number,
		Ticket:     i.Kind == ImportedTickets,
		Department: c.Department,
		Opened:     c.Opened,
		Refs:       c.Refs[:min(len(c.Refs), maxSourceRefs)],
		Partial:    !last,
		Redacted:   loadOr(s.tx, &importOrigin{Number: number}).Redacted,
	}
	put(s, o)
	if last {
		joiner{s, i.startedBy(s.tx)}.rejoin(o)
	}
}

// removeOrigin dissolves the joins of a conversation that an undo has just removed. It does so in all
// departments, so that no record refers to the conversation afterwards.
func (s *state) removeOrigin(number uint64) {
	if o := get[importOrigin](s, chatKey(number)); o != nil {
		remove(s, o)
		joiner{s, AccessSubject{Actor: Actor{Kind: AdminKind}}}.rejoin(o)
	}
}

// rejoin derives the joins of the records that share a ref with o.
func (j joiner) rejoin(o *importOrigin) {
	related := joinableOrigins(j.tx, j.who, o.Refs, o.Opened, o.Department)
	if alone := len(related) == 1 && related[0].Number == o.Number; !alone {
		for _, other := range related {
			j.joinConversation(other)
		}
	}

	for _, q := range sharingRef[RecordedQuestion](j.tx, o.Refs, o.Opened) {
		if (q.Join.Number == 0 || q.Join.Number == o.Number) && mayJoinIn(j.tx, j.who, q.Department) {
			j.joinQuestion(q)
			put(j.state, q)
		}
	}
}

// joinableOrigins returns the conversations that a record with these refs, time and department can
// join: those of the same library, in departments into which who may import.
func joinableOrigins(src ReadTx, who AccessSubject, refs []SourceRef, at Time, department string) []*importOrigin {
	return slices.DeleteFunc(sharingRef[importOrigin](src, refs, at), func(o *importOrigin) bool {
		return o.Partial || !o.inLibraryOf(src, department) || !mayJoinIn(src, who, o.Department)
	})
}

// joinConversation points a chat to its ticket, or a ticket to its chat, unless it already has one.
func (j joiner) joinConversation(o *importOrigin) {
	partner := func(current uint64) uint64 {
		if get[importOrigin](j.state, chatKey(current)) != nil {
			return current
		}
		for _, other := range joinableOrigins(j.tx, j.who, o.Refs, o.Opened, o.Department) {
			if other.Ticket != o.Ticket {
				return other.Number
			}
		}
		return 0
	}

	if chat := get[Chat](j.state, chatKey(o.Number)); chat != nil {
		chat.ImportedTicket = partner(chat.ImportedTicket)
		put(j.state, chat)
	} else if t := j.loadTicket(o.Number); t != nil {
		t.ImportedChat = partner(t.ImportedChat)
		put(j.state, t)
	}
}

// joinQuestion finds the conversation that q describes, and copies q's topic and fields to it. The
// conversation's own values win. The caller stores q.
func (j joiner) joinQuestion(q *RecordedQuestion) {
	q.Join = QuestionJoin{}
	found := joinableOrigins(j.tx, j.who, q.Refs, q.At, q.Department)
	if len(found) == 0 {
		return
	}

	q.Join.Number = found[0].Number
	j.editJoined(q, func(department string, tags *[]string, fields *[]FieldValue) {
		if !mayJoinIn(j.tx, j.who, department) { // it was transferred after its import
			return
		}

		j.copyValues(q, department, tags, fields)
	})
}

// copyValues adds those of q's topic and fields that its conversation lacks, and notes them in q.Join.
func (s *state) copyValues(q *RecordedQuestion, department string, tags *[]string, fields *[]FieldValue) {
	tagged := slices.ContainsFunc(*tags, func(tag string) bool { return strings.EqualFold(tag, q.Tag) })
	if q.Tag != "" && !tagged && len(*tags) < MaxTags {
		*tags = append(slices.Clone(*tags), q.Tag)
		q.Join.Tag = true
	}

	for _, v := range s.choiceValues(department, q.Fields) {
		if !hasValue(*fields, v.Name) {
			*fields = append(slices.Clone(*fields), v)
			q.Join.Fields = append(q.Join.Fields, uint16(slices.Index(q.Fields, v)))
		}
	}
}

// unjoinQuestion takes back what the removed question q added to its conversation. Fields that staff
// have edited are kept, and the conversation's other questions fill the gaps.
func (s *state) unjoinQuestion(q *RecordedQuestion) {
	if q.Join.Number == 0 {
		return
	}

	s.editJoined(q, func(department string, tags *[]string, fields *[]FieldValue) {
		before := len(*tags) + len(*fields)
		*tags = slices.DeleteFunc(slices.Clone(*tags), func(tag string) bool { return q.Join.Tag && tag == q.Tag })
		*fields = slices.DeleteFunc(slices.Clone(*fields), func(v FieldValue) bool {
			i := slices.Index(q.Fields, v)
			return i >= 0 && slices.Contains(q.Join.Fields, uint16(i))
		})
		if len(*tags)+len(*fields) == before || !mayJoinIn(s.tx, s.actor(), department) {
			return
		}

		for _, other := range find[RecordedQuestion](s, Range{Index: byChat, Prefix: string(chatKey(q.Join.Number)), Limit: maxJoinsPerRef}) {
			s.copyValues(other, department, tags, fields)
			put(s, other)
		}
	})
}

// editJoined changes the conversation that q describes, and has it indexed again without notifying
// staff or webhooks.
func (s *state) editJoined(q *RecordedQuestion, edit func(department string, tags *[]string, fields *[]FieldValue)) {
	if chat := get[Chat](s, chatKey(q.Join.Number)); chat != nil {
		edit(chat.Department, &chat.Tags, &chat.Fields)
		put(s, chat)
		s.emit(Event{Kind: ConversationImported, Chat: chat.Number, Department: chat.Department})
	} else if t := s.loadTicket(q.Join.Number); t != nil {
		edit(t.Department, &t.Tags, &t.Fields)
		put(s, t)
		s.emit(Event{Kind: ConversationImported, Ticket: t.Number, Department: t.Department})
	}
}

func hasValue(values []FieldValue, name string) bool {
	return slices.ContainsFunc(values, func(v FieldValue) bool { return v.Name == name })
}

// MatchesConversation reports whether importing q into a department would join it to a chat or ticket.
func (r Reader) MatchesConversation(department string, q *RecordedQuestion) bool {
	return len(joinableOrigins(r.src, *r.who, q.Refs, q.At, department)) > 0
}

// JoinedQuestions returns a department's questions that have q's time and one of its refs, and that
// describe or await a conversation. RecordedQuestions omits them.
func (r Reader) JoinedQuestions(department string, q *RecordedQuestion) []*RecordedQuestion {
	return slices.DeleteFunc(sharingRef[RecordedQuestion](r.src, q.Refs, q.At), func(x *RecordedQuestion) bool {
		standsAlone := x.Join.Number == 0 && !x.Linked
		return standsAlone || x.At != q.At || x.Department != department || !mayJoinIn(r.src, *r.who, department)
	})
}
