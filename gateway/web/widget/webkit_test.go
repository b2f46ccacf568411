// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// webKit is a WebKit in front of the patron's pages. Its methods do what those of browser do.
type webKit struct {
	*webtest.WebKit
	t *testing.T
}

func (b webKit) until(expr string) {
	b.t.Helper()
	if err := b.Until(in + "(" + expr + ")})()"); err != nil {
		b.t.Fatalf("never: %s (%v)", expr, err)
	}
}

func (b webKit) inChat(expr string) {
	b.t.Helper()
	if err := b.UntilInFrame(in+`frame ?? $("iframe")})()`, inFrame(expr)); err != nil {
		b.t.Fatalf("never in the frame: %s (%v)", expr, err)
	}
}

func (b webKit) press(keys string) {
	b.t.Helper()
	b.Type(keys)
}

// pressButton clicks the chat button from a script, which does not depend on where the button is.
func (b webKit) pressButton() {
	b.t.Helper()
	b.until(`button && (button.click(), true)`)
}

func TestWebKitCrossSiteChat(t *testing.T) {
	t.Parallel()
	b := webKit{webtest.StartWebKit(t), t}
	site := newWebsite(t, true)
	site.pages["/"] = plainPage + `<script>addEventListener("message", (m) => window[m.data.type] = true)</script>
		<script src="` + site.crossSiteDesk() + `/widget.js"></script>`

	b.Navigate(site.url)
	b.pressButton()
	b.until(`window.ended`) // the frame has loaded, and has no chat yet
	b.inChat(focusOn("#question"))
	b.press("old maps")
	b.inChat(`$("#question").value === "old maps" && !location.hash`)
	b.inChat(`$("#start-button").click(), true`)
	b.inChat(`$('[data-tick="sent"]')`)

	n := site.lastChat(desk.Waiting)
	site.as("ana", &desk.ClaimChat{Chat: n})
	site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Upstairs."})
	b.inChat(`$(".line.staff .text")?.textContent === "Upstairs."`)

	// On the site's next page, the chat continues in a frame that the patron has not used yet.
	b.pressButton()
	b.until(`button.ariaExpanded === "false"`)
	b.Navigate(site.url + "/?next")
	b.until(`window.started`)
	b.pressButton()
	b.inChat(focusOn("#text"))
	b.press("thanks\r")
	b.inChat(`[...document.querySelectorAll(".line.patron .text")].map((e) => e.textContent).join() === "old maps,thanks"`)
}

// Focusing the question must not scroll the status line of a long form out of sight.
func TestWebKitStartFormOpensAtTop(t *testing.T) {
	t.Parallel()
	b := webKit{webtest.StartWebKit(t), t}
	b.Resize(webtest.PhoneWidth, webtest.PhoneHeight)
	site := newWebsite(t, true)
	site.fields("reference", twoFields)
	site.changeReference(func(d *desk.Department) { d.Greeting = strings.Repeat("We are moving. ", 12) })
	site.pages["/"] = plainPage + `<script>addEventListener("message", (m) => window[m.data.type] = true)</script>
		<script src="` + site.crossSiteDesk() + `/widget.js"></script>`

	b.Navigate(site.url)
	b.pressButton()
	b.until(`window.ended`)
	b.inChat(focusOn("#question"))
	b.press("maps")
	b.inChat(`$("#question").value === "maps" && $("#pre").scrollHeight > $("#pre").clientHeight`)
	b.inChat(`$("#pre").scrollTop === 0`)
}

func TestWebKitCrossSiteForm(t *testing.T) {
	t.Parallel()
	checkEmbeddedForm(t, webKit{webtest.StartWebKit(t), t})
}
