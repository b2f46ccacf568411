// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// maxTags limits lists of tags.
const maxTags = 60

// taggable is a chat or a ticket, as far as tagging is concerned.
type taggable struct {
	on         []string // the tags that it has
	department string
	tags       []string // the department's; empty = any
}

// taggable reads the tags of a chat or a ticket. It returns nil if the sender may not read it.
func (cc *commandContext) taggable(inv invocation) *taggable {
	var g *taggable
	chat, d := cc.chat(inv.chat)
	if chat != nil {
		g = &taggable{on: chat.Tags, department: departmentName(d, chat.Department)}
	}
	if ticket, dept := cc.ticket(inv.ticket); ticket != nil {
		d, g = dept, &taggable{on: ticket.Tags, department: departmentName(dept, ticket.Department)}
	}
	if g != nil && d != nil {
		g.tags = d.Tags
	}
	return g
}

// tagging returns the run function of a command that takes tags, and passes it the taggable.
func tagging(run func(*commandContext, invocation, *taggable) Answer) func(*commandContext, invocation) Answer {
	return func(cc *commandContext, inv invocation) Answer {
		g := cc.taggable(inv)
		if g == nil {
			return cc.unreadable(inv)
		}
		return run(cc, inv, g)
	}
}

// tagsList returns a numbered list of tags. "!N" runs the command with tag N.
func tagsList(command string, number uint64, tags, on []string) *numberedList {
	l := &numberedList{kind: tagList, chat: number}
	for _, tag := range tags[:min(len(tags), maxTags)] {
		label := wording.OneLine(tag)
		if slices.Contains(on, tag) && command != "untag" {
			label += " – already on it"
		}
		l.entries = append(l.entries, entry{label: label, run: command, value: tag})
	}
	return l
}

// tagsOf reads the tags that a command names. If they are unclear it returns nil and an answer.
func (cc *commandContext) tagsOf(inv invocation, g *taggable) (*tagsFound, Answer) {
	if inv.items != nil || inv.rest == "" {
		return &tagsFound{tags: inv.items}, Answer{}
	}
	l := cc.list()
	listed := func(n int) (string, bool) {
		if l == nil || l.kind != tagList || l.chat != inv.number() || n > len(l.entries) {
			return "", false
		}
		return l.entries[n-1].value, true
	}
	var found tagsFound
	if len(g.tags) == 0 {
		found = freeTags(inv.rest, listed)
	} else {
		found = splitTags(inv.rest, g.tags, listed)
	}
	if found.ok() {
		return &found, Answer{}
	}
	return nil, cc.noTag(inv, g, found)
}

// noTag says which word isn't a tag, or asks which of several tags was meant.
func (cc *commandContext) noTag(inv invocation, g *taggable, found tagsFound) Answer {
	if len(found.many) > 0 {
		return cc.offer(tagsList(inv.row.name, inv.number(), found.many, g.on), cc.tell("Which tag do you mean by «%s»?", typed(found.unknown)))
	}
	list := cc.step("See the tags", "tags", inv.number())
	if _, isNumber := number(found.unknown); isNumber {
		return cc.tell("Nothing was done: the latest list here has no tag %s.", found.unknown).next(list)
	}
	return cc.tell("Nothing was done: %s has no tag «%s».", g.department, typed(found.unknown)).next(list)
}

func addTags(cc *commandContext, inv invocation, g *taggable) Answer {
	if inv.items == nil && inv.rest == "" {
		return listTags(cc, inv)
	}
	found, answer := cc.tagsOf(inv, g)
	if found == nil {
		return answer
	}
	if len(found.tags) == 0 {
		return cc.tell("Nothing was done: please name a tag.")
	}
	var x desk.Command = &desk.TagChat{Chat: inv.chat, Tags: found.tags}
	if inv.ticket != 0 {
		x = &desk.TagTicket{Ticket: inv.ticket, Tags: found.tags}
	}
	answer = cc.do(inv, x, "Not tagged")
	if answer.Reply.Seq == 0 {
		return answer.says("%s is already tagged %s.", wording.Capital(inv.chatOrTicket()), tagWords(found.tags))
	}
	return answer.says("%s is tagged %s.", wording.Capital(inv.chatOrTicket()), tagWords(found.tags))
}

func removeTag(cc *commandContext, inv invocation, g *taggable) Answer {
	if inv.items == nil && inv.rest == "" {
		if len(g.on) == 0 {
			return cc.tell("%s has no tags.", wording.Capital(inv.chatOrTicket()))
		}
		return cc.offer(tagsList("untag", inv.number(), g.on, nil), cc.tell("Which tag should be removed from %s?", inv.chatOrTicket()))
	}
	// The chat's own tags first, then the department's: a message that comes twice names the same tag again.
	on := *g
	if on.tags = g.on; len(on.tags) == 0 || inv.items == nil && !splitTags(inv.rest, on.tags, nil).ok() {
		on.tags = slices.Concat(g.on, g.tags)
	}
	found, answer := cc.tagsOf(inv, &on)
	switch {
	case found == nil:
		return answer
	case len(found.tags) != 1:
		return cc.tell("Nothing was done: please remove one tag at a time.")
	}
	var x desk.Command = &desk.UntagChat{Chat: inv.chat, Tag: found.tags[0]}
	if inv.ticket != 0 {
		x = &desk.TagTicket{Ticket: inv.ticket, Untag: found.tags}
	}
	return cc.do(inv, x, "Nothing was done").says("Removed the tag %s from %s.", wording.OneLine(found.tags[0]), inv.chatOrTicket())
}

// listTags lists the tags, numbered for one chat or ticket.
func listTags(cc *commandContext, inv invocation) Answer {
	n := inv.number()
	if n == 0 {
		return cc.allTags()
	}
	g := cc.taggable(inv)
	if g == nil {
		return cc.unreadable(inv)
	}
	on := ""
	if len(g.on) > 0 {
		on = fmt.Sprintf(" %s is tagged %s.", wording.Capital(inv.chatOrTicket()), tagWords(g.on))
	}
	if len(g.tags) == 0 {
		return cc.tell("You can use any tag in %s.%s", g.department, on).next(cc.ask("Add one", "tag", n, "TAG"))
	}
	which := "The tags of " + g.department + "."
	if len(g.tags) > maxTags {
		which = fmt.Sprintf("The first %d of %s tags in %s. For any other, its first letters are enough.", maxTags, wording.Number(len(g.tags)), g.department)
	}
	return cc.offer(tagsList("tag", n, g.tags, g.on), cc.tell("%s%s", which, on))
}

// allTags lists the tags of all departments.
func (cc *commandContext) allTags() Answer {
	s := cc.snapshot()
	var out []string
	for _, v := range s.views {
		d, tags := s.depts[v.ID], "any"
		if len(d.Tags) > 0 {
			tags = strings.Join(d.Tags[:min(len(d.Tags), maxTags)], ", ")
		}
		out = append(out, fmt.Sprintf("%s: %s", wording.OneLine(d.Name), tags))
	}
	return cc.tell("To tag chat 42: tag 42 TAG.\n%s", strings.Join(out, "\n"))
}

const (
	varTags = "tags"
	varTag  = "tag"
)

func readTags(inv *invocation, v values) string {
	if inv.items = v.chosen(varTags); len(inv.items) == 0 {
		return "choose at least one tag"
	}
	return ""
}

// taggables returns the chats, or else the tickets, that the form may be about.
func (s *formView) taggables() (out []taggable) {
	add := func(department string, on []string) {
		g := taggable{on: on}
		if d := s.depts[department]; d != nil {
			g.tags = d.Tags
		}
		out = append(out, g)
	}
	for _, chat := range s.formChats {
		add(chat.Department, chat.Tags)
	}
	if s.aboutTickets() {
		for _, ticket := range s.formTickets {
			add(ticket.Department, ticket.Tags)
		}
	}
	return out
}

// tagField returns a field for tags: those of the departments of the chats or tickets that the form may be about.
func (s *formView) tagField(required bool) Field {
	var names []string
	for _, g := range s.taggables() {
		if len(g.tags) == 0 {
			return Field{Var: varTags, Label: "Tags to add, one per line", Type: TextMulti, Required: required}
		}
		names = append(names, g.tags...)
	}
	label := "Tags to add"
	if len(s.formChats) == 1 && len(s.formChats[0].Tags) > 0 { // they stay in the list, for whoever types one out of habit
		label += " (already tagged " + tagWords(s.formChats[0].Tags) + ")"
	}
	return Field{Var: varTags, Label: label, Type: ListMulti, Options: tagOptions(names), Required: required}
}

func ticketTagFields(s *formView) []Field { return []Field{s.tagField(false)} }

// untagFields offers the tags that the chats or tickets have.
func untagFields(s *formView) []Field {
	var names []string
	for _, g := range s.taggables() {
		names = append(names, g.on...)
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
