// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"errors"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// chatState is the state of a chat, without its lines.
type chatState struct {
	Chat       uint64    `json:"chat"`
	Who        string    `json:"who"`
	Email      string    `json:"email"`
	Verified   bool      `json:"verified"` // the address is the patron's
	Department string    `json:"department"`
	State      string    `json:"state"`
	Owner      string    `json:"owner"` // public name
	Mine       bool      `json:"mine"`
	Writable   bool      `json:"writable"` // the person's lines go to the patron
	Joined     []string  `json:"joined"`   // public names of the others in the chat
	Tags       []string  `json:"tags"`
	Page       string    `json:"page"`
	PageURL    string    `json:"page_url"` // "" unless it is a web address
	PageTitle  string    `json:"page_title"`
	Opened     desk.Time `json:"opened"`
	Claimed    desk.Time `json:"claimed"`   // when it was last claimed, 0 = never
	Waits      desk.Time `json:"waits"`     // since when the patron has waited for an answer; 0 = it is their turn
	Promised   desk.Time `json:"promised"`  // by when staff have promised to be with the patron; 0 = they haven't
	Ended      desk.Time `json:"ended"`     // 0 = it is still open
	Gone       bool      `json:"gone"`      // the patron is not attached
	Left       string    `json:"left_text"` // says that the patron has left or is offline, and what happens to an answer; "" = they are there
	MailAt     desk.Time `json:"mail_at"`   // when the last answer is mailed and can't be undone any more; 0 = none is waiting
	Received   uint64    `json:"received"`  // highest seq that the patron's page has
	Shown      uint64    `json:"shown"`     // highest seq that it has shown
	OfferTo    string    `json:"offer_to"`  // public name of who is asked to take it over
	Ticket     uint64    `json:"ticket"`    // 0 = it has none
	Pending    bool      `json:"pending"`   // a ticket waits for the patron's address
	Urgent     string    `json:"urgent"`    // who called the safeguarding contacts, and why; "" = nobody did
	Held       string    `json:"held"`      // the person's own text that was held back
	Lines      uint64    `json:"lines"`
	Card       string    `json:"card"` // path of the card of the patron's library; "" = there is none
	Commands   []command `json:"commands"`

	others bool // it is a colleague's, or was, and the person has no part in it: reading it is noted in the audit log
}

// command is a command that is possible in a chat now.
type command struct {
	Name  string `json:"name"`
	Label string `json:"label"`
}

// line is one line of a chat.
type line struct {
	N        uint64    `json:"n"`
	Seq      uint64    `json:"seq"`
	At       desk.Time `json:"at"`
	From     string    `json:"from"` // patron, staff, system
	By       string    `json:"by"`   // public name
	Mine     bool      `json:"mine"`
	Note     bool      `json:"note"`
	ID       string    `json:"id"` // an own line's client id
	Text     string    `json:"text"`
	Redacted bool      `json:"redacted"`
	File     *file     `json:"file,omitempty"` // the line's file, unless it was deleted
}

// readLine converts a line for a page, with its file if it has one.
func (b *Board) readLine(r desk.Reader, l *desk.Line, me string) (x line, err error) {
	x = line{
		N: l.Line, Seq: l.Seq, At: l.At, From: string(l.From), Mine: l.By == me && me != "", Note: l.Kind == desk.NoteLine,
		Text: l.Text, Redacted: l.Redacted,
	}
	if l.By != "" {
		x.By = console.Names(r)(l.By)
		x.Text = wording.Action(l.Text, x.By)
	}
	if x.Mine {
		x.ID = l.ID
	}
	if l.Kind == desk.FileLine {
		x.File, err = b.fileOf(r, l)
	}
	return x, err
}

// readLines reads the lines of a chat that follow one, but only the newest if there are many.
func (b *Board) readLines(r desk.Reader, number, after uint64, me string) ([]line, error) {
	chat, err := r.Chat(number)
	if err != nil {
		return nil, err
	}
	if chat.Lines > maxLines {
		after = max(after, chat.Lines-maxLines)
	}
	found, err := r.Lines(number, after, 0)
	out := make([]line, 0, len(found))
	for _, l := range found {
		x, errLine := b.readLine(r, l, me)
		out, err = append(out, x), errors.Join(err, errLine)
	}
	return out, err
}

// readChat reads the state of a chat for somebody, without the commands.
func readChat(r desk.Reader, number uint64, who *session.Identity, now desk.Time) (*chatState, error) {
	chat, err := r.Chat(number)
	if err != nil {
		return nil, err
	}
	name := console.Names(r)
	x := &chatState{
		Chat: chat.Number, Who: chat.Name, Email: chat.Email, Department: chat.Department, State: string(chat.State), Mine: chat.Owner == who.Account,
		Tags: append([]string{}, chat.Tags...), Joined: []string{}, Page: pagePath(chat.PageURL), PageURL: webURL(chat.PageURL), PageTitle: chat.PageTitle,
		Opened: chat.Opened, Claimed: chat.ClaimedAt, Ended: chat.EndTime(),
		Promised: chat.Promise.Until, Gone: len(chat.Attached) == 0, Received: chat.Received, Shown: chat.Shown, Lines: chat.Lines,
	}
	x.others = chat.ForeignTo(who.Account)
	x.Writable = chat.State == desk.Claimed && (x.Mine || slices.Contains(chat.Joined, who.Account))
	x.Owner = name(chat.Owner)
	for _, a := range chat.Helpers() {
		if a != who.Account {
			x.Joined = append(x.Joined, name(a))
		}
	}
	x.OfferTo = name(chat.Offer.To)
	return x, x.readRest(r, chat, now)
}

// readRest reads what other records say about a chat.
func (x *chatState) readRest(r desk.Reader, chat *desk.Chat, now desk.Time) error {
	_, _, leaves, err := r.RepliesByMail(chat.Number)
	x.Left, x.MailAt, x.Waits = console.LeftOnPage(r, chat), leaves, r.Waiter(chat).Since
	x.Card, x.Pending = cardPath(r, chat.Number), session.OrNil(r.PendingTicket(chat.Number)) != nil
	if d := session.OrNil(r.Department(chat.Department)); d != nil {
		x.Department = d.Name
	}
	x.Verified = chat.Verified
	if t := session.OrNil(r.TicketOf(chat.Number)); t != nil {
		x.Ticket = t.Number
		x.Verified = x.Verified || t.Verified && desk.SameAddress(t.Email, chat.Email)
	}
	if u := session.OrNil(r.Urgent(chat.Number)); u != nil {
		x.Urgent = console.UrgentWords(r, u)
	}
	if held := session.OrNil(r.HeldText(chat.Number)); held != nil && now.Sub(held.At) <= r.Clock(desk.ClockHeld) {
		x.Held = held.Text
	}
	return err
}

// commands lists what somebody can do in a chat now.
func (b *Board) commands(ctx context.Context, actor desk.Actor, chat uint64) []command {
	out := []command{}
	for _, c := range b.Console.Commands(ctx, actor, place(chat)) {
		out = append(out, command{Name: c.Name, Label: c.Label})
	}
	return out
}
