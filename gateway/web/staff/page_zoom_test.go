// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestShortWindowScrollsAsAWhole(t *testing.T) {
	testenv.Integration(t)
	l, _ := furnished(t)
	ticket := stafftest.TicketURL(l.OpenTicket("May I renew?", "mia@patron.example"))
	b := l.Browse(t)
	b.SignIn("rosa")
	b.Do(chromedp.EmulateViewport(320, 256)) // 400% zoom

	const crampedPanes = `[...document.querySelectorAll("main :is(.scroll, .panes)")]
		.filter((e) => e.scrollHeight > e.clientHeight + 1 && e.clientHeight < innerHeight)
		.map((e) => e.className + ": " + e.clientHeight + " px")`
	for _, path := range []string{"/faqs", "/tickets", ticket, "/replies", "/rota", "/record", "/figures"} {
		b.Open(path)
		if got := b.EvalStrings(crampedPanes); len(got) > 0 {
			t.Errorf("%s: got scrolling panes %q, want the page to scroll", path, got)
		}
	}
}
