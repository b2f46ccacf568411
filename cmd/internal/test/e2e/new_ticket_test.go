// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/webtest"
)

// The first reply carries the author's own signature and a file to the patron and a Cc recipient.
// Postfix cannot deliver to a second Cc address, which leaves the patron answered.
func TestNewTicketReplyThroughPostfix(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	m := startMailed(t)
	staff := startBrowser(t, m.Staff)
	staff.signIn(m.Operator(t, "ana"))

	staff.Do(chromedp.Navigate(m.Staff + "/devices"))
	staff.setValue("#public_name", "Ana L.")
	staff.setValue("#signature", "Ana Lima\nMap room, second floor")
	staff.press("Save profile")
	staff.waitText("Profile saved.")

	testenv.Eventually(t, "the FAQs are indexed", func() bool {
		return strings.Contains(get(t, m.HTTP+"/faq?q=books+borrow"), "How many books can I borrow?")
	})
	staff.Do(chromedp.Navigate(m.Staff + "/tickets/new"))
	staff.setValue("#text", "How many books can I borrow?")
	staff.setValue("#email", "alice@patron.test")
	staff.setValue("#reply-cc", "bob@patron.test, no-such-user@patron.test")
	staff.setValue("#state", "pending")
	staff.press("FAQs")
	staff.click(`[...$("at-hand-list").querySelectorAll("button")].find((b) => b.textContent.includes("20 books"))`)
	staff.try(`$("new-ticket").dispatchEvent(new DragEvent("drop", {dataTransfer: ` + webtest.Files("loans.pdf", "%PDF-1.7") + `, bubbles: true, cancelable: true}))`)
	staff.waitText("loans.pdf is attached.")
	staff.press("Create ticket")
	staff.waitText("Ticket 1 created.")

	for _, name := range []string{"alice", "bob"} {
		got := m.got(name, 1)
		complete := strings.Contains(got.Text, "20 books") && strings.Contains(got.Text, "Map room, second floor") && len(got.Attachments) == 1
		if !complete || !strings.HasPrefix(got.From[0].Name, "Ana L.") {
			t.Errorf("%s got %q from %v with %d files, want the FAQ, the new name and signature, and one file", name, got.Text, got.From, len(got.Attachments))
		}
	}

	testenv.Eventually(t, "the thread reports the failed Cc", func() bool {
		staff.Do(chromedp.Navigate(m.Staff + "/tickets/1"))
		return strings.Contains(staff.try(`document.querySelector(".thread").textContent`), "An email could not be")
	})
	staff.wait("the patron is not waiting", `document.querySelector("#value-state summary").textContent.includes("Waiting for patron")`)
}
