// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"fmt"
	"strconv"
	"time"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
)

// Alarm is a message for people who are not at the desk: a chat waits and nobody claims it, somebody calls for help, or the desk itself needs
// somebody. It says which chat, where and how long, never what a patron wrote.
type Alarm struct {
	Chat       uint64
	Department string        // id
	Name       string        // of the department
	Waited     time.Duration // since the patron asked
	Caller     string        // who needs help, if the chat is urgent; "" = it waits and nobody claims it
	Board      string        // URL of the staff's board; may be ""
	Event      uint64        // seq of the event that is told: where it comes twice, it is one message. 0 = each alarm is one of its own
	// Head and Said are what is told in place of a chat that waits; Kind is the word for it in a program's message.
	Head, Said, Kind string
	// Told is called when a target has taken the alarm; nil = nobody asks. An address is that of a mail.
	Told func(to target.Kind, address string)
}

// words returns the word for the alarm in a program's message, the alarm in a few words, and in a sentence.
func (a Alarm) words() (kind, title, sentence string) {
	switch {
	case a.Said != "":
		return a.Kind, a.Head, a.Said
	case a.Caller != "":
		sentence = fmt.Sprintf("Somebody may be in danger. %s needs help in chat %d in %s, now. What it is about stands on the desk's pages.", a.Caller, a.Chat, a.Name)
		if a.Waited > 0 {
			sentence += " Nobody has answered yet."
		}
		return "chat-urgent", fmt.Sprintf("Urgent: %s needs help in chat %d", a.Caller, a.Chat), sentence
	}
	sentence = fmt.Sprintf("Chat %d in %s has waited for %s, and nobody has claimed it.", a.Chat, a.Name, a.Waited)
	return "chat-waits", fmt.Sprintf("Chat %d waits in %s", a.Chat, a.Name), sentence
}

// Message returns what is told of the alarm.
func (a Alarm) Message(id string, at time.Time) Message {
	kind, title, text := a.words()
	if a.Board != "" {
		text += " " + a.Board
	}
	m := Message{
		ID: id, Type: string(desk.WebhookAlarm) + "." + kind, At: at, Title: title, Text: text, Urgent: true,
		Data: Data{Summary: text, URL: a.Board}, flat: map[string]any{"kind": kind, "text": text},
	}
	if a.Said == "" {
		waited := int(a.Waited / time.Second)
		m.flat["chat"], m.flat["department"], m.flat["waited_seconds"] = a.Chat, a.Department, waited
		m.Data.Chat, m.Data.Department, m.Data.Waited = strconv.FormatUint(a.Chat, 10), a.Department, &waited
	}
	return m
}
