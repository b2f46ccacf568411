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
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Limits of the ad-hoc commands that a client has in progress.
const (
	formLife = 10 * time.Minute
	maxForms = 20
)

// command handles one step of an ad-hoc command (XEP-0050). A sessionid only works for the client that has got it, since it is
// looked up among that client's own.
func command(ctx context.Context, q request) {
	node, id, action := q.query.Attr("node"), q.query.Attr("sessionid"), q.query.Attr("action")
	f, ok := q.takeForm(id, node)
	switch {
	case id == "" && (action == "" || action == "execute"):
		q.begin(ctx, node)
	case id == "":
		q.badCommand("bad-action")
	case !ok:
		q.badCommand("session-expired")
	case action == "cancel":
		q.result(q.iq, q.step(node, id, "canceled"))
	case action == "" || action == "execute" || action == "complete" || action == "next":
		q.submit(ctx, f)
	default:
		q.badCommand("bad-action")
	}
}

// begin runs a command, or sends its form if there is something to fill in.
func (q request) begin(ctx context.Context, node string) {
	if q.refuseUnseenLine(ctx, node) {
		return
	}
	fields, err := q.r.console.Form(ctx, q.actor, placeOf(q.target), node)
	if desk.IsNotFound(err) {
		q.fail(q.iq, stanza.ItemNotFound, "that can't be done here now")
		return
	}
	if err != nil {
		q.fail(q.iq, stanza.InternalServerError, "")
		return
	}
	f := commandSession{newStanzaID(), node, placeOf(q.target), time.Now()}
	if len(fields.Fields) == 0 {
		q.submit(ctx, f)
		return
	}
	q.forms = appendNewest(q.forms, f, maxForms)
	actions := element.New(xmpp.NSCommands, "actions").Set("execute", "complete").Add(element.New(xmpp.NSCommands, "complete"))
	q.result(q.iq, q.step(node, f.id, "executing").Add(actions, formElement(fields)))
}

// submit runs a command with the completed form.
func (q request) submit(ctx context.Context, f commandSession) {
	values := formValues(q.query.Child(xmpp.NSForm, "x"))
	a, _, ok := q.runConsole(ctx, q.iq, f.place, q.num, func(in console.Input) (console.Answer, error) {
		a, err := q.r.console.Submit(ctx, in, f.name, values)
		if desk.IsNotFound(err) {
			return console.Answer{Text: "That can't be done here now."}, nil
		}
		return a, err
	})
	if !ok {
		return
	}
	result := q.step(f.name, f.id, "completed")
	if text := a.Written(); text != "" {
		kind := "info"
		if a.Refused != nil {
			kind = "error"
		}
		result.Add(element.Text(xmpp.NSCommands, "note", text).Set("type", kind))
	}
	q.result(q.iq, result)
}

// step returns the state of a command in progress (XEP-0050).
func (q request) step(node, id, status string) *element.Element {
	return element.New(xmpp.NSCommands, "command").Set("node", node).Set("sessionid", id).Set("status", status)
}

// badCommand answers with one of the conditions of XEP-0050 §4.4.
func (q request) badCommand(condition string) {
	q.sendError(q.iq, &xmpp.StanzaError{Condition: stanza.BadRequest, App: element.New(xmpp.NSCommands, condition)})
}

// takeForm ends the command in progress with a sessionid. ok is false if there is none, or it has expired.
func (c *client) takeForm(id, node string) (f commandSession, ok bool) {
	i := slices.IndexFunc(c.forms, func(f commandSession) bool { return f.id == id && f.name == node })
	if i < 0 {
		return commandSession{}, false
	}
	f = c.forms[i]
	c.forms = slices.Delete(c.forms, i, i+1)
	return f, time.Since(f.at) <= formLife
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

// formValues reads a completed form. The lines of a text arrive as separate values, which it joins.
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
