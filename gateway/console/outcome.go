// SPDX-License-Identifier: Apache-2.0

package console

import "cmp"

// Outcome says what became of an input. Code that depends on it reads Response.Outcome, never the text.
type Outcome uint8

// The outcomes of an input.
const (
	OutcomeAnswered  Outcome = iota // the desk did or showed what was asked
	OutcomeRefused                  // the input had no effect, except that its text may be held
	OutcomePreviewed                // the answer shows a text that has not been sent
	OutcomeRepeated                 // the input is a retransmission that was handled before
)

// A refusal starts with a marker and a colon, and no other message does. A marker is "Not" and a verb,
// such as "Not closed". These are the common ones.
const (
	notDone  = "Not done"
	notSent  = "Not sent"
	notAdded = "Not added to the draft"
)

// refusef is answerf for a refusal. See asRefused.
func (cc *commandContext) refusef(marker, format string, args ...any) Response {
	return cc.answerf(format, args...).asRefused(marker)
}

// asRefused makes a into a refusal. Its text continues the marker's sentence, and has its own full stop.
// An empty marker means notDone.
func (a Response) asRefused(marker string) Response {
	a.Outcome = OutcomeRefused
	a.Marker = cmp.Or(marker, notDone)
	return a
}

// asPreview marks a as showing a text that has not been sent.
func (a Response) asPreview() Response {
	a.Outcome = OutcomePreviewed
	return a
}

// asRepeated makes a the answer to a retransmitted stanza that was interpreted differently the first time.
func (a Response) asRepeated() Response {
	a = a.withText(alreadyHandled)
	a.Outcome = OutcomeRepeated
	return a
}

// withMarker writes the marker of a refusal before its text. finish calls it for every answer.
func (a Response) withMarker() Response {
	if a.Outcome == OutcomeRefused && a.Marker != "" {
		a.Text = a.Marker + ": " + a.Text
		a.Marker = ""
	}
	return a
}

// textMarker returns the marker for typed text that has gone nowhere.
func (cc *commandContext) textMarker() string {
	switch {
	case cc.in.Conversation.Chat != 0:
		return notSent
	case cc.in.Conversation.Ticket != 0:
		return notAdded
	}
	return notDone
}
