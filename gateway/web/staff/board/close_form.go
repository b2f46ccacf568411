// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

const closeCommand = "close"

// addCloseWarnings makes the Close form say what is unfinished in a chat. It ignores other forms.
func (b *Board) addCloseWarnings(ctx context.Context, who *session.Identity, number uint64, f *formView) error {
	if f.Command != closeCommand || number == 0 {
		return nil
	}

	chat, err := desk.Read(ctx, b.Store, who.Actor, func(r desk.Reader) (*chatState, error) {
		return readChat(r, number, who, b.Now())
	})
	if err != nil {
		return desk.IgnoreHidden(err)
	}

	if chat.OfferTo != "" {
		f.Warnings = append(f.Warnings, chat.OfferTo+" has not accepted this chat yet. Closing it cancels the transfer.")
		f.KeepOpen = true
	}

	var unsent []string
	for _, held := range append(chat.Earlier, earlierHeld{Text: chat.Held}) {
		if held.Text != "" {
			unsent = append(unsent, "“"+wording.FirstWords(held.Text, maxExcerpt)+"”")
		}
	}
	if len(unsent) > 0 {
		f.Warnings = append(f.Warnings, "Not sent yet: "+wording.List(unsent))
	}
	return nil
}

// failedField returns the form field that a failed command refers to. Pages show the Close form's
// "force" only once it is named here.
func failedField(a console.Answer) string {
	if a.Command == closeCommand && a.Refused != nil && a.Refused.Code == desk.NewerLine {
		return "force"
	}
	return a.Field
}
