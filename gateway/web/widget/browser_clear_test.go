// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strconv"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// noteExposure sets window.exposed in the chat's page if the private question is ever on screen.
const noteExposure = `new MutationObserver(() => {
	const log = document.querySelector("#log");
	if (log?.textContent.includes("private question") && log.checkVisibility({opacityProperty: true})) window.exposed = true;
}).observe(document, {subtree: true, childList: true, attributes: true})`

const chatGone = `!$("#start").hidden && !document.body.textContent.includes("private question") && !sessionStorage.length`

func TestClearingEndsHandover(t *testing.T) {
	h := newHandoverDesk(t)
	chat, token, _ := h.open("Where are the maps?")
	_, otherToken, _ := h.open("And the atlases?")
	code := h.code(chat, token)
	path := "/handover/" + chat + "/clear"

	for name, got := range map[string]httpResult{
		"another chat's token": h.call(post, path, otherToken, obj{}),
		"another origin":       h.call(post, path, token, obj{}, withHeader("Origin", librarySite), withHeader("Sec-Fetch-Site", "cross-site")),
	} {
		if got.status != http.StatusForbidden {
			t.Errorf("%s: status = %d, want 403", name, got.status)
		}
	}
	h.code(chat, token)

	if got := h.call(post, path, token, obj{}); got.status != http.StatusNoContent {
		t.Fatalf("status = %d, want 204", got.status)
	}

	var offer handoverOffer
	h.call(post, "/handover/"+chat, token, obj{"site": librarySite}).decode(t, &offer)
	if want := (handoverOffer{Left: true, Over: true, Cleared: true}); offer != want {
		t.Errorf("offer = %+v, want %+v", offer, want)
	}
	if got := h.call(post, "/handover", "", obj{"code": code, "from": librarySite}); got.status != http.StatusForbidden {
		t.Errorf("earlier code: status = %d, want 403", got.status)
	}
}

func TestHandoverCarriesLastUse(t *testing.T) {
	h := newHandoverDesk(t)
	chat, token, _ := h.open("Where are the maps?")

	var offer handoverOffer
	h.call(post, "/handover/"+chat, token, obj{"site": librarySite, "used": 1234}).decode(t, &offer)
	var got handoverResponse
	h.call(post, "/handover", "", obj{"code": offer.Code, "from": librarySite}).decode(t, &got)
	if got.UsedAt != 1234 {
		t.Errorf("UsedAt = %d, want 1234", got.UsedAt)
	}
}

// clearOnVendorSite takes a chat from the library's site to the vendor's, where it is answered and
// then cleared with a button.
func (c *campus) clearOnVendorSite(b *browser, button string) {
	b.t.Helper()
	b.askOn(c.www, "A private question")
	n := c.lastChat(desk.Waiting)
	b.follow("#vendor", c.vendor)
	b.inChat(`$('[data-tick="sent"]')`)

	c.as("ana", &desk.ClaimChat{Chat: n})
	c.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Upstairs."})
	c.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.inChat(`$("` + button + `") && ($("` + button + `").click(), true)`)
	b.inChat(chatGone + ` && !$("#cleared").textContent`)
	c.until("cleared", (*desk.Chat).Cleared, n)
}

func TestBrowserClearedChatIsGoneFromEverySite(t *testing.T) {
	t.Parallel()
	for name, button := range map[string]string{"link": "#clear", "Back": "#again"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newCampus(t)
			b := newBrowser(t)
			b.Inject(noteExposure)
			c.clearOnVendorSite(b, button)

			if name == "link" {
				b.follow("#www", c.www)
			} else {
				b.run(`setTimeout(() => history.back())`)
			}
			b.until(`location.origin === "` + c.www + `" && window.ended && !document.cookie && !sessionStorage.length`)
			b.inChat(chatGone + ` && !window.exposed`)
		})
	}
}

func TestBrowserNewChatReplacesClearedOne(t *testing.T) {
	t.Parallel()
	c := newCampus(t)
	b := newBrowser(t)
	c.clearOnVendorSite(b, "#again")

	b.run(`window.code = null`)
	b.inChat(`$("#question").value = "A second question", $("#start-button").click(), true`)
	b.until(`window.code?.code`)
	b.follow("#www", c.www)
	b.until(`window.arrived?.ok`)
	b.inChat(`$("#log").textContent.includes("A second question") && !document.body.textContent.includes("private question")`)
}

// The hidden tab has the desk's origin. The test stands in for the site on which the patron clears the chat.
func TestBrowserHiddenTabLeavesLateAnswerToEmail(t *testing.T) {
	t.Parallel()
	for name, claimFirst := range map[string]bool{"claimed after the clearing": false, "claimed before it": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newHideableComputer(t)
			c.fillIn("/first")
			c.run(`$("#email").value = "", $("#start").requestSubmit()`)
			c.until(`$('[data-tick="sent"]')`)
			n := c.site.lastChat(desk.Waiting)
			c.site.until("attached", func(chat *desk.Chat) bool { return len(chat.Attached) == 1 }, n)
			c.site.as("ana", &desk.ClaimChat{Chat: n})
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
			c.awaitEnd("missed")
			c.hide()

			if claimFirst {
				c.site.as("ana", &desk.ClaimChat{Chat: n})
				c.until(`$("#app").dataset.phase === "talking"`)
			}
			c.run(`fetch("/handover/` + strconv.FormatUint(n, 10) + `/clear", {method: "POST", headers: {Authorization: "Bearer " + ` + storedChat + `.opening.token}})`)
			c.site.until("cleared", (*desk.Chat).Cleared, n)
			if !claimFirst {
				c.site.as("ana", &desk.ClaimChat{Chat: n})
			}

			c.site.as("ana", &desk.SetContact{Chat: n, Email: "mia@patron.example"})
			c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."})
			c.awaitForgotten()
			c.site.until("only the question is acknowledged", func(chat *desk.Chat) bool { return chat.Received == chat.PatronSeq }, n)
			c.awaitEmailedAnswer()
		})
	}
}

func TestBrowserClearsWhileDeskIsUnreachable(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	n := c.start("/chat/reference")
	c.answerAndClose(n)

	c.run(`window.online = fetch, window.fetch = () => Promise.reject(new TypeError("offline")), $("#clear").click()`)
	c.awaitForgotten()
	c.run(`window.fetch = online`)
	c.site.until("cleared", (*desk.Chat).Cleared, n)
}

func TestBrowserExpiryStaysLocal(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.answerAndClose(c.start("/chat/reference"))

	c.run(`window.asked = [], window.online = fetch, window.fetch = (url, options) => (asked.push(url), online(url, options))`)
	c.wait(30 * time.Minute)
	c.awaitForgotten()
	c.assertNow(clearedNotice + ` && !asked.some((url) => url.endsWith("/clear"))`)
}
