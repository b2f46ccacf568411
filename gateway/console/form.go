// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// CommandInfo is a command that can be used at a place. Name is its XEP-0050 node.
type CommandInfo struct{ Name, Label string }

// Form is what a command asks for (XEP-0004). Without fields it can be submitted at once.
type Form struct {
	Title        string
	Instructions string
	Fields       []Field
}

// formView is what the fields of a form are made from.
type formView struct {
	*snapshot
	r desk.Reader // for what the snapshot lacks; what the sender may not read is left out of the form

	// The chats and tickets that the form may be about.
	formChats   []*desk.Chat
	formTickets []*desk.Ticket
}

// Commands lists the commands that the actor can use at a place now, in the order of the table.
func (c *Console) Commands(ctx context.Context, actor desk.Actor, place Place) []CommandInfo {
	cc := c.context(ctx, Input{Actor: actor, Place: place})
	s := cc.offers()
	if cc.err != nil {
		return nil
	}
	var out []CommandInfo
	for i := range cc.grammar.table {
		if row := &cc.grammar.table[i]; s.offers(row) {
			out = append(out, CommandInfo{Name: row.id(), Label: row.label})
		}
	}
	return out
}

// Form returns a command's form for a place. An unknown command, or one that isn't offered there, is a *desk.Error with the
// code NotFound.
func (c *Console) Form(ctx context.Context, actor desk.Actor, place Place, name string) (Form, error) {
	cc := c.context(ctx, Input{Actor: actor, Place: place})
	s := &formView{snapshot: cc.snapshot()}
	row := cc.grammar.row(name)
	switch {
	case cc.err != nil:
		return Form{}, cc.err
	case row == nil || !s.offers(row):
		return Form{}, &desk.Error{Code: desk.NotFound, Field: "command"}
	}
	f := Form{Title: row.label, Instructions: cmp.Or(row.intro, wording.Capital(row.help)+".")}
	switch {
	case place.Ticket != 0:
		s.formTickets = []*desk.Ticket{s.ticket}
	case place.Chat != 0:
		s.formChats = []*desk.Chat{s.chat}
	case row.about == aboutChat:
		s.formChats, s.formTickets = s.chatsThat(row.fitsChat), s.ticketsFor(row)
		f.Fields = append(f.Fields, s.chatField(row))
	}
	fields := row.fields
	if s.aboutTickets() && row.ticket.fields != nil {
		fields = row.ticket.fields
	}
	if fields != nil {
		cc.view(func(r desk.Reader) error {
			s.r = r
			f.Fields = append(f.Fields, fields(s)...)
			return nil
		})
	}
	if cc.err != nil {
		return Form{}, cc.err
	}
	return f, nil
}

// aboutTickets reports whether a form is only about tickets.
func (s *formView) aboutTickets() bool { return len(s.formChats) == 0 && len(s.formTickets) > 0 }

// chatField asks which chat or ticket a command at the bot is about.
func (s *formView) chatField(row *command) Field {
	f := Field{Var: varChat, Label: "Chat", Type: ListSingle, Required: true}
	switch {
	case row.run == nil:
		f.Label = "Ticket"
	case row.ticket.run != nil:
		f.Label = "Chat or ticket"
	}
	for _, chat := range s.formChats {
		f.Options = append(f.Options, Option{Label: s.chatLine(chat), Value: fmt.Sprint(chat.Number)})
	}
	for _, ticket := range s.formTickets {
		f.Options = append(f.Options, Option{Label: s.ticketLine(ticket), Value: fmt.Sprint(ticket.Number)})
	}
	if len(f.Options) == 1 {
		f.Values = []string{f.Options[0].Value}
	}
	return f
}

// Submit runs a command with a completed form: values by Field.Var. It ignores Body and Reply of in. The error is that of
// Handle.
func (c *Console) Submit(ctx context.Context, in Input, name string, filled map[string][]string) (Answer, error) {
	in.Body, in.Reply = "", false
	cc := c.context(ctx, in)
	a, err := cc.finish(cc.submit(name, filled))
	row := cc.grammar.row(name)
	a.Failed = !a.Held && len(a.Choices) == 0 && (a.Refused != nil || !cc.proposed && row != nil && !row.readOnly)
	return a, err
}

func (cc *commandContext) submit(name string, v values) Answer {
	row := cc.grammar.row(name)
	if row == nil || row.hidden {
		return cc.refused(&desk.Error{Code: desk.NotFound, Field: "command"}, attempt{})
	}
	inv := invocation{row: row, form: true}
	switch {
	case row.about == aboutDesk:
	case row.about == aboutChat && cc.atBot():
		n, ok := number(strings.TrimSpace(v.one(varChat)))
		if !ok {
			return cc.tell("Nothing was done: no chat was chosen.")
		}
		inv.chat = uint64(n)
	default:
		inv.chat = cc.in.Place.number()
	}
	if why := cc.resolveNumber(&inv); why != "" {
		return cc.tell("Nothing was done: %s", why)
	}
	if row.read == nil {
		inv.rest = v.text(varText)
	} else if why := row.read(&inv, v); why != "" {
		return cc.tell("Nothing was done: %s.", why)
	}
	return cc.run(inv)
}
