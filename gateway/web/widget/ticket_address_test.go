// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"encoding/json"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

func TestStatusShowsOnlyThePatronsOwnAddress(t *testing.T) {
	h := newTestDesk(t, options{})
	h.as("ana", &desk.OpenTicket{Department: "reference", Subject: "Fines", Email: "kim2@example.org"})

	for _, c := range []struct {
		wrote, entered, want string
		check                bool
	}{
		{"I am Mia@gmail.com.", "mia@gmail.com", "mia@gmail.com", false},
		{"I am mia@gmail.com", "mia@gmial.com", "mia@gmial.com", true},
		{"I am mia@gmail.com", "mia@gmail", "mia@gmail", true},
		{"I am mia@gmail.com", "mia.okafor@gmail.com", "m•••@gmail.com", false},
		{"I am noor@uni.example", "noro@uni.example", "noro@uni.example", true},
		{"I am tomas@uni.example", "thomas@uni.example", "thomas@uni.example", true},
		{"I am xyz@uni.example", "ada@uni.example", "a•••@uni.example", false},
		{"I am Leo", "leo@example.org", "l•••@example.org", false},
		{"I am kim@example.org", "kim2@example.org", "", false},
	} {
		chat, token, _ := h.open(c.wrote)
		n := h.lastChat(desk.Waiting)
		h.as("ana", &desk.ClaimChat{Chat: n})
		h.as("ana", &desk.OpenTicket{Chat: n, Email: c.entered})

		var got chatStatus
		err := json.Unmarshal(h.call("GET", "/api/v1/chats/"+chat, token, nil).body, &got)
		if err != nil || got.Ticket == 0 || got.TicketEmail != c.want || got.CheckEmail != c.check {
			t.Errorf("got %+v, %v; want %+v", got, err, c)
		}
	}
}

func TestBrowserPatronCorrectsTicketAddress(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Please write to mia@gmail.com")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.OpenTicket{Chat: n, Email: "mia@gmial.com"})
	b.until(`$("#after-address").textContent === "mia@gmial.com" && !$("#after-change").hidden`)

	b.run(`$("#after-change").click(), $("#contact").requestSubmit()`)
	b.until(`$("#contact-note").textContent.includes("spelt correctly")`)
	b.run(`$("#contact-email").value = "mia@gmail.com", $("#contact").requestSubmit()`)
	b.until(`$("#contact-check-text").textContent.includes("approve")`)
	b.run(`$("#contact-yes").click()`)
	b.until(`$("#after-text").textContent.includes("approve") && $("#after-address").textContent === "mia@gmail.com"`)

	h.as("ana", &desk.SetContact{Chat: n, Email: "mia@gmail.com"})
	b.until(`$("#after-text").textContent.includes("reply by email")`)
	b.until(`$("#after-address").textContent === "mia@gmail.com" && $("#after-change").hidden && $("#contact").hidden`)
}
