// SPDX-License-Identifier: Apache-2.0

package console

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"refdesk/cluster/desk"
)

// hasMarker reports whether text starts with a refusal's marker.
var hasMarker = regexp.MustCompile(`^Not [a-z]+( over| to the draft)?: `).MatchString

// otherRefusalRE matches the other ways in which a message could begin a refusal.
var otherRefusalRE = regexp.MustCompile(`^(Not |Nothing (was|to) |Couldn't |Can't |Too late|There is no )`)

// bookkeeping are the events that a refusal may cause.
var bookkeeping = []desk.EventKind{desk.TextHeld, desk.DraftChanged, desk.TicketTypingChanged, desk.ReadMarkerMoved, desk.DutyChanged}

func TestOnlyRefusalsHaveTheMarker(t *testing.T) {
	datadriven.Walk(t, "testdata/talks", func(t *testing.T, path string) {
		sr := newScriptRunner(t)
		datadriven.RunTest(t, path, func(_ *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "desk" {
				level := uint64(desk.Level)
				d.MaybeScanArgs(t, "level", &level)
				sr = newScriptRunnerAt(t, level)
				if d.HasArg("full") {
					sr.addFixtures()
				}
				return d.Expected
			}

			for line := range strings.SplitSeq(d.Input, "\n") {
				sr.assertMarker(strings.TrimSpace(line))
			}
			return d.Expected // TestTalks compares the output
		})
	})
}

// assertMarker runs a line of a talk, and checks how its answer and notifications begin.
func (sr *scriptRunner) assertMarker(line string) {
	before := sr.seq
	sr.out = &strings.Builder{}
	sr.runLine(line)

	for written := range strings.Lines(sr.out.String()) {
		if _, text, ok := strings.Cut(written, " is told: "); ok && hasMarker(text) {
			sr.t.Errorf("%s: got the notification %q, want no marker", line, text)
		}
		if _, text, ok := strings.Cut(written, " reads: "); ok && otherRefusalRE.MatchString(text) && !hasMarker(text) {
			sr.t.Errorf("%s: got %q, want a marker or another beginning", line, text)
		}
	}

	m := typedLine.FindStringSubmatch(line)
	a := sr.last
	if m == nil || a.Text == "" || a.Text == alreadyHandled {
		return
	}

	if got, want := a.Outcome == OutcomeRefused, hasMarker(a.Text); got != want {
		sr.t.Errorf("%s: got the outcome %d for %q, want a refusal: %t", line, a.Outcome, a.Text, want)
	}
	isPreview := strings.HasPrefix(a.Text, previewNotice) || strings.Contains(a.Text, ", who has not got it yet: ")
	if got, want := a.Outcome == OutcomePreviewed, isPreview; got != want {
		sr.t.Errorf("%s: got the outcome %d for %q, want a preview: %t", line, a.Outcome, a.Text, want)
	}

	events := sr.s.events(before)
	changed := slices.ContainsFunc(events, func(e desk.Event) bool {
		return !slices.Contains(bookkeeping, e.Kind) && (e.Kind != desk.TicketChanged || e.Value != desk.ValueSeen)
	})
	p := sr.c.grammar.parse(m[4], m[2] == "", false)
	notUnderstood := m[2] == "" && p.kind == kindText && parseReference(m[4]) == 0 && a.Command == ""
	meantToChange := p.kind == kindCommand && p.args != "" && !isNumber(p.args) && !p.cmd.readOnly && !p.cmd.publishes
	noEffect := len(events) == 0 && a.Reply.At == 0 && len(a.Choices) == 0 && !strings.Contains(a.Text, "already")

	switch marked := hasMarker(a.Text); {
	case marked && changed && !a.Held:
		sr.t.Errorf("%s: got %q, although it changed something", line, a.Text)
	case !marked && (a.Refused != nil || a.Held || (noEffect && (meantToChange || notUnderstood) && !answersWithoutChange(p, a))):
		sr.t.Errorf("%s: got %q, want a refusal's marker", line, a.Text)
	}
}

// answersWithoutChange reports whether a command that can change something was used to look something up,
// or has only proposed its change.
func answersWithoutChange(p parsedInput, a Response) bool {
	proposes := slices.ContainsFunc(a.Next, func(s NextStep) bool { return s.Command == "!"+okCommand })
	return proposes || a.Preview != nil || (p.cmd != nil && (p.cmd.name == "lookup" || p.cmd.name == "swap")) || strings.Contains(a.Text, "cancelled")
}

func TestEmptyListIsNoRefusal(t *testing.T) {
	for script, want := range map[string]bool{
		"sally: !queue": false, "sally: !missed": false, "ben: !mine": false, "sally: !find nothing": false,
		"sally: !claim": true, "ben: !undo": true, "sally: !7": true, "ben: hello": true, "sally: !away": true,
	} {
		if a := runScript(t, script).last; hasMarker(a.Text) != want {
			t.Errorf("%s: got %q, want a marker: %t", script, a.Text, want)
		}
	}
}
