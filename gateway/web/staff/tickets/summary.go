// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/richtext"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

var statusLabels = wording.TicketStatuses

// channel describes how a question reached the library.
type channel struct{ Name, Icon string }

var channels = map[desk.Channel]channel{
	desk.ChannelChat:     {"Chat", "chat"},
	desk.ChannelEmail:    {"Email", "mail"},
	desk.ChannelForm:     {"Web form", "form"},
	desk.ChannelSMS:      {"SMS", "mobile"},
	desk.ChannelAPI:      {"API", "bolt"},
	desk.ChannelStaff:    {"Phone or desk", "phone"},
	desk.ChannelImported: {"Imported", "ticket"},
	desk.ChannelOutgoing: {"Outgoing email", "mail"},
}

// readChannel returns the label and icon of a ticket's channel.
func readChannel(rd desk.Reader, t *desk.Ticket) channel {
	if t.FromMissedChat() {
		return channel{"Missed chat", "missed"}
	}
	return cmp.Or(channels[rd.TicketChannel(t)], channel{"Other", "ticket"})
}

// previewEntries limits how many of a ticket's newest entries are searched for a preview.
const previewEntries = 6

// readPreview returns the start of the last message between the patron and staff. It returns "" if
// that would only repeat the subject, or may repeat redacted text.
func readPreview(rd desk.Reader, t *desk.Ticket) string {
	for _, e := range rd.Thread(t, desk.PageRequest{Limit: previewEntries}).Rows {
		isMessage := e.Kind == desk.EntryPublic || e.Kind == desk.EntryMailIn
		if !isMessage || e.Auto || e.Aside || e.Held != desk.NotHeld || e.Mail == desk.OutUndone {
			continue
		}

		text := wording.FirstWords(richtext.Text(e.Body(), e.Formatted), previewRunes)
		switch {
		case text == "" || text == t.Subject || e.MayRepeat:
			return ""
		case e.From == desk.FromStaff:
			return cmp.Or(session.PublicName(rd, e.By), "Staff") + ": " + text
		}
		return text
	}
	return ""
}

// readHistory returns the patron's other conversations, except those listed as also open. As in a
// chat, it requires a verified address. Shared senders such as web forms have no history.
func (p *Pages) readHistory(rd desk.Reader, t *ticketData) (history []pastView, err error) {
	if t.BySMS() {
		return p.readTextHistory(rd, t), nil
	}
	if !desk.SameAddress(t.Identity(), t.Email) {
		return nil, nil
	}

	// Tickets and chats share one number sequence, so the ticket's number matches no other chat.
	patron := &desk.Chat{Number: cmp.Or(t.Chat, t.Number), Email: t.Email, Verified: t.Verified}
	past, err := console.ReadPatronHistory(rd, patron)
	for _, e := range past.List {
		if !t.shows(e.Ticket) {
			history = append(history, p.pastView(e, p.Zone(rd, t.Department)))
		}
	}
	return history, err
}

// maxTextHistory limits the tickets read for the history of a phone number. The page links to a
// search for all of them.
const maxTextHistory = 10

// readTextHistory returns the other tickets from the number of an SMS ticket, newest first.
func (p *Pages) readTextHistory(rd desk.Reader, t *ticketData) (history []pastView) {
	if t.Phone == "" {
		return nil
	}

	for _, o := range rd.Tickets(desk.TicketFilter{Email: t.Phone, Limit: maxTextHistory}) {
		if o.Merged == 0 && !t.shows(o.Number) {
			past := console.PastConversation{Ticket: o.Number, Subject: o.Subject, At: o.Opened}
			history = append(history, p.pastView(past, p.Zone(rd, t.Department)))
		}
	}
	return history
}

// shows reports whether a ticket is in the thread, or listed as also open.
func (t *ticketData) shows(number uint64) bool {
	listed := slices.ContainsFunc(t.AlsoOpen, func(o otherTicket) bool { return o.Number == number })
	return listed || number == t.Number || slices.Contains(t.Parts, number)
}

// readSummary loads the status, channel, due time and history for a ticket's side panel.
func (p *Pages) readSummary(rd desk.Reader, t *ticketData) (err error) {
	t.StatusLabel = statusLabels[t.Ticket.List()]
	t.Awaited = wording.AwaitedTeams(rd, t.Ticket)
	t.Flagged = rd.FirstPossibleRepeat(t.Ticket)
	t.Channel = readChannel(rd, t.Ticket)

	for _, o := range ticketops.LinkedTickets(rd, t.Ticket) {
		t.Linked = append(t.Linked, otherTicket{Ticket: o, Status: statusLabels[o.List()]})
	}

	due, err := triage.ReplyDue(rd, t.Ticket)
	if err != nil {
		return err
	}
	t.Due = p.MomentFor(rd, t.Department, due)
	t.Overdue = due != 0 && due < p.Now()

	t.History, err = p.readHistory(rd, t)
	return err
}
