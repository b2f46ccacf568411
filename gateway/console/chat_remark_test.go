// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// newRemarkDesk returns a desk on which Sally has claimed chat 1, and then runs the script's lines.
func newRemarkDesk(t *testing.T, script ...string) *scriptRunner {
	sr := newScriptRunner(t)
	sr.out = &strings.Builder{}
	for account, name := range map[string]string{"june": "June Park", "will": "Will Stone", "jruiz": "José Ruiz", "sbell": "Sally Bell"} {
		first, _ := wording.CutWord(name)
		sr.s.admin(&desk.SetStaff{Staff: desk.Staff{
			Account: account, Name: name, PublicName: first, Role: desk.RoleOperator, Departments: []string{"reference"},
		}})
	}

	for _, line := range append([]string{"Mia asks reference: How do I renew?", "sally: 1"}, script...) {
		sr.runLine(line)
	}
	return sr
}

// assertRemark types text in chat 1, and checks that it is held for a colleague or else posted.
func (sr *scriptRunner) assertRemark(text string, want bool) {
	sr.t.Helper()
	sr.runLine("sally@1: " + text)
	got := sr.last.Held && strings.Contains(sr.last.Text, "colleague")
	if got != want || sr.last.Posted == want {
		sr.t.Errorf("%q: got %q, posted = %t; want held = %t", text, sr.last.Text, sr.last.Posted, want)
	}
}

var remarks = []string{
	"Ben, can you take my next one?",
	"ben can you take my next one",
	"Ben: lunch?",
	"Ben - the printer is jammed",
	"Ben—the printer is jammed",
	"Ben,can you help",
	"Ben, the printer is jammed, can you look?",
	"Ben, the printer is jammed, thanks",
	"Ben, 2 patrons are waiting",
	"Ben! Come here",
	"Ben? Are you there?",
	"Ben is this yours?",
	"Ben please take over",
	"Ben Okoro, could you look at this?",
	"Ben and Lena, can one of you take over?",
	"Ben, Lena, who is on next?",
	"Hi Ben, are you free?",
	"Hi, Ben, are you free?",
	"Hi Ben. Lunch at one?",
	"Hi Ben",
	"hey ben I need a break",
	"Good morning Ben, the printer is jammed",
	`Hi Ben,\ncan you take this?`,
	`> How do I renew?\nBen, do you know?`,
	"Jose, your turn",
	"June, can you take this?",
	"Will, can you take this?",
	"Sally Bell, can you take this?",
}

var patronTexts = []string{
	"Ben will help you.",
	"Ben is our law librarian.",
	"Ben can renew it for you.",
	"Ben is there until five, shall I book a slot?",
	"Ben, our law librarian, will help you.",
	"Ben – our law librarian – knows more.",
	"Ben, who is our law librarian, can help.",
	"Ben (our law librarian) can help.",
	"Ben, Lena and I will look into it.",
	"Ben and Lena are in today.",
	"Ben's desk is upstairs.",
	"Ben. He is in on Monday.",
	"Hi, Ben is away today.",
	"Hi Ben is away today",
	"Hello! Ben will be with you soon.",
	"Ben",
	"Ben?",
	"Thanks, Ben",
	"Please email Ben, he knows more.",
	`It is renewed.\nBen, Reference desk`,
	"June 3",
	"June 3, 2027 is the due date.",
	"June, 2027",
	"June - August",
	"Will you need it today?",
	"Benches, desks and chairs are upstairs.",
	"Dora, can you take this?", // another department's
	"Sally, at your service.",  // the sender's own name, which a colleague shares
	"Mia, can you try again?",
}

func TestRemarkToColleagueIsHeld(t *testing.T) {
	sr := newRemarkDesk(t)
	for _, text := range remarks {
		sr.assertRemark(text, true)
	}
	for _, text := range patronTexts {
		sr.assertRemark(text, false)
	}

	sr.assertRemark("Ben, lunch?", true) // the name has been sent, but not as a form of address
	for _, want := range []string{"!note", "!send"} {
		if got := sr.last.ForXMPP(); !strings.Contains(got, want) {
			t.Errorf("got %q, want it to offer %s", got, want)
		}
	}
}

func TestRemarkExceptions(t *testing.T) {
	const remark = "Ben, can you try again?"
	for name, tc := range map[string]struct {
		script []string
		held   bool
	}{
		"name given in the chat":    {[]string{"Mia says 1: this is ben, on my sister's laptop"}, false},
		"name in the email address": {[]string{"Mia leaves her address in 1: ben.roe@example.org"}, false},
		"sent anyway":               {[]string{"sally@1: Hi Ben, welcome", "sally@1: !send"}, false},
		"part of a patron's word":   {[]string{"Mia says 1: I am on the bench"}, true},
		"only held":                 {[]string{"sally@1: Hi Ben, welcome"}, true},
		"saved as a note":           {[]string{"sally@1: !note Ben, look at this"}, true},
		"another name sent anyway":  {[]string{"sally@1: Hi Lena, welcome", "sally@1: !send"}, true},
	} {
		t.Run(name, func(t *testing.T) { newRemarkDesk(t, tc.script...).assertRemark(remark, tc.held) })
	}

	t.Run("name given in the form", func(t *testing.T) {
		sr := newRemarkDesk(t, "Ben asks reference: Maps?", "sally: 2", "sally@2: "+remark)
		if !sr.last.Posted {
			t.Errorf("in Ben's chat: got %q, want it posted", sr.last.Text)
		}

		sr.runLine("sally@1: " + remark)
		if !strings.Contains(sr.last.Text, "Ben in chat 2") {
			t.Errorf("in Mia's chat: got %q, want it to name Ben's chat", sr.last.Text)
		}
	})

	t.Run("short form of the patron's name", func(t *testing.T) {
		sr := newRemarkDesk(t, "William asks reference: Maps?", "sally: 2", "sally@2: Hi Will, which book?")
		if !sr.last.Posted {
			t.Errorf("got %q, want it posted", sr.last.Text)
		}

		sr.runLine("sally@2: " + remark)
		if !sr.last.Held {
			t.Errorf("got %q, want another name held", sr.last.Text)
		}
	})

	t.Run("correction", func(t *testing.T) {
		sr := newRemarkDesk(t, "sally@1 (id a): Hello", "sally@1 (corrects a): "+remark)
		if sr.last.Refused == nil {
			t.Errorf("got %q, want a refusal", sr.last.Text)
		}
	})

	t.Run("email draft", func(t *testing.T) {
		sr := newRemarkDesk(t, "sally@1: !ticket mia@example.org", "sally@t2: "+remark, "sally@t2: !reply")
		if !strings.Contains(sr.last.ForXMPP(), remark) {
			t.Errorf("got %q, want the line in the draft", sr.last.ForXMPP())
		}
	})
}
