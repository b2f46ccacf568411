// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/xmpp/xmpptest"
)

// A greeting is not an answer: the chat times out, its owner decides in Profanity that it needs
// follow-up, and the question ends up open on another team's list.
func TestTimedOutChatIsTriaged(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()

	// Only the last stage of the timeout is shortened, which !still starts.
	r := start(t, 1, "--set", "clocks.silent_ended=601s")
	bot := "desk@" + r.ChatDomain
	ana := onProfanity{xmpptest.StartProfanity(t, r.Login("ana", 0))}
	page := startBrowser(t, r.HTTP)
	page.openWidget()
	page.ask("My module is missing from Moodle")

	number := numberIn(t, ana.waitMessage(bot, "Moodle"))
	chat := "c" + number + "@" + r.ChatDomain
	ana.Say(bot, number)
	ana.waitMessage(chat, "Moodle")

	ana.Say(chat, "!wait 30")
	page.wait("the wait is in the conversation", `$("lines").textContent.includes("30 minutes")`)
	ana.Say(chat, "Hello, how can I help?")
	page.waitStaffMessage("Hello, how can I help?")
	page.wait("the wait holds", `$("status").textContent.includes("minutes")`)
	ana.Say(chat, "!endwait")
	page.wait("the wait has ended", `!$("status").textContent.includes("minutes")`)

	ana.Say(chat, "!still")
	page.waitPhase("closed")
	page.wait("the patron can continue or leave an address", `!$("text").disabled && !$("contact").hidden`)
	ana.Say(bot, "!wrapup")
	ana.waitMessage(bot, "1 chat to wrap up")
	ana.Say(bot, "!followup "+number)
	ana.waitMessage(bot, "Missed chats until it is followed up")
	page.wait("there is no rating", `$("rate").hidden`)

	page.typeInto("contact-email", "alice@patron.test")
	page.click(`$("contact").querySelector("button[type=submit]")`)
	page.click(`$("contact-yes")`)
	ticket := lastMatch(t, ticketNumber, ana.waitMessage(chat, " is now ticket "))

	thread := "t" + ticket + "@" + r.ChatDomain
	ana.Say(thread, "!assign #digital")
	ana.waitMessage(thread, "Digital Learning")
	ana.Say(thread, "I've passed this on.")
	ana.waitMessage(thread, "Draft to")
	ana.Say(thread, "!send")
	ana.waitMessage(thread, "Sending")

	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ben"))
	staff.Do(chromedp.Navigate(r.Staff + "/tickets?whose=nobody&department=digital"))
	staff.wait("the ticket waits for the other team", `document.querySelector("main").textContent.includes("Moodle")`)
}
