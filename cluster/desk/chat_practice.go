// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"
	"time"
)

// PracticeDepartment is the department of practice chats. No real department can have this ID, so
// these chats ring only for the person practising and are excluded from statistics.
const PracticeDepartment = "Practice"

// practiceTokenPrefix is the prefix of a simulated patron's token. The rest is the account of the person
// practising.
const practiceTokenPrefix = "practice-"

// practiceTimeout is how long a simulated patron waits for the chat to be claimed.
const practiceTimeout = 10 * time.Minute

// Practice reports whether this is a practice chat with a simulated patron.
func (c *Chat) Practice() bool { return c.Department == PracticeDepartment }

// StartPractice opens a practice chat with a simulated patron. It rings only for the actor, is
// excluded from statistics, and its messages are deleted half an hour after it ends. If the actor
// already has an open practice chat, the result names that one.
type StartPractice struct{ Name, Question string }

func (x *StartPractice) apply(s *state) (Result, error) {
	if err := s.authorize(ReadDirectory, AccessObject{}); err != nil || s.env.Actor.Kind != StaffKind {
		return Result{}, refuse(NotAllowed)
	}
	if err := firstError(checkText(x.Question, "question"), checkShort(x.Name, FieldName, 200)); err != nil {
		return Result{}, err
	}

	token := practiceTokenPrefix + s.env.Actor.ID
	if chat := s.resumableChat(token); chat != nil && (chat.State == Waiting || chat.State == Claimed) {
		return Result{Chat: chat.Number, Value: ResultExists}, nil
	}

	s.meta.Number++
	chat := &Chat{
		Number:     s.meta.Number,
		ID:         practiceTokenPrefix,
		Token:      token,
		Department: PracticeDepartment,
		State:      Waiting,
		Opened:     s.now,
		Queued:     s.now,
		Since:      s.now,
		NoStore:    true,
		Name:       x.Name,
		Attached:   []string{PracticeDepartment},
	}

	put(s, chat)
	s.emitChat(chat, true, Event{Kind: ChatOpened, Audience: toStaff(s.env.Actor.ID)})
	result := s.addChatMessage(chat, ChatMessage{From: FromPatron, Kind: TextMessage, ID: practiceTokenPrefix, Text: x.Question})
	s.ring(chat)
	return result, nil
}

// closingRules returns the department whose tags and custom fields apply to a chat, or nil. A practice
// chat uses those of the practising person's department.
func (s *state) closingRules(chat *Chat) *Department {
	if !chat.Practice() {
		return get[Department](s, departmentKey(chat.Department))
	}
	who := subjectOf(s.tx, StaffActor(strings.TrimPrefix(chat.Token, practiceTokenPrefix), ""))
	return practiceDepartment(s.tx, who)
}

// practiceDepartment returns the synthetic department for who's practice chats, with the tags and
// custom fields of their first department.
func practiceDepartment(src ReadTx, who AccessSubject) *Department {
	d := &Department{ID: PracticeDepartment, Name: PracticeDepartment}
	if len(who.Departments) == 0 {
		return d
	}

	if own := load[Department](src, departmentKey(who.Departments[0])); own != nil {
		d.Tags = own.Tags
		d.FormerTags = own.FormerTags
		d.Fields = own.Fields
		d.TagOptional = own.TagOptional
	}
	return d
}

// ringPractice rings a practice chat for the person who practises.
func (s *state) ringPractice(chat *Chat) Result {
	account := strings.TrimPrefix(chat.Token, practiceTokenPrefix)
	chat.Rings = 1
	chat.Rung = []string{account}
	put(s, chat)
	s.startTimer(TimerPatronGone, chat.Number, practiceTimeout)
	return s.emitChat(chat, false, Event{Kind: ChatRang, N: chat.Rings, Audience: Audience{Staff: chat.Rung}})
}

// checkNotPractice returns an error for a practice chat. It guards actions that would reach other
// people.
func (c *Chat) checkNotPractice() error {
	if c.Practice() {
		return &Error{Code: NotAllowed, Field: FieldPractice, Chat: c.Number}
	}
	return nil
}
