// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// reply posts a staff message to the chat as Ana, and returns its seq.
func (c publicComputer) reply(chat uint64, text string) uint64 {
	c.t.Helper()
	return c.site.as("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: text}).Seq
}

// awaitEmailedAnswer advances the desk's clock until it wants to email an answer.
func (c publicComputer) awaitEmailedAnswer() {
	c.t.Helper()
	c.site.awaitEmailedAnswer()
}

func (h *testDesk) awaitEmailedAnswer() {
	h.t.Helper()
	testenv.Eventually(h.t, "the answer is emailed", func() bool {
		h.advance(10 * time.Second)
		wanted, _ := desk.Get(h.t.Context(), h.store, desk.NodeActor("test"), func(rd desk.Reader) []*desk.TicketEntry {
			return rd.MailsToCompose(10)
		})
		return slices.ContainsFunc(wanted, func(e *desk.TicketEntry) bool { return e.Purpose == desk.MailAnswer })
	})
}

func TestBrowserFirstAnswerInBackgroundTab(t *testing.T) {
	t.Parallel()
	for name, play := range map[string]func(c publicComputer, n, answer uint64){
		"is emailed if the tab is closed": func(c publicComputer, _, _ uint64) {
			c.Navigate("about:blank")
			c.awaitEmailedAnswer()
		},
		"is delivered if the patron returns, and so is a later goodbye": func(c publicComputer, n, answer uint64) {
			c.wake()
			c.site.until("seen", func(chat *desk.Chat) bool { return chat.Shown == answer }, n)

			c.hide()
			goodbye := c.reply(n, "Goodbye!")
			c.site.until("received", func(chat *desk.Chat) bool { return chat.Received == goodbye }, n)
		},
		"is delivered if a visible tab acknowledges it, and so is a later goodbye": func(c publicComputer, n, answer uint64) {
			chat, _ := desk.Get(c.t.Context(), c.site.store, desk.NodeActor("test"), func(rd desk.Reader) *desk.Chat {
				chat, _ := rd.Chat(n)
				return chat
			})
			receipt := desk.Request{Actor: desk.PatronActor(chat.Token), Command: &desk.MarkSeen{Chat: n, Seq: answer}}
			if _, err := c.site.store.Do(c.t.Context(), receipt); err != nil {
				c.t.Fatal(err)
			}

			goodbye := c.reply(n, "Goodbye!")
			c.site.until("received", func(chat *desk.Chat) bool { return chat.Received == goodbye }, n)
		},
		"is delivered if staff continue in a ticket": func(c publicComputer, n, answer uint64) {
			c.site.as("ana", &desk.OpenTicket{Chat: n, Answer: "Here is the list."})
			c.site.until("received", func(chat *desk.Chat) bool { return chat.Received >= answer }, n)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newHideableComputer(t)
			n := c.start("/chat/reference")
			c.hide()

			answer := c.reply(n, "On the second floor.")
			c.site.until("only the question is acknowledged", func(chat *desk.Chat) bool { return chat.Received == chat.PatronSeq }, n)
			play(c, n, answer)
		})
	}
}

// Seeing the notice of a long wait moves the read marker, although the patron has seen no answer.
func TestBrowserFirstAnswerInBackgroundTabAfterLongWait(t *testing.T) {
	t.Parallel()
	c := newHideableComputer(t)
	c.fillIn("/chat/reference")
	c.run(`$("#start").requestSubmit()`)
	c.until(`$('[data-tick="sent"]')`)

	n := c.site.lastChat(desk.Waiting)
	c.site.until("attached", func(chat *desk.Chat) bool { return len(chat.Attached) == 1 }, n)
	c.site.advance(61 * time.Second)
	c.until(`$("#keep-waiting") && ` + storedChat + `.read > 0`)
	c.hide()

	c.site.as("ana", &desk.ClaimChat{Chat: n})
	c.reply(n, "On the second floor.")
	c.site.until("only the question is acknowledged", func(chat *desk.Chat) bool { return chat.Received == chat.PatronSeq }, n)
	c.Navigate("about:blank")
	c.awaitEmailedAnswer()
}
