// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserOpenTicketForgetsRedactedText(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenTicket("My password is Numbat5521", "a@example.org")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	s.WaitFor(`document.title.includes("Numbat5521") && $("[data-quote-of]").title.includes("Numbat5521")`)

	v.Do("lena", &desk.RedactTicket{Ticket: n, Word: "Numbat5521"})
	s.WaitFor(`document.title.includes("[redacted]") && !document.documentElement.outerHTML.includes("Numbat5521")`)
}
