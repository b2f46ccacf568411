// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/gateway/stafftext"
)

// NextStep is a suggested follow-up command in a Response. In a chat or ticket, answers give steps instead of
// asking questions, because a plain reply would go to the patron.
type NextStep struct {
	Label   string // button label, such as "Claim it"
	Command string // what to type, such as "!claim" or "!email EMAIL"
	Bot     bool   // Command must be sent to the desk's bot, not typed in this conversation
	Form    string // the command whose form collects the upper-case placeholders, if any
}

// String returns the step as a line: "Claim it: !claim".
func (s NextStep) String() string {
	return stafftext.Step{Label: s.Label, Command: s.Command, Bot: s.Bot}.String()
}

// stepAt returns a step that runs command on a chat or ticket, in the syntax used at place.
func stepAt(conversation Conversation, label, command string, number uint64) NextStep {
	return NextStep{Label: label, Command: syntaxAt(conversation, command, number)}
}

// withArgs adds arguments to a step's command.
func (s NextStep) withArgs(args string) NextStep {
	if args == "" {
		return s
	}

	s.Command += " " + args
	return s
}

// step returns a step for the sender. If the command can't target that number from the current chat
// or ticket, the step refers the sender to the bot.
func (cc *commandContext) step(label, command string, number uint64) NextStep {
	cmd := cc.grammar.byName[command]
	if cc.atBot() || number == 0 || number == cc.in.Conversation.number() || cmd.number == anyNumber {
		return stepAt(cc.in.Conversation, label, command, number)
	}
	s := stepAt(Conversation{}, label, command, number)
	s.Bot = true
	return s
}

// formStep is like step, but appends upper-case placeholders that the sender must fill in.
func (cc *commandContext) formStep(label, command string, number uint64, words string) NextStep {
	s := cc.step(label, command, number).withArgs(words)
	s.Form = command
	return s
}

// exampleStep is like formStep, for arguments that have no form. The web UI omits such steps.
func (cc *commandContext) exampleStep(label, command, words string) NextStep {
	s := cc.formStep(label, command, 0, words)
	s.Form = noForm
	return s
}

// sendAnyway labels the step that releases a held text.
const sendAnyway = "Send it to the patron anyway"

// noForm is the NextStep.Form of a step that can only be typed.
const noForm = "-"

// typedOnly returns s as a step that the web UI omits.
func typedOnly(s NextStep) NextStep {
	s.Form = noForm
	return s
}

// menuStep opens the "!" menu.
var menuStep = NextStep{Label: "See what you can do now", Command: "!"}

func (cc *commandContext) helpStep() NextStep { return cc.step("See the commands", "help", 0) }

// usageHelpStep returns the step that explains the named command, or else all of them.
func (cc *commandContext) usageHelpStep(name string) NextStep {
	if cc.grammar.byName[name] == nil {
		return typedOnly(cc.helpStep())
	}
	return cc.exampleStep("See how it works", "help", name)
}

// withText replaces the text of an answer, and with it the outcome.
func (a Response) withText(format string, args ...any) Response {
	a.Outcome = OutcomeAnswered
	a.Text = fmt.Sprintf(format, args...)
	return a
}

// withSteps adds steps to an answer.
func (a Response) withSteps(steps ...NextStep) Response {
	a.Next = append(a.Next, steps...)
	return a
}

// withLeadingSteps is like withSteps, for a text whose first line introduces a long quotation.
// The steps follow that line, because some XMPP clients fold long messages.
func (a Response) withLeadingSteps(steps ...NextStep) Response {
	a.StepsLead = true
	return a.withSteps(steps...)
}

// withLink adds a labelled link below the steps, unless url is empty.
func (a Response) withLink(label, url string) Response {
	if url != "" {
		a.Links = append(a.Links, label+": "+url)
	}
	return a
}

// ForXMPP renders the answer for XMPP clients: the text, the unsent text, the choices, the steps and
// the links.
func (a Response) ForXMPP() string {
	if a.Text == "" {
		return ""
	}

	lines := strings.Split(a.textWithUnsent(), "\n")
	for i, label := range a.Choices {
		if a.Compact && i > 0 {
			lines[len(lines)-1] += ", " + a.key(i) + " " + label
			continue
		}
		if heading := a.Headings[i]; heading != "" {
			lines = append(lines, heading+":")
		}
		lines = append(lines, a.key(i)+" "+label)
	}
	if a.Pick != "" {
		lines = append(lines, a.Pick)
	}

	at := len(lines)
	if a.StepsLead {
		at = 1
	}
	lines = slices.Insert(lines, at, mapSlice(a.Next, NextStep.String)...)
	return strings.Join(append(lines, a.Links...), "\n")
}

// textWithUnsent appends the sender's unsent text unchanged, so that they can copy it.
func (a Response) textWithUnsent() string {
	if a.Unsent == "" {
		return a.Text
	}
	return a.Text + ` Your text: "` + a.Unsent + `"`
}

// key returns what to type for choice i.
func (a Response) key(i int) string {
	if a.Keys != nil {
		return a.Keys[i]
	}
	return "!" + strconv.Itoa(i+1)
}

// ForWeb renders the answer for the web UI, which shows choices and steps as buttons. It includes
// the unsent text unless that is held, in which case the page already displays it.
func (a Response) ForWeb() string {
	if a.Held {
		return a.Text
	}
	return a.textWithUnsent()
}

// Buttons returns the choices and then the steps that the web UI shows as buttons.
func (a Response) Buttons() []NextStep {
	var out []NextStep
	for i, label := range a.Choices {
		out = append(out, NextStep{Label: label, Command: "!" + strings.TrimPrefix(a.key(i), "!")})
	}

	for _, s := range a.Next {
		redundant := a.Held && s.Command == "!send" // the held text has its own buttons
		if !s.Bot && s.Form != noForm && !redundant {
			out = append(out, s)
		}
	}
	return out
}
