// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// Event is an event of a chat as API v1 shows it to the patron. Kind decides which of the other
// fields are set.
type Event struct {
	Seq        uint64     `json:"seq"`
	At         time.Time  `json:"at"`
	Kind       string     `json:"kind"`
	From       string     `json:"from,omitempty"`       // message, file: patron, staff, system
	By         string     `json:"by,omitempty"`         // staff member's public name; waiting: who released the chat
	ID         string     `json:"id,omitempty"`         // message, file: the client's id of a patron's message
	Text       *string    `json:"text,omitempty"`       // message, edited: the message; wait: a localised notice
	Place      int        `json:"place,omitempty"`      // waiting: 1 = next
	Minutes    uint64     `json:"minutes,omitempty"`    // wait: promised wait, counted from At
	Late       bool       `json:"late,omitempty"`       // wait: it takes longer than promised
	Unattended bool       `json:"unattended,omitempty"` // wait: nobody is on duty
	Of         uint64     `json:"of,omitempty"`         // edited, retracted: seq of the message
	Department string     `json:"department,omitempty"` // transferred: its name
	Until      *time.Time `json:"writable_until,omitempty"`
	Ends       *time.Time `json:"until,omitempty"`    // still: when the chat ends; closed: when the ban expires
	Mark       string     `json:"ban_mark,omitempty"` // closed: see ban.go
	Number     uint64     `json:"number,omitempty"`   // ticket
	Score      uint64     `json:"score,omitempty"`    // rated: 1–5
	File       string     `json:"file,omitempty"`     // file: download URL
	Name       string     `json:"name,omitempty"`     // file
	Type       string     `json:"type,omitempty"`     // file: its media type
	Size       uint64     `json:"size,omitempty"`     // file: in bytes

	CardMasked bool `json:"card_masked,omitempty"` // message: a payment card number was removed from the patron's text
}

// The kinds of event.
const (
	kindWaiting       = "waiting"
	kindClaimed       = "claimed"
	kindJoined        = "joined"
	kindLeft          = "left"
	kindMessage       = "message"
	kindFile          = "file"
	kindRetracted     = "retracted"
	kindTransferred   = "transferred"
	kindReconnecting  = "reconnecting"
	kindWait          = "wait"
	kindWaitOver      = "wait_over"
	kindStill         = "still"
	kindHere          = "here"
	kindContactWanted = "contact_wanted"
	kindContactLapsed = "contact_lapsed"
	kindTicket        = "ticket"
	kindRated         = "rated"
	kindEdited        = "edited"
	kindMissed        = "missed"
	kindClosed        = "closed"
	kindReopened      = "reopened"
)

// translate converts a domain event to an API event. Kind is empty if patrons should not see it.
func (s *Service) translate(rd desk.Reader, e desk.Event) (out Event, err error) {
	out = Event{Seq: e.Seq, At: e.At.Std()}
	switch e.Kind {
	case desk.ChatOpened, desk.ChatAttended, desk.ChatReleased:
		out.Kind = kindWaiting
		out.By = rd.PublicName(e.Staff) // who released the chat, if anyone
		// This is the current queue position, or 0 if the chat is no longer waiting.
		out.Place, err = rd.QueuePosition(e.Chat)
	case desk.ChatTransferred:
		out.Kind = kindTransferred
		out.By = rd.PublicName(e.Staff)
		var to *desk.Department
		to, err = rd.Department(cmp.Or(e.Value, e.Department))
		if err == nil {
			out.Department = to.PatronName()
		}
	case desk.ChatClaimed, desk.OperatorBack:
		out.Kind = kindClaimed
		out.By = rd.PublicName(e.Staff)
	case desk.StaffJoined:
		out.Kind = kindJoined
		out.By = rd.PublicName(e.Staff)
	case desk.StaffLeft:
		out.Kind = kindLeft
		out.By = rd.PublicName(e.Staff)
	case desk.ChatMessagePosted:
		return s.translateMessage(rd, e)
	case desk.OperatorLost:
		out.Kind = kindReconnecting
	case desk.ChatMissed:
		out.Kind = kindMissed
	case desk.ChatClosed:
		out.Kind = kindClosed
		out.By = rd.PublicName(e.Staff)
		switch desk.CloseReason(e.Value) {
		case desk.EndedAway, desk.EndedLeft: // shown as missed, even if the chat was answered earlier
			out.Kind = kindMissed
			out.By = ""
		case desk.EndedBanned:
			err = s.addBan(rd, e.Chat, &out)
		case desk.EndedSilent:
			out.Until = new(e.At.Add(rd.Timeout(desk.TimeoutResumable)).Std())
		default:
			if chat, err := rd.Chat(e.Chat); err == nil && !chat.Erased() {
				out.Until = new(e.At.Add(rd.Timeout(desk.TimeoutReopen)).Std())
			}
		}
	case desk.ChatReopened:
		out.Kind = kindReopened
		out.By = rd.PublicName(e.Staff)
	case desk.WaitPromised, desk.WaitLapsed, desk.AlertRaised, desk.ChatUnattended:
		out.Kind = kindWait
		err = setWaitText(rd, s.server.Pages(), e, &out)
	case desk.WaitEnded:
		out.Kind = kindWaitOver
	case desk.StillThere:
		out.Kind = kindStill
		out.Ends = new(desk.Time(e.Ref).Std())
	case desk.PatronHere:
		out.Kind = kindHere
	case desk.ContactWanted:
		out.Kind = kindContactWanted
	case desk.TicketLapsed:
		out.Kind = kindContactLapsed
	case desk.TicketOpened, desk.TicketChanged: // the only change that patrons see is desk.TicketTookOver
		out.Kind = kindTicket
		out.Number = e.Ticket
	case desk.ChatRated:
		out.Kind = kindRated
		out.Score = e.N
	case desk.ChatMessageRedacted:
		return translateRedacted(rd, e)
	}

	return out, err
}

// setWaitText fills in a "wait" event with a localised notice: the promised wait, a delay, or that
// no staff are on duty.
func setWaitText(rd desk.Reader, pages *ui.Pages, e desk.Event, out *Event) error {
	chat, err := rd.Chat(e.Chat)
	if err != nil {
		return err
	}

	if e.Kind == desk.AlertRaised && chat.Unattended { // "taking longer" would contradict "closed"
		out.Kind = ""
		return nil
	}

	texts := pages.Texts(pages.Locale(chat.Locale))
	var text string
	switch e.Kind {
	case desk.WaitPromised:
		out.Minutes = e.N
		text = texts.Count("wait.promised", "minutes", int(e.N))
	case desk.ChatUnattended:
		out.Late = true
		out.Unattended = true
		text = texts["wait.closed"]
	case desk.WaitLapsed:
		out.Late = true
		text = texts["wait.lapsed"]
	default:
		out.Late = true
		text = texts["wait.late"]
	}

	out.Text = &text
	return nil
}

// translateRedacted returns an "edited" event with the message's new text, or "retracted" if the message
// was deleted.
func translateRedacted(rd desk.Reader, e desk.Event) (Event, error) {
	out := Event{Seq: e.Seq, At: e.At.Std(), Kind: kindRetracted, Of: e.Ref}
	m, err := rd.ChatMessage(e.Chat, e.MessageNumber)
	if desk.IsNotFound(err) {
		return out, nil
	}

	if err == nil && !m.Removed() {
		out.Kind = kindEdited
		out.Text = &m.Text
		if m.From == desk.FromStaff {
			out.Text = new(wording.Action(m.Text, rd.PublicName(m.By)))
		}
	}
	return out, err
}

// translateMessage returns the event for a posted message, or "retracted" if it has since been deleted.
func (s *Service) translateMessage(rd desk.Reader, e desk.Event) (Event, error) {
	m, err := rd.ChatMessage(e.Chat, e.MessageNumber)
	if desk.IsNotFound(err) {
		return Event{Seq: e.Seq, At: e.At.Std(), Kind: kindRetracted, Of: e.Seq}, nil
	}
	if err != nil {
		return Event{}, err
	}
	return s.messageEvent(rd, m)
}

func (s *Service) messageEvent(rd desk.Reader, m *desk.ChatMessage) (Event, error) {
	out := Event{Seq: m.Seq, At: m.At.Std(), Kind: kindMessage, From: string(m.From), Text: &m.Text}
	if m.Removed() {
		chat, err := rd.Chat(m.Chat)
		if err != nil {
			return out, err
		}
		pages := s.server.Pages()
		m.Text = pages.Texts(pages.Locale(chat.Locale))["removed"]
	}

	if m.Kind == desk.FileMessage {
		if err := s.fileEvent(rd, m, &out); err != nil {
			return out, err
		}
	}

	if m.From == desk.FromPatron {
		out.ID = m.ID
		out.CardMasked = m.CardMasked
		return out, nil
	}

	out.By = rd.PublicName(m.By)
	if out.Text != nil {
		out.Text = new(wording.Action(m.Text, out.By))
	}
	return out, nil
}

// fileEvent turns out into a "file" event. If the file was deleted, out remains a message with the
// placeholder text.
func (s *Service) fileEvent(rd desk.Reader, m *desk.ChatMessage, out *Event) error {
	f, err := rd.ChatMessageFile(m.Chat, m.Number)
	if err != nil || f.Gone() {
		return err
	}

	out.Kind = kindFile
	out.Text = nil
	out.File = s.cfg.Files.URL(f)
	out.Name = f.Name
	out.Type = f.Type
	out.Size = f.Size
	return nil
}
