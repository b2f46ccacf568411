// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strings"
	"time"

	"mellium.im/xmpp/form"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Limits of the ad-hoc commands that a client has in progress.
const (
	commandSessionTTL  = 10 * time.Minute
	maxCommandSessions = 20
)

// handleCommand handles one step of an ad-hoc command (XEP-0050). Session IDs are scoped to the
// client that started the command.
func handleCommand(ctx context.Context, q request) {
	node := q.query.Attr("node")
	id := q.query.Attr("sessionid")
	action := q.query.Attr("action")
	f, ok := q.takeCommandSession(id, node)

	switch {
	case id == "" && (action == "" || action == "execute"):
		q.beginCommand(ctx, node)
	case id == "":
		q.badCommand("bad-action")
	case !ok:
		q.badCommand("session-expired")
	case action == "cancel":
		q.result(q.iq, q.commandElement(node, id, "canceled"))
	case action == "" || action == "execute" || action == "complete" || action == "next":
		q.submitCommand(ctx, f)
	default:
		q.badCommand("bad-action")
	}
}

// beginCommand runs a command, or sends its form if there is something to fill in.
func (q request) beginCommand(ctx context.Context, node string) {
	if q.refuseUnseenSlot(ctx, node) {
		return
	}

	fields, err := q.r.console.Form(ctx, q.actor, conversationOf(q.target), node)
	if desk.IsNotFound(err) {
		q.fail(q.iq, stanza.ItemNotFound, "that command isn't available here right now")
		return
	}
	if err != nil {
		q.fail(q.iq, stanza.InternalServerError, "")
		return
	}

	f := commandSession{newStanzaID(), node, conversationOf(q.target), time.Now()}
	if len(fields.Fields) == 0 {
		q.submitCommand(ctx, f)
		return
	}

	q.commandSessions = appendNewest(q.commandSessions, f, maxCommandSessions)
	actions := element.New(xmpp.NSCommands, "actions").Set("execute", "complete").
		Add(element.New(xmpp.NSCommands, "complete"))
	q.result(q.iq, q.commandElement(node, f.id, "executing").Add(actions, formElement(fields)))
}

// submitCommand runs a command with the completed form.
func (q request) submitCommand(ctx context.Context, f commandSession) {
	values := formValues(q.query.Child(xmpp.NSForm, "x"))
	a, _, ok := q.runConsole(ctx, q.iq, f.place, q.num, func(in console.Input) (console.Response, error) {
		a, err := q.r.console.Submit(ctx, in, f.name, values)
		if desk.IsNotFound(err) {
			return console.Response{Outcome: console.OutcomeRefused, Text: "Not done: that command isn't available here right now."}, nil
		}
		return a, err
	})
	if !ok {
		return
	}

	result := q.commandElement(f.name, f.id, "completed")
	if text := a.ForXMPP(); text != "" {
		kind := "info"
		if a.Refused != nil {
			kind = "error"
		}
		result.Add(element.Text(xmpp.NSCommands, "note", text).Set("type", kind))
	}

	q.result(q.iq, result)
}

// commandElement returns the <command/> payload of a response (XEP-0050).
func (q request) commandElement(node, id, status string) *element.Element {
	return element.New(xmpp.NSCommands, "command").Set("node", node).Set("sessionid", id).Set("status", status)
}

// badCommand answers with one of the conditions of XEP-0050 §4.4.
func (q request) badCommand(condition string) {
	q.sendError(q.iq, &xmpp.StanzaError{Condition: stanza.BadRequest, App: element.New(xmpp.NSCommands, condition)})
}

// takeCommandSession removes and returns a command session. ok is false if it is unknown or has
// expired.
func (c *client) takeCommandSession(id, node string) (f commandSession, ok bool) {
	i := slices.IndexFunc(c.commandSessions, func(f commandSession) bool { return f.id == id && f.name == node })
	if i < 0 {
		return commandSession{}, false
	}
	f = c.commandSessions[i]
	c.commandSessions = slices.Delete(c.commandSessions, i, i+1)
	return f, time.Since(f.at) <= commandSessionTTL
}

// formElement converts a form to an element (XEP-0004).
func formElement(f console.Form) *element.Element {
	fields := []form.Field{form.Title(f.Title), form.Instructions(f.Instructions)}
	for _, field := range f.Fields {
		fields = append(fields, formField(field))
	}
	x := xmpp.Marshal(form.New(fields...))

	// form.Fixed takes no name, so set the names here.
	for i, el := range slices.Collect(x.Named(xmpp.NSForm, "field")) {
		el.Set("var", f.Fields[i].Var)
	}
	return x
}

// formField converts a console field to a data form field.
func formField(f console.Field) form.Field {
	options := []form.Option{form.Label(f.Label)}
	if f.Required {
		options = append(options, form.Required)
	}
	for _, v := range f.Values {
		options = append(options, form.Value(v))
	}
	for _, o := range f.Options {
		options = append(options, form.ListItem(o.Label, o.Value))
	}

	switch f.Type {
	case console.TextMulti:
		return form.TextMulti(f.Var, options...)
	case console.ListSingle:
		return form.List(f.Var, options...)
	case console.ListMulti:
		return form.ListMulti(f.Var, options...)
	case console.Boolean:
		return form.Boolean(f.Var, options...)
	case console.Hidden:
		return form.Hidden(f.Var, options...)
	case console.Fixed:
		return form.Fixed(options...)
	default:
		return form.Text(f.Var, options...)
	}
}

// formValues returns a submitted form's values by field name. It joins the lines of text-multi
// fields.
func formValues(x *element.Element) map[string][]string {
	out := map[string][]string{}
	for field := range x.Named(xmpp.NSForm, "field") {
		values := xmpp.FieldValues(field)
		if field.Attr("type") == string(console.TextMulti) {
			values = []string{strings.Join(values, "\n")}
		}
		out[field.Attr("var")] = values
	}

	delete(out, "") // fields without a name
	return out
}
