// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/wording"
)

// PushAudience selects the staff whose devices an event wakes.
type PushAudience uint8

// The audiences of a push notification. The zero value means nobody.
const (
	PushAddressees PushAudience = iota + 1 // those whom the event addresses
	PushRung                               // those for whom the chat rings
	PushHelpers                            // those who are called for help
)

// Push is an event's push notification. It has no text by a patron, because it passes through a push
// service and may show on a locked screen.
type Push struct {
	To    PushAudience
	Title string // if "", only XMPP clients are woken, which get no content
	Body  string
	Tag   string // a later notification with the same tag replaces this one
}

// EventForPush returns an event's push notification. It does not read the store, so RingPushBody has a
// better Body for a ring.
func EventForPush(e desk.Event) Push {
	if push := noticeRules[e.Kind].push; push != nil {
		return push(e)
	}
	return Push{}
}

// RingPushBody names the department of a ringing chat, and warns if its patron may be in danger.
func RingPushBody(r desk.Reader, e desk.Event) string {
	body := e.Department
	if d, err := r.Department(e.Department); err == nil {
		body = wording.OneLine(d.Name)
	}
	if chat, err := r.Chat(e.Chat); err == nil && danger.FlagsChat(r, chat) {
		body += ": the patron may be in danger"
	}
	return body
}

func chatPushTag(e desk.Event) string { return fmt.Sprintf("refdesk-%d", e.Chat) }

func ringPush(e desk.Event) Push {
	return Push{To: PushRung, Title: fmt.Sprintf("Chat %d is waiting", e.Chat), Body: e.Department, Tag: chatPushTag(e)}
}

func offerPush(e desk.Event) Push {
	return Push{To: PushAddressees, Title: fmt.Sprintf("Chat %d is offered to you", e.Chat), Tag: chatPushTag(e)}
}

// patronMessagePush announces a chat message for staff that staff did not write.
func patronMessagePush(e desk.Event) Push {
	if e.Staff != "" || len(e.Audience.Staff) == 0 {
		return Push{}
	}
	return Push{To: PushAddressees, Title: fmt.Sprintf("New message in chat %d", e.Chat), Tag: chatPushTag(e)}
}

func directMessagePush(desk.Event) Push { return Push{To: PushAddressees} }

func standbyLapsedPush(e desk.Event) Push {
	return Push{
		To:    PushAddressees,
		Title: "You are now offline",
		Body:  fmt.Sprintf("You missed chat %d. Open Chats to go online again.", e.Ref),
		Tag:   "refdesk-offline",
	}
}

func helpCallPush(e desk.Event) Push {
	if !e.IsHelpCall() {
		return Push{}
	}
	return Push{
		To:    PushHelpers,
		Title: fmt.Sprintf("Help is needed in chat %d", e.Chat),
		Body:  "Someone may be in danger. Please answer the call.",
		Tag:   fmt.Sprintf("refdesk-help-%d", e.Chat),
	}
}
