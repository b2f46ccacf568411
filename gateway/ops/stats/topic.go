// SPDX-License-Identifier: Apache-2.0

package stats

import "refdesk/cluster/desk"

// Topic is a department's tag or topic, with its class in the annual summary.
type Topic struct {
	Name      string
	Class     desk.TopicClass
	Questions int // answered questions that have no READ score and are not consultations
}

// DepartmentTopics lists a department's topics, most used first.
type DepartmentTopics struct {
	Department *desk.Department
	Topics     []Topic
}

// Unclassified counts the transactions that might be directional.
type Unclassified struct {
	Questions int
	Untagged  int // those of them without any topic
}

// topicKey identifies a topic of a department.
type topicKey struct{ department, name string }

// dependsOnTopics reports whether a question's topics decide how the annual summary counts it.
func dependsOnTopics(q *desk.QuestionStats) bool {
	return q.Answered && !q.Consultation && q.ReadLevel == 0
}

func (u *Unclassified) add(q *desk.QuestionStats) {
	if !q.Unclassified || !dependsOnTopics(q) {
		return
	}

	u.Questions++
	if len(q.Tags) == 0 {
		u.Untagged++
	}
}

// Topics returns, for each department, the topics that it offers and those that affect the period.
func (r *Report) Topics() (all []DepartmentTopics) {
	for _, d := range r.departments {
		counts := map[string]int{}
		if !d.Archived {
			for _, name := range d.Topics() {
				counts[r.spelling(name)] = 0
			}
		}
		for topic, n := range r.byTopic {
			if topic.department == d.ID {
				counts[topic.name] = n
			}
		}

		list := DepartmentTopics{Department: d}
		for _, name := range byVolume(counts) {
			list.Topics = append(list.Topics, Topic{name, d.TopicClass(name), counts[name]})
		}
		if len(counts) > 0 {
			all = append(all, list)
		}
	}
	return all
}
