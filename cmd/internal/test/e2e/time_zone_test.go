// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
)

// An admin in Honolulu accepts the defaults. There, the date is always one day behind serverZone.
func TestBrowserLibraryInAnotherZone(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()

	invitation := serveNewDesk(t)
	staffURL, _, _ := strings.Cut(invitation, "/link/")
	staff := startBrowser(t, invitation)
	open := func(path string) { staff.Do(chromedp.Navigate(staffURL + path)) }
	staff.SetTimeZone("Pacific/Honolulu")
	staff.typeInto("password", "seven herons on the weir")
	staff.typeInto("again", "seven herons on the weir")
	staff.press("Set password and sign in")
	staff.wait("signed in", `$("nav")`)

	open("/departments")
	staff.typeInto("name", "Reference")
	staff.press("Add department")
	staff.waitText("Reference was created.")
	staff.wait("the department has the browser's zone", `$("zone").value === "Pacific/Honolulu"`)

	open("/tickets/new")
	staff.typeInto("text", "Do you have the tide tables?")
	staff.click(`document.querySelector("main form .main")`)
	staff.waitText("Ticket 1 created.")
	staff.wait("the ticket has local times", `document.querySelector("main time").dateTime.endsWith("-10:00")`)

	// The date is read before and after, in case midnight passes.
	const today = `new Date().toLocaleDateString("sv")`
	before := staff.try(today)
	open("/search")
	got := staff.try(`new URL([...document.links].find((a) => a.textContent.trim() === "Today")).searchParams.get("from")`)
	if want := staff.try(today); got != want && got != before {
		t.Errorf("Today starts on %s, want %s", got, want)
	}
}
