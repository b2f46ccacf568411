// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// mailProblemText tells those who manage the desk that a mail account needs attention.
func mailProblemText(v eventView) string {
	name := "the desk"
	if a, err := v.r.MailAccount(v.e.Value); err == nil {
		name = a.Address
	} else if v.e.Value != desk.ConfiguredMail {
		return "" // it is gone, or not the reader's to look after
	}
	if v.e.N > 0 {
		return "The desk can use the mail account " + name + " for only " + wording.CountPlain(int(v.e.N), "more day") +
			". Please give it a new client secret on the page Mail accounts."
	}
	standing, err := v.r.MailAccountStatus(v.e.Value)
	if err != nil || standing.Problem == "" {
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
