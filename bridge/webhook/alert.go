// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"fmt"
	"strconv"
	"time"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
)

// Alert is an alert about an unclaimed chat, a call for help or a system problem. It never contains
// text written by a patron.
type Alert struct {
	Chat       uint64
	Department string        // id
	Name       string        // of the department
	Waited     time.Duration // since the patron asked
	Caller     string        // staff member calling for help; empty for an unclaimed chat
	URL        string        // of the staff page; may be empty
	Event      uint64        // event sequence number, for deduplication; 0 = none
	// Head, Said and Kind are the title, text and machine-readable type of an alert that is not
	// about a chat.
	Head, Said, Kind string
	// Told, if not nil, is called after each successful delivery. address is set for email only.
	Told func(to target.Kind, address string)
}

// describe returns the alert's machine-readable type, title and text.
func (a Alert) describe() (kind, title, sentence string) {
	switch {
	case a.Said != "":
		return a.Kind, a.Head, a.Said
	case a.Caller != "":
		sentence = fmt.Sprintf("Someone may be in danger. %s needs help in chat %d in %s now. See the staff pages for details.", a.Caller, a.Chat, a.Name)
		if a.Waited > 0 {
			sentence += " Nobody has answered yet."
		}
		return "chat-urgent", fmt.Sprintf("Urgent: %s needs help in chat %d", a.Caller, a.Chat), sentence
	}

	sentence = fmt.Sprintf("Chat %d in %s has waited for %s, and nobody has claimed it.", a.Chat, a.Name, waitInWords(a.Waited))
	return "chat-waits", fmt.Sprintf("Chat %d is waiting in %s", a.Chat, a.Name), sentence
}

// waitInWords formats a patron's wait. It rounds down to minutes, except for 61 to 119 seconds.
func waitInWords(d time.Duration) string {
	switch seconds := int(d / time.Second); {
	case seconds == 1:
		return "1 second"
	case seconds == 60:
		return "1 minute"
	case seconds < 120:
		return fmt.Sprintf("%d seconds", seconds)
	default:
		return fmt.Sprintf("%d minutes", seconds/60)
	}
}

// Message converts the alert to a webhook message.
func (a Alert) Message(id string, at time.Time) Message {
	kind, title, text := a.describe()
	if a.URL != "" {
		text += " " + a.URL
	}

	m := Message{
		ID: id, Type: string(desk.WebhookAlert) + "." + kind, At: at, Title: title, Text: text, Urgent: true,
		Data: Data{Summary: text, URL: a.URL}, legacyFields: map[string]any{"kind": kind, "text": text},
	}

	if a.Said == "" {
		waited := int(a.Waited / time.Second)
		m.legacyFields["chat"] = a.Chat
		m.legacyFields["department"] = a.Department
		m.legacyFields["waited_seconds"] = waited
		m.Data.Chat = strconv.FormatUint(a.Chat, 10)
		m.Data.Department = a.Department
		m.Data.Waited = &waited
	}
	return m
}
