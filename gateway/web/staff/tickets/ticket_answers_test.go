// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/gateway/web/staff/internal/stafftest"
)

// Choosing an FAQ appends its answer to the ticket's draft reply.
func TestBrowserTicketAnswers(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenTicket("Can I renew this?", "mia@patron.example")
	s := stafftest.NewScreen(t, v)
	s.Inject(stafftest.SavedReplies)
	s.SignIn("ana")
	s.Open(fmt.Sprintf("/tickets/%d", n))
	s.Click("#open-reply")
	s.Press("/")
	s.WaitFor(`all("#at-hand-list button").length === 2 && document.activeElement === $("#at-hand-q")`)
	s.Press(kb.Escape)
	s.Press("Dear Mia,")
	s.Click("#pick-faq")
	s.WaitFor(`$("#at-hand-list button") && !$("#at-hand-list").textContent.includes("Saved reply")`)
	s.CheckLayout("ticket FAQs")
	s.Click("#at-hand-list button")
	s.WaitFor(`$("#text").value === "Dear Mia,\n\nOn your account page, under Loans." && document.activeElement === $("#text")`)
	s.CheckLayout("ticket answers")

	// Enter opens an earlier answer instead of inserting it.
	s.Click("#pick-faq")
	s.Press("hours")
	s.WaitFor(`all("#at-hand-list li").length === 1`)
	s.Enter()
	s.WaitFor(`/Written to another patron.*at the door/s.test($("#at-hand-list").innerText) && $("#text").value.endsWith("Loans.")`)
	s.CheckLayout("ticket-earlier-answer")
	s.Click("#at-hand-list button")
	s.WaitFor(`$("#text").value.endsWith("at the door.")`)
}
