// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func dismissChat(cc *commandContext, inv invocation) Answer {
	why := wording.OneLine(inv.rest)
	if why == "" {
		return cc.tell("Not dismissed: please say why.").next(cc.ask("Dismiss it", "dismiss", inv.chat, "WHY"))
	}
	return cc.do(inv, &desk.DismissChat{Chat: inv.chat, Why: why}, "Not dismissed").says("Chat %d is off the list. Your reason is kept as a note.", inv.chat)
}

// closeChat ends a chat, adding tags first. The desk refuses while the patron has written something newer than what the
// sender's client has.
func closeChat(cc *commandContext, inv invocation, g *taggable) Answer {
	found, answer := cc.tagsOf(inv, g)
	if found == nil {
		return answer
	}
	answer, ok := cc.try(inv, &desk.CloseChat{
		Chat: inv.chat, Tags: found.tags, Got: cc.in.got(inv.chat), Force: inv.force, Fields: inv.fields, Typing: cc.in.typing(inv.chat),
	}, "Not closed")
	switch {
	case !ok && answer.Refused != nil && answer.Refused.Code == desk.NeedsTag:
		return cc.needsTag(inv, g, answer)
	case !ok:
		return answer
	}
	answer.Text = fmt.Sprintf("Chat %d is closed.", inv.chat)
	// What became of it is read here, where the leader's state may come a moment later.
	if err := cc.store.WaitApplied(cc.ctx, answer.Reply.Seq); err != nil {
		return answer
	}
	if len(found.tags) > 0 {
		answer.Text = fmt.Sprintf("Chat %d is closed and tagged %s.", inv.chat, tagWords(found.tags))
	}
	switch chat, _ := cc.chat(inv.chat); {
	case chat == nil:
	case chat.List() == desk.Missed && chat.State == desk.Missed:
		answer.Text = fmt.Sprintf("Nobody had answered the patron yet, so chat %d is a missed chat now.", inv.chat)
	case chat.List() == desk.Missed:
		answer.Text += " The patron has no answer yet, so it is listed among the missed chats."
	case chat.FollowUp == desk.InTicket:
		answer.Text += " The patron wrote last, and waits for an answer in its ticket."
	}
	return answer
}

// needsTag asks for the tags without which a chat can't be closed.
func (cc *commandContext) needsTag(inv invocation, g *taggable, a Answer) Answer {
	a.Text, a.Next = fmt.Sprintf("Not closed: chat %d needs a tag first.", inv.chat), nil
	switch {
	case inv.form:
		a.Text += " Please choose at least one."
		return a
	case len(g.tags) == 0:
		return a.next(cc.ask("Close it with a tag of your own", inv.row.name, inv.chat, "TAG"))
	}
	return cc.offer(tagsList(inv.row.name, inv.chat, g.tags, g.on), a)
}

const (
	varForce = "force"
	varField = "field." // and the field's name
)

func closeFields(s *formView) []Field {
	needs := !slices.ContainsFunc(s.formChats, func(chat *desk.Chat) bool {
		d := s.depts[chat.Department]
		return len(chat.Tags) > 0 || d != nil && d.Untagged
	})
	out := []Field{s.tagField(needs)}
	if len(s.formChats) == 1 {
		out = append(out, s.closingFields(s.formChats[0])...)
	}
	return append(out, Field{Var: varForce, Label: "Close even if the patron has just written", Type: Boolean, Values: []string{"0"}})
}

// closingFields returns the fields that a chat's department wants filled in when the chat is closed.
func (s *snapshot) closingFields(chat *desk.Chat) (out []Field) {
	d := s.depts[chat.Department]
	if d == nil {
		return nil
	}
	for _, c := range d.Fields {
		f := Field{Var: varField + c.Name, Label: cmp.Or(c.Label, c.Name), Type: TextSingle, Required: c.Required}
		if len(c.Choices) > 0 {
			f.Type, f.Options = ListSingle, options(c.Choices...)
		}
		for _, has := range chat.Fields {
			if has.Name == c.Name {
				f.Values = []string{has.Value}
			}
		}
		out = append(out, f)
	}
	return out
}

func readClose(inv *invocation, v values) string {
	inv.items, inv.force = v.chosen(varTags), v.yes(varForce)
	for _, name := range slices.Sorted(maps.Keys(v)) {
		if field, ok := strings.CutPrefix(name, varField); ok && v.one(name) != "" {
			inv.fields = append(inv.fields, desk.Field{Name: field, Value: v.line(name)})
		}
	}
	return ""
}
