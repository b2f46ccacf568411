// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

func TestBrowserStoresNothingBeforeChat(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.publish(desk.FAQ{Slug: "renew", Question: "Can I renew my books?", Answer: "Yes."})
	const stored = `(localStorage.length + sessionStorage.length + document.cookie.length)`

	b := newBrowser(t)
	for _, path := range []string{"/faq?q=renew", "/privacy", "/chat/reference"} {
		b.Do(chromedp.Navigate(h.urls[0] + path))
	}
	b.until(`!$("#start").hidden`)
	b.write("#question", "Can I renew my books?")
	b.until(`$("#suggested li") && ` + stored + ` === 0`)

	b.ask("Can I renew my books?")
	b.until(stored + ` > 0`)
}

func TestBrowserOptOutSaysThatEmailIsKept(t *testing.T) {
	t.Parallel()
	for _, optOut := range []bool{false, true} {
		h := newTestDesk(t, options{})
		h.changeReference(func(d *desk.Department) { d.Retention = 30 })
		b := newBrowser(t)
		assertHint := func(field string) {
			t.Helper()
			b.until(fmt.Sprintf(`$("#%s").checkVisibility() && $("#%[1]s-kept").checkVisibility() === %t`, field, optOut))
			b.until(fmt.Sprintf(`$("#%s").ariaDescribedByElements.some((e) => e.textContent.includes("for 30 days")) === %t`, field, optOut))
		}

		b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
		b.until(`!$("#start").hidden`)
		if optOut {
			b.run(`$("#keep-not").click()`)
		}
		assertHint("email")

		b.ask("Where are the maps?")
		h.as("ana", &desk.SetDuty{})
		assertHint("contact-email")
	}
}

func TestBrowserEmailInsteadOfOptedOutChatGivesFullPeriod(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Resize(390, 400)
	const silent = `$("#mail-kept").textContent === ""`
	shown := `$("#mail-kept[role=status]").textContent.includes("for 10 years") && $("#email-kept").hidden && ` + inSight("#mail-kept")
	switchWay := func() { b.run(`$("#other-way").click()`) }

	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden`)
	switchWay()
	b.until(`$("#keep-box").hidden && ` + silent)
	switchWay()

	b.Click("#keep-not")
	switchWay()
	b.until(shown)
	switchWay()
	b.until(`$("#keep-not").checked && !$("#email-kept").hidden && ` + silent)

	h.as("ana", &desk.SetDuty{}) // chat closes under the form
	b.until(shown)
}
