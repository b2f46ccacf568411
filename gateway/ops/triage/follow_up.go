// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
)

// FollowUp is the email to a person who has the same name as the patron of a missed chat.
type FollowUp struct {
	Subject string
	Text    string
}

// NewFollowUp returns the default email in the patron's language. It has nothing from the chat,
// because the recipient may be a different person.
func NewFollowUp(r desk.Reader, chat *desk.Chat) FollowUp {
	question := ""
	if m, err := r.ChatMessage(chat.Number, 1); err == nil {
		question = m.Body()
	}
	language := locale.ForPatron(chat.Locale, question)

	texts := locale.Get(language).Mail
	return FollowUp{Subject: texts["reach.subject"], Text: texts["reach.text"]}
}
