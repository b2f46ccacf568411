// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/wording"
)

// eventView is the context for rendering an event for one staff member, the viewer.
type eventView struct {
	r      desk.Reader
	me     string
	e      desk.Event
	chat   *desk.Chat   // nil if absent or hidden from the viewer
	ticket *desk.Ticket // nil if absent or hidden from the viewer; merges are followed

	webUI bool // the viewer uses the web UI, so typing hints are omitted
}

func readEventView(r desk.Reader, me string, e desk.Event, webUI bool) eventView {
	v := eventView{r: r, me: me, e: e, webUI: webUI}
	if e.Chat != 0 {
		v.chat, _ = r.Chat(e.Chat)
	}
	if e.Ticket != 0 {
		v.ticket, _ = r.Ticket(e.Ticket)
	}
	return v
}

// expand replaces the $variables in sentence; see variable.
func (v eventView) expand(sentence string) string {
	if body, ok := strings.CutSuffix(sentence, "."); ok {
		return wording.WithFullStop(os.Expand(body, v.variable))
	}
	return os.Expand(sentence, v.variable)
}

// hint expands the steps that follow a text, each after a line break. It returns "" for the web UI.
func (v eventView) hint(sentence string) string {
	if v.webUI {
		return ""
	}
	return v.expand(sentence)
}

// variable returns the value of a $variable in an event text.
func (v eventView) variable(name string) string {
	switch name {
	case "open":
		if v.inChat() || v.ownTicket() { // they may read it in the chat or ticket, where a bare number is text
			return Step{Label: "Open it", Command: v.expand("!history $ticket"), Bot: v.inChat()}.String()
		}
		return v.expand("Reply $ticket to open it")
	case "staff":
		return PublicNames(v.r)(v.e.Staff)
	case "to":
		return PublicNames(v.r)(v.e.To)
	case "chat":
		return fmt.Sprint(v.e.Chat)
	case "heading": // chat number, patron and department
		if v.chat == nil {
			return fmt.Sprint(v.e.Chat)
		}
		if label := DepartmentLabel(v.r, v.me, v.chat.Department); label != "" {
			return ChatTitle(v.chat, "") + " in " + label
		}
		return ChatTitle(v.chat, "")
	case "why": // reason for the transfer, if any
		if v.chat == nil || v.chat.Offer.To != v.me || wording.OneLine(v.chat.Offer.Why) == "" {
			return ""
		}
		return ": " + wording.Quoted(v.chat.Offer.Why, desk.MaxText)
	case "offered": // recipient of the transfer offer
		return PublicNames(v.r)(v.chat.Offer.To)
	case "ticket":
		return fmt.Sprint(v.e.Ticket)
	case "about": // ticket number, patron and subject
		if !v.webUI && IntroducesTicket(v.me, v.e) { // the introduction follows
			return fmt.Sprintf("%d %s", v.ticket.Number, TicketPatronName(v.ticket))
		}
		return fmt.Sprintf("%d %s – %s", v.ticket.Number, TicketPatronName(v.ticket), wording.Inline(v.ticket.Subject, 60))
	case "parent": // the ticket that a forward belongs to
		return fmt.Sprint(v.ticket.Parent)
	case "team": // a forward's recipient
		return TicketPatronName(v.ticket)
	case "awaited": // the recipient of the forward in Ref
		if forward, err := v.r.Ticket(v.e.Ref); err == nil {
			return TicketPatronName(forward)
		}
		return "The team"
	case "keeper": // the assignee who is out of office
		return PublicNames(v.r)(v.ticket.KeptFor)
	case "cover": // who covers for the absent assignee
		if v.e.To == "" {
			return "your department"
		}
		return PublicNames(v.r)(v.e.To)
	case "subject":
		return wording.Inline(v.ticket.Subject, 60)
	case "title": // the subject, longer
		return wording.Quoted(v.ticket.Subject, 100)
	case "message":
		return wording.MessageNoun(v.ticket)
	case "channel":
		if v.ticket.BySMS() {
			return ", by SMS"
		}
	case "recipients":
		return FormatMergedRecipients(v.r.DefaultReplyRecipients(v.ticket), v.r.Correspondents(v.ticket))
	case "queue": // the ticket's department, if it is worth naming
		if label := DepartmentLabel(v.r, v.me, v.ticket.Department); label != "" {
			return " (" + label + ")"
		}
	case "patron":
		return PatronInSentence(v.chat)
	case "Patron": // at the start of a sentence
		return wording.Capitalize(PatronInSentence(v.chat))
	case "caller":
		return patronName(v.chat)
	case "email":
		return wording.Inline(v.chat.Email, 254)
	case "addresses":
		return AddressNotice(v.r, v.chat)
	case "goal": // destination department of a transfer
		d, _ := v.r.Department(cmp.Or(v.e.Value, v.e.Department))
		return DepartmentName(d, v.e.Department)
	case "library":
		return cmp.Or(v.r.LibraryName(v.e.Department), "this desk")
	case "moment": // Ref as a time in the department's time zone
		d, _ := v.r.Department(v.e.Department)
		return FormatTime(d, desk.Time(v.e.Ref), v.e.At)
	case "value":
		return wording.OneLine(v.e.Value)
	case "state":
		return strings.Replace(v.e.To, string(desk.TicketPending), "waiting for patron", 1)
	case "ref":
		return fmt.Sprint(v.e.Ref)
	case "n":
		return fmt.Sprint(v.e.N)
	case "seconds": // N as a duration
		return wording.Duration(time.Duration(v.e.N) * time.Second)
	}
	return ""
}

// textIf returns a renderer that expands sentence if all conditions hold, and returns "" otherwise.
func textIf(sentence string, conditions ...func(eventView) bool) func(eventView) string {
	return textWithHintIf(sentence, "", conditions...)
}

// textWithHintIf is like textIf, but appends a hint on what to type next.
func textWithHintIf(sentence, hint string, conditions ...func(eventView) bool) func(eventView) string {
	return func(v eventView) string {
		for _, holds := range conditions {
			if !holds(v) {
				return ""
			}
		}
		return v.expand(sentence) + v.hint(hint)
	}
}

// firstText combines renderers into one that returns the first non-empty result.
func firstText(texts ...func(eventView) string) func(eventView) string {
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

func always(eventView) bool { return true }
func never(eventView) bool  { return false }

func anyOf(a, b condition) condition { return func(v eventView) bool { return a(v) || b(v) } }
func allOf(a, b condition) condition { return func(v eventView) bool { return a(v) && b(v) } }

// hasValue returns a condition that matches events with the given Value.
func hasValue(value string) func(eventView) bool {
	return func(v eventView) bool { return v.e.Value == value }
}

// byMe reports whether the event was caused by, or on behalf of, the viewer.
func (v eventView) byMe() bool { return v.e.Staff == v.me }

func (v eventView) byStaff() bool { return v.e.Staff != "" }

func (v eventView) onPage() bool { return v.webUI }

func (v eventView) toMe() bool { return v.e.To == v.me }

func (v eventView) toStaff() bool { return v.e.To != "" }

func (v eventView) inAudience() bool { return slices.Contains(v.e.Audience.Staff, v.me) }

// isContact reports whether the viewer is a safeguarding contact or has answered this chat's call
// for help.
func (v eventView) isContact() bool {
	c, _ := v.r.HelpCall(v.e.Chat)
	return slices.Contains(v.r.ContactsFor(v.e.Department), v.me) || slices.Contains(c.Answered, v.me)
}

// leftToColleagues reports whether the viewer has asked for a chat's ticket, but cannot read it.
func (v eventView) leftToColleagues() bool { return v.ticket == nil && v.chat != nil && v.byMe() }

// isOperator reports whether the viewer's role is operator or higher.
func (v eventView) isOperator() bool {
	p, err := v.r.StaffMember(v.me)
	return err == nil && p.Role >= desk.RoleOperator
}

// inChat reports whether the viewer owns, has joined or watches the chat.
func (v eventView) inChat() bool {
	return v.chat != nil && (v.chat.Owner == v.me || chatstate.HasJoined(v.chat, v.me))
}

// byOther reports whether the viewer is in the chat but did not cause the event.
func (v eventView) byOther() bool { return !v.byMe() && v.inChat() }

// ownChat is like byMe, but also requires that the viewer can still read the chat.
func (v eventView) ownChat() bool { return v.byMe() && v.chat != nil }

func (v eventView) byMeOrInChat() bool { return v.byMe() || v.inChat() }

func (v eventView) handedOver() bool { return !v.byMe() && v.toStaff() }

func (v eventView) chatWaiting() bool { return v.chat != nil && v.chat.State == desk.Waiting }

func (v eventView) promiseOverdue() bool { return v.chat != nil && v.chat.Offer.Late }

func (v eventView) dueSoon() bool { return v.chat != nil && v.e.N > 0 }

func (v eventView) missed() bool { return v.chat != nil && v.chat.List() == desk.Missed }

func (v eventView) chatEnded() bool {
	return v.chat != nil && v.chat.State != desk.Waiting && v.chat.State != desk.Claimed
}

func (v eventView) undecided() bool { return chatstate.IsUndecided(v.chat, v.me) }

func (v eventView) mustTag() bool { return v.chat.Owner == v.me && v.chat.ToTag }

func (v eventView) hasEmail() bool { return v.chat.Email != "" }

func (v eventView) byWatcher() bool { return slices.Contains(v.chat.Watching, v.e.Staff) }

// hasTwoAddresses reports whether the chat's email address differs from its ticket's.
func (v eventView) hasTwoAddresses() bool { return v.r.ReplyAddress(v.chat).Ticket != 0 }

// alreadyConfirmed reports whether the viewer created the ticket with a command whose answer has
// already announced it.
func (v eventView) alreadyConfirmed() bool { return v.byMe() && v.e.Value == desk.ValueOpenedByStaff }

// endedWaiting reports whether the chat ended because the patron left while waiting for a further
// reply.
func (v eventView) endedWaiting() bool {
	return v.e.Value == string(desk.EndedLeft) || v.e.Value == string(desk.EndedAway)
}

// wroteAgain reports whether the viewer is in the chat and the patron has written since the event.
func (v eventView) wroteAgain() bool { return v.inChat() && v.chat.PatronSeq > v.e.Seq }

// waitsForPatron reports whether the viewer owns the chat and the patron is still connected. A
// separate event reports that a patron has left.
func (v eventView) waitsForPatron() bool { return v.ownChat() && PatronLeftText(v.r, v.chat) == "" }

// redactedByOther reports whether a colleague redacted text. It excludes erasures, which are bulk
// operations without an author, and corrections, which are already visible.
func (v eventView) redactedByOther() bool {
	return v.byOther() && v.byStaff() && v.e.Value != desk.Corrected
}

func (v eventView) assignedByOther() bool { return !v.byMe() && v.ticket != nil && v.e.N == 0 }

func (v eventView) ownTicket() bool { return v.ticket != nil && v.ticket.Assignee == v.me }

func (v eventView) ownTicketByOther() bool { return !v.byMe() && v.ownTicket() }

func (v eventView) fromOwnChat() bool { return v.ticket != nil && v.e.Chat != 0 && v.byMeOrInChat() }

func (v eventView) ownMail() bool { return v.ownTicket() || (v.ticket != nil && v.byMe()) }

func (v eventView) onHold() bool { return v.e.To != "" }

// mailRetried reports whether the event's email has had more than one delivery attempt.
func (v eventView) mailRetried() bool {
	m, err := v.r.MailOut(v.e.Ref)
	return err == nil && m.Ticket == v.e.Ticket && m.Tries > 1
}

// mailCancelled reports whether the desk stopped the email of the event's entry.
func (v eventView) mailCancelled() bool {
	m, err := v.r.MailOut(v.e.Ref)
	return err == nil && m.Ticket == v.e.Ticket && m.WasCancelled()
}

// mailWithheld reports whether the event's email was stopped because its patron may be in danger.
func (v eventView) mailWithheld() bool {
	m, err := v.r.MailOut(v.e.Ref)
	return err == nil && m.Ticket == v.e.Ticket && m.WasWithheld()
}

// mailIsReply reports whether staff wrote the event's email.
func (v eventView) mailIsReply() bool {
	m, err := v.r.MailOut(v.e.Ref)
	return err == nil && m.Purpose == desk.MailAnswer
}

// unread reports whether the ticket has unanswered email that the viewer hasn't read.
func (v eventView) unread() bool { return !v.onHold() && v.ticket.UnreadFor(v.me) != 0 }

// inForward reports whether the event is about a forward.
func (v eventView) inForward() bool { return v.ticket != nil && v.ticket.Parent != 0 }

// unassigned reports whether the viewer can read the ticket and it has no assignee.
func (v eventView) unassigned() bool { return v.ticket != nil && v.ticket.Assignee == "" }

// patronReplied reports whether the event is an incoming email in a ticket that the viewer is
// responsible for. It excludes the first entry, which TicketOpened announces.
func (v eventView) patronReplied() bool {
	incoming := v.e.Value == string(desk.EntryMailIn) || v.incomingText()
	return v.e.N != 1 && !v.byMe() && v.e.Entry > 1 && incoming && v.isResponsible()
}

func (v eventView) spam() bool { return v.ticket != nil && v.ticket.Spam }

// incomingText reports whether a patron's text opened the ticket or was added to it.
func (v eventView) incomingText() bool {
	added := v.e.Kind == desk.EntryAdded && v.e.Value == string(desk.EntryPublic)
	return (added || v.e.Kind == desk.TicketOpened) && !v.byStaff() && v.ticket != nil && v.ticket.BySMS()
}

// ringsForText reports whether the viewer should hear a patron's text arrive. Patrons who text expect a
// quick answer.
func (v eventView) ringsForText() bool { return v.incomingText() && v.onDuty() }

// takenOver reports whether a colleague has claimed a chat that the viewer had.
func (v eventView) takenOver() bool { return v.toMe() && !v.byMe() }

func (v eventView) releasedWhileOffline() bool { return ReleasedWhileOffline(v.me, v.e) }
func (v eventView) helperLeft() bool           { return v.e.Value == desk.ValueHelperLeft }

func (v eventView) isUrgent() bool {
	_, err := v.r.Urgent(v.e.Chat)
	return err == nil
}

// paneShowsAbsence reports whether the reply box says that the patron has left. For an urgent chat, the
// notice says more.
func (v eventView) paneShowsAbsence() bool {
	return v.chat.Owner == v.me && !v.isUrgent() && PatronLeftForWeb(v.r, v.chat) != ""
}

// paneShowsContact reports whether the chat's details say it all. The event does not say what changed, so
// the pane reports a new address itself.
func (v eventView) paneShowsContact() bool {
	return v.e.Value != desk.AddressVerified && AddressNotice(v.r, v.chat) == ""
}

// onDuty reports whether the viewer is on duty, even if away.
func (v eventView) onDuty() bool {
	state, _, err := v.r.Duty(v.me, v.e.At)
	return err == nil && (state == desk.DutyOn || state == desk.DutyAway)
}

func hasN(n uint64) func(eventView) bool { return func(v eventView) bool { return v.e.N == n } }

// followUpIn returns a condition that matches ended chats with the given FollowUp.
func followUpIn(place desk.WaitChannel) func(eventView) bool {
	return func(v eventView) bool { return v.chat != nil && v.chat.FollowUp == place }
}

// isResponsible reports whether the viewer is the ticket's assignee, or is on duty while it is
// unassigned.
func (v eventView) isResponsible() bool { return v.ownTicket() || (v.unassigned() && v.onDuty()) }

func (v eventView) ownOrUnassigned() bool { return v.ownTicket() || v.unassigned() }

// keptForMe reports whether a colleague is covering the ticket while the viewer is out of office.
func (v eventView) keptForMe() bool { return v.ticket != nil && v.ticket.KeptFor == v.me }

// isCovering reports whether the viewer is covering the ticket for an absent colleague.
func (v eventView) isCovering() bool {
	return v.isResponsible() && v.ticket.KeptFor != "" && !v.keptForMe()
}

// inheritsChat reports whether the viewer is responsible for a ticket that continues a chat, and
// did not end that chat.
func (v eventView) inheritsChat() bool { return !v.byMe() && !v.e.Audience.Patron && v.isResponsible() }

// isUrgentContact reports whether the chat is urgent and the viewer is one of its safeguarding
// contacts, but not its owner.
func (v eventView) isUrgentContact() bool {
	if !v.isUrgent() || v.chat.Owner == v.me {
		return false
	}
	return slices.Contains(v.r.ContactsFor(v.chat.Department), v.me)
}
