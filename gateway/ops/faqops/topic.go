// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// HasTopic reports whether an FAQ has a topic, whatever its case.
func HasTopic(faq *desk.FAQ, topic string) bool {
	return slices.ContainsFunc(faq.Topics, isTopic(topic))
}

func isTopic(topic string) func(string) bool {
	return func(other string) bool { return strings.EqualFold(other, topic) }
}

// PreferredSpelling chooses between two spellings of a topic: the first, unless it is empty or only
// the second has capitals.
func PreferredSpelling(first, second string) string {
	if first == "" || (first == strings.ToLower(first) && second != strings.ToLower(second)) {
		return second
	}
	return first
}

// FindTopic returns a topic's preferred spelling among the FAQs, or "" if none has it.
func FindTopic(faqs []*desk.FAQ, topic string) (spelling string) {
	for _, faq := range faqs {
		if i := slices.IndexFunc(faq.Topics, isTopic(topic)); i >= 0 {
			spelling = PreferredSpelling(spelling, faq.Topics[i])
		}
	}
	return spelling
}

// AddTopic adds a topic, unless the FAQ already has it.
func (o Ops) AddTopic(ctx context.Context, stored *desk.FAQ, topic string) error {
	if HasTopic(stored, topic) {
		return nil
	}
	return o.Save(ctx, stored, Patch{Topics: new(append(slices.Clone(stored.Topics), topic))})
}

// RemoveTopic removes a topic, whatever its case.
func (o Ops) RemoveTopic(ctx context.Context, stored *desk.FAQ, topic string) error {
	if !HasTopic(stored, topic) {
		return ErrNoSuchTopic
	}
	return o.Save(ctx, stored, Patch{Topics: new(slices.DeleteFunc(slices.Clone(stored.Topics), isTopic(topic)))})
}

// RenameTopic renames or merges a topic. That is no edit of the FAQ.
func (o Ops) RenameTopic(ctx context.Context, stored *desk.FAQ, from, to string) error {
	if !HasTopic(stored, from) {
		return ErrNoSuchTopic
	}

	topics := desk.TopicRename{Was: from, Now: to}.Apply(stored.Topics)
	if slices.Equal(topics, stored.Topics) {
		return nil
	}

	return o.commit(ctx, &desk.RenameFAQTopic{Slug: stored.Slug, Was: from, Now: to})
}
