// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// maxTopicRenames limits FAQ.Renames. A form that has missed more of them is reported as a conflict.
const maxTopicRenames = 20

// TopicRename records that one of an FAQ's topics was renamed, so that open forms can follow.
type TopicRename struct {
	N   uint64 // 1, 2, … for each FAQ
	Was string
	Now string
}

// Apply returns topics with the topic replaced in place, because the first one is an FAQ's breadcrumb.
// If both names are present, the earlier position remains. It ignores case, and does not modify topics.
func (x TopicRename) Apply(topics []string) (renamed []string) {
	if !containsFold(topics, x.Was) {
		return topics
	}

	for _, topic := range topics {
		switch {
		case !strings.EqualFold(topic, x.Was) && !strings.EqualFold(topic, x.Now):
			renamed = append(renamed, topic)
		case !slices.Contains(renamed, x.Now):
			renamed = append(renamed, x.Now)
		}
	}
	return renamed
}

// LastRename returns the number of the FAQ's latest TopicRename, or 0. A rename leaves Updated as it is,
// so it takes both to identify a version of the FAQ.
func (f *FAQ) LastRename() uint64 {
	if len(f.Renames) == 0 {
		return 0
	}
	return f.Renames[len(f.Renames)-1].N
}

// FollowRenames applies to topics the renames after number n. ok is false if some are no longer known.
func (f *FAQ) FollowRenames(topics []string, n uint64) (renamed []string, ok bool) {
	var applied uint64
	for _, rename := range f.Renames {
		if rename.N > n {
			topics = rename.Apply(topics)
			applied++
		}
	}
	return topics, n+applied == f.LastRename()
}

// RenameFAQTopic renames or merges a topic in one FAQ without counting as an edit. It does nothing if
// the FAQ lacks the topic.
type RenameFAQTopic struct {
	Slug string
	Was  string
	Now  string
}

func (x *RenameFAQTopic) apply(s *state) (Result, error) {
	faq, err := s.editableFAQ(x.Slug)
	if err != nil {
		return Result{}, err
	}
	if !isPlainText(x.Now, maxFAQItem) {
		return Result{}, refuseField(Invalid, FieldTopics)
	}

	rename := TopicRename{N: faq.LastRename() + 1, Was: x.Was, Now: x.Now}
	topics := rename.Apply(faq.Topics)
	if slices.Equal(topics, faq.Topics) {
		return Result{}, nil
	}

	faq.Topics = topics
	faq.Renames = append(slices.Clone(faq.Renames), rename)
	faq.Renames = faq.Renames[max(0, len(faq.Renames)-maxTopicRenames):]
	put(s, faq)
	return s.faqChanged(faq.Slug), nil
}
