// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// draftPreviewRunes is how much of a draft the End shift page shows.
const draftPreviewRunes = 80

// unsentDraft is something that the user has written and not sent.
type unsentDraft struct {
	Name, URL string
	Text      string // the preview
	Full      string // what Add to note inserts
	Files     []*desk.File
	Field     string // the hand-over form's field for its chat or ticket
}

// unsentDrafts lists the user's ticket drafts, and their held messages in any chat. The page's
// script adds the text in the chats' reply boxes, which only the browser has.
func (b *Board) unsentDrafts(rd desk.Reader) (drafts []unsentDraft) {
	for _, held := range rd.HeldTexts(b.Now()) {
		drafts = append(drafts, unsentDraft{
			Name:  fmt.Sprintf("Chat %d", held.Chat),
			URL:   session.ChatURL(held.Chat),
			Text:  wording.FirstWords(held.Text, draftPreviewRunes),
			Full:  "Unsent draft: " + held.Text,
			Field: signOutField(held.Chat),
		})
	}

	for _, d := range rd.Drafts(0) {
		drafts = append(drafts, ticketDrafts(rd, d)...)
	}

	if rd.NewTicketDraft() != nil {
		drafts = append(drafts, unsentDraft{Name: "New ticket", URL: "/tickets/new"})
	}
	return drafts
}

// ticketDrafts lists a draft's reply, note and forward.
func ticketDrafts(rd desk.Reader, d *desk.Draft) (drafts []unsentDraft) {
	url := fmt.Sprintf("/tickets/%d", d.Ticket)
	if session.OrNil(rd.Ticket(d.Ticket)) == nil { // it has moved, and only the list shows its draft
		url = "/tickets"
	}

	for _, part := range ticketops.DraftParts(rd, d) {
		drafts = append(drafts, unsentDraft{
			Name:  fmt.Sprintf("Ticket %d%s", d.Ticket, part.Suffix()),
			URL:   url,
			Text:  wording.FirstWords(part.Text, draftPreviewRunes),
			Full:  part.NoteText(),
			Files: part.Files,
			Field: ticketField(d.Ticket),
		})
	}
	return drafts
}

// stopWriting clears the user's typing indicators in tickets. They also expire, so a failure does not
// prevent signing out.
func (b *Board) stopWriting(ctx context.Context, who *session.Identity) {
	drafts, _ := desk.Get(ctx, b.Store, who.Actor, func(rd desk.Reader) []*desk.Draft { return rd.Drafts(0) })
	for _, d := range drafts {
		if d.Typing > b.Now() {
			_ = b.Console.Tickets().SetTyping(ctx, who.Actor, d.Ticket, false)
		}
	}
}
