// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// recordAttention records the frame's visibility, its last read receipt and whether it made a sound.
const recordAttention = `{
	addEventListener("message", ({data}) => { if (["shown", "hidden"].includes(data.type)) top.state = data.type });
	const send = WebSocket.prototype.send;
	WebSocket.prototype.send = function (text) {
		if (JSON.parse(text).type === "seen") top.receipt = JSON.parse(text);
		send.call(this, text);
	};
	const start = OscillatorNode.prototype.start;
	OscillatorNode.prototype.start = function (at) { top.sounded = true; start.call(this, at) };
}`

func TestBrowserCoveredChatIsUnread(t *testing.T) {
	t.Parallel()
	const overlay = `cover.innerHTML = '<div role="dialog" style="position:fixed;inset:0;z-index:80;background:white"></div>'`
	const modal = `cover.innerHTML = "<dialog>Record</dialog>", cover.firstChild.showModal()`

	for _, script := range []string{"widget.js", "inline.js"} {
		t.Run(script, func(t *testing.T) {
			site := newWebsite(t, false)
			site.pages["/"] = embedPage(script, "") + `<div id="cover"></div>`
			b := newBrowser(t)
			b.Inject(recordAttention)
			b.Do(chromedp.EmulateViewport(1366, 700))
			b.Navigate(site.url)
			if script == "widget.js" {
				b.until(`button && (button.click(), true)`)
			}

			// Starting the chat is the patron's only gesture, so it has to unlock the sound.
			b.until(`window.state === "shown" && (window.chat = (frame ?? $("iframe")).contentDocument).querySelector("#start:not([hidden])")`)
			b.run(`chat.querySelector("#question").value = "Is it in?", chat.querySelector("#start-button").focus()`)
			b.press("\r")
			b.until(`chat.querySelector('[data-tick="sent"]')`)
			n := site.lastChat(desk.Waiting)
			site.as("ana", &desk.ClaimChat{Chat: n})

			for _, cover := range []string{overlay, modal} {
				b.run(`window.sounded = false, ` + cover)
				b.until(`state === "hidden"`)
				site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Now press Request"})
				b.until(`document.title === "(1) Library" && sounded && window.receipt?.visible === false`)

				b.run(`cover.replaceChildren()`)
				b.until(`document.title === "Library" && receipt.visible`)
			}
		})
	}
}
