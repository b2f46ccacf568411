// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// greet has Ana greet the patron, and waits until they have seen that.
func (c publicComputer) greet(n uint64) {
	c.t.Helper()
	hello := c.reply(n, "Hello")
	c.site.until("seen", func(chat *desk.Chat) bool { return chat.Shown == hello }, n)
}

func (c publicComputer) minimise() {
	c.t.Helper()
	c.run(`$("#close").click()`)
	c.until(`!frame.checkVisibility()`)
}

// replyUnseen posts a staff message, and waits until the browser has acknowledged it.
func (c publicComputer) replyUnseen(n uint64, text string) {
	c.t.Helper()
	seq := c.reply(n, text)
	c.site.until("received", func(chat *desk.Chat) bool { return chat.Received == seq }, n)
}

// assertEmailed waits for the chat's email, and checks its text and the status of its ticket.
func (c publicComputer) assertEmailed(n uint64, text string, state desk.TicketState) {
	c.t.Helper()
	c.site.assertEmailed(n, text, state)
}

func (h *testDesk) assertEmailed(n uint64, text string, state desk.TicketState) {
	h.t.Helper()
	h.awaitEmailedAnswer()

	err := h.store.View(h.t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		ticket, err := rd.TicketOf(n)
		if err != nil {
			return err
		}

		messages, err := rd.MailedMessages(ticket.Number, ticket.Entries)
		var got []string
		for _, l := range messages {
			got = append(got, l.Message.Text)
		}
		if strings.Join(got, "\n") != text || ticket.State != state {
			h.t.Errorf("got %q in a ticket that is %s, want %q and %s", got, ticket.State, text, state)
		}
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}
}

func TestBrowserUnseenAnswerIsEmailed(t *testing.T) {
	t.Parallel()
	const answer = "On the second floor."
	for name, play := range map[string]func(c publicComputer, n uint64){
		"minimised after the greeting": func(c publicComputer, n uint64) {
			c.greet(n)
			c.minimise()
			c.replyUnseen(n, answer)
			c.replyUnseen(n, "Goodbye!")
			c.Navigate("about:blank")
			c.assertEmailed(n, answer+"\nGoodbye!", desk.TicketClosed)
		},
		"another tab after the greeting": func(c publicComputer, n uint64) {
			c.greet(n)
			c.hide()
			c.replyUnseen(n, answer)
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
			c.Navigate("about:blank")
			c.assertEmailed(n, answer, desk.TicketClosed)
		},
		"minimised before any message": func(c publicComputer, n uint64) {
			c.minimise()
			c.replyUnseen(n, answer)
			c.Navigate("about:blank")
			c.assertEmailed(n, answer, desk.TicketPending)
		},
		"only what follows the last look": func(c publicComputer, n uint64) {
			c.minimise()
			c.replyUnseen(n, answer)
			c.run(`button.click()`)
			c.site.until("seen", func(chat *desk.Chat) bool { return chat.Shown == chat.Received }, n)

			c.minimise()
			c.replyUnseen(n, "Goodbye!")
			c.Navigate("about:blank")
			c.assertEmailed(n, "Goodbye!", desk.TicketClosed)
		},
		"the browser forgets the chat": func(c publicComputer, n uint64) {
			c.greet(n)
			c.minimise()
			c.answerAndClose(n)
			c.site.until("received", func(chat *desk.Chat) bool { return chat.Received > chat.Shown }, n)
			c.pass(31 * time.Minute)
			c.assertEmailed(n, answer, desk.TicketClosed)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newHideableComputer(t)
			play(c, c.start("/first"))
		})
	}
}
