// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// maxChats limits lists of chats and tickets.
const maxChats = 30

func listQueue(cc *commandContext, _ invocation) Answer {
	s := cc.snapshot()
	found := s.chatsThat(isWaiting)
	if len(found) == 0 {
		return cc.nobodyWaits(s)
	}
	return cc.tell("%s:%s", waiting(len(found)), cc.withQuestions(found, s.chatLine)).next(cc.step("Take the first", "take", found[0].Number))
}

func waiting(n int) string { return wording.Count(n, "chat") + " waiting" }

// nobodyWaits says that nobody is waiting, and mentions missed chats.
func (cc *commandContext) nobodyWaits(s *snapshot) Answer {
	switch n := len(s.inState(desk.Missed)); {
	case n == 0 || s.role < desk.RoleOperator:
		return cc.tell("Nobody is waiting.")
	case n == 1:
		return cc.tell("Nobody is waiting, but 1 chat was missed.").next(cc.step("See it", "missed", 0))
	default:
		return cc.tell("Nobody is waiting, but %s were missed.", wording.Count(n, "chat")).next(cc.step("See them", "missed", 0))
	}
}

func listMissed(cc *commandContext, _ invocation) Answer {
	s := cc.snapshot()
	found := s.inState(desk.Missed)
	if len(found) == 0 {
		return cc.tell("No missed chats.")
	}
	text := cc.withQuestions(found, func(chat *desk.Chat) string {
		line := s.chatLine(chat)
		if waited := chat.EndTime().Sub(s.waits[chat.Number]); waited > 0 {
			line += " after " + wording.Duration(waited)
		}
		if chat.Email != "" {
			return line + " – left an address"
		}
		return line + " – no address"
	})
	n := found[0].Number
	answer := cc.tell("%s:%s", wording.Count(len(found), "missed chat"), text).next(
		cc.step("Follow up the first", "take", n), cc.ask("Take it off the list", "dismiss", n, "WHY"))
	for _, chat := range found {
		if chat.Email == "" && chat.Name != "" && cc.opts.Directory != nil {
			return answer.next(cc.step("Look up "+patron(chat), "lookup", chat.Number))
		}
	}
	return answer
}

// withQuestions lists chats, one to a line, each with its question.
func (cc *commandContext) withQuestions(chats []*desk.Chat, line func(*desk.Chat) string) string {
	var b strings.Builder
	cc.view(func(r desk.Reader) error {
		for _, chat := range chats[:min(len(chats), maxChats)] {
			b.WriteString("\n" + line(chat))
			if l := r.Question(chat); l != nil && l.Kind == desk.TextLine {
				b.WriteString(" – " + quoted(l.Text, 80))
			}
		}
		return nil
	})
	return b.String() + andMore(len(chats))
}

// andMore ends a list of chats that is too long to be shown in full.
func andMore(all int) string {
	if all <= maxChats {
		return ""
	}
	return fmt.Sprintf("\nand %s more", wording.Number(all-maxChats))
}

func listMine(cc *commandContext, _ invocation) Answer {
	s := cc.snapshot()
	var own, other []string
	var next []Step
	for _, chat := range slices.Concat(s.ownChats(), s.chatsThat(func(chat *desk.Chat, me string) bool { return !isOwner(chat, me) })) {
		line := s.chatLine(chat)
		if len(chat.Tags) > 0 {
			line += " – tagged " + tagWords(chat.Tags)
		}
		switch {
		case isOwner(chat, s.me):
			if chat.Offer.To != "" {
				line += " – offered to " + s.public(chat.Offer.To)
			}
			own = append(own, line)
		case isOffered(chat, s.me):
			other = append(other, fmt.Sprintf("%s – offered to you by %s", line, s.public(chat.Offer.By)))
			next = append(next, cc.step(fmt.Sprintf("Take chat %d", chat.Number), "accept", chat.Number))
		case hasJoined(chat, s.me) && chat.State == desk.Claimed:
			other = append(other, line+" – you have joined it")
		}
	}
	for _, chat := range get(cc, func(r desk.Reader) []*desk.Chat { return r.ChatsToTag(s.me) }) {
		other = append(other, s.chatLine(chat)+" – needs a tag")
		next = append(next, cc.ask(fmt.Sprintf("Tag chat %d", chat.Number), "tag", chat.Number, "TAG"))
	}
	if n := len(s.tickets); n > 0 {
		other = append(other, wording.Count(n, "ticket"))
		next = append(next, cc.step("See your tickets", "tickets", 0))
	}
	if len(own)+len(other) == 0 {
		found := s.chatsThat(isWaiting)
		if len(found) == 0 {
			return cc.tell("You have no chats.")
		}
		return cc.tell("You have no chats. %s.", waiting(len(found))).next(cc.step("Take the first", "take", found[0].Number))
	}
	head := "You have no chats of your own."
	if len(own) > 0 {
		head = fmt.Sprintf("You have %s.", wording.Count(len(own), "chat"))
	}
	return cc.tell("%s\n%s", head, strings.Join(append(own, other...), "\n")).next(next...)
}

// listTickets lists the sender's tickets and the unassigned ones, or all, or those of a department.
func listTickets(cc *commandContext, inv invocation) Answer {
	f := desk.TicketFilter{Open: true, Limit: maxChats + 1}
	s, word := cc.snapshot(), plainWord(inv.rest)
	var found []*desk.Ticket
	switch {
	case word == "" || word == "mine":
		f.Unassigned, found = true, slices.Clone(s.tickets)
	case word == "all":
	case word == "closed":
		f.Open, f.State = false, desk.TicketClosed
	default:
		m := matchDepartment(inv.rest, s.views)
		if m.dept == nil || m.why != "" {
			return cc.tell("%s. After tickets you can write all, closed or a department's name.", wording.Capital(unclearDepartment(m)))
		}
		f.Department = m.dept.ID
	}
	found = append(found, get(cc, func(r desk.Reader) []*desk.Ticket { return r.Tickets(f) })...)
	if len(found) == 0 {
		return cc.tell("No tickets.")
	}
	l, head := &numberedList{kind: menuList}, wording.Count(len(found), "ticket")+"."
	if len(found) > maxChats {
		found, head = found[:maxChats], fmt.Sprintf("The first %d tickets. The staff pages have them all.", maxChats)
	}
	for _, ticket := range found {
		l.entries = append(l.entries, entry{label: s.ticketLine(ticket), run: "take", about: ticket.Number, open: true})
	}
	return cc.offer(l, cc.tell("%s", head))
}
