// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// Event is an event of a chat as API v1 shows it to the patron. Kind decides which of the other fields are set.
type Event struct {
	Seq        uint64     `json:"seq"`
	At         time.Time  `json:"at"`
	Kind       string     `json:"kind"`
	From       string     `json:"from,omitempty"`       // message, file: patron, staff, system
	By         string     `json:"by,omitempty"`         // public name of the member of staff; waiting: who has left the chat
	ID         string     `json:"id,omitempty"`         // message, file: the client's id of a patron's message
	Text       *string    `json:"text,omitempty"`       // message, edited: the message; wait: a sentence in the chat's language
	Place      int        `json:"place,omitempty"`      // waiting: 1 = next
	Minutes    uint64     `json:"minutes,omitempty"`    // wait: promised, counted from At
	Late       bool       `json:"late,omitempty"`       // wait: it takes longer than promised
	Unattended bool       `json:"unattended,omitempty"` // wait: nobody is on duty
	Of         uint64     `json:"of,omitempty"`         // edited, retracted: seq of the message
	Department string     `json:"department,omitempty"` // transferred: its name
	Until      *time.Time `json:"writable_until,omitempty"`
	Ends       *time.Time `json:"until,omitempty"`    // still: when the chat ends; closed: when the ban does
	Mark       string     `json:"ban_mark,omitempty"` // closed: see ban.go
	Number     uint64     `json:"number,omitempty"`   // ticket
	Score      uint64     `json:"score,omitempty"`    // rated: 1–5
	File       string     `json:"file,omitempty"`     // its URL on the files host
	Name       string     `json:"name,omitempty"`     // file
	Type       string     `json:"type,omitempty"`     // file: its media type
	Size       uint64     `json:"size,omitempty"`     // file: in bytes
}

// The kinds of event.
const (
	kindWaiting      = "waiting"
	kindClaimed      = "claimed"
	kindJoined       = "joined"
	kindLeft         = "left"
	kindMessage      = "message"
	kindFile         = "file"
	kindRetracted    = "retracted"
	kindTransferred  = "transferred"
	kindReconnecting = "reconnecting"
	kindWait         = "wait"
	kindStill        = "still"
	kindHere         = "here"
	kindWanted       = "contact_wanted"
	kindLapsed       = "contact_lapsed"
	kindTicket       = "ticket"
	kindRated        = "rated"
	kindEdited       = "edited"
	kindMissed       = "missed"
	kindClosed       = "closed"
	kindReopened     = "reopened"
)

// translate converts a committed event to that of the API. It has no Kind if patrons don't get it.
func (s *Service) translate(rd desk.Reader, e desk.Event) (out Event, err error) {
	out = Event{Seq: e.Seq, At: e.At.Std()}
	switch e.Kind {
	case desk.ChatOpened, desk.ChatAttended, desk.ChatReleased:
		out.Kind, out.By = kindWaiting, rd.PublicName(e.Staff) // who has left it
		// This is the current place in the queue, 0 if the chat has left it.
		out.Place, err = rd.QueuePosition(e.Chat)
	case desk.ChatTransferred:
		out.Kind, out.By = kindTransferred, rd.PublicName(e.Staff)
		var to *desk.Department
		if to, err = rd.Department(cmp.Or(e.Value, e.Department)); err == nil {
			out.Department = to.PatronName()
		}
	case desk.ChatClaimed, desk.OperatorBack:
		out.Kind, out.By = kindClaimed, rd.PublicName(e.Staff)
	case desk.StaffJoined:
		out.Kind, out.By = kindJoined, rd.PublicName(e.Staff)
	case desk.StaffLeft:
		out.Kind, out.By = kindLeft, rd.PublicName(e.Staff)
	case desk.LinePosted:
		return s.translateLine(rd, e)
	case desk.OperatorLost:
		out.Kind = kindReconnecting
	case desk.ChatMissed:
		out.Kind = kindMissed
	case desk.ChatClosed:
		out.Kind, out.By = kindClosed, rd.PublicName(e.Staff)
		switch desk.Ending(e.Value) {
		case desk.EndedAway, desk.EndedLeft: // for whoever waited it is the same whether there had been an answer before
			out.Kind, out.By = kindMissed, ""
		case desk.EndedBanned:
			err = s.addBan(rd, e.Chat, &out)
		case desk.EndedSilent:
			out.Until = new(e.At.Add(rd.Clock(desk.ClockResumable)).Std())
		default:
			out.Until = new(e.At.Add(rd.Clock(desk.ClockReopen)).Std())
		}
	case desk.ChatReopened:
		out.Kind, out.By = kindReopened, rd.PublicName(e.Staff)
	case desk.WaitPromised, desk.WaitLapsed, desk.AlarmRaised, desk.ChatUnattended:
		out.Kind = kindWait
		err = setWaitText(rd, s.server.Pages(), e, &out)
	case desk.StillThere:
		out.Kind, out.Ends = kindStill, new(desk.Time(e.Ref).Std())
	case desk.PatronHere:
		out.Kind = kindHere
	case desk.ContactWanted:
		out.Kind = kindWanted
	case desk.TicketLapsed:
		out.Kind = kindLapsed
	case desk.TicketOpened, desk.TicketChanged: // of the changes, the patron only gets desk.TicketTookOver
		out.Kind, out.Number = kindTicket, e.Ticket
	case desk.ChatRated:
		out.Kind, out.Score = kindRated, e.N
	case desk.LineRedacted:
		return translateRedacted(rd, e)
	}
	return out, err
}

// setWaitText sets the sentence about the wait, in the chat's language: what was promised, that it takes longer, or that nobody is on duty.
func setWaitText(rd desk.Reader, pages *ui.Pages, e desk.Event, out *Event) error {
	chat, err := rd.Chat(e.Chat)
	if err != nil {
		return err
	}
	say := pages.Texts(pages.Locale(chat.Locale))
	var text string
	switch e.Kind {
	case desk.WaitPromised:
		out.Minutes, text = e.N, say.Count("wait.promised", "minutes", int(e.N))
	case desk.ChatUnattended:
		out.Late, out.Unattended, text = true, true, say["wait.closed"]
	case desk.WaitLapsed:
		out.Late, text = true, say["wait.lapsed"]
	default:
		out.Late, text = true, say["wait.late"]
	}
	out.Text = &text
	return nil
}

// translateRedacted returns an event with the new text of a line, or one that says that the line was deleted.
func translateRedacted(rd desk.Reader, e desk.Event) (Event, error) {
	out := Event{Seq: e.Seq, At: e.At.Std(), Kind: kindRetracted, Of: e.Ref}
	l, err := rd.Line(e.Chat, e.Line)
	if desk.IsNotFound(err) {
		return out, nil
	}
	if err == nil && !l.Removed() {
		out.Kind, out.Text = kindEdited, &l.Text
		if l.From == desk.FromStaff {
			out.Text = new(wording.Action(l.Text, rd.PublicName(l.By)))
		}
	}
	return out, err
}

// translateLine returns the event of a line with its text. If the line was deleted the event says so.
func (s *Service) translateLine(rd desk.Reader, e desk.Event) (Event, error) {
	l, err := rd.Line(e.Chat, e.Line)
	if desk.IsNotFound(err) {
		return Event{Seq: e.Seq, At: e.At.Std(), Kind: kindRetracted, Of: e.Seq}, nil
	}
	if err != nil {
		return Event{}, err
	}
	return s.lineEvent(rd, l)
}

func (s *Service) lineEvent(rd desk.Reader, l *desk.Line) (Event, error) {
	out := Event{Seq: l.Seq, At: l.At.Std(), Kind: kindMessage, From: string(l.From), Text: &l.Text}
	if l.Removed() {
		chat, err := rd.Chat(l.Chat)
		if err != nil {
			return out, err
		}
		pages := s.server.Pages()
		l.Text = pages.Texts(pages.Locale(chat.Locale))["removed"]
	}
	if l.Kind == desk.FileLine {
		if err := s.fileEvent(rd, l, &out); err != nil {
			return out, err
		}
	}
	if l.From == desk.FromPatron {
		out.ID = l.ID
		return out, nil
	}
	out.By = rd.PublicName(l.By)
	if out.Text != nil {
		out.Text = new(wording.Action(l.Text, out.By))
	}
	return out, nil
}

// fileEvent changes the event of a line to that of its file. If the file was deleted, it stays a message with the text that
// replaces it.
func (s *Service) fileEvent(rd desk.Reader, l *desk.Line, out *Event) error {
	f, err := rd.LineFile(l.Chat, l.Line)
	if err != nil || f.Gone() {
		return err
	}
	out.Kind, out.Text = kindFile, nil
	out.File, out.Name, out.Type, out.Size = s.cfg.Files.URL(f), f.Name, f.Type, f.Size
	return nil
}
