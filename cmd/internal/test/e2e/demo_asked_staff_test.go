// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/webtest"
)

// On phones, Ana agrees to be asked for, a patron asks for her, and she answers with a title in italics.
func TestBrowserDemoPatronAsksForAna(t *testing.T) {
	testenv.Integration(t)
	r := start(t, 1)
	phone := chromedp.EmulateViewport(390, 800)
	press := func(b *browser, keys ...webtest.Key) {
		t.Helper()
		if err := b.Driver().Press(keys...); err != nil {
			t.Fatal(err)
		}
	}

	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ana"))
	staff.wait("Start is shown", `$("start")`)
	staff.Do(phone, chromedp.Navigate(r.Staff+"/devices"))
	staff.typeInto("signature", "")
	press(staff, webtest.Key{Name: "Tab"}, webtest.Key{Name: " "}, webtest.Key{Name: "Tab"}, webtest.Key{Name: "Enter"})
	staff.wait("Ana has an embed code", `$("code-reference")`)

	patron := startBrowser(t, r.HTTP)
	testenv.Eventually(t, "the library's page offers Ana", func() bool {
		patron.Do(phone, chromedp.Navigate(r.HTTP))
		return patron.try(`String(!!document.querySelector("nav a[href$='staff=ana']"))`) == "true"
	})

	patron.Inject(`window.refdesk = {staff: "ana"}`)
	patron.Do(chromedp.Navigate(r.HTTP))
	patron.openWidget()
	patron.wait("the widget names Ana", `$("asking")?.textContent.includes("or a colleague")`)

	patron.Do(chromedp.Navigate(r.HTTP + "/form/reference?staff=ana"))
	patron.wait("the form names Ana", `$("asking")`)
	patron.typeInto("question", "Which Austen first?")
	patron.typeInto("email", "bea@patron.test")
	press(patron, webtest.Key{Name: "Enter"})
	patron.wait("the question is sent", `$("sent-number")`)
	number := patron.try(`$("sent-number").textContent.match(/\d+/)[0]`)

	staff.Do(chromedp.Navigate(r.Staff + "/tickets/" + number))
	staff.wait("the ticket is shown", `$("open-reply") && document.readyState === "complete"`)
	staff.click(`$("open-reply")`)
	staff.typeInto("text", "Try ")

	italics := webtest.Key{Name: "i", Control: true}
	press(staff, italics)
	press(staff, webtest.Keys("Emma ")...)
	press(staff, italics)
	press(staff, webtest.Keys("or *phobi*")...)
	staff.wait("the markers enclose the title", `$("text").value === "Try _Emma_ or *phobi*"`)
	staff.wait("the preview has italics", `document.querySelector("#reply-preview em")?.textContent === "Emma"`)
}
