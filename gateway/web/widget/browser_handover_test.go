// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// campus is a desk of three nodes with a library's website, its catalogue under the same domain, a
// vendor's search, whose button names another department and another node, and a site that isn't
// listed.
type campus struct {
	*testDesk
	www, catalogue, vendor, unlisted string
}

func newCampus(t *testing.T) *campus {
	t.Helper()
	return newCampusWith(t, Limits{})
}

func newCampusWith(t *testing.T, limits Limits) *campus {
	t.Helper()
	c := &campus{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		node := c.urls[0]
		department := "reference"
		if "http://"+r.Host == c.vendor {
			node = c.urls[2]
			department = "digital"
		}

		w.Header().Set("Content-Type", "text/html")
		if r.URL.Path == "/private" {
			w.Header().Set("Referrer-Policy", "no-referrer")
		}

		_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><title>Library</title><h1>Library</h1>
			<script>window.came = location.href; addEventListener("message", (m) => { window[m.data.type] = m.data });
				addEventListener("pageshow", (e) => { window.restored = e.persisted })</script>
			<a id="www" href="%s/">Home</a> <a id="vendor" href="%[2]s/">Search</a> <a id="record" href="%[2]s/?id=7#copies">Record</a> <a id="unlisted" href="%[3]s/">Elsewhere</a>
			<form action="%[2]s/"><input name="q" value="maps" aria-label="Search"><button id="go">Go</button></form>
			<script src="%[4]s/widget.js" data-department="%[5]s" async></script>`, c.www, c.vendor, c.unlisted, node, department)
	}))

	t.Cleanup(server.Close)
	at := func(host string) string { return strings.Replace(server.URL, "127.0.0.1", host+".localhost", 1) }
	c.www, c.catalogue, c.vendor, c.unlisted = at("www.library"), at("catalogue.library"), at("search.vendor"), at("www.elsewhere")
	c.testDesk = newTestDesk(t, options{nodes: 3, limits: limits, keeper: &fakeMultiKeeper{}, frame: func(cfg *web.Config) {
		cfg.Sites = []string{c.www, c.catalogue, c.vendor}
	}})
	return c
}

// inFrame gives an expression its $.
func inFrame(expr string) string { return `(($) => (` + expr + `))((s) => document.querySelector(s))` }

// inChat waits until an expression is true in the chat's frame, of whatever site. It may use $.
func (b *browser) inChat(expr string) {
	b.t.Helper()
	if err := b.UntilInFrame(inFrame(expr)); err != nil {
		b.t.Fatalf("never in the chat: %s (%v)\n%s", expr, err, b.Tree())
	}
}

// askOn opens the chat on a page, asks, and waits until the page has a code for its links.
func (b *browser) askOn(page, question string) {
	b.t.Helper()
	b.Do(chromedp.Navigate(page))
	b.until(`button`)
	b.run(`button.click()`)
	b.inChat(`!$("#start").hidden && ($("#question").value = ` + strconv.Quote(question) + `, $("#start-button").click(), true)`)
	b.until(`window.code?.code`)
}

// follow clicks something that leads to a site, and waits for the button there.
func (b *browser) follow(selector, site string) {
	b.t.Helper()
	b.run(`document.querySelector("` + selector + `").click()`)
	b.until(`location.origin === "` + site + `" && button`)
}

const oneAnswer = `button.ariaLabel === "Back to your chat, 1 new message" && document.title === "(1) Library"`

// On a phone, a chat follows the patron to the catalogue without a link, and to a listed vendor site
// and back through links. Unlisted sites get no handover code.
func TestBrowserHandover(t *testing.T) {
	t.Parallel()
	c := newCampus(t)
	b := newBrowser(t)
	b.Do(chromedp.EmulateViewport(390, 844))
	console := b.Console()
	b.askOn(c.www, "Where are the maps?")
	n := c.lastChat(desk.Waiting)
	c.as("ana", &desk.ClaimChat{Chat: n})
	say := func(text string) { c.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: text}) }
	read := func(text string) {
		t.Helper()
		b.run(`window.code = null, button.click()`)
		b.inChat(`$("#log").textContent.includes("` + text + `") && document.querySelectorAll(".line.patron").length === 1`)
		b.until(`document.title === "Library" && window.code`)
	}

	b.Do(chromedp.Navigate(c.vendor)) // typed, so this site knows nothing
	b.until(`button?.textContent === "Chat with us" && document.readyState === "complete" && !frame && !document.cookie`)
	b.Do(chromedp.Navigate(c.catalogue + "/private"))
	b.until(`button?.ariaLabel === "Back to your chat" && window.code`)
	say("Upstairs.")
	b.until(oneAnswer)
	b.screenshot("back 390")
	read("Upstairs.")

	b.follow("#record", c.vendor)
	b.until(`button.ariaLabel === "Back to your chat" && window.code && location.href === "` + c.vendor + `/?id=7#copies" && !frame.checkVisibility()`)
	say("Room 4.")
	b.until(oneAnswer)
	read("Room 4.")
	b.Do(chromedp.Navigate(c.vendor + "/next"))
	b.until(`button?.ariaLabel === "Back to your chat" && window.code`)

	b.follow("#www", c.www)
	b.until(`window.arrived?.ok && button.ariaLabel === "Back to your chat" && window.code`) // what was read elsewhere isn't new
	b.follow("#unlisted", c.unlisted)
	if b.isTrue(`came.includes("refdesk") || document.cookie`) {
		t.Error("a site that isn't listed learns of the chat")
	}
	if shown := console(); strings.Contains(strings.Join(shown, ""), "postMessage") {
		t.Errorf("the console shows %q", shown)
	}
}

// A chat follows a search form to another site. Ending it there also clears the first site's storage.
func TestBrowserChatEndsEverywhere(t *testing.T) {
	t.Parallel()
	c := newCampus(t)
	b := newBrowser(t)
	b.askOn(c.www, "A private question")
	n := c.lastChat(desk.Waiting)
	b.follow("#go", c.vendor)
	b.until(`frame?.checkVisibility() && location.search === "?q=maps" && !location.hash && document.activeElement === document.body`)
	b.inChat(`$('[data-tick="sent"]').textContent.includes("A private question") && $("h1").textContent === "Reference"`)
	b.screenshot("arrived 1280")
	b.inChat(`$("#end").click(), $("#end-yes").click(), true`)
	c.until("left", (*desk.Chat).Left, n)
	b.until(`!document.cookie`)
	b.run(`button.click(), button.click()`)
	b.inChat(`$("h1").textContent === "Digital Learning"`)

	b.Do(chromedp.Navigate(c.www))
	b.inChat(`!$("#start").hidden && !document.body.textContent.includes("private question") && !sessionStorage.length`)
	b.until(`!document.cookie && !sessionStorage.length`)
}

// A link with another patron's handover code is rejected, even from the same network and browser type.
func TestBrowserRejectsPlantedHandoverCode(t *testing.T) {
	t.Parallel()
	c := newCampus(t)
	other := newBrowser(t)
	b := newBrowser(t)
	other.askOn(c.www, "Somebody else's question")
	link := func() string {
		other.run(`window.code = null, frame.contentWindow.postMessage({refdesk: 1, type: "spent"}, "*")`)
		other.until(`window.code`)
		code, err := chromedp.Run(other.Ctx, chromedp.Evaluate[string](`code.code`))
		if err != nil {
			t.Fatal(err)
		}
		return c.catalogue + "/#refdesk-chat=1." + code + ".reference"
	}
	const refused = `window.arrived && !arrived.ok && !location.hash`
	b.Do(chromedp.Navigate(link())) // as from an e-mail
	b.until(refused + ` && button.ariaLabel === "Chat with us" && !frame.checkVisibility()`)
	b.Do(chromedp.Navigate(c.unlisted))
	b.run(`document.querySelector("#www").href = "` + link() + `"`)
	b.follow("#www", c.catalogue)
	b.until(refused)

	// A page of the site repeats a stranger's parameter in its own links.
	b.Do(chromedp.Navigate(c.www))
	b.run(`document.querySelector("#www").href = "` + strings.Replace(link(), c.catalogue+"/#", c.www+"/next?", 1) + `&page=2"`)
	b.follow("#www", c.www)
	b.until(refused + ` && location.href === "` + c.www + `/next?page=2"`)

	// Nothing on the very site replaces the patron's own chat, and a planted link takes that one along.
	const own = `$("#log").textContent.includes("My own question") && !$("#log").textContent.includes("Somebody")`
	b.askOn(c.www, "My own question")
	b.run(`location.href = "` + link() + `"`)
	b.until(`location.origin === "` + c.catalogue + `" && ` + refused)
	b.inChat(own)
	b.Do(chromedp.Navigate(c.www))
	b.until(`window.code?.code`)
	b.run(`document.querySelector("#vendor").href = "` + strings.Replace(link(), c.catalogue, c.vendor, 1) + `"`)
	b.follow("#vendor", c.vendor)
	b.inChat(own)
}

// If the frame responds just as the widget reloads it, the single-use handover code must go to the new
// frame.
func TestBrowserChatArrivesOnASlowDevice(t *testing.T) {
	t.Parallel()
	c := newCampus(t)
	b := newBrowser(t)
	b.askOn(c.www, "Where are the maps?")

	b.Inject(`if (parent === window) {
		const later = setTimeout, waits = [];
		window.setTimeout = (f, ms) => ms >= 4000 ? void waits.push(f) : later(f, ms);
		window.pages = 0;
		addEventListener("message", (m) => {
			if (m.data.type === "ready" && ++pages === 1) waits.splice(0).forEach((f) => f());
			if (m.data.type === "arrived") window.first ??= {page: pages, ok: m.data.ok};
		});
	}`)

	b.follow("#record", c.vendor)
	b.until(`window.first`)
	if !b.isTrue(`first.page > 1`) {
		t.Fatal("the code went to the page that was given up")
	}
	if !b.isTrue(`first.ok`) {
		t.Fatal("the code was used up when the page came that stays")
	}

	b.inChat(`$("#log").textContent.includes("Where are the maps?")`)
}
