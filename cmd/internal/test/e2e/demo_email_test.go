// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// TestBrowserDemoEmailWalkthrough follows the demo's Outbox from a patron's email to their threaded answer.
func TestBrowserDemoEmailWalkthrough(t *testing.T) {
	testenv.Integration(t)
	r := start(t, 1, "--set", "clocks.mail_hold=10s")
	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ana"))
	staff.wait("Start is shown", `$("start")`)

	find := func(selector string) string { return `document.querySelector("` + selector + `")` }
	click := func(selector string) {
		t.Helper()
		staff.wait(selector+" is shown", find(selector)+` && document.readyState === "complete"`)
		staff.click(find(selector))
	}

	staff.Do(chromedp.Navigate(r.Staff + "/outbox"))
	click("#email-library summary")
	click("#email-library .main")
	staff.wait("the picture is in place", find(".letter img")+"?.naturalWidth === 400")
	staff.wait("the URL is a link", find(".letter a[href^='https://catalogue']"))

	click("#open-reply")
	click("[data-format=bold]")
	staff.Do(chromedp.KeyEvent("Found"), chromedp.Evaluate[chromedp.Void](`(async () => {
		const picture = await (await fetch(document.querySelector(".letter img").src)).blob();
		const clipboardData = new DataTransfer();
		clipboardData.items.add(new File([picture], "image.png", {type: "image/png"}));
		const field = document.getElementById("text");
		field.value += " it: [your holds](https://catalogue.example/holds)";
		field.dispatchEvent(new ClipboardEvent("paste", {clipboardData}));
	})()`, chromedp.EvalAwaitPromise))
	staff.wait("the picture is attached", find("#attached [name=file]"))
	click("#reply .main")
	staff.wait("the reply has left", find(".entry.staff")+`?.textContent.includes("In the Outbox") && !`+find("#undo"))

	staff.Do(chromedp.Navigate(r.Staff + "/outbox"))
	click("tbody a")
	staff.wait("the HTML part is formatted", find(".mail-page strong")+`?.textContent === "Found"`)
	staff.wait("the HTML part has the picture", find(".mail-page img")+"?.naturalWidth === 400")
	staff.wait("the plain part has no markup", find(".letter")+`.textContent.startsWith("Found it: your holds <https://")`)

	staff.typeInto("text", "Thank you!")
	click("main form .main")
	staff.wait("the answer is threaded", find(".entry.staff ~ .entry.patron")+`?.textContent.includes("Thank you!")`)

	if _, got, _ := demotest.Run(t, "status", "--json", "--dir", r.Dir); strings.Contains(got, "not delivered") && !strings.Contains(got, " 0 not delivered") {
		t.Errorf("status = %s, want captured email to count as delivered", got)
	}
}
