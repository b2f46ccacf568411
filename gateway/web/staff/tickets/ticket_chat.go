// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// maxTranscriptMessages limits the chat messages shown in a ticket. The chat's own page shows the rest.
const maxTranscriptMessages = 200

// addTranscriptAndFiles adds the chat transcript to a ticket's opening entry, and attachments to
// notes and other public entries.
func (p *Pages) addTranscriptAndFiles(rd desk.Reader, x *entryView) error {
	if x.Kind != desk.EntryPublic && !x.Note {
		return nil
	}

	if x.From == desk.FromStaff {
		found, err := rd.AttachedFiles(x.Ticket, x.N)
		if err != nil {
			return err
		}
		for _, f := range found {
			view := *p.chatFile(f)
			if x.Note {
				view.Link = fmt.Sprintf("/tickets/%d/entries/%d/uploads/%s", x.Ticket, x.N, f.ID)
			}
			x.Attached = append(x.Attached, view)
		}
	}

	if x.Ref == 0 || x.Note {
		return nil
	}

	if !x.IsQuestionOf(x.Ref) {
		messages, err := rd.MailedMessages(x.Ticket, x.N)
		for _, l := range messages {
			if l.File != nil {
				x.Attached = append(x.Attached, *p.chatFile(l.File))
			}
		}
		return err
	}

	zone := p.ticketZone(rd, x.Ticket)
	transcript, err := rd.TicketChatMessages(x.Ticket, 0)
	x.ChatOmitted = max(0, len(transcript)-maxTranscriptMessages)
	readable, _ := rd.ChatMessages(x.Ref, 0, 1) // access to the ticket is not enough for RedactChatMessage
	for _, l := range transcript[x.ChatOmitted:] {
		line := p.transcriptMessage(rd, x.Who, l, zone)
		line.Removable = len(readable) > 0 && rd.IsRemovableMessage(l.Message)
		x.Chat = append(x.Chat, line)
	}
	return err
}

// InChat reports whether the patron wrote an entry in the ticket's chat, after the ticket was made.
func (x entryView) InChat() bool {
	return x.Kind == desk.EntryPublic && x.From == desk.FromPatron && x.Ref != 0 && x.N > 1
}

// interleaveChatMessages moves later chat messages from the opening entry to their chronological position
// in the thread.
func interleaveChatMessages(thread []entryView) []entryView {
	for i := 0; i < len(thread); i++ {
		x := &thread[i]
		if i+1 == len(thread) || len(x.Chat) == 0 {
			continue
		}

		// System entries do not split the transcript.
		next := i + 1 + slices.IndexFunc(thread[i+1:], func(o entryView) bool { return !o.System })
		from := slices.IndexFunc(x.Chat, func(l transcriptMessage) bool { return l.Seq > thread[next].Seq })
		if next == i || from <= 0 {
			continue
		}

		first := x.Chat[from]
		later := entryView{
			TicketEntry: &desk.TicketEntry{Ticket: x.Ticket, Seq: first.Seq, Ref: x.Ref, Text: first.Text},
			Who:         "Later in the chat",
			Time:        first.Time,
			Chat:        x.Chat[from:],
		}

		x.Chat = x.Chat[:from]
		for next < len(thread) && thread[next].Seq < first.Seq {
			next++
		}
		thread = slices.Insert(thread, next, later)
	}
	return thread
}

// transcriptMessage prepares a chat message for display. patron is the patron's name in the ticket.
func (p *Pages) transcriptMessage(rd desk.Reader, patron string, l desk.TicketChatMessage, zone *time.Location) transcriptMessage {
	x := transcriptMessage{ChatMessage: l.Message, Who: patron, Time: p.MomentIn(zone, l.Message.At), Look: string(l.Message.From)}
	switch {
	case l.Message.Kind == desk.NoteMessage:
		x.Who = "Note by " + session.PublicName(rd, l.Message.By)
		x.Look = "staff-note"
	case l.Message.From == desk.FromStaff:
		x.Who = session.PublicName(rd, l.Message.By)
	case l.Message.From == desk.FromSystem:
		x.Who = "Desk"
		x.Look = "told"
	}

	if l.File != nil {
		x.File = p.chatFile(l.File)
	}
	return x
}

// chatFile converts a chat file to an attachmentView.
func (p *Pages) chatFile(f *desk.File) *attachmentView {
	return &attachmentView{
		MailFile: desk.MailFile{Name: f.Name, Type: f.Type, Size: f.Size},
		Link:     p.deps.Files.URL(f),
		Bytes:    wording.Size(f.Size),
	}
}
