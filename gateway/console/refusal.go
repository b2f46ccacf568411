// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// attempt describes a refused action, with the context needed to explain the refusal.
type attempt struct {
	me        string
	place     Conversation
	chat      uint64
	ticket    uint64
	command   string // "" for a plain message
	text      string // the message that was not sent
	failure   string // the refusal's marker, such as "Not closed"; may be empty
	retryArgs string // arguments for repeating the command
}

// explain returns the text that follows the refusal's marker, and suggested next steps.
func (a attempt) explain(r desk.Reader, err *desk.Error, now desk.Time) (text string, next []NextStep) {
	if err.Chat != 0 {
		a.chat = err.Chat
	}

	why, next := a.reason(r, err, now)
	return why + ".", next
}

// marker returns the marker of the refusal.
func (a attempt) marker() string {
	if a.text != "" {
		return notSent
	}
	return a.failure
}

// step returns a single step that targets the attempt's chat or ticket.
func (a attempt) step(label, command string) []NextStep {
	return []NextStep{stepAt(a.place, label, command, a.chat+a.ticket)}
}

// formStep is like step, for a command whose arguments the user must fill in.
func (a attempt) formStep(label, command, words string) []NextStep {
	s := a.step(label, command)[0].withArgs(words)
	s.Form = command
	return []NextStep{s}
}

// thenSend is like step, but adds a !send step if there is unsent text.
func (a attempt) thenSend(label, command string) []NextStep {
	steps := a.step(label, command)
	if a.text != "" {
		steps = append(steps, a.step("Send your message to the patron afterwards", "send")...)
	}
	return steps
}

// reason returns the cause of the refusal as a clause, and suggested next steps.
func (a attempt) reason(r desk.Reader, err *desk.Error, now desk.Time) (why string, next []NextStep) {
	who := "a colleague"
	switch err.Staff {
	case "":
	case a.me:
		who = "you"
	default:
		who = stafftext.PublicNames(r)(err.Staff)
	}

	switch err.Code {
	case desk.Conflict:
		if err.Field == desk.FieldCall {
			return who + " has already answered", nil
		}

		if err.Field == desk.FieldPromise {
			until := ""
			if err.At > now {
				until = " within " + wording.Duration(err.At.Sub(now))
			}
			queue := typedOnly(stepAt(a.place, "See who else is waiting", "queue", 0))
			return fmt.Sprintf("%s has promised to claim chat %d%s", who, a.chat, until),
				append([]NextStep{queue}, a.thenSend("Claim it anyway", "claim!")...)
		}

		if err.Field != desk.FieldKey && a.ticket == 0 {
			if chat, hidden := r.Chat(a.chat); hidden == nil && err.Staff != a.me && r.CanInChat(chat, desk.AnnotateChat) {
				next = a.thenSend("Join it", "join")
			}
			return a.ownedReason(r, who, now.Sub(err.At)), next
		}
	case desk.Ended:
		if err.Chat != 0 {
			return a.endedReason(who, err, now), a.stepsAfterEnd()
		}
	case desk.Invalid:
		if name, ok := strings.CutPrefix(err.Field, "field."); ok {
			return fmt.Sprintf("chat %d needs the field %s first", a.chat, name),
				a.formStep("Fill it in", "set", name+"=VALUE")
		}
	case desk.NeedsEmail:
		if a.ticket == 0 {
			return "there is no email address", nil
		}
		next = a.formStep("Add one", "email", "EMAIL")
	case desk.NewerMessage:
		return a.newerMessageReason(r, err), []NextStep{
			typedOnly(stepAt(a.place, "Read the chat first", stafftext.HistoryCommand, a.chat)),
			{Label: "Close it anyway", Command: syntaxAt(a.place, "close!", a.chat) + a.retryArgs},
		}
	case desk.NeedsTag:
		next = a.step("See the tags", "tags")
	case desk.NotAllowed:
		if err.Field == desk.FieldClaim {
			next = a.thenSend("Claim it", "claim")
		}
	case desk.Busy:
		if err.Field == desk.FieldDraft {
			next = a.step("Send it", "send")
		}
	}

	return wording.Refusal(err, a.templateVars(r, err, who)), next
}

// templateVars returns the variables for wording.Refusal.
func (a attempt) templateVars(r desk.Reader, err *desk.Error, who string) map[string]string {
	v := map[string]string{"tags": strconv.Itoa(desk.MaxTags), "minutes": strconv.Itoa(desk.MaxPromiseMinutes)}
	for name, n := range map[string]uint64{"chat": a.chat, "ticket": a.ticket, "number": a.chat + a.ticket} {
		if n != 0 {
			v[name] = strconv.FormatUint(n, 10)
		}
	}

	if err.Staff != "" {
		v["staff"] = who
	}
	if p, err := r.StaffMember(a.me); err == nil && p.Role != 0 {
		v["role"] = withArticle(p.Role)
	}
	return v
}

// claimRaceWindow is how long after a claim a competing claim is reported as a lost race.
const claimRaceWindow = 30 * time.Second

// ownedReason names the owner of a chat. It reports a lost race only for an attempt to claim a new
// chat.
func (a attempt) ownedReason(r desk.Reader, who string, since time.Duration) string {
	chat, err := r.Chat(a.chat)
	if a.command == "claim" && since < claimRaceWindow && err == nil && !chat.Answered {
		return fmt.Sprintf("%s claimed chat %d first", who, a.chat)
	}
	if who == "you" {
		return fmt.Sprintf("chat %d is already yours", a.chat)
	}
	return fmt.Sprintf("%s is answering chat %d", who, a.chat)
}

// endedReason describes who ended a chat, and when.
func (a attempt) endedReason(who string, err *desk.Error, now desk.Time) string {
	switch {
	case err.At == 0:
		return fmt.Sprintf("chat %d has ended", a.chat)
	case err.Staff == "":
		return fmt.Sprintf("chat %d ended %s", a.chat, wording.Ago(now, err.At))
	}

	if now.Sub(err.At) >= time.Minute {
		return fmt.Sprintf("%s closed chat %d (%s)", who, a.chat, wording.Ago(now, err.At))
	}

	has := "has"
	if who == "you" {
		has = "have"
	}
	return fmt.Sprintf("%s %s just closed chat %d", who, has, a.chat)
}

func withArticle(r desk.Role) string {
	if r == desk.RoleOperator || r == desk.RoleAdmin {
		return "an " + r.String()
	}
	return "a " + r.String()
}

// stepsAfterEnd suggests how to deliver a message to a chat that has ended.
func (a attempt) stepsAfterEnd() []NextStep {
	if a.text == "" || a.command != "" {
		return nil
	}
	return append(a.step("Reopen the chat", "reopen"), a.step("Continue by email", "mail")...)
}

// newerMessageReason quotes the patron's message that the sender hadn't seen when closing the chat.
func (a attempt) newerMessageReason(r desk.Reader, err *desk.Error) string {
	chat, _ := r.Chat(a.chat)
	who := "the patron"
	if chat != nil {
		who = stafftext.PatronInSentence(chat)
	}
	if err.Field == desk.FieldTyping {
		return who + " is still typing"
	}
	if m, e := r.ChatMessage(a.chat, err.MessageNumber); e == nil {
		return fmt.Sprintf("%s wrote: %s", who, wording.Quoted(m.Text, 200))
	}

	return who + " has just written"
}
