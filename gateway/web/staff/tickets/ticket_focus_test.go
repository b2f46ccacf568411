// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/gateway/web/staff/internal/stafftest"
)

// Only the user puts the cursor into a reply, so text that they go on typing is never emailed.
func TestBrowserActionsKeepTheCursorOutOfTheReply(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := openAtLaptopSize(t, v, stafftest.TicketURL(v.OpenTicket("Fines", "mia@patron.example"))+"?write=reply")
	s.TypeIn("#text", "Dear Mia,")
	s.Press(kb.Escape)

	for note, save := range map[string]func(){
		"Saved by key":   func() { s.Enter(chromedp.ModifierCtrl) },
		"Saved by click": func() { s.Click("#add-note .primary") },
	} {
		s.Click("#open-note")
		s.TypeIn("#note", note)
		save()
		s.WaitFor(`$(".thread").textContent.includes("` + note + `") && document.activeElement === $("#open-note")`)
		s.WaitFor(`$("#reply-state").innerText === "Draft" && $("#text").value === "Dear Mia,"`)
	}

	// An unfinished note stays open across another action.
	s.Press(kb.Enter)
	s.TypeIn("#note", "She owes")
	s.Click("#needs-none")
	s.WaitFor(`$("#no-answer") && $("#note").offsetWidth && $("#note").value === "She owes" && document.activeElement !== $("#text")`)
}

func TestBrowserReplyStartsSmallAndGrows(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := openAtLaptopSize(t, v, stafftest.TicketURL(v.OpenTicket("Fines", "mia@patron.example"))+"?write=reply")
	s.WaitFor(`$("#text").offsetHeight < 64 && $("#messages").offsetHeight > $(".composer").offsetHeight`)

	s.Resize(390, 664)
	s.WaitFor(`$("#messages").offsetHeight > innerHeight / 3`)

	s.Resize(1280, 595)
	s.TypeIn("#text", "Dear Mia,\n\nWe have waived the fine.\n\nBest wishes")
	s.WaitFor(`$("#text").offsetHeight > 100 && $("#text").scrollHeight <= $("#text").clientHeight`)
}
