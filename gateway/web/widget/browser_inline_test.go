// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestBrowserInlineChatFitsIntoPage(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.pages["/"] = embedPage("inline.js", "")
	b := newBrowser(t)
	b.Navigate(site.url)
	b.inChat(`!$("#start").hidden && ($("#question").value = "Hello", $("#start-button").click(), true)`)
	b.inChat(`$('[data-tick="sent"]')`)

	n := site.lastChat(desk.Waiting)
	site.as("ana", &desk.ClaimChat{Chat: n})
	site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: strings.Repeat("Another title\n", 60)})

	// Restore a copy of the page and run its scripts again, as Turbo does on Back.
	for range 2 {
		b.run(`d.body.replaceChildren(d.createRange().createContextualFragment(d.body.innerHTML)), window.copy = $("iframe")`)
		b.until(`d.querySelectorAll("iframe").length === 1 && $("iframe") !== window.copy`)
		b.inChat(`$(".line.staff")`)
	}

	b.run(`$(".refdesk-inline").parentNode.style.cssText = "display:flex;flex-wrap:wrap;align-content:start;width:900px;height:3000px"`)
	b.until(`$("iframe").offsetWidth === 900`)

	testenv.Eventually(t, "the wheel scrolls the page from over the messages", func() bool {
		b.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
			_, err := cdp.Call(ctx, target, input.SynthesizeScrollGesture, input.SynthesizeScrollGestureParams{
				X: 450, Y: 350, YDistance: -200, GestureSourceType: "mouse",
			})
			return err
		}))
		return b.isTrue(`scrollY > 0`)
	})
}

func TestBrowserKeepsOneEmbedPerContainer(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.pages["/"] = plainPage + `<div id="a"></div><div id="b"></div>`
	b := newBrowser(t)

	for _, script := range []string{"/inline.js", "/faq.js"} {
		add := func(container, department string) {
			b.run(`window.added = Object.assign(d.createElement("script"), {src: "` + site.urls[0] + script + `", onload: () => added.ran = true}),
				added.dataset.department = "` + department + `", $("` + container + `").append(added)`)
			b.until(`added.ran`)
		}

		b.Navigate(site.url)
		add("#a", "reference")
		b.run(`window.first = $("#a div")`)
		add("#a", "reference")
		b.until(`d.querySelectorAll("#a div").length === 1 && first.isConnected`)

		b.run(`d.querySelectorAll("#a script").forEach((s) => s.remove())`)
		add("#a", "digital")
		add("#b", "digital")
		b.until(`d.querySelectorAll("#a div").length === 1 && !first.isConnected && $("#b div")`)
	}
}

func TestBrowserInlineChatAsksForStaff(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.as("ana", &desk.SetStaffProfile{Account: "ana", PublicName: "Ana", Askable: true})
	site.pages["/"] = embedPage("inline.js", `data-staff="ana"`)
	b := newBrowser(t)
	b.Navigate(site.url)
	b.inChat(`$("#asking") && !$("#start").hidden && ($("#question").value = "Hello", $("#start-button").click(), true)`)
	b.inChat(`$('[data-tick="sent"]')`)

	n := site.lastChat(desk.Waiting)
	err := site.store.View(t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		chat, err := rd.Chat(n)
		if err == nil && chat.AskedFor != "ana" {
			t.Errorf("got a chat for %q, want one for ana", chat.AskedFor)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
