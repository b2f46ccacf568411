// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

var longReply = "Please don't pay for anything!" + strings.Repeat("\nOpen the next page.", 40)

// beginsAtTop returns an expression that is true if the reply with this seq starts at the top of the log.
func beginsAtTop(seq uint64) string {
	return fmt.Sprintf(`((y) => y >= 0 && y < 16)($('[data-seq="%d"]')?.getBoundingClientRect().top - $("#scroll").getBoundingClientRect().top)`, seq)
}

// readOn clicks New message until it disappears.
func (b chatDriver) readOn() {
	b.until(`$("#newer").hidden || ($("#newer").click(), false)`)
}

// startClaimedChat returns the number of a new chat, and a function that replies in it and returns the seq.
func startClaimedChat(h *testDesk, chat chatDriver) (uint64, func(text string) uint64) {
	chat.open("reference")
	chat.ask("How do I get this article?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	return n, func(text string) uint64 {
		return h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: text}).Seq
	}
}

// checkLongReplies asserts that nothing but the patron moves the log past the beginning of a long reply.
func checkLongReplies(t *testing.T, b layoutBrowser) {
	h, chat := widgetOnAnotherSite(t, b)
	n, reply := startClaimedChat(h, chat)

	first := reply(longReply)
	chat.until(beginsAtTop(first) + ` && !d.title.startsWith("(")`)
	second := reply(longReply)
	last := reply("Good luck!")
	chat.until(beginsAtTop(first) + ` && d.title.startsWith("(2)") && $("#news").textContent.includes("Good luck!")`)
	h.until("all received, one seen", func(c *desk.Chat) bool { return c.Received == last && c.Shown == first }, n)

	chat.scrollUp()
	chat.run(`$("#newer").click()`)
	chat.until(beginsAtTop(second) + ` && d.title.startsWith("(1)")`)
	h.until("two seen", func(c *desk.Chat) bool { return c.Shown == second }, n)

	chat.run(`$("#close").click()`)
	b.until(`!frame.checkVisibility()`)
	b.until(`button.click(), true`)
	h.as("ana", &desk.CloseChat{Chat: n, Force: true, Tags: []string{"printing"}})
	chat.until(`!$("#rate").hidden && ` + beginsAtTop(second))

	chat.readOn()
	chat.until(`!d.title.startsWith("(")`)
	chat.say("Thank you")
	chat.until(`!$("#scroll").hasAttribute("data-scrolled-up")`)
}

// chatWithStoppedClock drives the chat's own page, whose clock advances only when the test sets window.now.
func chatWithStoppedClock(t *testing.T, b *browser) (*testDesk, chatDriver) {
	t.Helper()
	h := newTestDesk(t, options{})
	b.Inject(`window.now = 0, performance.now = () => now`)
	return h, chatDriver{b, func(department string) { b.Navigate(h.urls[0] + "/chat/" + department) }}
}

func TestBrowserShortRepliesFollowUnlessPasted(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h, chat := chatWithStoppedClock(t, b)
	n, reply := startClaimedChat(h, chat)

	for i := range 15 {
		text := fmt.Sprint("Floor ", i)
		reply(text)
		chat.until(`$("#log").textContent.includes("` + text + `") && $("#newer").hidden && ` + inSight(".line:last-child .text"))
		chat.run(`now += 5000`)
	}

	first := reply("Please don't pay for anything!")
	h.postManyReplies(n)
	chat.until(`$("#log").textContent.includes("Shelf 20") && !$("#newer").hidden && ` + beginsAtTop(first))
}

func TestBrowserClosingKeepsLastReplyInSight(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	b.Resize(390, 600)
	h, chat := chatWithStoppedClock(t, b)
	n, reply := startClaimedChat(h, chat)

	seq := reply("It just fits." + strings.Repeat("\nOpen the next page.", 11))
	h.until("seen", func(c *desk.Chat) bool { return c.Shown == seq }, n)
	chat.run(`now += 5000`)
	h.as("ana", &desk.CloseChat{Chat: n, Force: true, Tags: []string{"printing"}})
	chat.until(`!$("#rate").hidden && !d.title.startsWith("(") && ` + beginsAtTop(seq))
}

// A chat that is handed over from another site arrives without a read marker.
func TestBrowserChatWithoutReadMarkerOpensAfterOwnMessage(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h, chat := chatWithStoppedClock(t, b)
	_, reply := startClaimedChat(h, chat)
	chat.until(beginsAtTop(reply(longReply)))
	chat.say("And then?")
	chat.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	last := reply(longReply)
	chat.until(beginsAtTop(last))

	b.Inject(`{ const parse = JSON.parse; JSON.parse = (text) => parse(text, (key, value) => key === "read" ? 0 : value) }`)
	b.Inject(`Response.prototype.json = async function () { return JSON.parse(await this.text()) }`)
	chat.open("reference")
	chat.until(beginsAtTop(last) + ` && !d.title.startsWith("(")`)
}

func TestBrowserIgnoredEmailRequestSkipsNoReply(t *testing.T) {
	t.Parallel()
	h, chat := chatWithStoppedClock(t, newBrowser(t))
	n, reply := startClaimedChat(h, chat)
	h.as("ana", &desk.RequestContact{Chat: n})
	chat.until(inSight("#contact-email"))

	chat.say("Can you tell me here?")
	chat.until(`d.querySelectorAll('[data-tick="sent"]').length === 2 && ` + inSight("#contact-email"))
	chat.until(beginsAtTop(reply(longReply)))

	h.as("ana", &desk.RequestContact{Chat: n})
	chat.until(inSight("#contact-email"))
}

func TestBrowserConfirmingPresenceReturnsToSkippedReply(t *testing.T) {
	t.Parallel()
	h, chat := chatWithStoppedClock(t, newBrowser(t))
	n, reply := startClaimedChat(h, chat)
	chat.until(beginsAtTop(reply(longReply)))
	skipped := reply(longReply)
	h.as("ana", &desk.AskStillThere{Chat: n})
	chat.until(`$("#here") && ` + inSight("#here"))

	chat.run(`$("#here").click()`)
	chat.until(beginsAtTop(skipped) + ` && !$("#newer").hidden`)
	h.until("seen", func(c *desk.Chat) bool { return c.Shown == skipped }, n)
}

func TestBrowserNewMessageLeadsToOutcome(t *testing.T) {
	t.Parallel()
	for _, outcome := range []string{"#after-address", "#rate"} {
		b := newBrowser(t)
		h, chat := chatWithStoppedClock(t, b)
		n, reply := startClaimedChat(h, chat)
		chat.until(beginsAtTop(reply(longReply)))
		chat.readOn()
		chat.scrollUp()
		chat.until(`$("#newer").hidden`)
		chat.run(`now += 5000`)

		if outcome == "#rate" {
			h.as("ana", &desk.CloseChat{Chat: n, Force: true, Tags: []string{"printing"}})
		} else {
			h.as("ana", &desk.OpenTicket{Chat: n, Email: "ada@patron.test"})
		}
		chat.until(`!$("` + outcome + `").hidden && $("#scroll").scrollTop === 0 && ` + inSight("#newer"))

		b.clickAt("#newer")
		chat.until(`$("#newer").hidden && ` + inSight(outcome))
		chat.until(`!$("#after-text").textContent || ` + inSight("#after-text"))
		chat.scrollUp()
		chat.until(`$("#newer").hidden`)
	}
}

func TestBrowserLogFollowsAfterReopening(t *testing.T) {
	t.Parallel()
	h, chat := chatWithStoppedClock(t, newBrowser(t))
	n, reply := startClaimedChat(h, chat)
	seq := reply("Goodbye.")
	h.until("seen", func(c *desk.Chat) bool { return c.Shown == seq }, n)
	h.as("ana", &desk.CloseChat{Chat: n, Force: true, Tags: []string{"printing"}})
	chat.until(`!$("#rate").hidden`)
	h.as("ana", &desk.ReopenChat{Chat: n})

	for i := range 15 {
		chat.run(`now += 5000`)
		text := fmt.Sprint("Floor ", i)
		reply(text)
		chat.until(`$("#log").textContent.includes("` + text + `") && $("#newer").hidden && ` + inSight(".line:last-child .text"))
	}
}

func TestBrowserTypingKeepsTheLogAtItsEnd(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	b.Resize(390, 600)
	h, chat := chatWithStoppedClock(t, b)
	_, reply := startClaimedChat(h, chat)
	reply(longReply)
	chat.until(`!$("#newer").hidden`)
	chat.readOn()
	chat.run(`now += 5000, $("#scroll").style.overflowAnchor = "none"`) // as in Safari

	const atEnd = `$("#scroll").scrollHeight - $("#scroll").scrollTop - $("#scroll").clientHeight < 2`
	for _, text := range []string{`One\nTwo\nThree`, "!"} {
		chat.run(`$("#text").value += "` + text + `", $("#text").dispatchEvent(new Event("input"))`)
		chat.until(atEnd)
	}
}
