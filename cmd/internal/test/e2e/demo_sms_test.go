// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
)

// TestBrowserDemoSMSWalkthrough follows a text from the demo's phone to the reply, and then opts out.
func TestBrowserDemoSMSWalkthrough(t *testing.T) {
	testenv.Integration(t)
	r := start(t, 1, "--set", "clocks.mail_hold=1s")
	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ana"))
	staff.wait("Start is shown", `$("start")`)

	find := func(selector string) string { return `document.querySelector("` + selector + `")` }
	click := func(selector string) {
		t.Helper()
		staff.wait(selector+" is shown", find(selector)+` && document.readyState === "complete"`)
		staff.click(find(selector))
	}
	waitFor := func(selector, text string) {
		t.Helper()
		staff.wait(selector+" has "+text, find(selector)+"?.textContent.includes("+quote(text)+")")
	}

	staff.Do(chromedp.Navigate(r.Staff + "/outbox"))
	click("#text-library summary")
	click("#text-library .main")
	click(".sms-screen a")
	click("#open-reply")
	staff.typeInto("text", "Yes, we’re open until 22:00. It’s on the hold shelf by the front desk, under your surname. Bring your card.")
	waitFor("#sms-count", "107 characters · 2 segments")
	click("#sms-simplify")
	waitFor("#sms-count", "107 characters · 1 segment")
	staff.wait("plain punctuation is no longer offered", find("#sms-simplify")+".hidden")

	staff.Do(chromedp.Evaluate[chromedp.Void](`{
		const clipboardData = new DataTransfer();
		clipboardData.items.add(new File(["Second floor"], "map.txt", {type: "text/plain"}));
		document.getElementById("text").dispatchEvent(new ClipboardEvent("paste", {clipboardData}));
	}`))
	waitFor("#sms-count", "2 segments")
	click("#reply .main")
	waitFor(".sms.staff", "Delivered")

	staff.Do(chromedp.Navigate(r.Staff + "/outbox?phone=1"))
	waitFor(".sms-screen", "Bring your card.\nhttp")
	staff.typeInto("sms-text", "STOP")
	click("#text-library .main")
	waitFor(".sms-screen .outgoing:last-child", "STOP")
	click(".sms-screen a")
	click("#open-reply")
	waitFor("#sms-blocked", "has opted out")
}
