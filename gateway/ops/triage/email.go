// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"

	"refdesk/cluster/desk"
)

const (
	maxOfferedEmails = 3
	maxEmailLookback = 50 // lines
)

// TypedEmails returns the addresses that a patron has typed in a chat, newest message first. They
// may belong to someone else, so callers must only offer them to staff. If the chat has an address,
// it returns only those typed after that one, which may be corrections.
func TypedEmails(r desk.Reader, chat *desk.Chat) (typed []string) {
	if chat.Verified || chat.Masked {
		return nil
	}

	messages, _ := r.ChatMessages(chat.Number, chat.MessageCount-min(chat.MessageCount, maxEmailLookback), 0) // none if hidden
	for _, m := range slices.Backward(messages) {
		if m.From != desk.FromPatron || m.Kind != desk.TextMessage {
			continue
		}

		found := desk.EmailsIn(m.Text)
		if containsAddress(found, chat.Email) {
			return typed
		}
		for _, address := range found {
			if len(typed) < maxOfferedEmails && !containsAddress(typed, address) {
				typed = append(typed, address)
			}
		}
	}

	if chat.Email != "" {
		return nil
	}
	return typed
}

func containsAddress(list []string, address string) bool {
	return slices.ContainsFunc(list, func(other string) bool { return desk.SameAddress(other, address) })
}
