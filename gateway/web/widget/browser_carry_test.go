// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"

	"refdesk/cluster/desk"
)

const (
	formFilled = `!$("#start").hidden && $("#question").value === "Books on divorce?" && $("#name").value === "Mia K" &&
		$("#email").value === "mia@patron.example" && $("#field-0").value === "Law" && $("#field-1").value === "1234"`

	// noTextInURL is about the request for the chat page, which the address bar no longer shows.
	noTextInURL = `!/divorce|maps|Mia|1234|keep/.test(d.defaultView.performance.getEntriesByType("navigation")[0].name.split("#")[0]) && !d.location.hash`

	chooseSpanish = `$('details.languages a[hreflang="es"]').click()`
	inSpanish     = `d.documentElement.lang === "es" && `
)

func TestBrowserLanguageChangeCarriesWholeForm(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"/first", "/inline", "/chat/reference?q=maps"} {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			c := newPublicComputer(t)
			c.fillIn(path)
			c.run(`$("#keep-not").click(), ` + chooseSpanish)
			c.until(inSpanish + formFilled + ` && $("#keep-not").checked && !$("#email-kept").hidden`)
			c.assertNow(noTextInURL)

			c.run(`$("#start").requestSubmit()`)
			c.until(`$('[data-tick="sent"]')`)
			c.site.until("not kept", func(chat *desk.Chat) bool { return chat.NoStore }, c.site.lastChat(desk.Waiting))
		})
	}
}

func TestBrowserLanguageChangeKeepsChoiceOfEmail(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.fillIn("/chat/reference")
	c.run(`$("#other-way").click(), ` + chooseSpanish)
	c.until(inSpanish + formFilled + ` && $("#app").dataset.way === "mail" && !$("#keep-not").checked`)
}

func TestBrowserOwnWindowCarriesWholeForm(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.fillIn("/first")
	c.run(`d.addEventListener("click", (e) => e.target.href && (e.preventDefault(), window.opened = e.target.href))`)
	c.run(`$("#keep-not").click(), $("#own-window").click()`)
	c.until(formEmpty + ` && !$("#own-window").hash`)

	c.run(`location.href = opened`)
	c.until(`!frame && ` + formFilled + ` && $("#keep-not").checked`)
	c.assertNow(noTextInURL)
}

// recordFetches lists the requests of a page and its frames in top.fetched.
const recordFetches = `{
	const real = fetch;
	window.fetch = (url, options) => ((top.fetched ??= []).push({url: String(url), body: options?.body ?? ""}), real(url, options));
}`

const textOnlyInBody = `fetched.some((r) => r.url.endsWith("/faqs") && r.body.includes("maps")) && !fetched.some((r) => r.url.includes("maps"))`

func TestBrowserSuggestionsSendTextInBody(t *testing.T) {
	t.Parallel()
	for path, found := range map[string]string{"/chat/reference": "#suggested li", "/form/reference": "#suggestions li"} {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			h := newTestDesk(t, options{})
			h.publish(mapFAQ())
			b := newBrowser(t)
			b.Inject(recordFetches)
			b.Navigate(h.urls[0] + path)
			b.until(`d.readyState === "complete" && $("#question").checkVisibility()`)
			b.write("#question", "maps")
			b.until(`$("` + found + `") && ` + textOnlyInBody)
		})
	}
}

func TestBrowserSearchBoxKeepsTextOutOfQueryStrings(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.publish(mapFAQ())
	site.pages["/"] = plainPage + `<script src="DESK/faq.js" data-department="reference"></script>`
	b := newBrowser(t)
	b.Inject(recordFetches)
	b.Navigate(site.url)
	b.until(`window.box = [...d.querySelectorAll("div")].find((e) => e.shadowRoot)?.shadowRoot, !!box`)
	search := func(text string) {
		b.run(`box.querySelector("#q").value = "` + text + `", box.querySelector("#q").dispatchEvent(new Event("input"))`)
	}

	search("maps")
	b.until(`box.querySelector("li") && ` + textOnlyInBody)
	search("divorce & C++ #1")
	b.until(`box.querySelector(".said a") && (box.querySelector(".said a").click(), true)`)
	b.until(`$("#question")?.value === "divorce & C++ #1" && ` + noTextInURL)
}

func TestBrowserLanguageChangeCarriesQuestionForm(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.Navigate(c.site.url + "/form/reference")
	c.until(`$("#send")`)
	c.run(`sessionStorage.entries = history.length, $("#question").value = "Books on divorce?", $("#email").value = "mia@patron.example",
		$("[type=radio][value=Law]").click(), ` + chooseSpanish)

	c.until(inSpanish + `$("#question")?.value === "Books on divorce?"`)
	c.assertNow(`$("#email").value === "mia@patron.example" && $("[type=radio][value=Law]").checked`)
	c.assertNow(noTextInURL + ` && history.length === Number(sessionStorage.entries)`)
}
