// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"testing"
)

func TestMenuFitsTheMoment(t *testing.T) {
	for script, c := range map[string]struct{ want, unwanted string }{
		"sally@1: !":                       {"Give a wait time", "Close chat"},
		"sally@1: On floor 2.; sally@1: !": {"Close chat", "Give a wait time"},
		"sally@t2: !":                      {"Close ticket", "Send your draft"},
		"sally@t2: Dear Mia; sally@t2: !":  {"Send your draft", "Create ticket"},
		"sally: !":                         {"My chats", "Go online"},
		"sally: !off; sally: !":            {"Go online", "Waiting chats"},
	} {
		got := runScript(t, script).last.Choices
		if !slices.Contains(got, c.want) || slices.Contains(got, c.unwanted) || len(got) > menuSize+1 {
			t.Errorf("%s: got %q, want a short list with %q and without %q", script, got, c.want, c.unwanted)
		}
		if strings.ContainsAny(strings.Join(got, ""), "![|") {
			t.Errorf("%s: got %q, want no syntax", script, got)
		}
	}
}

func TestMenuListsFAQsAndRepliesWithoutSending(t *testing.T) {
	for _, pick := range []string{"!2", "!3"} {
		if a := runScript(t, "sally@1: !; sally@1: "+pick).last; a.Posted || (a.Command != "faq" && a.Command != "c") {
			t.Errorf("%s: got %+v, want !faq or !c to run and send nothing", pick, a)
		}
	}
}

func TestCloseTakesTagByOneWord(t *testing.T) {
	runScript(t, "sally@1: Until six.; sally@1: !close hours").assertTalk("sally: !who 1", "closed", "Tagged opening hours.")
}
