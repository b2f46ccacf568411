// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/wording"
)

// Directory looks patrons up in the library's own records; gateway/directory implements it.
type Directory interface {
	// LookUp finds people by name, address or library id. It returns the best matches and the number of all. Errors: Invalid "name"
	// for too short a text, Busy "lookups" for too many look-ups, NotFound if there is no directory.
	LookUp(ctx context.Context, actor desk.Actor, text string) (found []desk.Patron, total int, err error)
}

// lookUpPatron looks a patron up in the directory, or writes to one from the newest list.
func lookUpPatron(cc *commandContext, inv invocation) Answer {
	words := strings.Fields(inv.rest)
	first := ""
	if len(words) > 0 {
		first = plainWord(words[0])
	}
	n, isNumber := number(first)
	switch {
	case cc.opts.Directory == nil:
		return cc.tell("This desk has no patron directory.")
	case isNumber && len(words) == 2 && plainWord(words[1]) == "write":
		return cc.writeToPatron(inv, n)
	case cc.atBot() && inv.number() != 0 && len(words) == 1 && first == "write": // "lookup 2 write": of the list there
		return cc.writeToPatron(invocation{row: inv.row}, int(inv.number()))
	}
	text := wording.OneLine(inv.rest)
	chat, name := cc.subjectOfLookup(&inv)
	if inv.number() == 0 && name != "" { // a number that is nobody's chat: an id
		text = wording.OneLine(name + " " + text)
	} else if text == "" {
		text = name
	}
	if text == "" {
		return cc.tell("Who are you looking for? A name, an e-mail address or a library ID will do.").next(cc.ask("Look them up", "lookup", inv.number(), "NAME"))
	}
	if cc.err != nil {
		return Answer{}
	}
	found, total, trouble, err := cc.LookUp(cc.ctx, cc.in.Actor, text)
	switch refused := refusal(err); {
	case refused != nil:
		return cc.refused(refused, attempt{not: "Nobody was looked up"})
	case err != nil:
		cc.err = err
		return Answer{}
	case trouble != "":
		return cc.tell("%s", trouble)
	case len(found) == 0:
		return cc.tell("Nobody in the patron directory matches «%s».", wording.Cut(text, 100))
	}
	return cc.listPatrons(inv, chat, found, total)
}

// subjectOfLookup returns the chat that a look-up is about, or nil, and the name to look up.
func (cc *commandContext) subjectOfLookup(inv *invocation) (chat *desk.Chat, name string) {
	if ticket, _ := cc.ticket(inv.ticket); ticket != nil {
		return nil, wording.OneLine(ticket.Name)
	}
	if chat, _ = cc.chat(inv.chat); chat != nil {
		return chat, wording.OneLine(chat.Name)
	}
	if inv.chat != 0 {
		name, inv.chat = fmt.Sprint(inv.chat), 0
	}
	return nil, name
}

// CanLookUp reports whether there is a patron directory in which somebody can look people up.
func (c *Console) CanLookUp(ctx context.Context, actor desk.Actor) bool {
	if c.opts.Directory == nil {
		return false
	}
	_, _, err := c.opts.Directory.LookUp(ctx, actor, "") // it refuses an empty text only if it has somebody to find
	return !desk.IsNotFound(err) && !errors.Is(err, &desk.Error{Code: desk.NotAllowed})
}

// LookUp finds patrons in the directory: those that match best, and how many do. Trouble says in a sentence why nobody could be looked up.
// It never waits for the directory: people repeat a look-up by themselves.
func (c *Console) LookUp(ctx context.Context, actor desk.Actor, text string) (found []desk.Patron, total int, trouble string, err error) {
	const none = "This desk has no patron directory yet. A lead or an admin can import one."
	if c.opts.Directory == nil {
		return nil, 0, none, nil
	}
	found, total, err = c.opts.Directory.LookUp(ctx, actor, text)
	refused := (*desk.Error)(nil)
	switch {
	case err == nil && total > 0:
		_ = c.NoteRead(ctx, actor, desk.AuditDirectory, 0) // people can look up without a majority, too
		return found, total, "", nil
	case err == nil, ctx.Err() != nil, errors.Is(err, &desk.Error{Code: desk.NotAllowed}):
		return found, total, "", err
	case !errors.As(err, &refused):
	case refused.Code == desk.NotFound && refused.Field == "directory":
		return nil, 0, none, nil
	case refused.Code == desk.Invalid:
		return nil, 0, "Type at least two letters.", nil
	case refused.Code == desk.Busy:
		return nil, 0, "That was a lot of look-ups in a short time. Please try again in a minute.", nil
	}
	return nil, 0, "The patron directory can't be read at the moment. Please try again in a minute.", nil
}

// listPatrons lists the people who were found. What picking a number does depends on whether the patron can still be asked.
func (cc *commandContext) listPatrons(inv invocation, chat *desk.Chat, found []desk.Patron, total int) Answer {
	write := cc.step("Ask the first by e-mail whether it was them", "lookup", inv.number()).with("1 write")
	missed := chat != nil && chat.Unreached()
	answered := missed && chat.Email != "" // to the address that the patron left
	l := &numberedList{kind: patronList, chat: inv.number()}
	for _, p := range found {
		e := entry{label: personLine(p), value: p.Email, more: wording.OneLine(p.FullName())}
		e.say = e.label
		switch {
		case p.Email == "":
			e.say += ". There is no e-mail address."
		case answered:
		case missed:
			e.say += fmt.Sprintf(". To ask them by e-mail whether it was them: %s %d write.", cc.word("lookup", inv.number()), len(l.entries)+1)
		case inv.number() != 0:
			e.run = "email"
		}
		l.entries = append(l.entries, e)
	}
	intro := wording.Number(total) + " people match"
	switch {
	case total == 1:
		intro = "1 person matches"
	case total > len(found):
		intro += fmt.Sprintf("; these are the first %s. Add more of the name to see fewer", wording.Number(len(found)))
	}
	intro += "."
	switch {
	case inv.number() == 0 || !slices.ContainsFunc(found, func(p desk.Patron) bool { return p.Email != "" }):
	case answered:
		return cc.offer(l, cc.tell("%s The patron has left an address.", intro)).next(cc.step("Answer there", "ticket", inv.number()))
	case missed:
		return cc.offer(l, cc.tell("%s An e-mail can ask them «%s», and nothing else.", intro, locale.ReachText(chat.Locale))).next(write)
	default:
		intro += " Please check with the patron who they are: choosing somebody adds their address."
	}
	return cc.offer(l, cc.tell("%s", intro))
}

// personLine returns everything that the directory knows about somebody.
func personLine(p desk.Patron) string {
	parts := []string{inline(p.FullName(), 80)}
	for _, s := range []string{p.Group, p.Email, p.Phone, p.ID} {
		if s != "" {
			parts = append(parts, inline(s, 80))
		}
	}
	return strings.Join(parts, " – ")
}

// listedAddress returns the address that "email 2" means: that of the second person in the newest list, provided that the list
// is of this chat and its patron can confirm the address. It returns other texts unchanged.
func (cc *commandContext) listedAddress(inv invocation, text string) string {
	if len(inv.items) == 1 {
		return inv.items[0]
	}
	if n, ok := number(text); ok {
		if l := cc.listOf(patronList, n); l != nil && l.chat == inv.number() && l.entries[n-1].run != "" {
			return l.entries[n-1].value
		}
	}
	return text
}

// writeToPatron asks a person from the newest list by mail whether a missed chat was theirs.
func (cc *commandContext) writeToPatron(inv invocation, n int) Answer {
	l := cc.listOf(patronList, n)
	switch {
	case l == nil || inv.number() != 0 && inv.number() != l.chat:
		return cc.tell("Nothing was sent: the latest list here has no patron %d.", n).next(cc.ask("Search", "lookup", inv.number(), "NAME"))
	case l.chat == 0:
		return cc.tell("Nothing was sent: that list isn't for a missed chat. To search for chat 42: lookup 42 NAME.")
	}
	e := l.entries[n-1]
	if e.value == "" {
		return cc.tell("Nothing was sent: %s has no e-mail address there.", e.more)
	}
	inv.chat, inv.ticket = l.chat, 0
	x := &desk.ReachPatron{Chat: inv.chat, Name: e.more, Email: e.value}
	if chat, _ := cc.chat(l.chat); chat != nil {
		x.Text = locale.ReachText(chat.Locale)
	}
	answer, ok := cc.try(inv, x, "Nothing was sent")
	switch refused := answer.Refused; {
	case ok:
		k := answer.Reply.Ticket
		answer.Text = fmt.Sprintf("%s gets an e-mail that asks whether it was them. Their reply comes to ticket %d.", e.more, k)
		return answer.next(cc.step("Stop the e-mail within a minute", "undo", k))
	case refused != nil && refused.Code == desk.Exists:
		answer.Text, answer.Next = fmt.Sprintf("Nothing was sent: the patron in chat %d has left an address.", inv.chat), []Step{cc.step("Answer there", "ticket", inv.chat)}
	}
	return answer
}
