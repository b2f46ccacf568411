// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"fmt"
	"strings"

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

// ticketDrafts lists a draft's reply, note and forward separately, because they have different readers.
func ticketDrafts(rd desk.Reader, d *desk.Draft) (drafts []unsentDraft) {
	url := fmt.Sprintf("/tickets/%d", d.Ticket)
	if session.OrNil(rd.Ticket(d.Ticket)) == nil { // it has moved, and only the list shows its draft
		url = "/tickets"
	}

	add := func(suffix, text, recipients string, files []string) {
		text = cmp.Or(strings.TrimSpace(text), "(no text)")
		drafts = append(drafts, unsentDraft{
			Name:  fmt.Sprintf("Ticket %d%s", d.Ticket, suffix),
			URL:   url,
			Text:  wording.FirstWords(text, draftPreviewRunes),
			Full:  "Unsent draft" + suffix + ": " + text + recipients,
			Files: existingUploads(rd, files),
			Field: ticketField(d.Ticket),
		})
	}

	if d.HasReply() {
		recipients := recipientLine("Cc", d.Also)
		if d.Options.Chosen {
			recipients = recipientLine("To", strings.Join(d.To, ", ")) + recipients
		}
		add("", d.Text(), recipients, d.Options.Files)
	}
	if d.HasNote() {
		add(" (internal note)", d.Note, "", d.NoteFiles)
	}
	if f := d.Forward; !f.Empty() {
		add(" (forward)", f.Text, recipientLine("To", f.To)+recipientLine("Cc", f.Cc), f.Files)
	}
	return drafts
}

func recipientLine(header, addresses string) string {
	if addresses == "" {
		return ""
	}
	return "\n" + header + ": " + addresses
}

func existingUploads(rd desk.Reader, ids []string) (files []*desk.File) {
	for _, id := range ids {
		if f := session.OrNil(rd.Upload(id)); f != nil {
			files = append(files, f)
		}
	}
	return files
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
