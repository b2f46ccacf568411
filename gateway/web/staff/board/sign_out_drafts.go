// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// draftPreviewRunes is how much of a draft the End shift page shows.
const draftPreviewRunes = 80

// unsentDraft is something that the user has written and not sent.
type unsentDraft struct {
	Name, URL string
	Text      string // the preview
	Full      string
	Field     string // the hand-over form's field for its chat or ticket
}

// unsentDrafts lists the user's ticket drafts, and the held messages in their chats. The page's
// script adds the text in the chats' reply boxes, which only the browser has.
func (b *Board) unsentDrafts(rd desk.Reader, who *session.Identity, chats []*desk.Chat) (drafts []unsentDraft) {
	add := func(name, url, field, text string) {
		preview := wording.FirstWords(text, draftPreviewRunes)
		drafts = append(drafts, unsentDraft{Name: name, URL: url, Text: preview, Full: text, Field: field})
	}

	for _, chat := range chats {
		head := session.OrNil(readChat(rd, chat.Number, who, b.Now()))
		if head == nil {
			continue
		}

		for _, held := range append(head.Earlier, earlierHeld{Text: head.Held}) {
			if held.Text != "" {
				add(fmt.Sprintf("Chat %d", chat.Number), session.ChatURL(chat.Number), signOutField(chat.Number), held.Text)
			}
		}
	}

	for _, d := range rd.Drafts(0) {
		url := fmt.Sprintf("/tickets/%d", d.Ticket)
		if session.OrNil(rd.Ticket(d.Ticket)) == nil { // it has moved, and only the list shows its draft
			url = "/tickets"
		}
		add(fmt.Sprintf("Ticket %d", d.Ticket), url, ticketField(d.Ticket), cmp.Or(d.Text(), d.Note, d.Forward.Text))
	}

	if rd.NewTicketDraft() != nil {
		add("New ticket", "/tickets/new", "", "")
	}
	return drafts
}
