// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// eventView is an event as a member of staff sees it.
type eventView struct {
	r      desk.Reader
	me     string
	e      desk.Event
	chat   *desk.Chat   // nil if it may not be read
	ticket *desk.Ticket // nil if it may not be read; else what it was merged into

	buttons bool // the reader has buttons for what the desk can do
}

// say expands the "$" words of a sentence, see word.
func (v eventView) say(sentence string) string { return os.Expand(sentence, v.word) }

// hint is say for what to type next. It returns "" for readers who have a button for it.
func (v eventView) hint(sentence string) string {
	if v.buttons {
		return ""
	}
	return v.say(sentence)
}

func (v eventView) word(name string) string {
	switch name {
	case "staff":
		return Names(v.r)(v.e.Staff)
	case "to":
		return Names(v.r)(v.e.To)
	case "chat":
		return fmt.Sprint(v.e.Chat)
	case "heading": // the chat with who asks where
		if v.chat == nil {
			return fmt.Sprint(v.e.Chat)
		}
		d, _ := v.r.Department(v.chat.Department)
		return heading(v.chat, d)
	case "why": // it is offered, in brackets; "" if nobody said so
		if v.chat == nil || v.chat.Offer.To != v.me || wording.OneLine(v.chat.Offer.Why) == "" {
			return ""
		}
		return fmt.Sprintf(" («%s»)", wording.OneLine(v.chat.Offer.Why))
	case "offered": // to whom the chat is offered
		return Names(v.r)(v.chat.Offer.To)
	case "ticket":
		return fmt.Sprint(v.e.Ticket)
	case "about": // the ticket in a few words
		return fmt.Sprintf("%d %s – %s", v.ticket.Number, ticketCaller(v.ticket), inline(v.ticket.Subject, 60))
	case "keeper": // whose the ticket is while they are away
		return Names(v.r)(v.ticket.KeptFor)
	case "cover": // who covers for them
		if v.e.To == "" {
			return "your department"
		}
		return Names(v.r)(v.e.To)
	case "subject":
		return inline(v.ticket.Subject, 60)
	case "title": // the subject, longer
		return inline(v.ticket.Subject, 100)
	case "recipients":
		return recipients(v.r.AnswerGoesTo(v.ticket))
	case "queue": // the ticket's department
		d, _ := v.r.Department(v.ticket.Department)
		return inline(departmentName(d, v.ticket.Department), 40)
	case "patron":
		return patron(v.chat)
	case "Patron": // at the start of a sentence
		return wording.Capital(patron(v.chat))
	case "caller":
		return caller(v.chat)
	case "email":
		return inline(v.chat.Email, 254)
	case "goal": // of a transfer
		d, _ := v.r.Department(cmp.Or(v.e.Value, v.e.Department))
		return departmentName(d, v.e.Department)
	case "library":
		return cmp.Or(v.r.LibraryName(v.e.Department), "this desk")
	case "moment": // ref by the clocks of the department
		d, _ := v.r.Department(v.e.Department)
		return clockAt(d, desk.Time(v.e.Ref), v.e.At)
	case "value":
		return wording.OneLine(v.e.Value)
	case "state":
		return v.e.To
	case "ref":
		return fmt.Sprint(v.e.Ref)
	case "n":
		return fmt.Sprint(v.e.N)
	case "seconds": // n as a length of time
		return wording.Duration(time.Duration(v.e.N) * time.Second)
	}
	return ""
}

// told returns a text function: it says the sentence to readers for whom all conditions hold.
func told(sentence string, to ...func(eventView) bool) func(eventView) string {
	return toldWithHint(sentence, "", to...)
}

// toldWithHint is told with a hint about what to type next after the sentence.
func toldWithHint(sentence, hint string, to ...func(eventView) bool) func(eventView) string {
	return func(v eventView) string {
		for _, holds := range to {
			if !holds(v) {
				return ""
			}
		}
		return v.say(sentence) + v.hint(hint)
	}
}

// first returns a text function that uses the first of several texts that isn't empty.
func first(texts ...func(eventView) string) func(eventView) string {
	return func(v eventView) string {
		for _, text := range texts {
			if s := text(v); s != "" {
				return s
			}
		}
		return ""
	}
}

func not(condition func(eventView) bool) func(eventView) bool {
	return func(v eventView) bool { return !condition(v) }
}

// hasValue is true for events with that value.
func hasValue(value string) func(eventView) bool {
	return func(v eventView) bool { return v.e.Value == value }
}

// own reports whether the reader did it, or it was done for them.
func (v eventView) own() bool     { return v.e.Staff == v.me }
func (v eventView) byStaff() bool { return v.e.Staff != "" }
func (v eventView) onPage() bool  { return v.buttons }
func (v eventView) toMe() bool    { return v.e.To == v.me }
func (v eventView) toStaff() bool { return v.e.To != "" }
func (v eventView) named() bool   { return slices.Contains(v.e.Audience.Staff, v.me) }

// isContact reports whether the reader is told of urgent chats, or has answered a call for help in this one.
func (v eventView) isContact() bool {
	c, _ := v.r.HelpCall(v.e.Chat)
	return slices.Contains(v.r.ContactsFor(v.e.Department), v.me) || slices.Contains(c.Answered, v.me)
}

// toOperator reports whether the reader may do more than a trainee.
func (v eventView) toOperator() bool {
	p, err := v.r.StaffMember(v.me)
	return err == nil && p.Role >= desk.RoleOperator
}

// part reports whether the reader owns the chat, has joined it, or watches it.
func (v eventView) part() bool {
	return v.chat != nil && (v.chat.Owner == v.me || hasJoined(v.chat, v.me))
}

// byOther reports whether somebody else did it in a chat that the reader has a part in.
func (v eventView) byOther() bool { return !v.own() && v.part() }

// ownChat is own, for a chat that the reader may still read.
func (v eventView) ownChat() bool    { return v.own() && v.chat != nil }
func (v eventView) ownOrPart() bool  { return v.own() || v.part() }
func (v eventView) handedOver() bool { return !v.own() && v.toStaff() }
func (v eventView) waits() bool      { return v.chat != nil && v.chat.State == desk.Waiting }
func (v eventView) late() bool       { return v.chat != nil && v.chat.Offer.Late }
func (v eventView) soon() bool       { return v.chat != nil && v.e.N > 0 }
func (v eventView) missed() bool     { return v.chat != nil && v.chat.List() == desk.Missed }
func (v eventView) over() bool {
	return v.chat != nil && v.chat.State != desk.Waiting && v.chat.State != desk.Claimed
}
func (v eventView) mustTag() bool   { return v.chat.Owner == v.me && v.chat.ToTag }
func (v eventView) hasEmail() bool  { return v.chat.Email != "" }
func (v eventView) byWatcher() bool { return slices.Contains(v.chat.Watching, v.e.Staff) }

// justAnswered reports whether the reader has made the ticket, and was answered so.
func (v eventView) justAnswered() bool { return v.own() && v.e.Value == desk.TicketAtOnce }

// endedWaiting reports whether a chat has ended while its patron waited, though they had been answered before.
func (v eventView) endedWaiting() bool {
	return v.e.Value == string(desk.EndedLeft) || v.e.Value == string(desk.EndedAway)
}

// wroteAgain reports whether the patron has written another line since, in a chat that the reader has a part in.
func (v eventView) wroteAgain() bool { return v.part() && v.chat.PatronSeq > v.e.Seq }

// waitsForPatron reports whether the reader owns the chat and its patron is there to answer. That a patron has left is told separately.
func (v eventView) waitsForPatron() bool { return v.ownChat() && LeftText(v.r, v.chat) == "" }

// redactedByOther leaves out erasures, which remove a lot at once and are nobody's doing, and corrections, which are visible
// anyway.
func (v eventView) redactedByOther() bool {
	return v.byOther() && v.byStaff() && v.e.Value != desk.Corrected
}

func (v eventView) assignedByOther() bool  { return !v.own() && v.ticket != nil && v.e.N == 0 }
func (v eventView) ownTicket() bool        { return v.ticket != nil && v.ticket.Assignee == v.me }
func (v eventView) ownTicketByOther() bool { return !v.own() && v.ownTicket() }
func (v eventView) ofOwnChat() bool        { return v.ticket != nil && v.e.Chat != 0 && v.ownOrPart() }
func (v eventView) ownMail() bool          { return v.ownTicket() || v.ticket != nil && v.own() }
func (v eventView) onHold() bool           { return v.e.To != "" }

// unread reports whether the reader hasn't seen what came in, and nobody has answered it.
func (v eventView) unread() bool { return !v.onHold() && v.ticket.UnreadFor(v.me) != 0 }

// unassigned reports whether nobody has the ticket, and the reader's department has to answer it.
func (v eventView) unassigned() bool { return v.ticket != nil && v.ticket.Assignee == "" }

// answered reports whether a patron's answer concerns the reader. The first entry of a ticket is told as its opening.
func (v eventView) answered() bool {
	return v.e.N != 1 && !v.own() && v.e.Entry > 1 && v.e.Value == string(desk.EntryMailIn) && v.looksAfter()
}

// onDuty reports whether the reader is on duty, even if away.
func (v eventView) onDuty() bool {
	state, _, err := v.r.Duty(v.me, v.e.At)
	return err == nil && (state == desk.DutyOn || state == desk.DutyAway)
}

func hasN(n uint64) func(eventView) bool { return func(v eventView) bool { return v.e.N == n } }

// followsUp holds if the patron of a chat that has ended waits in a place.
func followsUp(place desk.Place) func(eventView) bool {
	return func(v eventView) bool { return v.chat != nil && v.chat.FollowUp == place }
}

// looksAfter reports whether the reader has to answer the ticket: as its assignee, or, if it has none, as somebody on duty.
func (v eventView) looksAfter() bool { return v.ownTicket() || v.unassigned() && v.onDuty() }

// keeps reports whether somebody covers for the reader in the ticket; covers, whether the reader does for somebody else.
func (v eventView) keeps() bool  { return v.ticket != nil && v.ticket.KeptFor == v.me }
func (v eventView) covers() bool { return v.looksAfter() && v.ticket.KeptFor != "" && !v.keeps() }

// tookOver reports whether the reader's ticket has taken over from a chat that they haven't ended themselves.
func (v eventView) tookOver() bool { return !v.own() && !v.e.Audience.Patron && v.looksAfter() }

// followsUrgent reports whether the reader is a contact for a chat that is urgent, and not its owner.
func (v eventView) followsUrgent() bool {
	if _, err := v.r.Urgent(v.e.Chat); err != nil || v.chat.Owner == v.me {
		return false
	}
	return slices.Contains(v.r.ContactsFor(v.chat.Department), v.me)
}
