// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"errors"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// chatState is the state of a chat, without its messages.
type chatState struct {
	Chat       uint64        `json:"chat"`
	Who        string        `json:"who"`
	Email      string        `json:"email"`    // where replies go
	Verified   bool          `json:"verified"` // Email is known to belong to the patron
	Department string        `json:"department"`
	State      string        `json:"state"`
	Owner      string        `json:"owner"` // public name
	Mine       bool          `json:"mine"`
	Writable   bool          `json:"writable"` // the user may write to the patron
	Joined     []string      `json:"joined"`   // public names of the others in the chat
	Tags       []string      `json:"tags"`
	Fields     []fieldValue  `json:"fields,omitempty"`
	Page       string        `json:"page"`
	PageURL    string        `json:"page_url"` // "" unless it is safe to link to
	PageTitle  string        `json:"page_title"`
	Zone       string        `json:"zone,omitempty"` // the department's time zone, unless it is the default one
	Opened     desk.Time     `json:"opened"`
	Claimed    desk.Time     `json:"claimed"`               // when it was last claimed, 0 = never
	Waits      desk.Time     `json:"waits"`                 // when the patron began waiting for an answer; 0 if not waiting
	Promised   desk.Time     `json:"promised"`              // promised response time; 0 if none
	Ended      desk.Time     `json:"ended"`                 // 0 while the chat is open
	Gone       bool          `json:"gone"`                  // the patron is disconnected
	Left       string        `json:"left_text"`             // notice for staff if the patron has left or is offline
	MailAt     desk.Time     `json:"mail_at"`               // when the pending answer is emailed, ending undo; 0 if none
	Received   uint64        `json:"received"`              // highest seq delivered to the patron
	Shown      uint64        `json:"shown"`                 // highest seq displayed to the patron
	OfferTo    string        `json:"offer_to"`              // public name of the target of a pending transfer
	Ticket     uint64        `json:"ticket"`                // 0 if none
	TeamTicket uint64        `json:"team_ticket,omitempty"` // instead of Ticket, if the user cannot open it
	Pending    bool          `json:"pending"`               // a ticket is waiting for the patron's email address
	Urgent     string        `json:"urgent"`                // who called the safeguarding contacts and why; "" if not urgent
	Held       string        `json:"held"`                  // the user's held message, if any
	Earlier    []earlierHeld `json:"earlier_held,omitempty"`
	NotKept    string        `json:"not_kept,omitempty"` // see wording.ChatDeletionNotice
	Lines      uint64        `json:"lines"`
	Profile    string        `json:"card"` // path of the library profile; "" if none
	Commands   []command     `json:"commands"`

	AddressNotice string   `json:"address_notice,omitempty"` // see stafftext.AddressNotice
	TypedEmails   []string `json:"typed_emails,omitempty"`   // addresses in the patron's messages, to offer
	Idle          bool     `json:"idle,omitempty"`           // the chat closes unless the connected patron responds

	ReadsOnly bool `json:"reads_only,omitempty"` // the user does not take part, so new messages do not alert them

	foreign     bool // a colleague's chat that the user has not joined, so reading it is audited
	quietTicket bool // see desk.Ticket.Quiet
}

// command is a console command that is currently available in a chat.
type command struct {
	Name  string `json:"name"`
	Label string `json:"label"`
}

// chatMessage is one message of a chat.
type chatMessage struct {
	N        uint64    `json:"n"`
	Seq      uint64    `json:"seq"`
	At       desk.Time `json:"at"`
	From     string    `json:"from"` // patron, staff, system
	By       string    `json:"by"`   // public name
	Mine     bool      `json:"mine"`
	Note     bool      `json:"note"`
	ID       string    `json:"id"` // client ID, only on the user's own messages
	Text     string    `json:"text"`
	Redacted bool      `json:"redacted"`
	File     *file     `json:"file,omitempty"` // the message's file, unless it was deleted

	CardMasked bool `json:"card_masked,omitempty"`
	Removable  bool `json:"removable,omitempty"`
}

// readMessage converts a message for a page, with its file if it has one.
func (b *Board) readMessage(r desk.Reader, m *desk.ChatMessage, me string) (x chatMessage, err error) {
	x = chatMessage{
		N:        m.Number,
		Seq:      m.Seq,
		At:       m.At,
		From:     string(m.From),
		Mine:     m.By == me && me != "",
		Note:     m.Kind == desk.NoteMessage,
		Text:     m.Text,
		Redacted: m.Redacted,

		CardMasked: m.CardMasked,
		Removable:  r.IsRemovableMessage(m),
	}

	if m.By != "" {
		x.By = stafftext.PublicNames(r)(m.By)
		x.Text = wording.Action(m.Text, x.By)
	}
	if x.Mine {
		x.ID = m.ID
	}
	if m.Kind == desk.FileMessage {
		x.File, err = b.fileOf(r, m)
	}

	return x, err
}

// readMessages returns a chat's messages with numbers greater than after, limited to the newest limit.
func (b *Board) readMessages(r desk.Reader, number, after, limit uint64, me string) ([]chatMessage, error) {
	chat, err := r.Chat(number)
	if err != nil {
		return nil, err
	}
	if chat.MessageCount > limit {
		after = max(after, chat.MessageCount-limit)
	}

	found, err := r.ChatMessages(number, after, 0)
	out := make([]chatMessage, 0, len(found))
	for _, m := range found {
		x, errLine := b.readMessage(r, m, me)
		out = append(out, x)
		err = errors.Join(err, errLine)
	}
	return out, err
}

// readChat returns a chat's state as the user sees it. It leaves Commands unset.
func readChat(r desk.Reader, number uint64, who *session.Identity, now desk.Time) (*chatState, error) {
	chat, err := r.Chat(number)
	if err != nil {
		return nil, err
	}

	name := stafftext.PublicNames(r)
	state := &chatState{
		Chat:       chat.Number,
		Who:        chat.Name,
		Email:      r.ReplyAddress(chat).Email,
		Department: chat.Department,
		State:      string(chat.State),
		Mine:       chat.Owner == who.Account,
		Tags:       append([]string{}, chat.Tags...),
		Joined:     []string{},
		Page:       pagePath(chat.PageURL),
		PageURL:    webURL(chat.PageURL),
		PageTitle:  chat.PageTitle,
		Opened:     chat.Opened,
		Claimed:    chat.ClaimedAt,
		Ended:      chat.EndTime(),
		Promised:   chat.Promise.Until,
		Gone:       len(chat.Attached) == 0,
		Received:   chat.Received,
		Shown:      chat.Shown,
		Lines:      chat.MessageCount,
	}

	state.foreign = chat.IsNonParticipant(who.Account)
	state.ReadsOnly = state.foreign || chat.State == desk.Waiting
	state.Writable = chat.State == desk.Claimed && (state.Mine || slices.Contains(chat.Joined, who.Account))
	state.Owner = name(chat.Owner)
	for _, a := range chat.Helpers() {
		if a != who.Account {
			state.Joined = append(state.Joined, name(a))
		}
	}

	if state.Mine || state.Writable || chat.List() == desk.Missed {
		state.TypedEmails = r.TypedEmails(chat)
	}

	state.OfferTo = name(chat.Offer.To)
	return state, state.readRelated(r, chat, now)
}

// fieldValue is a custom field that is set on a chat.
type fieldValue struct {
	Label string `json:"label"`
	Value string `json:"value"`
}

func fieldValues(d *desk.Department, chat *desk.Chat) (out []fieldValue) {
	for _, f := range d.AllFields() {
		if value := d.FieldValue(chat.Fields, f.Name); value != "" {
			out = append(out, fieldValue{Label: f.Title(), Value: value})
		}
	}
	for _, v := range d.ValuesFromOtherDepartments(chat.Fields) {
		out = append(out, fieldValue{Label: v.Name, Value: v.Value})
	}
	return out
}

// readRelated fills in the fields that come from records other than the chat itself.
func (s *chatState) readRelated(r desk.Reader, chat *desk.Chat, now desk.Time) error {
	_, _, mailAt, err := r.RepliesByMail(chat.Number)
	s.Left = stafftext.PatronLeftForWeb(r, chat)
	s.Idle = chat.State == desk.Claimed && chat.Silent != 0 && s.Left == ""
	s.MailAt = mailAt
	if zone := rota.ZoneFor(r, chat.Department).String(); zone != rota.DefaultZone(r).String() {
		s.Zone = zone
	}

	s.Waits = r.Waiter(chat).Since
	s.Profile = profilePath(r, chat.Number)
	s.Pending = session.OrNil(r.PendingTicket(chat.Number)) != nil
	if d := session.OrNil(r.Department(chat.Department)); d != nil {
		s.Department = d.Name
		s.Fields = fieldValues(d, chat)
		s.NotKept = wording.ChatDeletionNotice(chat, d)
	}

	s.AddressNotice = stafftext.AddressNotice(r, chat)
	s.Verified = chat.Verified && s.AddressNotice == ""
	if t := session.OrNil(r.TicketOf(chat.Number)); t != nil {
		s.Ticket = t.Number
		s.quietTicket = t.Quiet
		s.Verified = s.Verified || (t.Verified && desk.SameAddress(t.Email, chat.Email))
	} else {
		s.TeamTicket = r.TicketNumberOf(chat)
	}
	if u := session.OrNil(r.Urgent(chat.Number)); u != nil {
		s.Urgent = stafftext.DescribeUrgentChat(r, u)
	}
	if held := session.OrNil(r.HeldText(chat.Number)); held != nil && now.Sub(held.At) <= r.Timeout(desk.TimeoutHeldText) {
		s.Held = held.Text
	}
	for _, held := range r.EarlierHeldTexts(chat.Number, now) {
		s.Earlier = append(s.Earlier, earlierHeld{N: held.N, Text: held.Text})
	}

	return err
}

// commands returns the commands currently available to actor in a chat.
func (b *Board) commands(ctx context.Context, actor desk.Actor, chat uint64) []command {
	out := []command{}
	for _, c := range b.Console.PageCommands(ctx, actor, chat) {
		if c.Name == "mail" { // on the web, Create ticket includes the reply
			continue
		}
		if c.Name == "followup" && !b.offersWrapUp(ctx, actor, chat) {
			continue
		}
		out = append(out, command{Name: c.Name, Label: c.Label})
	}
	return out
}

// earlierHeld is a held message that a newer one has displaced. See desk.HeldText.
type earlierHeld struct {
	N    uint64 `json:"n"`
	Text string `json:"text"`
}
