// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// MaxTags is how many tags a chat can have.
const MaxTags = 20

// TagChat adds tags to an open or closed chat, and sets custom fields. If its department lists its
// tags, only those are allowed. Tagging a chat that the actor has to wrap up marks it as answered, and
// the result's Value is then ResultWrapUp.
type TagChat struct {
	Chat   uint64
	Tags   []string
	Fields []FieldValue

	// FromReply marks the tags of a saved reply. They are no action of their own, so they neither end the
	// wrap-up nor replace what UndoChat would undo.
	FromReply bool `since:"18"`
}

func (x *TagChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}

	if err := s.setFields(chat, x.Fields); err != nil {
		return Result{}, err
	}

	wrapsUp := len(x.Tags) > 0 && !x.FromReply && s.actorWrapsUp(chat)
	added, result, err := s.tag(chat, x.Tags)
	if err == nil && len(added) > 0 && !x.FromReply {
		s.recordUndo(chat, undoTag, added)
		put(s, chat)
	}
	if err == nil && len(x.Fields) > 0 {
		result = s.emitChat(chat, false, Event{Kind: ChatFieldsChanged, Staff: s.staffActor()})
	}
	if err == nil && wrapsUp {
		result = s.wrapUpAsAnswered(chat, added)
	}
	return result, err
}

// tag adds tags to a chat, stores it, and returns the tags that are new.
func (s *state) tag(chat *Chat, tags []string) (added []string, result Result, err error) {
	result.Chat = chat.Number
	d := s.closingRules(chat)
	for _, t := range tags {
		if !d.allowsTag(t) {
			return nil, Result{}, &Error{Code: Invalid, Field: FieldTag, Chat: chat.Number}
		}
		if d.repeatsTag(chat.Tags, t) {
			continue
		}
		if len(chat.Tags) >= MaxTags {
			return nil, Result{}, &Error{Code: Busy, Field: FieldTag, Chat: chat.Number}
		}

		t = d.CurrentTag(t)
		chat.Tags = append(chat.Tags, t)
		added = append(added, t)
		chat.ToTag = false
		result = s.emitChat(chat, false, Event{Kind: ChatTagged, Staff: s.env.Actor.ID, Value: t})
	}

	put(s, chat)
	s.retagTicket(chat, added, nil)
	return added, result, nil
}

// retagTicket applies a change of a chat's tags to its ticket. It removes none from a merge target,
// which may have them for reasons of its own.
func (s *state) retagTicket(chat *Chat, added, removed []string) {
	own := s.ownTicket(chat)
	if own == nil {
		return
	}
	t := s.resolveTicket(own.Number)
	if t == nil || t.Masked() {
		return
	}

	d := get[Department](s, departmentKey(t.Department))
	tags := slices.DeleteFunc(slices.Clone(t.Tags), func(tag string) bool {
		return own.Merged == 0 && d.carriesTag(removed, tag)
	})
	for _, tag := range added {
		if len(tags) < MaxTags && !d.repeatsTag(tags, tag) {
			tags = append(tags, tag)
		}
	}

	if !slices.Equal(tags, t.Tags) {
		t.Tags = tags
		s.saveTicket(t, ValueTags, "")
	}
}

// UntagChat removes one tag, under all its names.
type UntagChat struct {
	Chat uint64
	Tag  string
}

func (x *UntagChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}
	if !s.closingRules(chat).carriesTag(chat.Tags, x.Tag) {
		return Result{}, refuseField(NotFound, FieldTag)
	}

	result := s.untag(chat, []string{x.Tag})
	put(s, chat)
	return result, nil
}
