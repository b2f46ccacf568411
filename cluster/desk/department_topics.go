// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// TopicClass is how the annual summary counts a topic's questions if they have no READ score.
type TopicClass string

// The classes of topics.
const (
	UnclassifiedTopic TopicClass = ""
	ReferenceTopic    TopicClass = "reference"
	DirectionalTopic  TopicClass = "directional"
)

// MaxClassifiedTopics limits the topics that a department can classify.
const MaxClassifiedTopics = 400

// TopicClass returns the class of a tag or topic, ignoring case. d may be nil.
func (d *Department) TopicClass(topic string) TopicClass {
	matches := func(t string) bool { return strings.EqualFold(t, topic) }
	switch {
	case d != nil && slices.ContainsFunc(d.ReferenceTopics, matches):
		return ReferenceTopic
	case d != nil && slices.ContainsFunc(d.DirectionalTopics, matches), matches("directions"), matches("directional"):
		return DirectionalTopic
	}
	return UnclassifiedTopic
}

// SetTopicClass classifies a topic. Any other class than the two returns it to its default.
func (d *Department) SetTopicClass(topic string, class TopicClass) {
	matches := func(t string) bool { return strings.EqualFold(t, topic) }
	d.ReferenceTopics = slices.DeleteFunc(d.ReferenceTopics, matches)
	d.DirectionalTopics = slices.DeleteFunc(d.DirectionalTopics, matches)

	switch class {
	case ReferenceTopic:
		d.ReferenceTopics = append(d.ReferenceTopics, topic)
	case DirectionalTopic:
		d.DirectionalTopics = append(d.DirectionalTopics, topic)
	}
}

// classOf classifies a question by its READ level or, if that is 0, by its tags. One reference topic
// makes it a reference question, but it is directional only if all its topics are.
func (d *Department) classOf(level uint8, tags []string) TopicClass {
	switch {
	case level == 1:
		return DirectionalTopic
	case level > 1:
		return ReferenceTopic
	case len(tags) == 0:
		return UnclassifiedTopic
	}

	class := DirectionalTopic
	for _, tag := range tags {
		switch d.TopicClass(tag) {
		case ReferenceTopic:
			return ReferenceTopic
		case UnclassifiedTopic:
			class = UnclassifiedTopic
		}
	}
	return class
}

// validTopicClasses reports whether the classified topics are valid tags, each in only one class.
func (d *Department) validTopicClasses() bool {
	all := slices.Concat(d.ReferenceTopics, d.DirectionalTopics)
	malformed := func(topic string) bool { return !isPlainText(topic, 64) }
	inBoth := func(topic string) bool { return d.TopicClass(topic) == ReferenceTopic }
	return len(all) <= MaxClassifiedTopics && !slices.ContainsFunc(all, malformed) && !slices.ContainsFunc(d.DirectionalTopics, inBoth)
}
