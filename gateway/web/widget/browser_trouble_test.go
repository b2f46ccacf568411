// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

const plainPage = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><title>A library</title><main><h1>A library</h1></main>`

// oldBrowser takes away what Safari 15.4 or Chrome 90 lack.
const oldBrowser = `
	for (const [owner, names] of [
		[ShadowRoot.prototype, "adoptedStyleSheets"], [CSSStyleSheet.prototype, "replaceSync replace"], [AbortSignal, "timeout any"], [Object, "hasOwn groupBy"],
		[Array.prototype, "at findLast findLastIndex toSorted toReversed with"], [String.prototype, "at"], [HTMLFormElement.prototype, "requestSubmit"],
		[Element.prototype, "checkVisibility role ariaExpanded ariaBusy ariaLabel"], [HTMLElement.prototype, "inert"], [window, "structuredClone"], [Navigator.prototype, "locks"],
	]) for (const name of names.split(" ")) delete owner[name];
	CSSStyleSheet = function () { throw new TypeError("Illegal constructor"); };
	const matches = Element.prototype.matches;
	Element.prototype.matches = function (selector) { return matches.call(this, selector.replace(/:modal|:has/, ":unknown")); };`

// The chat works without the APIs that the oldest supported browsers lack.
func TestBrowserOldTablet(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = plainPage + `<script src="/faq.js"></script><script src="/widget.js"></script>`
	b := newBrowser(t)
	b.Inject(oldBrowser)
	console := b.Console()
	b.Do(chromedp.EmulateViewport(390, 844), chromedp.Navigate(site.url))
	b.until(`button && getComputedStyle(button).position === "fixed" && document.querySelector("body > div").shadowRoot.querySelector("style")`)
	b.run(`button.click()`)
	b.until(`frame?.getBoundingClientRect().width === innerWidth && d.activeElement === $("#question")`)
	b.press("Where are the maps?")
	b.run(`$("#start-button").click()`)
	b.until(`$('[data-tick="sent"]') && d.activeElement === $("#text")`)
	n := site.lastChat(desk.Waiting)
	b.press("\x1b")
	site.as("ana", &desk.ClaimChat{Chat: n})
	site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Upstairs."})
	b.until(`button.getAttribute("aria-label") === "Back to your chat, 1 new message"`)
	b.run(`button.click()`)
	site.until("shown", func(c *desk.Chat) bool { return c.Shown > c.PatronSeq }, n)
	b.run(`$("#end").click(), $("#end-yes").click()`)
	b.until(`!$("#rate").hidden`)
	if shown := strings.Join(console(), "\n"); strings.Contains(shown, "Error") {
		t.Errorf("the console shows %s", shown)
	}
}

// withoutHas drops each rule that uses :has(), as Chrome 90 and Firefox 98 do.
const withoutHas = `addEventListener("load", () => {
	const prune = (parent) => {
		for (const [i, rule] of [...parent.cssRules].entries().toArray().reverse()) {
			if (rule.selectorText?.includes(":has(")) parent.deleteRule(i);
			else if (rule.cssRules) prune(rule);
		}
	};
	[...document.styleSheets].forEach(prune);
	window.pruned = true;
})`

func TestBrowserNoticesWithoutHas(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)
	b.Inject(withoutHas)

	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`window.pruned && !$("#start").hidden`)
	b.ask("Is anybody there?")
	b.until(`$("#app").dataset.phase === "waiting"`)
	for _, want := range []string{
		`$("#waiting-outage").checkVisibility()`,
		`$("#waiting-greeting").checkVisibility()`,
		`$("#after").offsetHeight === 0`,
	} {
		if !b.isTrue(want) {
			t.Errorf("while the patron waits, want %s", want)
		}
	}

	h.missNewestChat()
	b.until(`$("#unanswered-text").checkVisibility() && !$("#waiting-greeting").checkVisibility()`)

	h.as("ana", &desk.SetDuty{})
	b.run(`$("#again").click()`)
	b.until(`$("#app").dataset.way === "mail" && $("#outage").checkVisibility()`)
	b.write("#email", "mia@patron.example")
	b.write("#question", "And the globes?")
	b.run(`$("#start-button").click()`)
	b.until(`$("#receipt-text").checkVisibility()`)
	if b.isTrue(`$("#outage").checkVisibility() || $("#notice").checkVisibility()`) {
		t.Error("the notices stand above the receipt")
	}
}

// If the widget cannot run, it falls back to a link. If the chat page cannot run either, it shows the
// plain form.
func TestBrowserPlainLink(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = plainPage + `<script src="/widget.js" data-department="gone"></script>`
	const link = `host?.localName === "a" && host.textContent === "Chat with us" && getComputedStyle(host).position === "fixed"`
	b := newBrowser(t)
	b.Inject(oldBrowser)
	site.policy = "style-src 'none'"
	b.Do(chromedp.Navigate(site.url))
	b.until(link)

	site.policy = ""
	b = newBrowser(t)
	b.Inject(`delete window.HTMLDialogElement; delete Intl.Locale; delete String.prototype.replaceAll`)
	b.Do(chromedp.EmulateViewport(320, 568), chromedp.Navigate(site.url))
	b.until(link)
	b.screenshot("link 320")
	b.run(`location.href = host.href`)
	b.until(`$("#ask-question")?.checkVisibility({visibilityProperty: true}) && $("#start").hidden && $("h1").textContent === "Reference"`)
}

// If storage is blocked, the widget warns that the chat can be lost and offers a separate window.
func TestBrowserWithoutStorage(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = plainPage + `<script src="/widget.js"></script>`
	b := newBrowser(t)
	b.Inject(`for (const name of ["sessionStorage", "localStorage"]) Object.defineProperty(window, name, {get() { throw new DOMException("denied", "SecurityError"); }})`)
	b.Do(chromedp.EmulateViewport(390, 844), chromedp.Navigate(site.url))
	b.run(`button.click()`)
	b.until(`$("#no-storage")?.checkVisibility() && $("#no-storage").textContent.includes("forgets the chat")`)
	b.screenshot("no storage 390")
	b.write("#question", "Where are the maps?")
	b.run(`d.addEventListener("click", (e) => (e.preventDefault(), location.href = e.target.href)), $("#own-window").click()`)
	b.until(`!frame && $("#question")?.value === "Where are the maps?" && !$("#start").hidden && $("#no-storage").hidden`)
	b.ask("Where are the maps?")
	if !b.isTrue(`!dispatchEvent(new Event("beforeunload", { cancelable: true }))`) {
		t.Error("the browser doesn't ask before the chat is lost")
	}
}

// If Cross-Origin-Embedder-Policy blocks the frame, the widget shows a link and logs the cause.
func TestBrowserBlockedFrame(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.pages["/"], site.embedder = plainPage+`<script src="DESK/widget.js"></script>`, "require-corp"
	b := newBrowser(t)
	console := b.Console()
	b.Do(chromedp.EmulateViewport(320, 568), chromedp.Navigate(site.url))
	b.run(`button.click()`)
	b.until(`host.shadowRoot.activeElement?.href?.startsWith("` + site.urls[0] + `/chat?lang=en") && !frame.checkVisibility()`)
	b.screenshot("blocked 320")
	testenv.Eventually(t, "the console names the cause", func() bool { return strings.Contains(strings.Join(console(), ""), "Embedder-Policy") })
	if shown := strings.Join(console(), "\n"); strings.Contains(shown, "postMessage") {
		t.Errorf("the console shows %s", shown)
	}
}

// The frame reports that it is ready even if an image never loads, so the widget does not reload it
// during use.
func TestBrowserSlowPicture(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = plainPage + `<script src="/widget.js"></script>`
	b := newBrowser(t)
	b.Inject(`if (parent !== window) addEventListener("DOMContentLoaded", () => document.body.append(Object.assign(new Image(), { src: "` + neverLoads + `" })))`)
	b.Do(chromedp.Navigate(site.url))
	b.run(`button.click()`)
	b.until(`$("#close") && !$("#close").hidden && frame.checkVisibility()`)
	b.ask("Where are the maps?")
	if b.isTrue(`d.readyState === "complete"`) {
		t.Error("the page has not waited for the picture")
	}
}

// The widget retries if its first request for panel.js hangs.
func TestBrowserPanelHangs(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = plainPage + `<script type="importmap">{"imports": {"/panel.js": "` + neverLoads + `"}}</script>
		<script>const later = setTimeout; window.setTimeout = (f, ms) => later(f, ms === 20000 ? 0 : ms)</script><script src="/widget.js"></script>`
	b := newBrowser(t)
	b.Do(chromedp.Navigate(site.url))
	b.run(`button.click()`)
	b.ask("Where are the maps?")
}

// On a phone, a frame that loads late does not take focus from the website's search field.
func TestBrowserLateChat(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = plainPage + `<input id="search" aria-label="Search">
		<script>addEventListener("message", (m) => window.through || m.stopImmediatePropagation())</script><script src="/widget.js"></script>`
	b := newBrowser(t)
	b.Do(chromedp.EmulateViewport(360, 740), chromedp.Navigate(site.url))
	b.run(`button.click()`)
	b.until(`host.shadowRoot.querySelector("dialog a")?.checkVisibility()`)
	b.run(`search.focus(), window.through = true`)
	b.until(`!host.shadowRoot.querySelector("dialog a")`)
	if !b.isTrue(`document.activeElement === search && !frame.checkVisibility()`) {
		t.Fatal("the chat has taken the screen or the keyboard")
	}

	b.run(`button.click()`)
	b.until(`frame.checkVisibility() && d.activeElement === $("#question")`)
}

// A widget for an unknown department uses the default one and logs a single warning.
func TestBrowserDepartmentIsGone(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.pages["/"] = plainPage + `<link rel="icon" href="data:,"><script src="DESK/widget.js" data-department="gone"></script>`
	b := newBrowser(t)
	console := b.Console()
	b.Do(chromedp.Navigate(site.url))
	b.run(`button.click()`)
	b.inChat(`!$("#start").hidden && ($("#question").value = "Hello", $("#start-button").click(), true)`)
	b.inChat(`$("#app").dataset.phase === "waiting"`)
	if got := site.newest().Department; got != "reference" {
		t.Errorf("the chat waits in %s", got)
	}

	shown := slices.DeleteFunc(slices.Clone(console()), func(s string) bool { return strings.Contains(s, "The line may be slow") })
	shown = slices.Compact(shown) // a frame that is slow to answer is loaded again
	if len(shown) != 1 || !strings.Contains(shown[0], `there is no department "gone"`) {
		t.Errorf("the console shows %q", shown)
	}
}
