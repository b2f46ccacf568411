// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Step is something that the reader of an answer may want to do next.
type Step struct {
	Label   string // as on a button: "Take it back"
	Command string // as it is typed where the answer is read: "!take", "!email ADDRESS"
	Bot     bool   // it is typed at the desk's bot instead
	Form    string // the command whose form asks for the words in capitals; "" if there are none
}

// String returns the step as a sentence: "To take it back: !take."
func (s Step) String() string {
	first, n := utf8.DecodeRuneInString(s.Label)
	text := fmt.Sprintf("To %c%s", unicode.ToLower(first), s.Label[n:])
	if s.Bot {
		text += ", send the desk's bot"
	}
	if s.Command == "!" {
		return text + ": !"
	}
	return text + ": " + s.Command + "."
}

// stepAt returns the step that runs a command about a chat or ticket, for readers at a place.
func stepAt(place Place, label, command string, number uint64) Step {
	return Step{Label: label, Command: wordAt(place, command, number)}
}

// with adds arguments to a step's command.
func (s Step) with(args string) Step {
	s.Command += " " + args
	return s
}

// step is stepAt for the sender of the input. At a chat's address, some commands can only be about that chat.
func (cc *commandContext) step(label, command string, number uint64) Step {
	row := cc.grammar.words[command]
	if cc.atBot() || number == 0 || number == cc.in.Place.number() || row.number == anyNumber {
		return stepAt(cc.in.Place, label, command, number)
	}
	s := stepAt(Place{}, label, command, number)
	s.Bot = true
	return s
}

// ask is step for a command that needs words; they stand in capitals for what the sender has to write.
func (cc *commandContext) ask(label, command string, number uint64, words string) Step {
	s := cc.step(label, command, number).with(words)
	s.Form = command
	return s
}

// example is ask for what no form asks for: pages leave it out.
func (cc *commandContext) example(label, command, words string) Step {
	s := cc.ask(label, command, 0, words)
	s.Form = noForm
	return s
}

// noForm stands for the form of a step that can only be typed.
const noForm = "-"

// says sets the text of an answer.
func (a Answer) says(format string, args ...any) Answer {
	a.Text = fmt.Sprintf(format, args...)
	return a
}

// next adds steps to an answer.
func (a Answer) next(steps ...Step) Answer {
	a.Next = append(a.Next, steps...)
	return a
}

// Written returns the answer as chat programs show it: with the text that was not sent, the numbers of the choices, and what to type for
// each next step.
func (a Answer) Written() string {
	if a.Text == "" {
		return ""
	}
	b := strings.Builder{}
	b.WriteString(a.Text)
	if a.Unsent != "" {
		fmt.Fprintf(&b, " Your text: «%s».", a.Unsent)
	}
	if len(a.Choices) > 0 {
		fmt.Fprintf(&b, " %s:", a.Pick)
		for i, label := range a.Choices {
			fmt.Fprintf(&b, "\n%d  %s", i+1, label)
		}
	}
	between := " "
	if strings.Contains(b.String(), "\n") { // the steps get a line of their own
		between = "\n"
	}
	for _, s := range a.Next {
		b.WriteString(between + s.String())
		between = " "
	}
	return b.String()
}

// OnPage returns the answer for pages, which have buttons for its choices and steps. A text that was not sent is repeated unless the desk
// holds it, since then the page shows it.
func (a Answer) OnPage() string {
	if a.Unsent == "" || a.Held {
		return a.Text
	}
	return fmt.Sprintf("%s Your text: «%s».", a.Text, a.Unsent)
}

// Buttons returns the steps for which a page has buttons where the answer is shown, the choices first.
func (a Answer) Buttons() []Step {
	var out []Step
	for i, label := range a.Choices {
		out = append(out, Step{Label: label, Command: fmt.Sprintf("!%d", i+1)})
	}
	for _, s := range a.Next {
		if !s.Bot && s.Form != noForm && !(a.Held && s.Command == "!send") { // the page has buttons beside the held text
			out = append(out, s)
		}
	}
	return out
}
