// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/wording"
)

// mailProblemText warns admins that a mail account needs attention.
func mailProblemText(v eventView) string {
	name := "the desk"
	if a, err := v.r.MailAccount(v.e.Value); err == nil {
		name = a.Name()
	} else if v.e.Value != desk.ConfiguredMail || !desk.IsNotFound(err) {
		return "" // deleted, or hidden from the viewer
	}

	if v.e.N > 0 {
		return "The client secret for the mail account " + name + " expires in " + wording.CountPlain(int(v.e.N), "day") +
			". Enter a new one on the Mail accounts page."
	}

	status := v.r.MailAccountStatus(v.e.Value)
	if status.Problem == "" {
		return "" // already resolved
	}
	return "Email for " + name + " has stopped: " + strings.TrimRight(status.Problem, ".") +
		". No email is lost: it stays queued until the account works again. See the Mail accounts page for how to fix it."
}

// backupProblemText warns admins that the nightly backup is failing.
func backupProblemText(v eventView) string {
	b, err := v.r.BackupStatus()
	if err != nil || b.Problem == "" {
		return "" // already resolved
	}
	return "The desk's nightly backup has a problem: " + strings.TrimRight(b.Problem, ".") + ". See the Nodes page for details."
}

// PatronLeftText explains that the patron has left or is offline, and how a reply will reach them. It
// returns "" if the patron is connected.
func PatronLeftText(r desk.Reader, chat *desk.Chat) string {
	text, unreachable := absenceText(r, chat, fmt.Sprint("chat ", chat.Number))
	if unreachable {
		text += "\nAdd their address: !email EMAIL"
	}
	return text
}

// PatronLeftForWeb is like PatronLeftText, worded for the web UI.
func PatronLeftForWeb(r desk.Reader, chat *desk.Chat) string {
	text, unreachable := absenceText(r, chat, "the chat")
	if unreachable {
		text += " If you know the address, add it."
	}
	return text
}

// absenceText implements PatronLeftText. chatName refers to the chat. unreachable reports that a reply would
// be emailed if the chat had an address.
func absenceText(r desk.Reader, chat *desk.Chat, chatName string) (text string, unreachable bool) {
	left, to, _, err := r.RepliesByMail(chat.Number)
	if err != nil || !left {
		return "", false
	}

	who := wording.Capitalize(PatronInSentence(chat))
	absent := fmt.Sprintf("%s is offline in %s and may come back.", who, chatName)
	if chat.Left() {
		absent = fmt.Sprintf("%s has left %s.", who, chatName)
	}

	address := r.ReplyAddress(chat)
	inDanger := (address.Email != "" || address.Ticket != 0) && r.WithholdsAutomaticMail(chat)
	switch {
	case inDanger && r.HasWithheldMessage(chat):
		return absent + " " + RepliesWithheld + " They have not seen the last one. " + HowToEmail(r, chat), false
	case inDanger:
		return absent + " " + RepliesWithheld + " " + HowToEmail(r, chat), false
	case r.WithholdsMail(chat) && !chat.Practice():
		return absent + " This chat is not kept, so replies are not emailed. If they need an answer, create a ticket.", false
	case address.StopsChatReplies:
		return absent + " " + awaitsAddress, false
	case to == "" && chat.EmailRemoved():
		return absent + " Their email address was removed, so an answer reaches them only if they come back.", true
	case to == "" && chat.Left():
		return fmt.Sprintf("%s has left %s and gave no email address, so an answer reaches them only if they come back.", who, chatName), true
	case to == "":
		return absent + " With no email address, an answer reaches them only if they do.", true
	case chat.Left():
		text = absent + " Your reply will be emailed to " + wording.Inline(to, 254) + "."
	default:
		text = absent + " Until then, your reply will be emailed to " + wording.Inline(to, 254) + "."
	}

	if r.WithholdsUnseen(chat) {
		text += " " + UnseenNotEmailed
	}
	return text, false
}

func patronGoneText(v eventView) string {
	if !v.inChat() {
		return ""
	}

	text, unreachable := absenceText(v.r, v.chat, fmt.Sprint("chat ", v.chat.Number))
	switch {
	case v.webUI && unreachable:
		return text + " If you know the address, add it under “Patron”."
	case v.webUI || text == "":
		return text
	case !chatstate.IsOwner(v.chat, v.me) || !v.chat.Answered:
		return PatronLeftText(v.r, v.chat)
	}

	if v.r.Waiter(v.chat).Since != 0 || v.chat.Unreachable() || chatstate.HasPendingTicket(v.r, v.chat.Number) {
		text = PatronLeftText(v.r, v.chat)
	}

	text += "\nClose it if you have finished: !close"
	if d, err := v.r.Department(v.chat.Department); len(v.chat.Tags) == 0 && (err != nil || !d.TagOptional) {
		text += " TAG"
	}
	return text
}

func missedListText(v eventView) string {
	if !v.byMe() {
		return ""
	}

	var parts []string
	add := func(n uint64, what string) {
		switch {
		case n == 1:
			parts = append(parts, "1 missed chat needs "+what)
		case n > 1:
			parts = append(parts, wording.Count(int(n), "missed chat")+" need "+what)
		}
	}
	add(v.e.N, "following up.")
	add(v.e.Ref, "an email reply.")

	text := strings.Join(parts, " ")
	if text == "" {
		return ""
	}
	return text + v.hint("\nSee the list: !missed")
}

func standbyLapsedText(v eventView) string {
	if !v.byMe() || !v.r.StandbyLapsed() {
		return ""
	}
	return v.expand("Chat $ref was not claimed in time, so your phone no longer keeps you online.") +
		v.hint("\nGo back online: !on\nOutside a rota shift: !on 2h")
}

// unstaffedText tells a lead that chat has closed. It returns "" if staff have come online since.
func unstaffedText(v eventView) string {
	available, _, err := v.r.AvailableStaff(v.e.Department, v.e.At)
	if err != nil || len(available) > 0 || !v.r.Unresponsive(v.e.Staff) {
		return ""
	}
	return v.expand("Chat has closed for $goal: $staff did not respond to two chats and was set offline, and nobody else is online.")
}

func dutyChangedText(v eventView) string {
	if !v.byMe() {
		return ""
	}
	if text, err := NoDepartmentWarning(v.r, v.me); text != "" || err != nil {
		return text
	}

	state := desk.DutyState(v.e.Value)
	if state == desk.DutyGone && v.r.StandbyLapsed() {
		return "" // see standbyLapsedText
	}

	text := DutyText(v.r, v.me, state, desk.Time(v.e.Ref), v.e.At)
	if back, ok := DutySteps[state]; ok {
		text += v.hint("\n" + back.String())
	}
	return text
}

// ReleasedWhileOffline reports whether e released a chat because its owner, me, was offline.
func ReleasedWhileOffline(me string, e desk.Event) bool {
	return e.Kind == desk.ChatReleased && e.Staff == me && e.Value == desk.ValueOperatorLost
}

// lostText tells a chat's former owner what happened to it while they were offline. It uses the
// chat's current state, because the event may be delivered much later.
func lostText(v eventView) string {
	const offline = "You were offline, so chat $chat "
	switch {
	case !ReleasedWhileOffline(v.me, v.e):
		return ""
	case v.chat == nil:
		return v.expand(offline + "is no longer yours.")
	case v.chatWaiting(), v.chat.Owner == v.me && !v.chatEnded():
		return v.expand(offline+"is back in the queue.") + v.hint("\nClaim it again: !claim $chat")
	case v.chat.Owner == v.me: // another event reports that the chat ended
		return ""
	case v.chatEnded():
		return v.expand(offline + "went back to the queue and has since ended.")
	}

	return v.expand(offline+"is now assigned to ") + PublicNames(v.r)(v.chat.Owner) + "."
}

// ReconnectText renders a ComponentLinkRestored event. It tells a staff member who reconnects which message the
// patron received last, so that they know what to resend. It returns "" if the chat has ended or a
// later event supersedes e.
func ReconnectText(r desk.Reader, me string, e desk.Event) (string, error) {
	chat, err := r.Chat(e.Chat)
	if err != nil || chat.State != desk.Claimed {
		return "", err
	}
	if e.Kind == desk.ComponentLinkRestored && r.IsLinkRestoreSuperseded(e) {
		return "", nil
	}

	const prefix = "The connection was interrupted for a moment. "
	const resend = "please send that again, unless your client resends it by itself."
	since, err := r.ChatMessages(e.Chat, e.MessageNumber, 0)
	if err != nil {
		return "", err
	}

	quote := func(m *desk.ChatMessage) string { return wording.Quoted(ChatMessageText(r, m), 200) }
	next := slices.IndexFunc(since, func(m *desk.ChatMessage) bool { return m.By == me && m.Kind != desk.NoteMessage })
	if e.MessageNumber == 0 && next >= 0 {
		return fmt.Sprintf("%sThe first message that %s received from you is: %s. If you wrote anything before it, "+resend,
			prefix, PatronInSentence(chat), quote(since[next])), nil
	}
	if e.MessageNumber == 0 {
		return fmt.Sprintf("%s%s has received nothing from you yet. If you have just written something, "+resend,
			prefix, wording.Capitalize(PatronInSentence(chat))), nil
	}

	m, err := r.ChatMessage(e.Chat, e.MessageNumber)
	if err != nil {
		return "", err
	}
	if next >= 0 { // quote the next message too, so that it isn't resent
		return fmt.Sprintf("%s%s received %s and then %s. If you wrote anything between them, "+resend,
			prefix, wording.Capitalize(PatronInSentence(chat)), quote(m), quote(since[next])), nil
	}

	whose := "from you"
	if m.By != me {
		whose = "from " + wording.Inline(PublicNames(r)(m.By), 40)
	}
	return fmt.Sprintf("%sThe last message that %s received is %s: %s. If you wrote anything after it, "+resend,
		prefix, PatronInSentence(chat), whose, quote(m)), nil
}
