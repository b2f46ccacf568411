// SPDX-License-Identifier: Apache-2.0

package health

import (
	"strings"
	"testing"
	"time"

	"refdesk/cmd/internal/node/nodetest"
)

// The log tells of a loss that lasts, once, and of its end; not of elections.
func TestQuorumLossIsReportedOnce(t *testing.T) {
	var w quorumTracker
	for i, step := range []struct{ quorum, changed bool }{
		{true, false},
		{false, false},
		{true, false}, // an election
		{false, false},
		{false, false},
		{false, false},
		{false, true},
		{false, false},
		{false, false},
		{true, true},
		{true, false},
	} {
		if got, _ := w.observe(nodetest.Noon().Add(time.Duration(i)*time.Second), step.quorum); got != step.changed {
			t.Errorf("second %d: news %t", i, got)
		}
	}
}

// A problem is told once it lasts, and again only after it has been gone for long. One without a
// head is told another way.
func TestProblemsAlertOnce(t *testing.T) {
	w := alertTracker{}
	now := nodetest.Noon()
	for i, step := range []struct {
		after         time.Duration
		list, changed string
	}{
		{alertInterval, "a", ""},
		{alertInterval, "", ""}, // it has passed by itself
		{alertInterval, "a", ""},
		{alertInterval, "a b", "a"},
		{alertInterval, "a b", "b"},
		{alertInterval, "b", ""},
		{alertInterval, "a b", ""}, // it comes and goes
		{alertInterval, "a b", ""},
		{realertAfter, "b", ""},
		{alertInterval, "a b", ""},
		{alertInterval, "a b", "a"},
	} {
		list := []problem{{text: "no head"}, {text: "none either"}}
		for title := range strings.FieldsSeq(step.list) {
			list = append(list, problem{title: title, text: title})
		}
		now = now.Add(step.after)
		if got := strings.Join(texts(w.observe(now, list)), " "); got != step.changed {
			t.Errorf("step %d: the news is %q, want %q", i, got, step.changed)
		}
	}
}
