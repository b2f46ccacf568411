// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/webtest"
)

// strictPolicy allows only what docs/admin/widget.md lists.
const strictPolicy = "default-src 'none'; script-src DESK; frame-src DESK; connect-src DESK; img-src 'self' DESK; " +
	"form-action DESK; base-uri 'none'; require-trusted-types-for 'script'"

const (
	bubble    = `host?.shadowRoot.querySelector(".invite")`
	searchBox = `$("#box > div")?.shadowRoot`
	fitsWidth = `document.documentElement.scrollWidth <= innerWidth`
)

// embedBrowser is Chromium or Firefox.
type embedBrowser interface {
	Resize(width, height int)
	Navigate(url string)
	until(expr string)
	inChat(expr string)
}

func (b *browser) Resize(width, height int) {
	b.Do(chromedp.EmulateViewport(int64(width), int64(height)))
}
func (b *browser) Navigate(url string) { b.Do(chromedp.Navigate(url)) }

// embedPage returns a page with one embed code.
func embedPage(script, attributes string) string {
	return `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Library</title>
		<main id="box"><h1>Library</h1><input aria-label="Catalogue" autofocus>
		<script src="DESK/` + script + `" data-department="reference" ` + attributes + ` async></script></main>`
}

func TestBrowserEmbeds(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	checkEmbeds(t, b, b.Console())
}

// checkEmbeds uses each embed on another origin with a strict CSP, on a phone and on a desktop.
func checkEmbeds(t *testing.T, b embedBrowser, console func() []string) {
	for _, width := range []int{360, 1280} {
		site := newWebsite(t, true)
		site.policy = strictPolicy
		site.publish(sampleFAQs()...)
		site.pages["/button"] = embedPage("widget.js", `data-text="Ask a librarian" data-invite="1"`)
		site.pages["/inline"] = embedPage("inline.js", `data-height="500"`)
		site.pages["/search"] = embedPage("faq.js", `data-color="#ffcc00"`)
		b.Resize(width, 740)

		chat := func(path string, invited bool) {
			t.Helper()
			b.inChat(`!$("#start").hidden && ($("#question").value = "Hello", $("#start-button").click(), true)`)
			b.inChat(`$('[data-tick="sent"]')`)
			n := site.lastChat(desk.Waiting)
			site.until("started from "+path, func(c *desk.Chat) bool { return c.Invited == invited && c.PageURL == site.url+path }, n)

			site.as("ana", &desk.ClaimChat{Chat: n})
			site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Welcome"})
			b.inChat(`$(".line.staff") && $(".chat-title").offsetWidth > 100 && ` + fitsWidth)
			b.inChat(`$("#end").click(), $("#end-yes").click(), true`)
			site.until("ended", (*desk.Chat).Left, n)
			b.until(`!document.cookie`)
		}

		b.Navigate(site.url + "/button")
		b.until(bubble + `?.getBoundingClientRect().left > 0 && button.textContent === "Ask a librarian" && !frame`)
		b.until(bubble + `.querySelector(".accept").click(), true`)
		b.inChat(`!$("#start").hidden && $("#privacy").hidden`)
		chat("/button", true)

		b.Navigate(site.url + "/inline")
		b.inChat(`!$("#start").hidden && $("#privacy").hidden && $("#close").hidden`)
		b.until(`$("iframe").offsetHeight === 500 && d.activeElement !== $("iframe") && ` + fitsWidth)
		chat("/inline", false)

		b.Navigate(site.url + "/search")
		b.until(`Object.assign(` + searchBox + `?.querySelector("#q") ?? {}, {value: "old maps"}).dispatchEvent?.(new Event("input"))`)
		b.until(searchBox + `.querySelector("li a") && ` + fitsWidth)
		b.until(`getComputedStyle(` + searchBox + `.querySelector("button")).backgroundColor === "rgb(255, 204, 0)"`)
	}

	slow := func(message string) bool { return strings.Contains(message, "chat hasn't") }
	if got := slices.DeleteFunc(console(), slow); len(got) > 0 {
		t.Errorf("console = %q, want no errors", got)
	}
}

// manualSeconds lets a test run the invitation's one-second timer by calling tick().
const manualSeconds = `{
	const real = setTimeout;
	setTimeout = (f, ms) => ms === 1000 ? (window.tick = () => (window.tick = null, f(), true), 0) : real(f, ms);
	const realFetch = fetch;
	window.fetches = 0;
	fetch = (...args) => (fetches++, realFetch(...args));
	Object.defineProperty(document, "hidden", {get: () => !!window.away});
}`

func TestBrowserInvitation(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.pages["/"] = embedPage("widget.js", `data-invite="2" data-invite-text="Lost <b>here</b>?"`)
	site.as("ana", &desk.SetDuty{})
	b := newBrowser(t)
	b.Inject(manualSeconds)
	b.Inject(webtest.Axe(t))
	wait := func(seconds int) {
		t.Helper()
		for range seconds {
			b.until(`window.tick?.()`)
		}
	}

	// Seconds in a background tab don't count, and no one is invited while staff are offline.
	b.Navigate(site.url)
	b.run(`window.away = true`)
	wait(3)
	b.run(`window.away = false`)
	wait(1)
	b.until(`tick && fetches === 0`)
	wait(1)
	b.until(`tick && fetches === 1 && sessionStorage.length === 0 && !` + bubble)

	site.as("ana", &desk.SetDuty{On: true})
	site.forgetDepartments()
	wait(15)
	b.until(bubble + `?.textContent.includes("Lost <b>here</b>?") && d.activeElement === $("input")`)
	b.Accessible("invitation")
	b.press(kb.Escape)
	b.until(`!` + bubble + ` && Object.keys(sessionStorage).join() === "refdesk-invited" && !d.cookie`)

	b.Do(chromedp.Reload())
	wait(2)
	b.until(`!tick && fetches === 0 && !` + bubble)
}

func TestBrowserInvalidAttributes(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	invalid := []string{`data-color="red"`, `data-side="top"`, `data-offset="-4"`, `data-invite="soon"`, `data-locale="xx"`, `data-colour`}
	site.pages["/"] = embedPage("widget.js", strings.Join(invalid, " ")+` data-cfasync="false"`)
	b := newBrowser(t)
	console := b.Console()

	b.Navigate(site.url)
	b.until(`button?.textContent === "Chat with us" && getComputedStyle(button).backgroundColor === "rgb(29, 92, 99)"`)
	b.until(`innerHeight - button.getBoundingClientRect().bottom === 28`)
	for _, attribute := range invalid {
		testenv.Eventually(t, "one warning about "+attribute, func() bool {
			return strings.Count(strings.Join(console(), "\n"), attribute) == 1
		})
	}
	if got := strings.Join(console(), "\n"); strings.Contains(got, "cfasync") {
		t.Errorf("console = %q, want no warning about another tool's attribute", got)
	}
}
