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

// CommandInfo describes an available command. Name is its XEP-0050 node.
type CommandInfo struct{ Name, Label string }

// Form is a command's data form (XEP-0004). A form without fields can be submitted immediately.
type Form struct {
	Title        string
	Instructions string
	Fields       []Field
}

// formView holds the data from which a form's fields are built.
type formView struct {
	*snapshot
	r desk.Reader // for data not in the snapshot; forms omit records hidden from the sender

	// The candidate targets of the form.
	formChats   []*desk.Chat
	formTickets []*desk.Ticket
}

// Commands returns the actor's menu at place, in help order. Form may accept other commands too.
func (c *Console) Commands(ctx context.Context, actor desk.Actor, conversation Conversation) []CommandInfo {
	return c.commands(ctx, actor, conversation)
}

// commands lists those of the table's commands, and of more, that are offered at place.
func (c *Console) commands(ctx context.Context, actor desk.Actor, conversation Conversation, more ...*command) []CommandInfo {
	cc := c.newContext(ctx, Input{Actor: actor, Conversation: conversation})
	s := cc.minimalSnapshot()
	if cc.err != nil {
		return nil
	}

	var out []CommandInfo
	add := func(cmd *command) {
		if s.offers(cmd) {
			out = append(out, CommandInfo{Name: cmd.id(), Label: s.label(cmd)})
		}
	}

	for i := range cc.grammar.table {
		add(&cc.grammar.table[i])
	}
	for _, cmd := range more {
		add(cmd)
	}
	return out
}

// Form returns a command's form. If the command is unknown or unavailable at place, the error is a
// *desk.Error with code NotFound.
func (c *Console) Form(ctx context.Context, actor desk.Actor, conversation Conversation, name string) (Form, error) {
	cc := c.newContext(ctx, Input{Actor: actor, Conversation: conversation})
	s := &formView{snapshot: cc.snapshot()}
	cmd := cc.formCommand(name)
	switch {
	case cc.err != nil:
		return Form{}, cc.err
	case cmd != nil && cmd.sendsHeld && conversation.Chat != 0 && s.held == nil:
		return Form{}, &desk.Error{Code: desk.NotFound, Field: desk.FieldHeld}
	case cmd == nil || !s.allows(cmd):
		return Form{}, &desk.Error{Code: desk.NotFound, Field: desk.FieldCommand}
	}

	f := Form{Title: s.label(cmd), Instructions: cmp.Or(cmd.intro, wording.Capitalize(s.asOffered(cmd).help)+".")}
	if s.marksAnswered(cmd) {
		f.Instructions = "Marks the chat as answered."
	}

	switch {
	case conversation.Ticket != 0:
		s.formTickets = []*desk.Ticket{s.ticket}
	case conversation.Chat != 0:
		s.formChats = []*desk.Chat{s.chat}
	case s.needsTarget(cmd):
		s.formChats = s.chatsFor(cmd)
		s.formTickets = s.ticketsFor(cmd)
		f.Fields = append(f.Fields, s.targetField(cmd))
	}

	fields := cmd.fields
	if s.onlyTickets() && cmd.ticket.fields != nil {
		fields = cmd.ticket.fields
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

// onlyTickets reports whether all of the form's candidate targets are tickets.
func (s *formView) onlyTickets() bool { return len(s.formChats) == 0 && len(s.formTickets) > 0 }

// targetField returns the field that selects the chat or ticket in a form opened at the bot.
func (s *formView) targetField(cmd *command) Field {
	f := Field{Var: varChat, Label: "Chat", Type: ListSingle, Required: true}
	switch {
	case cmd.run == nil:
		f.Label = "Ticket"
	case cmd.ticket.run != nil && s.canInOwnDepartment(desk.ReadTicket):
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

// Submit runs a command with submitted form values, keyed by Field.Var. It ignores in.Body and
// in.Reply. Errors are as for Handle.
func (c *Console) Submit(ctx context.Context, in Input, name string, filled map[string][]string) (Response, error) {
	in.Body = ""
	in.Reply = false
	cc := c.newContext(ctx, in)
	a := cc.submit(name, filled)

	cmd := cc.formCommand(name)
	hadNoEffect := !cc.proposed && cmd != nil && !cmd.readOnly
	a, err := cc.finishInput(a)
	a.Failed = !a.Held && len(a.Choices) == 0 && a.Preview == nil && (a.Refused != nil || hadNoEffect)
	return a, err
}

func (cc *commandContext) submit(name string, v formValues) Response {
	cmd := cc.formCommand(name)
	if cmd == nil || cmd.hidden {
		return cc.explainRefusal(&desk.Error{Code: desk.NotFound, Field: desk.FieldCommand}, attempt{})
	}

	inv := invocation{cmd: cmd, fromForm: true}
	switch {
	case cmd.scope == scopeDesk:
	case cc.atBot() && cc.snapshot().needsTarget(cmd):
		n, ok := parseNumber(strings.TrimSpace(v.first(varChat)))
		if !ok {
			return cc.refusef(notDone, "no chat was chosen.")
		}
		inv.chat = uint64(n)
	default:
		inv.chat = cc.in.Conversation.number()
	}

	if why := cc.resolveNumber(&inv); why != "" {
		return cc.refusef(notDone, "%s", why)
	}

	if cmd.readForm == nil {
		inv.args = v.text(varText)
	} else if why := cmd.readForm(&inv, v); why != "" {
		return cc.refusef(notDone, "%s.", why)
	}
	return cc.run(inv)
}
