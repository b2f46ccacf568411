// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// maxTags limits lists of tags.
const maxTags = 60

// taggable holds the tag state of a chat or ticket.
type taggable struct {
	applied    []string // tags already applied
	department string   // its ID
	allowed    []string // the department's tags; empty allows any

	rules *desk.Department // resolves earlier names; may be nil
}

// formerNames returns the earlier names of the department's tags.
func (t *taggable) formerNames() []string {
	if t.rules == nil {
		return nil
	}
	return mapSlice(t.rules.FormerTags, func(f desk.FormerTag) string { return f.Was })
}

// formTags returns the tags of a form. Where any tag is allowed they were typed, so commas separate them.
func (t *taggable) formTags(items []string) []string {
	if len(t.allowed) > 0 {
		return items
	}

	var found tagMatch
	for _, tag := range t.rules.SplitTags(strings.Join(items, ",")) {
		found.add(tag)
	}
	return found.tags
}

// taggable reads the tags of a chat or a ticket. It returns nil if the sender may not read it.
func (cc *commandContext) taggable(inv invocation) *taggable {
	var target *taggable
	chat, d := cc.chat(inv.chat)
	if chat != nil {
		target = &taggable{applied: chat.Tags, department: chat.Department}
	}
	if ticket, dept := cc.ticket(inv.ticket); ticket != nil {
		d = dept
		target = &taggable{applied: ticket.Tags, department: ticket.Department}
	}
	if target != nil && d != nil {
		target.allowed = d.Tags
		target.rules = d
	}

	return target
}

// withTaggable adapts run to a runFunc by loading the target's tag state first.
func withTaggable(run func(*commandContext, invocation, *taggable) Response) runFunc {
	return func(cc *commandContext, inv invocation) Response {
		target := cc.taggable(inv)
		if target == nil {
			return cc.notFound(inv)
		}
		return run(cc, inv, target)
	}
}

// newTagList returns a numbered list of tags. "!N" runs the command with tag N.
func newTagList(command string, number uint64, tags, applied []string) *numberedList {
	l := &numberedList{kind: tagList, target: number}
	l.noteLimit(maxTags, len(tags))
	for _, tag := range tags[:min(len(tags), maxTags)] {
		label := wording.OneLine(tag)
		if slices.Contains(applied, tag) && command != "untag" {
			label += " (already added)"
		}
		l.entries = append(l.entries, listEntry{label: label, command: command, value: tag})
	}

	return l
}

// parseTagArgs returns the current names of the tags in a command's arguments. If one is unknown or
// ambiguous, it returns nil and the answer to give.
func (cc *commandContext) parseTagArgs(inv invocation, target *taggable) (*tagMatch, Response) {
	if inv.items != nil || inv.args == "" {
		return &tagMatch{tags: target.rules.CurrentTags(target.formTags(inv.items))}, Response{}
	}

	l := cc.currentList()
	listed := func(n int) (string, bool) {
		if l == nil || l.kind != tagList || l.target != inv.number() || n > len(l.entries) {
			return "", false
		}
		return l.entries[n-1].value, true
	}

	var found tagMatch
	if len(target.allowed) == 0 {
		found = splitFreeTags(inv.args, listed)
	} else {
		found = splitTags(inv.args, target.allowed, listed, target.formerNames()...)
		if !found.ok() {
			found = splitTags(trimFullStop(inv.args), target.allowed, listed, target.formerNames()...)
		}
	}

	if found.ok() {
		found.tags = target.rules.CurrentTags(found.tags)
		return &found, Response{}
	}
	return nil, cc.unknownTagAnswer(inv, target, found)
}

// unknownTagAnswer reports an unknown tag, or lists the candidates for an ambiguous one.
func (cc *commandContext) unknownTagAnswer(inv invocation, target *taggable, found tagMatch) Response {
	if len(found.candidates) > 0 {
		return cc.withList(newTagList(inv.cmd.name, inv.number(), found.candidates, target.applied),
			cc.refusef(notDone, "%s is not a whole tag. These match:", wording.Quoted(found.unknown, 40)))
	}
	list := cc.step("See the tags", "tags", inv.number())
	if _, isNumber := parseNumber(found.unknown); isNumber {
		return cc.refusef(notDone, "the last list has no tag %s.", found.unknown).withSteps(list)
	}
	a := cc.refusef(notDone, "there is no tag %s%s.", wording.Quoted(found.unknown, 40), cc.inDepartment(target.department))
	return a.withSteps(cc.proposeTagCorrection(inv, target.allowed, found.unknown)...).withSteps(list)
}

// proposeTagCorrection proposes inv again, with typo replaced by the only word of a tag that is one typo away.
// It returns nil unless all of inv's tags are then known.
func (cc *commandContext) proposeTagCorrection(inv invocation, tags []string, typo string) []NextStep {
	near := slices.DeleteFunc(strings.Fields(foldName(strings.Join(tags, " "))), func(word string) bool {
		return !wording.DiffersByOneTypo([]rune(foldName(typo)), []rune(word))
	})
	if len(slices.Compact(near)) != 1 || !slices.Contains(correctable, inv.cmd.name) || !cc.canPropose() {
		return nil
	}

	inv.args = strings.Replace(inv.args, typo, near[0], 1)
	if !canRepeat(inv.args) || !splitTags(inv.args, tags, nil).ok() {
		return nil
	}

	step := cc.step("Correct it", inv.cmd.name, inv.number()).withArgs(inv.args)
	return []NextStep{cc.proposeStep(step, proposal{label: cc.correctionLabel(inv), inv: inv})}
}

func addTags(cc *commandContext, inv invocation, target *taggable) Response {
	if inv.items == nil && inv.args == "" {
		return listTags(cc, inv)
	}

	found, response := cc.parseTagArgs(inv, target)
	if found == nil {
		return response
	}
	if len(found.tags) == 0 {
		return cc.refusef(notDone, "please name a tag.")
	}

	if inv.ticket != 0 {
		response = cc.editTicket(inv, ticketops.Tag(found.tags, nil), "Not tagged")
	} else {
		response = cc.do(inv, &desk.TagChat{Chat: inv.chat, Tags: found.tags}, "Not tagged")
	}

	if response.Reply.Value == desk.ResultWrapUp {
		return cc.answeredAnswer(response, found.tags)
	}

	already := ""
	if response.Reply.Seq == 0 {
		already = " already"
	}
	response = response.withText("%s is%s tagged %s.", wording.Capitalize(inv.chatOrTicket()), already, stafftext.FormatTags(found.tags))

	kept := slices.DeleteFunc(slices.Clone(target.applied), func(tag string) bool { return slices.Contains(found.tags, tag) })
	if cc.rerun && len(kept) > 0 {
		response.Text += " Editing a command doesn't undo it, so it is also still tagged " + stafftext.FormatTags(kept) + "."
		return response.withSteps(cc.step("Remove a tag", "untag", inv.number()))
	}
	return response
}

func removeTag(cc *commandContext, inv invocation, target *taggable) Response {
	if inv.items == nil && inv.args == "" {
		if len(target.applied) == 0 {
			return cc.refusef("Not removed", "%s has no tags.", inv.chatOrTicket()).withSteps(cc.step("See the tags", "tags", inv.number()))
		}
		return cc.withList(newTagList("untag", inv.number(), target.applied, nil),
			cc.answerf("Tags to remove from %s:", inv.chatOrTicket()))
	}

	// Match the applied tags first, then the department's, so that a retransmitted message resolves
	// to the same tag after it was removed.
	removable := *target
	removable.allowed = target.applied
	if len(removable.allowed) == 0 || (inv.items == nil && !splitTags(inv.args, removable.allowed, nil).ok()) {
		removable.allowed = slices.Concat(target.applied, target.allowed)
	}

	found, response := cc.parseTagArgs(inv, &removable)
	switch {
	case found == nil:
		return response
	case len(found.tags) != 1:
		return cc.refusef(notDone, "please remove one tag at a time.")
	}

	if inv.ticket != 0 {
		response = cc.editTicket(inv, ticketops.Tag(nil, found.tags), "Not removed")
	} else {
		response = cc.do(inv, &desk.UntagChat{Chat: inv.chat, Tag: found.tags[0]}, "Not removed")
	}
	return response.withText("Removed the tag %s from %s.", wording.OneLine(found.tags[0]), inv.chatOrTicket())
}

// listTags lists the tags, numbered for one chat or ticket.
func listTags(cc *commandContext, inv invocation) Response {
	n := inv.number()
	if n == 0 {
		return cc.allTags()
	}

	target := cc.taggable(inv)
	if target == nil {
		return cc.notFound(inv)
	}

	on := ""
	if len(target.applied) > 0 {
		on = fmt.Sprintf("%s is tagged %s. ", wording.Capitalize(inv.chatOrTicket()), stafftext.FormatTags(target.applied))
	}

	in := cc.inDepartment(target.department)
	if len(target.allowed) == 0 {
		return cc.answerf("%sYou can use any tag%s.", on, in).
			withSteps(cc.formStep("Add one", "tag", n, "TAG"))
	}

	which := "Tags" + in + ":"
	if len(target.allowed) > maxTags {
		which = fmt.Sprintf("The first %d of %s tags%s. For the others, type the first few letters.",
			maxTags, wording.Number(len(target.allowed)), in)
	}
	return cc.withList(newTagList("tag", n, target.allowed, target.applied), cc.answerf("%s%s", on, which))
}

// allTags lists the tags of all departments.
func (cc *commandContext) allTags() Response {
	s := cc.snapshot()
	var out []string
	for _, v := range s.activeDepartments() {
		d := s.depts[v.ID]
		tags := "any"
		if len(d.Tags) > 0 {
			tags = strings.Join(d.Tags[:min(len(d.Tags), maxTags)], ", ")
		}
		if more := len(d.Tags) - maxTags; more > 0 {
			tags += fmt.Sprintf(" and %d more", more)
		}
		out = append(out, fmt.Sprintf("%s: %s", wording.OneLine(d.Name), tags))
	}

	return cc.answerf("%s", strings.Join(out, "\n")).withSteps(cc.exampleStep("Tag a chat", "tag", "CHAT TAG"))
}

const (
	varTags = "tags"
	varTag  = "tag"
)

func readTags(inv *invocation, v formValues) string {
	inv.items = v.chosen(varTags)
	if len(inv.items) == 0 {
		return "choose at least one tag"
	}
	return ""
}

// taggables returns the tag state of the form's candidate chats or, if there are none, its tickets.
func (s *formView) taggables() (out []taggable) {
	add := func(department string, on []string) {
		target := taggable{applied: on}
		if d := s.depts[department]; d != nil {
			target.allowed = d.Tags
		}
		out = append(out, target)
	}

	for _, chat := range s.formChats {
		add(chat.Department, chat.Tags)
	}

	if s.onlyTickets() {
		for _, ticket := range s.formTickets {
			add(ticket.Department, ticket.Tags)
		}
	}
	return out
}

// tagField returns a field that offers the tags of all the candidate targets' departments.
func (s *formView) tagField(required bool) Field {
	var names []string
	for _, target := range s.taggables() {
		if len(target.allowed) == 0 {
			return Field{Var: varTags, Label: "Tags to add, one per line", Type: TextMulti, Required: required}
		}
		names = append(names, target.allowed...)
	}

	label := "Tags to add"
	// Tags that are already applied remain valid options, because staff may enter them out of
	// habit.
	if len(s.formChats) == 1 && len(s.formChats[0].Tags) > 0 {
		label += " (already tagged " + stafftext.FormatTags(s.formChats[0].Tags) + ")"
	}
	return Field{Var: varTags, Label: label, Type: ListMulti, Options: tagOptions(names), Required: required}
}

func ticketTagFields(s *formView) []Field { return []Field{s.tagField(false)} }

// untagFields offers the tags that the chats or tickets have.
func untagFields(s *formView) []Field {
	var names []string
	for _, target := range s.taggables() {
		names = append(names, target.applied...)
	}
	return []Field{{Var: varTag, Label: "Tag to remove", Type: ListSingle, Options: tagOptions(names), Required: true}}
}

// tagOptions returns tags as options, without duplicates.
func tagOptions(names []string) (out []Option) {
	slices.Sort(names)
	for _, n := range slices.Compact(names) {
		out = append(out, Option{Label: wording.OneLine(n), Value: n})
	}
	return out
}
