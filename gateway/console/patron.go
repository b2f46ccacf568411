// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func promiseWait(cc *commandContext, inv invocation) Answer {
	n, ok := minutes(inv.rest)
	if !ok {
		return cc.tell("How many minutes will you be?").next(cc.ask("Tell the patron", "wait", inv.number(), "MINUTES"))
	}
	answer := cc.do(inv, &desk.PromiseWait{Chat: inv.chat, Minutes: n}, "The patron was told nothing")
	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.unreadable(inv)
	}
	answer.Text = fmt.Sprintf("The desk has told %s that you'll be about %s, and will remind you.", patron(chat), wording.Count(int(n), "minute"))
	if chat.State == desk.Waiting {
		answer.Text += " Until then, the chat rings for nobody else."
		return answer.next(cc.step("Take it", "take", inv.chat))
	}
	return answer
}

func setName(cc *commandContext, inv invocation) Answer {
	name := wording.OneLine(inv.rest)
	if name == "" {
		return cc.tell("What is the patron's name?").next(cc.ask("Add it", "name", inv.number(), "NAME"))
	}
	return cc.setContact(inv, name, "")
}

// setEmail records the patron's address. If a ticket is waiting for one, it is opened.
func setEmail(cc *commandContext, inv invocation) Answer {
	address := cc.listedAddress(inv, strings.TrimPrefix(wording.OneLine(inv.rest), "mailto:"))
	if address == "" {
		return cc.tell("What is the patron's address?").next(cc.ask("Add it", "email", inv.number(), "ADDRESS"))
	}
	return cc.setContact(inv, "", address)
}

func (cc *commandContext) setContact(inv invocation, name, address string) Answer {
	var x desk.Command = &desk.SetContact{Chat: inv.chat, Name: name, Email: address}
	if inv.ticket != 0 {
		x = &desk.SetTicketRequester{Ticket: inv.ticket, Name: name, Email: address}
	}
	answer := cc.do(inv, x, "Nothing was changed")
	if name != "" {
		return answer.says("The name is now %s.", name)
	}
	answer.Text = "The address is now " + address + " (not verified)."
	if k := answer.Reply.Ticket; k != 0 && inv.chat != 0 {
		answer.Text += fmt.Sprintf(" Chat %d is ticket %d.%s", inv.chat, k, cc.ticketAddress(k))
	}
	return answer
}

func setDetail(cc *commandContext, inv invocation) Answer {
	field, value, ok := strings.Cut(inv.rest, "=")
	field, value = strings.ToLower(strings.TrimSpace(field)), wording.OneLine(value)
	switch {
	case !ok || field == "":
		return cc.tell("Which field?%s", cc.fieldNames(inv)).next(cc.ask("Fill one in", "set", inv.number(), "FIELD=VALUE"))
	case field == "name" && value != "":
		return cc.setContact(inv, value, "")
	case field == "email" && value != "":
		return cc.setContact(inv, "", value)
	case inv.ticket != 0:
		return cc.setTicket(inv, field, value)
	}
	return cc.setField(inv, field, value)
}

func (cc *commandContext) setField(inv invocation, field, value string) Answer {
	_, d := cc.chat(inv.chat)
	if d == nil {
		return cc.unreadable(inv)
	}
	i := slices.IndexFunc(d.Fields, func(f desk.ClosingField) bool {
		return strings.EqualFold(f.Name, field) || strings.EqualFold(f.Label, field)
	})
	if i < 0 {
		return cc.tell("Nothing was set: %s has no field %s.%s", departmentName(d, d.ID), wording.Cut(field, 40), cc.fieldNames(inv))
	}
	f := d.Fields[i]
	if len(f.Choices) > 0 && value != "" {
		one, many := matchOne(value, f.Choices)
		if one == "" {
			if len(many) == 0 {
				many = f.Choices
			}
			return cc.tell("Nothing was set: %s can be %s.", f.Name, wording.Either(many))
		}
		value = one
	}
	x := &desk.TagChat{Chat: inv.chat, Fields: []desk.Field{{Name: f.Name, Value: value}}}
	return cc.do(inv, x, "Nothing was set").says("%s is now %s.", f.Name, cmp.Or(value, "empty"))
}

// settable lists the fields that set can fill in: those of a ticket, or of a chat of a department, which may be nil.
func settable(ticket bool, d *desk.Department) []string {
	names := []string{"name", "email"}
	if ticket {
		names = append(names, "subject", "state")
	}
	if d != nil {
		for _, f := range d.Fields {
			names = append(names, f.Name)
		}
	}
	return names
}

// fieldNames names those fields in a further sentence.
func (cc *commandContext) fieldNames(inv invocation) string {
	_, d := cc.chat(inv.chat)
	return " The fields are " + wording.List(settable(inv.ticket != 0, d)) + "."
}

// setScale records the effort that a question took on the READ scale, in the department's closing field of that name.
func setScale(cc *commandContext, inv invocation) Answer {
	n, ok := number(inv.rest)
	if !ok || n > 6 {
		return cc.tell("The READ scale goes from 1 to 6, for example %s 3.", cc.word("scale", inv.number()))
	}
	_, d := cc.chat(inv.chat)
	if d == nil {
		return cc.unreadable(inv)
	}
	for _, f := range d.Fields {
		if strings.EqualFold(f.Name, "read") || strings.EqualFold(f.Name, "scale") {
			return cc.setField(inv, f.Name, inv.rest)
		}
	}
	return cc.tell("Nothing was changed: %s doesn't record the READ scale. For that it needs a closing field called read.", departmentName(d, d.ID))
}

func setFields(s *formView) []Field {
	var d *desk.Department
	if len(s.formChats) == 1 {
		d = s.depts[s.formChats[0].Department]
	}
	names := settable(s.aboutTickets(), d)
	return []Field{{Var: varName, Label: "Field", Type: ListSingle, Required: true, Options: options(names...)}, textField("Value", false)}
}

func readSet(inv *invocation, v values) string {
	inv.rest = wording.OneLine(v.one(varName)) + "=" + v.line(varText)
	return ""
}
