// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// emailReplyToTypo gives owner chat 1, whose ticket's reply has gone to a wrong address.
func emailReplyToTypo(v *stafftest.Library, owner string) uint64 {
	n := v.OpenChat("p1", "Mia", "Where are the maps?")
	v.Do(owner, &desk.ClaimChat{Chat: n})
	ticket := v.Do("ana", &desk.OpenTicket{Chat: n, Email: "typo@patron.example", Answer: "Upstairs."}).Ticket
	mail := v.Do("", &desk.ComposeMail{
		Ticket: ticket, Entry: 2, MessageID: "<a@library.example>", Date: v.Store.Now(), From: "help@library.example", Body: []byte("Upstairs."),
	}).Mail
	v.AdvanceClock(time.Minute)
	v.Do("", &desk.ClaimMail{ID: mail})
	v.Do("", &desk.MailSent{ID: mail})
	return ticket
}

func TestTraineeIsToldThatTicketKeepsAddress(t *testing.T) {
	for _, command := range []string{"!email", "!ticket"} {
		l := stafftest.NewLibrary(t)
		emailReplyToTypo(l, "tia")
		l.As("tia").PostAndFollow("/chats/1/say", "text", command+" mia@patron.example").
			AssertContains(t, http.StatusOK, "ask a colleague", "replies go to typo@patron.example")
	}
}

func TestBrowserCorrectAddressAndUndoSend(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	ticket := emailReplyToTypo(v.Library, "ana")

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click(`#list-mine [data-chat="1"]`)
	s.WaitFor(`$("#patron-email").value === "typo@patron.example"`)
	s.Click("#patron-edit")
	s.Run(`$("#patron-email").value = "mia@patron.example", $("#patron-form").requestSubmit()`)
	s.WaitFor(`$("#pane-lines").textContent.includes("already been emailed to typo@patron.example")`)

	s.Run(`$("#pane-text").value = "!tag renewals", $("#pane-form").requestSubmit()`)
	s.WaitFor(`all(".told-do").map(b => b.textContent).join() === "Undo send,Undo"`)
	s.CheckLayout("address-corrected")
	s.Run(`$(".told-do").click()`)
	s.WaitFor(`$("#pane-lines").textContent.includes("The new address did not get the reply") && !$(".told-do")`)
	v.As("ana").Get(stafftest.TicketURL(ticket)).AssertContains(t, http.StatusOK, "already been emailed to the old address", "typo@patron.example")
}
