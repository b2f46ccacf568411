// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/wording"
)

// minShownWait keeps the time that a first ring takes to deliver out of its text.
const minShownWait = 2 * time.Second

// Ring is the notification of a waiting chat.
type Ring struct {
	Chat       *desk.Chat
	First      *desk.ChatMessage // the question; nil if it is hidden from the reader
	Department string            // its name; "" if it goes without saying
	WasWith    string            // the name of the chat's previous owner, if any
	Danger     bool              // the patron may be in danger
	Now        desk.Time
}

// ReadRing returns a chat's ring for the account me.
func ReadRing(r desk.Reader, me string, chat *desk.Chat, now desk.Time) (Ring, error) {
	ring := Ring{Chat: chat, Department: DepartmentLabel(r, me, chat.Department), WasWith: PublicNames(r)(chat.ReleasedBy), Now: now}
	ring.Danger = danger.FlagsChat(r, chat)
	if chat.ReleasedBy == me {
		ring.WasWith = "you"
	}

	first, err := r.ChatMessage(chat.Number, 1) // hidden from partner libraries until they claim the chat
	if err == nil {
		ring.First = first
	}
	return ring, desk.IgnoreHidden(err)
}

// ForXMPP renders the ring for XMPP clients: the patron and the question, and then how to claim the chat.
func (x Ring) ForXMPP() string {
	question := x.question()
	if x.Danger {
		question = danger.Prefix + question
	}

	if details := x.details(); details != "" {
		if x.Department == "" {
			details = wording.Capitalize(details)
		}
		return fmt.Sprintf("%s\n%s: reply %d to claim", question, details, x.Chat.Number)
	}
	return fmt.Sprintf("%s\nReply %d to claim", question, x.Chat.Number)
}

// ForWeb renders the ring for the web UI, which has a button for claiming.
func (x Ring) ForWeb() string {
	if details := x.details(); details != "" {
		return x.question() + " (" + details + ")"
	}
	return x.question()
}

// question names the patron and quotes their question. If that is hidden, their language replaces it.
func (x Ring) question() string {
	who := "Guest"
	if x.Chat.Name != "" {
		who = patronLabel(x.Chat)
	}

	switch {
	case x.First == nil && x.Chat.Locale != "":
		return who + " is waiting, in " + locale.Get(x.Chat.Locale).English + "."
	case x.First == nil || wording.OneLine(x.First.Text) == "":
		return who + " is waiting."
	}
	return who + " asks: " + wording.Quoted(x.First.Text, 160)
}

// details lists the department, wait, previous owner and page, as far as they are worth naming.
func (x Ring) details() string {
	fields := []string{wording.Inline(x.Department, 40)}
	if wait := x.Now.Sub(x.Chat.Since); wait >= minShownWait {
		fields = append(fields, "waiting "+wording.ShortDuration(wait))
	}
	if x.WasWith != "" {
		fields = append(fields, "was with "+wording.InlineName(x.WasWith))
	}
	return wording.JoinFields(append(fields, pageField(x.Chat))...)
}

// pageField names the page where a chat started, or returns "". The patron controls its path, so one
// that could pass for further fields is quoted.
func pageField(chat *desk.Chat) string {
	switch path := PagePath(chat); {
	case path == "":
		return ""
	case strings.Contains(path, " "):
		return `on "` + path + `"`
	default:
		return "on " + path
	}
}

// RingClaimedText returns the correction (XEP-0308) for a ring after the chat is claimed. It also reads well
// as a separate message, which is how clients without corrections show it.
func RingClaimedText(number uint64, by string) string {
	return fmt.Sprintf("Chat %d has been answered by %s.", number, wording.Inline(cmp.Or(by, "a colleague"), 40))
}

// RingMissedText returns the correction for a ring after the chat is missed. A separate message reports the
// outcome.
func RingMissedText(number uint64) string {
	return fmt.Sprintf("Chat %d is no longer waiting.", number)
}
