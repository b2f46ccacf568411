// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"regexp"
)

// A refusal starts with a marker and a colon, and no other message does. A marker is "Not" and a verb,
// such as "Not closed". These are the common ones.
const (
	notDone  = "Not done"
	notSent  = "Not sent"
	notAdded = "Not added to the draft"
)

var refusalMarkerRE = regexp.MustCompile(`^Not [a-z]+( over| to the draft)?: `)

// IsRefusal reports whether text starts with a refusal's marker.
func IsRefusal(text string) bool { return refusalMarkerRE.MatchString(text) }

// refusal returns the text of a refusal. why continues the sentence, and has its own full stop. If marker
// is empty or malformed, notDone replaces it.
func refusal(marker, why string) string {
	if !IsRefusal(marker + ": ") {
		marker = notDone
	}
	return marker + ": " + why
}

// refusef is answerf for a refusal.
func (cc *commandContext) refusef(marker, format string, args ...any) Response {
	return cc.answerf("%s", refusal(marker, fmt.Sprintf(format, args...)))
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
