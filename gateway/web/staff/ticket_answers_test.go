// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"testing"
)

// TestBrowserTicketAnswers puts an answer at hand into a ticket's answer, below what is written already.
func TestBrowserTicketAnswers(t *testing.T) {
	v := newLive(t)
	n := v.openTicket("Can I renew this?", "mia@patron.example")
	s := newScreen(t, v)
	s.Inject(cannedAnswers)
	s.signIn("ana")
	s.open(fmt.Sprintf("/tickets/%d", n))
	s.waitFor(`all("#at-hand-list button").length === 2`)
	s.run(`$("#text").focus()`)
	s.press("Dear Mia,")
	s.click("#at-hand-list button")
	s.waitFor(`$("#text").value === "Dear Mia,\n\nOn your account page, under Loans." && document.activeElement === $("#text")`)
	s.checkLayout("ticket answers")
}
