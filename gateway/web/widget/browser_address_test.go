// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

const (
	noAddressShown = `!/mia@|okafor/.test(d.body.textContent + [...d.querySelectorAll("input")].map((e) => e.value))`
	emptyEmailForm = `!$("#letter").hidden && $("#letter-email").value === "" && ` + noAddressShown
)

func TestBrowserReplacedAddressIsNotPrefilled(t *testing.T) {
	t.Parallel()
	for name, replace := range map[string]func(h *testDesk, n uint64){
		"in the chat": func(h *testDesk, n uint64) { h.as("ana", &desk.SetContact{Chat: n, Email: "okafor@uni.example"}) },
		"on the ticket": func(h *testDesk, n uint64) {
			ticket := h.as("ana", &desk.OpenTicket{Chat: n}).Ticket
			h.as("ana", &desk.SetTicketRequester{Ticket: ticket, Email: "okafor@uni.example"})
		},
		"with ticket_email": func(h *testDesk, n uint64) { h.as("ana", &desk.OpenTicket{Chat: n, Email: "okafor@uni.example"}) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newPublicComputer(t)
			n := c.start("/chat/reference")
			c.answerAndClose(n)
			c.run(`$("#mail").click()`)
			c.until(`!$("#letter").hidden && $("#letter-email").value === "mia@patron.example"`)
			c.run(`$("#letter-cancel").click()`)

			replace(c.site.testDesk, n)
			c.run(`$("#mail").click()`)
			c.until(`!$("#letter").hidden`)
			c.assertNow(emptyEmailForm)

			c.Do(chromedp.Reload())
			c.until(`$("#mail") && ($("#mail").click(), true)`)
			c.until(emptyEmailForm)
		})
	}
}

func TestBrowserStopsShowingReplacedAddress(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(c publicComputer, n uint64){
		"missed": func(c publicComputer, n uint64) {
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
		},
		"ended by the patron": func(c publicComputer, n uint64) {
			c.site.as("ana", &desk.OpenTicket{Chat: n})
			c.until(`!$("#after-address").hidden`)
			c.run(`$("#end").click(), $("#end-yes").click()`)
			c.site.until("left", (*desk.Chat).Left, n)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newPublicComputer(t)
			c.Do(chromedp.EmulateViewport(390, 700))
			n := c.start("/chat/reference")
			end(c, n)
			c.until(`$("#after-address").textContent === "mia@patron.example"`)

			c.site.as("ana", &desk.SetContact{Chat: n, Email: "okafor@uni.example"})
			c.until(noAddressShown + ` && $("#after-text").textContent.startsWith("We’ll reply by email.") && $("#contact").hidden`)
			c.screenshot("replaced address " + name)
		})
	}
}

// The start form's address does not come back with the next page.
func TestBrowserPrefillsOnlyLatestAddress(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	n := c.start("/chat/reference")
	c.site.as("ana", &desk.RequestContact{Chat: n})
	c.until(`!$("#contact").hidden`)
	c.run(`$("#contact-email").value = "home@example.org", $("#contact").requestSubmit(), $("#contact-yes").click()`)
	c.until(`$("#after-address").textContent === "home@example.org"`)
	c.answerAndClose(n)
	c.run(`$("#mail").click()`)
	c.until(`$("#letter-email").value === "home@example.org"`)

	c.Do(chromedp.Reload())
	c.until(`$("#mail") && ($("#mail").click(), true)`)
	c.until(emptyEmailForm)
}

func TestBrowserReplacedTranscriptLink(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.Do(chromedp.EmulateViewport(390, 700))
	c.answerAndClose(c.start("/chat/reference"))
	request := func(email string) string {
		c.run(`$("#mail").click()`)
		c.until(`!$("#letter").hidden`)
		c.run(`$("#letter-email").value = "` + email + `", $("#letter").requestSubmit()`)
		c.until(`$("#letter-address").textContent === "` + email + `"`)
		return c.site.urls[0] + c.site.lastMailedLink()
	}
	wrong := request("mai@patron.example")
	right := request("mia@patron.example")

	c.Navigate(wrong)
	c.until(`d.body.innerText.includes("a newer request has replaced it") && ` + noTrace)
	c.screenshot("replaced link")
	c.Navigate(right)
	c.until(`d.body.innerText.includes("Books on divorce?")`)
}
