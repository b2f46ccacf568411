// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// mailProblemText tells those who manage the desk that a mail account needs attention.
func mailProblemText(v eventView) string {
	name := "the desk"
	if a, err := v.r.MailAccount(v.e.Value); err == nil {
		name = a.Address
	} else if v.e.Value != desk.ConfiguredMail || !desk.IsNotFound(err) {
		return "" // it is gone, or not the reader's to look after
	}
	if v.e.N > 0 {
		return "The desk can use the mail account " + name + " for only " + wording.CountPlain(int(v.e.N), "more day") +
			". Please give it a new client secret on the page Mail accounts."
	}
	standing := v.r.MailAccountStatus(v.e.Value)
	if standing.Problem == "" {
		return "" // it works again
	}
	return "The e-mail of " + name + " has stopped: " + standing.Problem + ". Nothing is lost: e-mails wait until it works again. The page Mail accounts says what to do."
}

// backupProblemText tells those who manage the desk that its nightly backup fails.
func backupProblemText(v eventView) string {
	b, err := v.r.BackupStatus()
	if err != nil || b.Problem == "" {
		return "" // it works again
	}
	return "The desk's nightly backup has a problem: " + b.Problem + ". The page Nodes says more."
}

// LeftText says at a chat's address that the patron has left or is offline, and what happens to an answer. It is "" if they are there.
func LeftText(r desk.Reader, chat *desk.Chat) string {
	return leftWords(r, chat, fmt.Sprint("chat ", chat.Number), ": !email ADDRESS")
}

// LeftOnPage is LeftText for the page of the chat.
func LeftOnPage(r desk.Reader, chat *desk.Chat) string { return leftWords(r, chat, "the chat", ".") }

// leftWords is LeftText; where is what the chat is called, and how says how to add an address.
func leftWords(r desk.Reader, chat *desk.Chat, where, how string) string {
	left, to, _, err := r.RepliesByMail(chat.Number)
	if err != nil || !left {
		return ""
	}
	who := wording.Capital(patron(chat))
	offline := fmt.Sprintf("%s is offline in %s and may come back.", who, where)
	switch {
	case chat.Left() && to == "":
		return fmt.Sprintf("%s has left %s and gave no e-mail address, so an answer reaches them only if they come back. If you know the address, add it%s", who, where, how)
	case chat.Left():
		return fmt.Sprintf("%s has left %s. Your answer goes by e-mail to %s.", who, where, inline(to, 254))
	case to == "":
		return offline + " They will read your answer then. If you know their e-mail address, add it" + how
	}
	return fmt.Sprintf("%s Until then, your answer goes by e-mail to %s.", offline, inline(to, 254))
}

func leftText(v eventView) string {
	if !v.part() {
		return ""
	}
	if v.buttons {
		return leftWords(v.r, v.chat, fmt.Sprint("chat ", v.chat.Number), " under “Patron”.")
	}
	return LeftText(v.r, v.chat)
}

func missedListText(v eventView) string {
	if !v.own() {
		return ""
	}
	var parts []string
	switch {
	case v.e.N == 1:
		parts = append(parts, "1 missed chat needs following up."+v.hint(" To see it: missed."))
	case v.e.N > 1:
		parts = append(parts, wording.Count(int(v.e.N), "missed chat")+" need following up."+v.hint(" To see them: missed."))
	}
	switch {
	case v.e.Ref == 1:
		parts = append(parts, "1 missed chat needs an answer by e-mail."+v.hint(" To see its ticket: tickets."))
	case v.e.Ref > 1:
		parts = append(parts, wording.Count(int(v.e.Ref), "missed chat")+" need an answer by e-mail."+v.hint(" To see their tickets: tickets."))
	}
	return strings.Join(parts, " ")
}

func dutyChangedText(v eventView) string {
	if !v.own() {
		return ""
	}
	if text, err := NoDepartment(v.r, v.me); text != "" || err != nil {
		return text
	}
	state := desk.DutyState(v.e.Value)
	text := dutyText(v.r, v.me, state, desk.Time(v.e.Ref), v.e.At)
	if back, ok := dutySteps[state]; ok {
		text += v.hint(" " + back.String())
	}
	return text
}

// LostOffline reports whether an event has taken a chat from somebody because they were offline.
func LostOffline(me string, e desk.Event) bool {
	return e.Kind == desk.ChatReleased && e.Staff == me && e.Value == "operator-lost"
}

// lostText tells somebody who was offline what has become of their chat. They may read it much later, so it goes by the records.
func lostText(v eventView) string {
	const offline = "You were offline, so chat $chat "
	switch {
	case !LostOffline(v.me, v.e):
		return ""
	case v.chat == nil:
		return v.say(offline + "is no longer yours.")
	case v.waits(), v.chat.Owner == v.me && !v.over():
		return v.say(offline+"is back in the queue.") + v.hint(" To take it back: !take $chat.")
	case v.chat.Owner == v.me: // they are told that it has ended
		return ""
	case v.over():
		return v.say(offline + "went back to the queue, and it has ended since.")
	}
	return v.say(offline+"has gone to ") + Names(v.r)(v.chat.Owner) + "."
}

// LastLine tells staff after a break of their connection which of their lines the patron has last, so that they needn't guess. e is the
// LinkRestored of the chat. It returns "" if the chat is over, or a later event says it.
func LastLine(r desk.Reader, me string, e desk.Event) (string, error) {
	chat, err := r.Chat(e.Chat)
	if err != nil || chat.State != desk.Claimed {
		return "", err
	}
	if r.BrokeAgain(e) {
		return "", nil
	}
	const broke = "The connection was interrupted for a moment. "
	since, err := r.Lines(e.Chat, e.Line, 0)
	if err != nil {
		return "", err
	}
	quote := func(l *desk.Line) string { return inline(LineWords(r, l), 200) }
	next := slices.IndexFunc(since, func(l *desk.Line) bool { return l.By == me && l.Kind != desk.NoteLine })
	if e.Line == 0 && next >= 0 {
		return fmt.Sprintf("%sThe first message that %s has from you is: «%s» If you wrote anything before it, please send that again.",
			broke, patron(chat), quote(since[next])), nil
	}
	if e.Line == 0 {
		return fmt.Sprintf("%s%s has nothing from you yet. If you have just written something, please send it again.", broke, wording.Capital(patron(chat))), nil
	}
	l, err := r.Line(e.Chat, e.Line)
	if err != nil {
		return "", err
	}
	if next >= 0 { // it must not be sent twice
		return fmt.Sprintf("%s%s has «%s» and then «%s» If you wrote anything between them, please send that again.",
			broke, wording.Capital(patron(chat)), quote(l), quote(since[next])), nil
	}
	whose := "from you"
	if l.By != me {
		whose = "from " + inline(Names(r)(l.By), 40)
	}
	return fmt.Sprintf("%sThe last message that %s has is %s: «%s» If you wrote anything after it, please send that again.", broke, patron(chat), whose, quote(l)), nil
}
