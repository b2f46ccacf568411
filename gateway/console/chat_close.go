// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

func dismissChat(cc *commandContext, inv invocation) Response {
	why := wording.OneLine(inv.args)
	if why == "" {
		return cc.refusef("Not dismissed", "please give a reason.").withSteps(cc.formStep("Dismiss it", "dismiss", inv.chat, "REASON"))
	}

	response := cc.do(inv, &desk.DismissChat{Chat: inv.chat, Why: why}, "Not dismissed").
		withText("Chat %d is dismissed.", inv.chat)
	if !inv.fromForm {
		response = response.withSteps(cc.step("Bring it back", "undo", inv.chat))
	}
	return cc.withMentions(response, why)
}

// closeChat tags and closes a chat. The desk refuses if the patron has written a message that the
// sender's client has not yet received.
func closeChat(cc *commandContext, inv invocation, target *taggable) Response {
	found, response := cc.parseTagArgs(inv, target)
	if found == nil {
		return response
	}

	before, d := cc.chat(inv.chat)
	response, ok := cc.try(inv, &desk.CloseChat{
		Chat:        inv.chat,
		Tags:        found.tags,
		SeenMessage: cc.in.ackedSeq(inv.chat),
		Force:       inv.force,
		Fields:      customFieldChanges(before, d, inv.fields),
		Typing:      cc.in.typing(inv.chat),
	}, "Not closed")

	switch {
	case !ok && response.Refused != nil && response.Refused.Code == desk.NeedsTag:
		return cc.askForTag(inv, target, response)
	case !ok:
		return response
	case response.Reply.Value == desk.ResultWrapUp:
		return cc.answeredAnswer(response, found.tags)
	}

	response.Text = fmt.Sprintf("Chat %d is closed.", inv.chat)
	// The outcome is read from the local store, which may lag behind the leader.
	if err := cc.store.WaitApplied(cc.ctx, response.Reply.Seq); err != nil {
		return response
	}
	if len(found.tags) > 0 {
		response.Text = fmt.Sprintf("Chat %d is closed and tagged %s.", inv.chat, stafftext.FormatTags(found.tags))
	}

	chat, _ := cc.chat(inv.chat)
	withheld := ""
	if chat != nil {
		withheld = get(cc, func(r desk.Reader) string { return withheldOnClose(r, chat) })
	}

	switch {
	case chat == nil: // trainees cannot read missed chats
		response.Text += " The patron hasn't had an answer, so it is listed for your colleagues to follow up."
	case withheld != "":
		response.Text += withheld
		response.Withheld = true
	case get(cc, func(r desk.Reader) bool { return chatstate.HasPendingTicket(r, inv.chat) }):
		response.Text += " " + pendingTicketWarning
		if chat.List() == desk.Missed {
			response.Text += " Until it has one, the chat is listed under Missed chats."
		}
	case chat.List() == desk.Missed && chat.Answered && chat.Unreachable():
		response.Text += " The patron hasn't seen your reply, so it is listed under Missed chats."
	case chat.List() == desk.Missed && chat.State == desk.Missed:
		response.Text = fmt.Sprintf("The patron never got a reply, so chat %d is now a missed chat.", inv.chat)
	case chat.List() == desk.Missed:
		response.Text += " The patron hasn't had an answer, so it is listed under Missed chats."
	case chat.FollowUp == desk.WaitInTicket:
		response.Text += " The patron's last message still needs a reply in the ticket."
	}

	if before != nil && before.Offer.To != "" {
		response.Text += fmt.Sprintf(" This cancelled the transfer to %s.", wording.Inline(cc.publicName(before.Offer.To), 40))
		response = response.withSteps(cc.step("Reopen the chat", "undo", inv.chat))
	}
	return response.withSteps(cc.missingEmailSteps(inv.chat)...)
}

// askForTag extends a NeedsTag refusal with the tags to choose from.
func (cc *commandContext) askForTag(inv invocation, target *taggable, a Response) Response {
	a = a.withText("chat %d needs a tag first.", inv.chat).asRefused("Not closed")
	a.Next = nil
	switch {
	case inv.fromForm:
		a.Text += " Please choose at least one."
		return a
	case len(target.allowed) == 0:
		return a.withSteps(cc.formStep("Add a tag and close it", inv.cmd.name, inv.chat, "TAG"))
	}

	return cc.withList(newTagList(inv.cmd.name, inv.chat, target.allowed, target.applied), a).
		withSteps(typedOnly(cc.formStep("Name it", inv.cmd.name, inv.chat, "TAG")))
}

const (
	varForce = "force"
	varField = "field." // prefix, followed by the custom field's name
)

func closeFields(s *formView) []Field {
	needsTag := !slices.ContainsFunc(s.formChats, func(chat *desk.Chat) bool {
		d := s.depts[chat.Department]
		return len(chat.Tags) > 0 || (d != nil && d.TagOptional)
	})

	var out []Field
	if len(s.formChats) == 1 && chatstate.HasPendingTicket(s.r, s.formChats[0].Number) {
		out = append(out, Field{Var: "warning", Type: Fixed, Values: []string{pendingTicketWarning}})
	}

	out = append(out, s.tagField(needsTag))
	if len(s.formChats) == 1 {
		out = append(out, s.customFormFields(s.formChats[0])...)
		if chatstate.IsUndecided(s.formChats[0], s.me) {
			return out
		}
	}

	return append(out, Field{
		Var:    varForce,
		Label:  "Close even if the patron has just written",
		Type:   Boolean,
		Values: []string{"0"},
	})
}

// customFormFields returns the form fields that the chat's department collects when a chat is closed.
func (s *snapshot) customFormFields(chat *desk.Chat) (out []Field) {
	d := s.depts[chat.Department]
	if d == nil {
		return nil
	}

	for _, c := range d.Fields {
		out = append(out, customFieldInputs(c, d.FieldValue(chat.Fields, c.Name), c.Required)...)
	}
	return out
}

// customFieldChanges returns the changes to a chat's fields under the current names of their options. It
// omits the values that the chat has already, which a client that drops hidden fields also submits.
// chat and d may be nil.
func customFieldChanges(chat *desk.Chat, d *desk.Department, submitted []desk.FieldValue) (changes []desk.FieldValue) {
	if chat == nil || d == nil {
		return submitted
	}

	for _, v := range submitted {
		v.Value, _ = d.Choice(v)
		if v.Value != d.FieldValue(chat.Fields, v.Name) {
			changes = append(changes, v)
		}
	}
	return changes
}

func readClose(inv *invocation, v formValues) string {
	inv.items = v.chosen(varTags)
	inv.force = v.checked(varForce)
	return readChangedFields(inv, v)
}

// customFields returns the custom fields that were filled in.
func (v formValues) customFields() (out []desk.FieldValue) {
	for _, name := range slices.Sorted(maps.Keys(v)) {
		if field, ok := strings.CutPrefix(name, varField); ok && v.first(name) != "" {
			out = append(out, desk.FieldValue{Name: field, Value: v.line(name)})
		}
	}
	return out
}
