// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// rightParty checks that text and files reach only the recipients that staff chose, and that notes reach
// none. It searches every outgoing message for markers.
type rightParty struct {
	s        *simulation
	audience map[string][]string // by marker: the addresses that may get it
	notes    map[string]bool     // markers
	included map[uint64]string   // by forward: what staff chose to include

	// What the current command allows, if it is accepted.
	pending    grant
	correction grant
}

// grant is a decision to send some content to some addresses.
type grant struct {
	content string
	to      []string
}

func newRightParty(s *simulation) promise {
	return &rightParty{
		s:        s,
		audience: map[string][]string{},
		notes:    map[string]bool{},
		included: map[uint64]string{},
	}
}

// before notes the content and recipients that a command's author was shown.
func (p *rightParty) before(request desk.Request) {
	s := p.s
	p.pending = grant{}
	p.correction = grant{}

	switch x := request.Command.(type) {
	case *desk.ReplyTicket:
		p.pending = p.replyGrant(x, nil)
	case *desk.ReplyWithFiles:
		p.pending = p.replyGrant(&x.Reply, x.Files)
	case *desk.SendDraft:
		if draft, err := s.state.Reader(request.Actor).Draft(x.Ticket); err == nil {
			to := draft.To
			if x.To != "" {
				to = []string{x.To}
			}
			p.pending = p.replyGrant(&desk.ReplyTicket{Ticket: x.Ticket, Text: draft.Text(), To: to}, draft.Options.Files)
			p.pending.to = append(p.pending.to, s.storedTicket(x.Ticket).Phone) // a text has no choice of recipient
		}
	case *desk.OpenTicket:
		if x.Chat != 0 && x.Email != "" {
			p.correction = p.correctionGrant(x.Chat, x.Email)
		}

		to := x.Email
		if x.Chat != 0 {
			to = cmp.Or(to, s.ticketOfChat(x.Chat).Email, s.storedChat(x.Chat).Email)
			p.correction = p.correctionGrant(x.Chat, x.Email)
		}
		p.pending = grant{x.Answer + p.fileNames(x.Files), append([]string{to}, x.Cc...)}
	case *desk.ForwardTicket:
		p.pending = grant{x.Text + p.fileNames(x.Files) + p.forwardItems(x), x.To}
	case *desk.ContactPatron:
		p.pending = grant{x.Text, []string{x.Email}}
	case *desk.IngestStaffMail:
		p.pending = grant{fmt.Sprint(x.Mail.Text, x.Files), s.storedTicket(x.Ticket).Ticked()}
	case *desk.ResendEntry:
		at := entryRef(x.Ticket, x.Entry)
		to, _ := s.reader().ResendRecipients(s.storedEntry(at)) // the button shows them
		p.pending = grant{s.content(at), to}
	case *desk.FireTimer:
		if x.Timer.Kind == desk.TimerAnswer {
			p.pending = p.chatGrant(x.Timer.Chat)
		}
	case *desk.CorrectChatMessage: // the message's email may not have been composed yet
		p.pending = grant{x.Text, p.chatGrant(x.Chat).to}
	case *desk.SetContact:
		if request.Actor.Kind != desk.PatronKind {
			p.correction = p.correctionGrant(x.Chat, x.Email)
		}
	case *desk.SetTicketRequester:
		p.correction.to = []string{x.Email}
		for _, n := range x.Resend {
			p.correction.content += " " + s.content(entryRef(x.Ticket, n))
		}
	}
}

func (p *rightParty) replyGrant(x *desk.ReplyTicket, files []string) grant {
	to := x.To
	if t, err := p.s.reader().Ticket(x.Ticket); err == nil && len(to) == 0 {
		to = p.s.reader().DefaultReplyRecipients(t)
	}
	return grant{x.Text + p.fileNames(files) + p.included[x.Ticket], slices.Concat(to, x.Cc)}
}

// chatGrant lets the patron of a chat get by email what staff wrote there.
func (p *rightParty) chatGrant(chat uint64) grant {
	g := grant{to: []string{p.s.storedChat(chat).Email, p.s.ticketOfChat(chat).Email}}
	for _, message := range matching(p.s, func(m *desk.ChatMessage) bool { return m.Chat == chat }) {
		g.content += " " + message.Text
	}
	return g
}

// correctionGrant lets a chat's corrected address get the replies to its patron.
func (p *rightParty) correctionGrant(chat uint64, email string) grant {
	g := grant{to: []string{email}}
	own := p.s.ticketOfChat(chat)
	for _, r := range p.s.model.replies {
		if r.at.Ticket == own.Number && !p.s.storedEntry(r.at).Aside {
			g.content += " " + p.s.content(r.at)
		}
	}
	return g
}

func (p *rightParty) fileNames(ids []string) (names string) {
	for _, f := range matching(p.s, func(f *desk.File) bool { return slices.Contains(ids, f.ID) }) {
		names += " " + f.Name
	}
	return names
}

func (p *rightParty) forwardItems(x *desk.ForwardTicket) (content string) {
	for _, item := range p.s.reader().ForwardItems(p.s.thread(x.Ticket)) {
		if slices.Contains(x.Include, item.ID) {
			content += " " + item.Text + " " + item.File.Name
		}
	}
	return content
}

func (p *rightParty) after(o outcome) {
	s := p.s
	for _, g := range []grant{p.pending, p.correction} {
		for _, marker := range markersIn(g.content) {
			p.audience[marker] = append(p.audience[marker], g.to...)
		}
	}
	for _, marker := range markersIn(p.noteIn(o)) {
		p.notes[marker] = true
	}

	switch x := o.Command.(type) {
	case *desk.ForwardTicket:
		p.included[o.reply.Ticket] = " " + p.pending.content
	case *desk.PostFile: // its owner chose to send it, even if it is also in the draft of a note
		for _, marker := range markersIn(p.fileNames([]string{x.File, x.Upload})) {
			delete(p.notes, marker)
		}
	case *desk.ComposeMail:
		p.checkMessage(string(x.Body), s.storedMail(o.reply.Mail).To)
	case *desk.ClaimSMS:
		if o.reply.Value == string(desk.OutClaimed) {
			p.checkMessage(s.content(entryRef(x.Ref.Ticket, x.Ref.Entry)), []string{s.storedTicket(x.Ref.Ticket).Phone})
		}
	}
}

// noteIn returns the part of a command that is only for staff.
func (p *rightParty) noteIn(o outcome) string {
	switch x := o.Command.(type) {
	case *desk.AddNote:
		return x.Text
	case *desk.AddNoteWithFiles:
		return x.Note.Text + p.fileNames(x.Files)
	case *desk.SaveDraft:
		return x.Note + p.fileNames(x.NoteFiles)
	case *desk.AssignTicket:
		return x.Why
	case *desk.TransferChat:
		return x.Why
	case *desk.IngestStaffMail:
		if x.Note && !p.s.ticketErased(x.Ticket) { // otherwise it is an ordinary email
			return x.Mail.Text
		}
	case *desk.PostChatMessage:
		if x.Kind == desk.NoteMessage {
			return x.Text
		}
	}
	return ""
}

func (p *rightParty) checkMessage(content string, to []string) {
	for _, marker := range markersIn(content) {
		for _, address := range to {
			p.s.reached["Right party"]++
			if p.notes[marker] || !hasAddress(p.audience[marker], address) {
				p.s.fail("Right party", "%s goes to %s, but was meant for %v", marker, address, p.audience[marker])
			}
		}
	}
}

// check reads each chat as its patron.
func (p *rightParty) check(at phase) {
	if at != queuesDrained {
		return
	}

	for _, chat := range matching[desk.Chat](p.s, nil) {
		messages, _ := p.s.state.Reader(desk.PatronActor(chat.Token)).ChatMessages(chat.Number, 0, 0) // refused = nothing is shown
		for _, message := range messages {
			if slices.ContainsFunc(markersIn(message.Text), func(marker string) bool { return p.notes[marker] }) {
				p.s.fail("Right party", "the patron of chat %d can read the note %q", chat.Number, message.Text)
			}
		}
	}
}
