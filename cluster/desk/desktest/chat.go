// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// chatVerbs returns the staff commands for chats. The first argument is the chat number.
func (a action) chatVerbs() verbs {
	to, department := accountOrDepartment(a.second)
	field, value, _ := strings.Cut(a.tail, "=")
	redact := &desk.RedactChatMessage{Chat: a.n, MessageNumber: a.m}
	if a.m == 0 {
		redact.Word = a.text
	}

	return verbs{
		"received": &desk.RingReceived{Chat: a.n, Session: actor(a.who).Session},
		"no":       &desk.DeclineRing{Chat: a.n},
		"promise":  &desk.PromiseWait{Chat: a.n, Minutes: a.m},
		"claim":    &desk.ClaimChat{Chat: a.n},
		"claim!":   &desk.ClaimChat{Chat: a.n, Force: true},
		"release":  &desk.ReleaseChat{Chat: a.n},
		"join":     &desk.JoinChat{Chat: a.n},
		"watch":    &desk.JoinChat{Chat: a.n, Watch: true},
		"part":     &desk.UnjoinChat{Chat: a.n},
		"practise": &desk.StartPractice{Name: "Robin", Question: a.rest},

		"say":         &desk.PostChatMessage{Chat: a.n, Kind: desk.TextMessage, Text: a.text},
		"resend":      &desk.PostChatMessage{Chat: a.n, Kind: desk.TextMessage, Text: a.text, Resend: "hash-of-" + a.text},
		"note":        &desk.PostChatMessage{Chat: a.n, Kind: desk.NoteMessage, Text: a.text},
		"hold":        &desk.HoldText{Chat: a.n, Text: a.text, Why: "slip"},
		"send":        &desk.SendHeldText{Chat: a.n},
		"redact":      redact, // CHAT MESSAGE|WORD
		"still":       &desk.AskStillThere{Chat: a.n},
		"contact":     &desk.SetContact{Chat: a.n, Email: a.text},
		"ask-contact": &desk.RequestContact{Chat: a.n},

		"transfer":     &desk.TransferChat{Chat: a.n, To: to, Department: department},
		"transfer-why": &desk.TransferChat{Chat: a.n, To: to, Department: department, Why: a.tail},
		"accept":       &desk.AcceptTransfer{Chat: a.n},
		"decline":      &desk.DeclineTransfer{Chat: a.n},

		"urgent": &desk.MarkUrgent{Chat: a.n, Why: a.text},
		"come":   &desk.AnswerHelpCall{Chat: a.n},
		"settle": &desk.ResolveUrgent{Chat: a.n},

		"tag":          &desk.TagChat{Chat: a.n, Tags: strings.Split(a.text, ", ")},
		"untag":        &desk.UntagChat{Chat: a.n, Tag: a.text},
		"close":        &desk.CloseChat{Chat: a.n, Tags: splitList(a.text)},
		"close-typing": &desk.CloseChat{Chat: a.n, Tags: splitList(a.text), Typing: true},
		"close-with": &desk.CloseChat{ // CHAT TAG NAME=VALUE
			Chat: a.n, Tags: splitList(a.second), Fields: []desk.FieldValue{{Name: field, Value: value}},
		},
		"dismiss": &desk.DismissChat{Chat: a.n, Why: a.text},
		"reopen":  &desk.ReopenChat{Chat: a.n},
		"undo":    &desk.UndoChat{Chat: a.n},
	}
}

// adminCommand returns the command for a configuration verb, or nil. Changes to departments and
// staff start from their values in the Store.Library fixture.
func (a action) adminCommand(verb string) desk.Command {
	switch verb {
	case "department": // ID NAME=VALUE …
		for _, c := range libraryCommands() {
			if x, ok := c.(*desk.SetDepartment); ok && x.Department.ID == a.first {
				for part := range strings.FieldsSeq(a.text) {
					setDepartment(&x.Department, part)
				}
				return x
			}
		}
	case "person": // ACCOUNT LIMIT
		for _, c := range libraryCommands() {
			if x, ok := c.(*desk.SetStaff); ok && x.Staff.Account == a.first {
				x.New = false
				x.Staff.Limit = a.m
				return x
			}
		}
	case "shifts": // DEPARTMENT ACCOUNT FROM TO, hours after Start
		x := alwaysOpen(a.first)
		for shift := range strings.SplitSeq(a.text, ", ") {
			part := strings.Fields(shift)
			x.Calendar.Shifts = append(x.Calendar.Shifts, desk.ShiftInterval{
				Staff:    part[0],
				Interval: desk.Interval{From: Start.Add(parseDuration(part[1])), To: Start.Add(parseDuration(part[2]))},
			})
		}
		return x
	case "contacts": // ACCOUNT …
		return &desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: a.rest}}
	case "clock": // NAME VALUE
		return &desk.SetSetting{Setting: desk.Setting{Name: "clock." + a.first, Value: a.text}}
	case "level":
		return &desk.RaiseLevel{Level: a.n}
	}
	return nil
}

func setDepartment(d *desk.Department, part string) {
	name, value, _ := strings.Cut(part, "=")
	switch name {
	case "backups":
		d.Fallbacks = strings.Split(value, ",")
	case "untagged":
		d.TagOptional = true
	case "nostore":
		d.NoStore = true
	case "retention":
		d.Retention = parseNumber(value)
	case "deadline":
		d.Deadline = parseNumber(value)
	case "field": // NAME:CHOICE|CHOICE, required
		name, choices, _ := strings.Cut(value, ":")
		d.Fields = append(d.Fields, desk.CustomField{Name: name, Choices: strings.Split(choices, "|"), Required: true})
	}
}

// printQuery runs a "see" line and prints the result. Examples: "missed ana", "totag ana", "duty
// ana", "unread ana", "reads ana 1", "wait reference", "turns ana", "lines 1", "files 1", "writable
// 1", "at ana".
func (s *scenario) printQuery(t *testing.T, out *strings.Builder, what string) {
	kind, name, _ := strings.Cut(what, " ")
	fmt.Fprintf(out, "see %s\n", what)
	printf := func(format string, args ...any) { fmt.Fprintf(out, "   "+format+"\n", args...) }
	who := desk.NodeActor("n0")

	switch kind {
	case "missed", "totag", "duty", "unread", "at", "calls", "turns":
		who = actor(name)
	case "reads":
		account, about, _ := strings.Cut(name, " ")
		who = actor(account)
		name = about
	}

	err := s.store.View(t.Context(), who, func(r desk.Reader) error {
		n := parseNumber(name)
		switch kind {
		case "missed":
			for _, m := range r.MissedPage("", desk.PageRequest{Limit: 1000}).Rows {
				printf("%d %s waited %s contact=%v name=%q %q", m.Number, m.Department, m.Waited, m.Contact, m.Name, m.First)
			}
			return nil
		case "queue": // waiting chats in order, with their wait times
			for _, chat := range r.Chats(desk.ChatFilter{State: desk.Waiting}) {
				printf("%d %s waits %s", chat.Number, chat.Department, s.store.Now().Sub(chat.Since))
			}
			return nil
		case "turns": // how long each of the owner's patrons has waited for a reply
			for _, chat := range r.Chats(desk.ChatFilter{Owner: name}) {
				w := r.Waiter(chat)
				if w.Since != 0 {
					printf("%d waits %s", chat.Number, s.store.Now().Sub(w.Since))
				} else {
					printf("%d doesn't wait", chat.Number)
				}
			}
			return nil
		case "reads": // STAFF CHAT|TICKET
			_, err := r.Chat(n)
			if errors.Is(err, &desk.Error{Code: desk.NotFound, Field: desk.FieldChat}) {
				_, err = r.Ticket(n)
			}
			if err == nil {
				printf("yes")
			}
			return err
		case "call": // CHAT
			x, err := r.HelpCall(n)
			printf("open=%t all=%t answered=%v reached=%v", x.Open, x.All, x.Answered, x.Reached)
			return err
		case "calls": // STAFF
			open, err := r.HelpCalls(s.store.Now())
			for _, x := range open {
				printf("%d by %s, all=%t", x.Chat, x.By, x.All)
			}
			return err
		case "totag":
			for _, chat := range r.ChatsToWrapUp(name) {
				printf("%d", chat.Number)
			}
			return nil
		case "duty":
			state, until, err := r.Duty(name, s.store.Now())
			printf("%s until %s", state, formatTime(until))
			return err
		case "unread":
			return printUnreadTickets(r, who, printf)
		case "at": // the chat in each of the account's chat slots
			x := r.ChatSlots()
			for n := uint64(1); n <= desk.ChatSlotCount; n++ {
				if u := x.Last(n); u != nil {
					printf("line %d: chat %d free=%v", n, u.Chat, u.Free(s.store.Now()))
				}
			}
			return nil
		case "erasures":
			return printErasures(r, printf)
		case "figures":
			f := r.Stats(desk.StatsFilter{To: s.store.Now() + 1, Now: s.store.Now()})
			printf("%d chats, %d missed", f.All.Chats, f.All.Missed)
			return nil
		case "wait":
			printf("%d min", r.WaitMinutes(name, s.store.Now()))
			return nil
		case "writable":
			until, err := r.WritableUntil(n)
			printf("until %s", formatTime(until))
			return err
		case "left": // whether replies go by email, to which address, and when
			left, to, until, err := r.RepliesByMail(n)
			printf("%v to=%q until %s", left, to, formatTime(until))
			return err
		case "said": // the chat's messages in its ticket
			all, err := r.TicketChatMessages(n, 0)
			for _, x := range all {
				printf("%d %s: %s file=%v", x.Message.Number, x.Message.From, x.Message.Text, x.File != nil)
			}
			return err
		case "lines":
			chat, err := r.Chat(n)
			if err != nil {
				return err
			}

			printf("%s name=%q email=%q", chat.State, chat.Name, chat.Email)
			messages, err := r.ChatMessages(n, 0, 0)
			for _, m := range messages {
				printf("%d %s: %s", m.Number, m.From, m.Text)
			}
			return err
		case "files":
			files, err := r.ChatFiles(n)
			for _, f := range files {
				printf("%d %q %s %d gone=%v", f.MessageNumber, f.Name, f.Type, f.Size, f.Gone())
			}
			return err
		}

		return fmt.Errorf("there is nothing like that to see")
	})
	if err != nil {
		printf("%v", err)
	}
}

// formatTime formats t for scenario output.
func formatTime(t desk.Time) string {
	if t == 0 {
		return "-"
	}
	return t.Std().Format("15:04:05")
}

// printUnreadTickets prints the numbers of the tickets that await a staff member, except snoozed ones and spam.
func printUnreadTickets(r desk.Reader, staff desk.Actor, printf func(string, ...any)) error {
	member, err := r.StaffMember(staff.ID)
	if err != nil {
		return err
	}
	who := desk.AccessSubject{Actor: staff, Role: member.Role, Departments: member.Departments}

	var numbers []uint64
	for _, t := range r.Tickets(desk.TicketFilter{}) {
		queue, err := r.Department(t.Queue())
		if err != nil {
			return err
		}
		if t.List() == t.State && t.AwaitsStaff(who, queue.AnsweringDepartments()) {
			numbers = append(numbers, t.Number)
		}
	}

	slices.Sort(numbers)
	for _, n := range numbers {
		printf("%d", n)
	}
	return nil
}
