// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/webtest"
)

// TestFirefox runs the browser-dependent scenarios in one Firefox instance.
func TestFirefox(t *testing.T) {
	t.Parallel()
	firefox := webtest.StartFirefox(t)
	for _, c := range []struct {
		name string
		test func(*testing.T, fox)
	}{
		{"the chat goes along", foxGoesAlong},
		{"blocked cookies", foxWithoutCookies},
		{"a blocked frame", foxBlockedFrame},
		{"a department that is gone", foxDepartmentIsGone},
		{"the form for e-mail", foxOffDuty},
		{"400 percent", foxZoomed},
		{"Turkish", foxInTurkish},
		{"embeds under a strict CSP", func(t *testing.T, b fox) { checkEmbeds(t, b, b.Console) }},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, fox{firefox.Tab(t), t}) })
	}
}

// fox is a Firefox in front of the patron's pages. Its methods do what those of browser do.
type fox struct {
	*webtest.FirefoxTab
	t *testing.T
}

func (b fox) until(expr string) {
	b.t.Helper()
	if err := b.Until(in + "(" + expr + ")})()"); err != nil {
		b.t.Fatalf("never: %s (%v)\nconsole: %q", expr, err, b.Console())
	}
}

func (b fox) inChat(expr string) {
	b.t.Helper()
	if err := b.UntilInFrame(inFrame(expr)); err != nil {
		b.t.Fatalf("never in the chat: %s (%v)\nconsole: %q", expr, err, b.Console())
	}
}

// pressButton clicks the chat button.
func (b fox) pressButton() {
	b.t.Helper()
	b.until(`button`)
	b.Click(in + `button})()`)
}

// hideChat clicks the open panel's close button.
func (b fox) hideChat() {
	b.t.Helper()
	b.inChat(`$("#close").click(), true`)
}

// open loads a page, and opens the chat there.
func (b fox) open(page string) {
	b.t.Helper()
	b.Navigate(page)
	b.pressButton()
	b.inChat(`!$("#start").hidden`)
	b.until(`frame.checkVisibility()`)
}

func (b fox) ask(question string) {
	b.t.Helper()
	q := strconv.Quote(question)
	// A frame that is slow to answer is loaded again, without what was typed into it. Each of its
	// documents is asked once.
	b.inChat(`!$("#start").hidden && window.asked !== ` + q + ` && (window.asked = $("#question").value = ` + q + `, $("#start-button").click()), $('[data-tick="sent"]')`)
}

// follow clicks a link to a site, and waits until the chat has arrived there.
func (b fox) follow(selector, site string) {
	b.t.Helper()
	b.Click(`document.querySelector("` + selector + `")`)
	b.until(`location.origin === "` + site + `" && window.arrived`)
	b.until(`arrived.ok`)
	b.until(`button.ariaLabel === "Back to your chat" && window.code && !location.href.includes("refdesk")`)
}

// foxGoesAlong takes a chat to the catalogue without a link, from there, which sends no referrer,
// to a vendor's site, and home.
func foxGoesAlong(t *testing.T, b fox) {
	c := newCampus(t)
	b.open(c.www)
	b.ask("Where are the maps?")
	n := c.lastChat(desk.Waiting)
	c.as("ana", &desk.ClaimChat{Chat: n})
	answer := func(text string) {
		t.Helper()
		c.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: text})
		b.until(oneAnswer)
		b.until(`window.code = null, true`) // the next one shows that the desk knows what was read
		b.pressButton()
		b.inChat(`$("#log").textContent.includes("` + text + `") && document.querySelectorAll(".line.patron").length === 1`)
		b.until(`document.title === "Library"`)
		b.hideChat()
		b.until(`button.ariaLabel === "Back to your chat" && window.code`)
	}
	b.hideChat()
	b.until(`button.ariaLabel === "Back to your chat"`)

	b.Navigate(c.catalogue + "/private")
	b.until(`button?.ariaLabel === "Back to your chat" && window.code`)
	answer("Upstairs.")
	b.follow("#record", c.vendor)
	answer("Room 4.")
	b.follow("#www", c.www)
}

func foxWithoutCookies(t *testing.T, b fox) {
	site := newWebsite(t, true)
	site.pages["/"] = plainPage + `<script src="DESK/widget.js"></script>`
	b.BlockCookies()
	b.open(site.url)
	b.inChat(`$("#no-storage").checkVisibility() && $("#no-storage").textContent.includes("forgets the chat") && $("#own-window").checkVisibility()`)
	b.ask("Where are the maps?")
	b.inChat(`!dispatchEvent(new Event("beforeunload", { cancelable: true }))`)
}

func foxBlockedFrame(t *testing.T, b fox) {
	site := newWebsite(t, true)
	site.pages["/"], site.embedder = plainPage+`<script src="DESK/widget.js"></script>`, "require-corp"
	b.Navigate(site.url)
	b.pressButton()
	b.until(`host.shadowRoot.querySelector("dialog a").checkVisibility() && !frame.checkVisibility()`)
	testenv.Eventually(t, "the console names the cause", func() bool { return strings.Contains(strings.Join(b.Console(), ""), "Embedder-Policy") })
	b.until(`host.shadowRoot.querySelector("dialog a").href.startsWith("` + site.urls[0] + `/chat?lang=en")`)
}

func foxDepartmentIsGone(t *testing.T, b fox) {
	site := newWebsite(t, true)
	site.pages["/"] = plainPage + `<script src="DESK/widget.js" data-department="gone"></script>`
	b.open(site.url)
	b.ask("Hello")
	if got := site.newest().Department; got != "reference" {
		t.Errorf("the chat waits in %s", got)
	}

	testenv.Eventually(t, "the console names the department", func() bool {
		return slices.ContainsFunc(b.Console(), func(s string) bool { return strings.Contains(s, `there is no department "gone"`) })
	})
}

// foxOffDuty opens the form for an answer by e-mail, which has come compressed and says what is kept.
func foxOffDuty(t *testing.T, b fox) {
	h := newTestDesk(t, options{})
	h.as("ana", &desk.SetDuty{})
	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`$("#availability").textContent.startsWith("Nobody is on duty right now") && $("#email").required && ` + kept)
	b.until(`performance.getEntriesByType("navigation").some((n) => n.encodedBodySize > 0 && n.encodedBodySize < n.decodedBodySize / 2)`)
}

func foxZoomed(t *testing.T, b fox) {
	h := newTestDesk(t, options{demo: true})
	h.publish(sampleFAQs()...)
	h.setHelplines()
	h.open("First in line")
	b.Resize(320, 256)
	b.open(h.urls[0] + "/")
	b.ask("Have you old maps?")
	b.inChat(`$("#status").textContent.includes("number 2") && $("#meanwhile li") && innerWidth === 320 && innerHeight === 256`)
	for _, holds := range whenZoomed {
		b.inChat(holds)
	}
}

func foxInTurkish(t *testing.T, b fox) {
	site := newWebsite(t, true)
	site.pages["/"] = `<!doctype html><html lang="tr"><meta charset="utf-8"><title>Kütüphane</title><script src="DESK/widget.js"></script>`
	b.open(site.url)
	b.inChat(`$("#start-button").textContent === "Sohbeti başlat"`)
	b.ask("Çizgi romanlar nerede?")
	n := site.lastChat(desk.Waiting)
	site.as("ana", &desk.ClaimChat{Chat: n})
	site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Birinci katta."})
	b.inChat(`$(".line.staff .text").textContent === "Birinci katta." && $("#status").textContent === "Ana ile sohbet ediyorsunuz"`)
	b.inChat(`/^\d+ (Ocak|Şubat|Mart|Nisan|Mayıs|Haziran|Temmuz|Ağustos|Eylül|Ekim|Kasım|Aralık) \d{4}$/.test($(".line").dataset.date)`)
}
