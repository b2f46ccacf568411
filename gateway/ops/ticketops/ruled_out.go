// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
)

// RuledOutAddresses is a set of email addresses that staff marked as the wrong person for a chat.
type RuledOutAddresses map[string]bool

// Has reports whether the set contains an address, ignoring case.
func (r RuledOutAddresses) Has(address string) bool { return r[strings.ToLower(address)] }

// ReadRuledOutAddresses returns the addresses ruled out for a chat. It is only a hint: after
// desk.MarkWrongPerson, just a note leads to the ticket, and either may be gone or unreadable.
func ReadRuledOutAddresses(rd desk.Reader, chat uint64) RuledOutAddresses {
	messages, err := rd.ChatMessages(chat, 0, 0)
	if err != nil {
		return nil
	}

	addresses := RuledOutAddresses{}
	for _, message := range messages {
		if message.Kind != desk.NoteMessage {
			continue
		}

		var ticket uint64
		if _, err := fmt.Sscanf(message.Text, "The email in ticket %d", &ticket); err != nil {
			continue
		}

		// Undo send leaves a similar note, but keeps the link.
		if link, err := rd.Entry(ticket, 1); err != nil || link.What != "reached" || link.Ref != 0 {
			continue
		}

		if email, err := rd.Entry(ticket, 2); err == nil {
			for _, address := range email.Recipients {
				addresses[strings.ToLower(address)] = true
			}
		}
	}
	return addresses
}
