// SPDX-License-Identifier: Apache-2.0

package console

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lru"
)

var (
	refusalRE = regexp.MustCompile(`^(No \w+ \w+|Not|Nothing|Please|Couldn't|There is no|Did you mean|That list)\b| (is|are) (missing|empty)\.`)

	// stepPlaceholderRE matches what the sender has to fill in.
	stepPlaceholderRE = regexp.MustCompile(`[A-Z]{3}|\[`)
)

func isRefusal(a Response) bool { return a.Refused != nil || a.Held || refusalRE.MatchString(a.Text) }

// asksBeforeSending reports whether a shows a draft that the next !send will send.
func asksBeforeSending(a Response) bool {
	return a.Ticket != 0 && a.Command == "send" && strings.Contains(a.Text, "\n") &&
		slices.ContainsFunc(a.Next, func(s NextStep) bool { return strings.HasPrefix(s.Command, "!send") })
}

func isAnywayStep(s NextStep) bool { return strings.Contains(s.Label, "anyway") }

func TestNewcomersGetWorkingSteps(t *testing.T) {
	for _, place := range []string{"bot", "chat", "ticket"} {
		t.Run(place, func(t *testing.T) {
			sr := newScriptRunner(t)
			sr.addFixtures()
			sr.out = &strings.Builder{}

			datadriven.RunTest(t, "testdata/talks/newcomer_"+place, func(_ *testing.T, d *datadriven.TestData) string {
				for line := range strings.SplitSeq(d.Input, "\n") {
					sr.runLine(line)
					if m := typedLine.FindStringSubmatch(line); m != nil {
						sr.assertWorkingSteps(line, m[1], parsePlace(m[2]))
					}
				}
				return d.Expected // TestTalks compares the output
			})
		})
	}
}

// assertWorkingSteps checks that the last answer begins with a safe step if it is a refusal, and that
// each complete line that it offers is accepted.
func (sr *scriptRunner) assertWorkingSteps(line, account string, at Conversation) {
	a := sr.last
	if isRefusal(a) && len(a.Choices) == 0 && (len(a.Next) == 0 || isAnywayStep(a.Next[0])) {
		sr.t.Errorf("%s: got %q, want a safe step first", line, a.ForXMPP())
	}
	if i := slices.IndexFunc(a.Next, isAnywayStep); i >= 0 && i < len(a.Next)-1 {
		sr.t.Errorf("%s: got %q, want “anyway” last", line, a.ForXMPP())
	}

	for _, step := range a.Next {
		if stepPlaceholderRE.MatchString(step.Command) {
			continue
		}

		in := sr.input(account, at, "")
		in.Body = step.Command
		if step.Bot {
			in.Conversation = Conversation{}
		}

		got := handle(sr.t, sr.forkConsole(), in)
		asksBack := len(got.Choices) > 0 || asksBeforeSending(got)
		tookEffect := got.Command != "" && got.Reply.Seq != 0
		if isRefusal(got) && !asksBack && !tookEffect {
			sr.t.Errorf("%s: the offered %q got %q, want it accepted", line, step.Command, got.ForXMPP())
		}
	}
}

// forkConsole returns a console with a copy of the desk and of the current lists and proposals.
func (sr *scriptRunner) forkConsole() *Console {
	s, _ := sr.s.clone(sr.t)
	c := New(s, s.Now, sr.c.opts)
	copyCache(c.lists, sr.c.lists)
	copyCache(c.chatLists, sr.c.chatLists)
	copyCache(c.windows, sr.c.windows)
	copyCache(c.lastTypedIn, sr.c.lastTypedIn)
	return c
}

func copyCache[K comparable, V any](to, from lru.Cache[K, V]) {
	for _, key := range from.Keys() {
		value, _ := from.Peek(key)
		to.Add(key, value)
	}
}

func TestUnfinishedWorkIsNamed(t *testing.T) {
	const closed = "sally@t2: Upstairs.; sally@t2: !close"
	assertLastAnswers(t, "", map[string]string{
		closed:                        "You have an unsent draft.\n    | Reopen the ticket: !reopen",
		closed + "; sally: !off":      "unsent draft in ticket 2",
		"sally@t2: Hello.; " + closed: "Discard the draft: !undo draft",
		"sally@t2: Hello.; sally@t2: !send; " + closed:    "Discard the draft: !undo draft",
		"sally@t2: Upstairs.; sally@t2: !snooze tomorrow": "You have an unsent draft.",
		"sally@t2: !close; wait 11m; sally@t2: !undo":     "Reopen the ticket: !reopen",

		"sally@1: Upstairs.; Mia leaves 1":                         "finished: !close TAG\n",
		"sally@1: Upstairs.; sally@1: !tag renewals; Mia leaves 1": "finished: !close\n",
		"sally@1: !ticket mia@example.org; sally@1: !assign ben":   "the chat is still yours.\n    | Transfer the chat: !transfer ben",
	})
}

func TestSwapListKeepsTheColleague(t *testing.T) {
	sr := newScriptRunner(t)
	withRota(t, sr.s)
	sr.assertTalk("sally: !swap ben all")
	all := sr.last

	sr.assertTalk("sally: !swap ben", "!swap ben all")
	short := sr.last
	if len(short.Choices) > 10 || len(short.Choices) >= len(all.Choices) {
		t.Errorf("got %d of %d rows, want at most 10", len(short.Choices), len(all.Choices))
	}
	for i, label := range short.Choices {
		if got, want := short.key(i), all.key(slices.Index(all.Choices, label)); got != want {
			t.Errorf("%s: got %s, want %s", label, got, want)
		}
	}

	sr.assertTalk("sally: !2", "!swap 2 ben")
	sr.assertTalk("sally: !swap 2 ben", "You have asked Ben")
}

func TestFindLabelsItsResults(t *testing.T) {
	sr := newScriptRunner(t)
	sr.addFixtures()
	note := desk.MatchingMessage{Text: desk.Excerpt{Text: "Zotero again"}, Role: desk.FoundInNote, By: "ben"}
	sr.c.opts.Find = fakeSearcher{[]desk.SearchHit{{Number: 1, Name: "Mia", Text: note.Text, Messages: []desk.MatchingMessage{note}}}}
	sr.assertTalk("sally: !find Ben Zotero", `Ben (note): "Zotero again"`, "!find staff:ben Zotero")

	sr.c.opts.Find = fakeSearcher{}
	sr.assertTalk("sally: !find fees", `No results for "fees". The closest FAQs:`)
}

func TestAdviceKeepsTheNamedConversation(t *testing.T) {
	assertLastAnswers(t, "", map[string]string{
		"sally: close ticket 2":               ": !close 2\n",
		"sally: close chat 1":                 ": !close 1\n",
		"sally: close ticket 99":              "!close NUMBER",
		"sally: !reply ticket 2 It is room 4": ": !reply 2 It is room 4\n",
		"sally: open ticket 2":                "Open the ticket: !history 2",
	})
}

func TestTextAtAnIdleBotListsCommands(t *testing.T) {
	sr := newScriptRunner(t)
	sr.assertTalk("sally: any missed chats?", "!missed")
}

func TestUnsentWorkIsNamed(t *testing.T) {
	assertLastAnswers(t, "", map[string]string{
		"sally: ticket #reference tia@example.org Fines; mail 3 from tia@example.org: Where?; sally@t3: Upstairs.; sally@t3: !close": "See your unsent draft: !reply\n    | Continue",

		"sally@t2: !forward it@uni.example Can you check?; sally@t2: !close": "You have an unsent draft in forward 3.",

		"Mia leaves 1; sally@1: !ticket": "the patron has left",
	})
}
