// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

func promiseWait(cc *commandContext, inv invocation) Response {
	n, ok := parseMinutes(inv.args)
	if first, rest := wording.CutWord(inv.args); !ok && first == fmt.Sprint(inv.chat) { // the bot's syntax, typed in the chat
		n, ok = parseMinutes(rest)
	}

	chat, _ := cc.chat(inv.chat)
	isTarget := chat != nil && inv.cmd.appliesToChat(chat, cc.me())
	switch {
	case !ok && cc.atBot() && !isTarget && inv.chat <= desk.MaxPromiseMinutes: // the minutes were taken for the chat's number
		return cc.askForNumberFirst(invocation{cmd: inv.cmd, args: fmt.Sprint(inv.chat)})
	case !ok:
		return cc.refusef(notSent, "the number of minutes is missing.").
			withSteps(cc.formStep("Tell the patron", "wait", inv.number(), "MINUTES"))
	case chat == nil:
		return cc.notFound(inv)
	}

	notice := locale.Get(locale.Match(chat.Locale)).Pages.Count("wait.promised", "minutes", int(n))
	response := cc.do(inv, &desk.PromiseWait{Chat: inv.chat, Minutes: n, Text: notice}, notSent)
	response.Text = fmt.Sprintf("%s was asked to wait %d min. You'll be reminded.", cmp.Or(wording.InlineName(stafftext.StripDeskPrefix(chat.Name)), "The patron"), n)
	if chat.State == desk.Waiting {
		response.Text += " Until then, the chat won't ring for anyone else."
		return response.withSteps(cc.step("Claim it", "claim", inv.chat))
	}
	return response
}

func setName(cc *commandContext, inv invocation) Response {
	name := wording.OneLine(inv.args)
	if name == "" {
		return cc.refusef(notChanged, "the patron's name is missing.").withSteps(cc.formStep("Add it", "name", inv.number(), "NAME"))
	}
	return cc.setContact(inv, name, "")
}

// setEmail records the patron's email address. This also opens a ticket that was pending for lack
// of one.
func setEmail(cc *commandContext, inv invocation) Response {
	address := cc.listedAddress(inv, strings.TrimPrefix(wording.OneLine(inv.args), "mailto:"))
	address = strings.TrimRight(address, ".") // copied from the end of a sentence
	if word := wording.NormalizeWord(address); word == "none" || word == "remove" {
		return cc.removeEmail(inv)
	}
	if address == "" {
		return cc.refusef(notChanged, "the patron's email address is missing.").
			withSteps(cc.proposeTypedEmail(inv.chat)...).
			withSteps(cc.formStep("Add it", "email", inv.number(), "EMAIL"))
	}
	return cc.setContact(inv, "", address)
}

func (cc *commandContext) setContact(inv invocation, name, address string) Response {
	const failure = notChanged
	ticket, _ := cc.ticket(inv.ticket)
	if ticket != nil && ticket.Parent != 0 {
		return cc.refuseForwardContact(ticket, address)
	}

	before := cc.redirection(inv.chat, 0).Entries
	linesWaited := cc.messagesAwaitEmail(inv.chat)
	var response Response
	if inv.ticket != 0 {
		result, err := cc.ticketOps().SetRequester(cc.ctx, ticketops.Requester{Ticket: inv.ticket, Name: name, Email: address})
		response = cc.outcomeOrFail(inv, result, err, failure)
	} else {
		response = cc.do(inv, &desk.SetContact{Chat: inv.chat, Name: name, Email: address}, failure)
	}

	if name != "" {
		return response.withText("The name is now %s.", name)
	}

	response.Text = "The email address is now " + address + " (not verified)." + addressTypoNotice(address)
	if ticket != nil && ticket.Email != "" && !desk.SameAddress(ticket.Email, address) {
		response.Text += " Replies to the patron now go there, instead of to " + wording.Inline(ticket.Email, 254) + "."
	}
	if response.Reply.Value == desk.ResultMailCancelled {
		response.Text += " " + wording.MailCancelled
		response = cc.withPage(response, inv.chat, cmp.Or(inv.ticket, response.Reply.Ticket))
	} else if ticket != nil && cc.hasFailedReply(ticket) {
		response.Text += " An earlier reply was not delivered. You can resend it on the ticket’s page."
		response = cc.withPage(response, 0, ticket.Number)
	}
	if ticket := response.Reply.Ticket; ticket != 0 && inv.chat != 0 {
		response.Text += fmt.Sprintf(" Chat %d is ticket %d.%s", inv.chat, ticket, cc.ticketAddressHint(ticket))
		cc.waitApplied(response.Reply)
		response = cc.withRedirectNotice(response, inv.chat, address, before)
	}
	if cc.withholdsUnseen(inv.chat) {
		response.Text += " " + stafftext.UnseenNotEmailed
		if len(response.Next) == 0 {
			response = response.withSteps(cc.formStep("Answer by email", "mail", inv.chat, "TEXT"))
		}
	}
	if linesWaited && len(response.Next) == 0 {
		response = response.withSteps(cc.undoSendStep(inv.chat))
	}
	return response
}

// withholdsUnseen reports whether a chat has unseen messages that are not emailed.
func (cc *commandContext) withholdsUnseen(number uint64) bool {
	return get(cc, func(r desk.Reader) bool {
		chat, err := r.Chat(number)
		return err == nil && (r.WithholdsUnseen(chat) || r.HasWithheldMessage(chat))
	})
}

func setDetail(cc *commandContext, inv invocation) Response {
	field, value, ok := strings.Cut(inv.args, "=")
	field = strings.ToLower(strings.TrimSpace(field))
	value = wording.OneLine(value)
	switch {
	case !ok || field == "":
		return cc.refusef("Not set", "the field or its value is missing.%s", cc.fieldNames(inv)).
			withSteps(cc.formStep("Fill one in", "set", inv.number(), "FIELD=VALUE"))
	case field == "name" && value != "":
		return cc.setContact(inv, value, "")
	case field == "email" && value != "":
		return cc.setContact(inv, "", value)
	case field == "email" && staffField(cc.department(inv), field) == nil:
		return cc.removeEmail(inv)
	case inv.ticket != 0 && staffField(cc.department(inv), field) == nil:
		return cc.setTicketField(inv, field, value)
	}

	return cc.setField(inv, field, value)
}

// department returns the department of the target chat or ticket, or nil.
func (cc *commandContext) department(inv invocation) *desk.Department {
	_, ofChat := cc.chat(inv.chat)
	_, ofTicket := cc.ticket(inv.ticket)
	return cmp.Or(ofChat, ofTicket)
}

// inDepartment returns " in" and a department's name, or "" if it is the sender's only one.
func (cc *commandContext) inDepartment(id string) string {
	in, _ := cc.listDepartments([]string{id})
	return in
}

// staffField looks up an editable field by name or label. d may be nil.
func staffField(d *desk.Department, name string) *desk.CustomField {
	if d == nil {
		return nil
	}

	for _, f := range d.EditableFields() {
		if strings.EqualFold(f.Name, name) || strings.EqualFold(f.Label, name) {
			return &f
		}
	}
	return nil
}

func hasStaffFields(d *desk.Department) bool { return d != nil && len(d.Fields) > 0 }

func hasReadScale(d *desk.Department) bool { return d.ReadScaleField() != nil }

// setField sets a custom field of a chat or ticket.
func (cc *commandContext) setField(inv invocation, field, value string) Response {
	d := cc.department(inv)
	if d == nil {
		return cc.notFound(inv)
	}

	f := staffField(d, field)
	if f == nil {
		return cc.refusef("Not set", "there is no field %s%s.%s", wording.Truncate(field, 40), cc.inDepartment(d.ID), cc.fieldNames(inv))
	}
	if len(value) > desk.MaxFieldValue {
		return cc.refusef("Not set", "the value is too long.")
	}

	if len(f.Choices) > 0 && value != "" {
		option, problem := chooseFieldOption(f, value)
		if problem != "" {
			return cc.refusef("Not set", "%s.", problem)
		}
		value = option
	}

	values := []desk.FieldValue{{Name: f.Name, Value: value}}
	const failure = "Not set"
	var response Response
	if inv.ticket != 0 {
		result, err := cc.ticketOps().SetFields(cc.ctx, inv.ticket, values)
		response = cc.outcomeOrFail(inv, result, err, failure)
	} else {
		response = cc.do(inv, &desk.TagChat{Chat: inv.chat, Fields: values}, failure)
	}
	return response.withText("%s is now %s.", f.Name, cmp.Or(value, "empty"))
}

// settableFields lists the fields that !set accepts for a ticket, or for a chat in department d,
// which may be nil.
func settableFields(ticket bool, d *desk.Department) []string {
	names := []string{"name", "email"}
	if ticket {
		names = append(names, "subject", "state")
	}

	if d != nil {
		for _, f := range d.EditableFields() {
			names = append(names, f.Name)
		}
	}
	return names
}

// fieldNames returns a sentence that lists the fields that !set accepts.
func (cc *commandContext) fieldNames(inv invocation) string {
	d := cc.department(inv)
	return " The fields are " + wording.List(settableFields(inv.ticket != 0, d)) + "."
}

// setScale stores a READ (Reference Effort Assessment Data) score in the department's custom field
// named "read" or "scale".
func setScale(cc *commandContext, inv invocation) Response {
	inv.args = trimFullStop(inv.args)
	n, ok := parseNumber(inv.args)
	if !ok || n > 6 {
		return cc.refusef("Not set", "the READ scale goes from 1 to 6. The levels are %s.",
			wording.List(mapSlice(desk.ReadScalePreset().Choices, desk.ReadScalePreset().OptionLabel))).
			withSteps(cc.formStep("Set it", "scale", inv.number(), "LEVEL"))
	}

	d := cc.department(inv)
	if d == nil {
		return cc.notFound(inv)
	}

	if f := d.ReadScaleField(); f != nil {
		return cc.setField(inv, f.Name, inv.args)
	}
	return cc.refusef("Not set", "the READ scale isn't used%s. A lead can add it under the department's Custom fields.", cc.inDepartment(d.ID))
}

// scaleFields offers the levels under the names that the department gives them, if it is known.
func scaleFields(s *formView) []Field {
	levels := fieldOptions(desk.ReadScalePreset())
	if f := s.formDepartment().ReadScaleField(); f != nil {
		for i := range levels {
			levels[i].Label = cmp.Or(f.OptionLabel(f.ReadOption(uint8(i+1))), levels[i].Label)
		}
	}
	return []Field{{Var: varText, Label: "Effort on the READ scale", Type: ListSingle, Required: true, Options: levels}}
}

func fieldOptions(f desk.CustomField) []Option {
	return mapSlice(f.Choices, func(option string) Option { return Option{Label: f.OptionLabel(option), Value: option} })
}

// chooseFieldOption is chooseOption for a custom field. A READ level selects its option even if that
// was renamed.
func chooseFieldOption(f *desk.CustomField, typed string) (option, problem string) {
	if level, ok := parseNumber(typed); ok && level <= 6 && f.IsReadScale() {
		typed = cmp.Or(f.ReadOption(uint8(level)), typed)
	}
	return chooseOption(f.Name, typed, f.Choices)
}

// formDepartment returns the department of the form's only target, or nil.
func (s *formView) formDepartment() *desk.Department {
	switch {
	case len(s.formChats) == 1:
		return s.depts[s.formChats[0].Department]
	case s.onlyTickets() && len(s.formTickets) == 1:
		return s.depts[s.formTickets[0].Department]
	}
	return nil
}

func setFields(s *formView) []Field {
	names := settableFields(s.onlyTickets(), s.formDepartment())
	return []Field{
		{Var: varName, Label: "Field", Type: ListSingle, Required: true, Options: options(names...)},
		textField("Value", false),
	}
}

func readSet(inv *invocation, v formValues) string {
	inv.args = wording.OneLine(v.first(varName)) + "=" + v.line(varText)
	return ""
}
