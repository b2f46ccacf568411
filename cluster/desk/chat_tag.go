// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// MaxTags is how many tags a chat can have.
const MaxTags = 20

// TagChat adds tags to an open or closed chat, and sets closing fields. If its department lists its
// tags, only those are allowed. The first tag removes a chat from the list of chats to tag.
type TagChat struct {
	Chat   uint64
	Tags   []string
	Fields []Field
}

func (x *TagChat) apply(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}

	if err := s.setFields(chat, x.Fields); err != nil {
		return Reply{}, err
	}
	added, reply, err := s.tag(chat, x.Tags)
	if err == nil && len(added) > 0 {
		s.recordUndo(chat, undoTag, added)
		put(s, chat)
	}
	return reply, err
}

// tag adds tags to a chat, stores it, and returns the tags that are new.
func (s *state) tag(chat *Chat, tags []string) (added []string, reply Reply, err error) {
	reply.Chat = chat.Number
	d := s.closingRules(chat)
	for _, t := range tags {
		if !isPlainText(t, 64) || (d != nil && len(d.Tags) > 0 && !slices.Contains(d.Tags, t)) {
			return nil, Reply{}, &Error{Code: Invalid, Field: FieldTag, Chat: chat.Number}
		}
		if slices.Contains(chat.Tags, t) {
			continue
		}
		if len(chat.Tags) >= MaxTags {
			return nil, Reply{}, &Error{Code: Busy, Field: FieldTag, Chat: chat.Number}
		}

		chat.Tags = append(chat.Tags, t)
		added = append(added, t)
		chat.ToTag = false
		reply = s.emitChat(chat, false, Event{Kind: ChatTagged, Staff: s.env.Actor.ID, Value: t})
	}

	put(s, chat)
	return added, reply, nil
}

// UntagChat removes one tag.
type UntagChat struct {
	Chat uint64
	Tag  string
}

func (x *UntagChat) apply(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}
	if !slices.Contains(chat.Tags, x.Tag) {
		return Reply{}, refuseField(NotFound, FieldTag)
	}

	chat.Tags = withoutString(chat.Tags, x.Tag)
	put(s, chat)
	return s.emitChat(chat, false, Event{Kind: ChatUntagged, Staff: s.env.Actor.ID, Value: x.Tag}), nil
}
