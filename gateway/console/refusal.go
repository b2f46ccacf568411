// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// attempt describes what the desk refused: who tried it, where, and what it would have done.
type attempt struct {
	me      string
	place   Place
	chat    uint64
	ticket  uint64
	command string // "" for a line
	text    string // the line that was not sent
	not     string // what did not happen, as in "Not closed"; "" = only the reason is given
	again   string // arguments for repeating the command
}

// sentence explains the refusal in plain words, with names and times, and says what helps.
func (d attempt) sentence(r desk.Reader, err *desk.Error, now desk.Time) (text string, next []Step) {
	if err.Chat != 0 {
		d.chat = err.Chat
	}
	why, next := d.reason(r, err, now)
	not := d.not
	if d.text != "" {
		not = "Not sent"
	}
	if not == "" {
		return wording.Capital(why) + ".", next
	}
	return not + ": " + why + ".", next
}

// step returns a step about the chat or ticket of the attempt.
func (d attempt) step(label, command string) []Step {
	return []Step{stepAt(d.place, label, command, d.chat+d.ticket)}
}

// asks is step for a command that needs words.
func (d attempt) asks(label, command, words string) []Step {
	s := d.step(label, command)[0].with(words)
	s.Form = command
	return []Step{s}
}

// thenSend is step for what removes the obstacle to a held text, with the step that sends it afterwards.
func (d attempt) thenSend(label, command string) []Step {
	steps := d.step(label, command)
	if d.text != "" {
		steps = append(steps, d.step("Send your text after that", "send")...)
	}
	return steps
}

// reason returns why, without a full stop, and what helps.
func (d attempt) reason(r desk.Reader, err *desk.Error, now desk.Time) (why string, next []Step) {
	who := "a colleague"
	switch err.Staff {
	case "":
	case d.me:
		who = "you"
	default:
		who = Names(r)(err.Staff)
	}
	switch err.Code {
	case desk.Conflict:
		if err.Field == "call" {
			return who + " has answered already", nil
		}
		if err.Field == "promise" {
			until := ""
			if err.At > now {
				until = " within " + wording.Duration(err.At.Sub(now))
			}
			return fmt.Sprintf("%s has promised to take chat %d%s", who, d.chat, until), d.thenSend("Take it anyway", "take!")
		}
		if err.Field != "key" && d.ticket == 0 {
			return d.taken(r, who, now.Sub(err.At)), d.thenSend("Help", "join")
		}
	case desk.Over:
		if err.Field != "entry" {
			return d.over(who, err, now), d.afterwards()
		}
	case desk.Invalid:
		if name, ok := strings.CutPrefix(err.Field, "field."); ok {
			return fmt.Sprintf("chat %d needs the field %s first", d.chat, name), d.asks("Fill it in", "set", name+"=VALUE")
		}
	case desk.NeedsEmail:
		if d.ticket == 0 {
			return "there is no address", nil
		}
		next = d.asks("Add one", "email", "ADDRESS")
	case desk.NewerLine:
		return d.newer(r, err), []Step{{Label: "Close it anyway", Command: wordAt(d.place, "close!", d.chat) + d.again}}
	case desk.NeedsTag:
		next = d.step("See the tags", "tags")
	case desk.NotAllowed:
		if err.Field == "claim" {
			next = d.thenSend("Take it", "take")
		}
	case desk.Busy:
		if err.Field == "draft" {
			next = d.step("Send it", "send")
		}
	}
	return wording.Refusal(err, d.values(r, err, who)), next
}

// values returns what the clauses about refusals mention.
func (d attempt) values(r desk.Reader, err *desk.Error, who string) map[string]string {
	v := map[string]string{"tags": strconv.Itoa(desk.MaxTags), "minutes": strconv.Itoa(desk.MaxPromise)}
	for name, n := range map[string]uint64{"chat": d.chat, "ticket": d.ticket, "number": d.chat + d.ticket} {
		if n != 0 {
			v[name] = strconv.FormatUint(n, 10)
		}
	}
	if err.Staff != "" {
		v["staff"] = who
	}
	if p, err := r.StaffMember(d.me); err == nil && p.Role != 0 {
		v["role"] = withArticle(p.Role)
	}
	return v
}

// race is how long after a colleague has taken a chat others may try the same without having seen it.
const race = 30 * time.Second

// taken says who has a chat. Only somebody who wanted to take a new chat was too slow for it.
func (d attempt) taken(r desk.Reader, who string, since time.Duration) string {
	chat, err := r.Chat(d.chat)
	if d.command == "take" && since < race && err == nil && !chat.Answered {
		return fmt.Sprintf("%s got to chat %d first", who, d.chat)
	}
	if who == "you" {
		return fmt.Sprintf("you have chat %d yourself", d.chat)
	}
	return fmt.Sprintf("%s is answering chat %d", who, d.chat)
}

// over says that a chat has ended, who ended it, and when.
func (d attempt) over(who string, err *desk.Error, now desk.Time) string {
	switch {
	case err.At == 0:
		return fmt.Sprintf("chat %d is over", d.chat)
	case err.Staff == "":
		return fmt.Sprintf("chat %d ended %s", d.chat, wording.Ago(now, err.At))
	}
	if now.Sub(err.At) >= time.Minute {
		return fmt.Sprintf("%s closed chat %d (%s)", who, d.chat, wording.Ago(now, err.At))
	}
	has := "has"
	if who == "you" {
		has = "have"
	}
	return fmt.Sprintf("%s %s just closed chat %d", who, has, d.chat)
}

func withArticle(r desk.Role) string {
	if r == desk.RoleOperator || r == desk.RoleAdmin {
		return "an " + r.String()
	}
	return "a " + r.String()
}

// afterwards says what to do with a line for a chat that is over.
func (d attempt) afterwards() []Step {
	if d.text == "" || d.command != "" {
		return nil
	}
	return append(d.step("Reopen the chat", "reopen"), d.step("Continue by e-mail", "mail")...)
}

// newer quotes the line that the sender hadn't seen when they closed the chat.
func (d attempt) newer(r desk.Reader, err *desk.Error) string {
	chat, _ := r.Chat(d.chat)
	who := "the patron"
	if chat != nil {
		who = patron(chat)
	}
	if err.Field == "typing" {
		return who + " is still typing"
	}
	if l, e := r.Line(d.chat, err.Line); e == nil {
		return fmt.Sprintf("%s wrote: «%s»", who, wording.Cut(wording.OneLine(l.Text), 200))
	}
	return who + " has just written"
}

// Names returns a function that reads the public names of accounts. An account without one goes by its own name.
func Names(r desk.Reader) func(account string) string {
	return func(account string) string {
		return cmp.Or(wording.OneLine(r.PublicName(account)), account)
	}
}
