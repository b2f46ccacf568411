// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// noBroadcasts keeps a page that listens to other tabs in the cache. Chromium evicts it on a message.
const noBroadcasts = `BroadcastChannel = undefined`

// newCachingComputer returns a browser with the back/forward cache, which sets window.restored.
func newCachingComputer(t *testing.T) publicComputer {
	t.Helper()
	c := newPublicComputerWith(t, webtest.StartWithBackForwardCache)
	c.Inject(`addEventListener("pageshow", (e) => window.restored ||= e.persisted)`)
	return c
}

// goBack goes back to a page, which must come from the back/forward cache.
func (c publicComputer) goBack(path string) {
	c.t.Helper()
	c.run(`setTimeout(() => history.back())`)
	c.until(`location.pathname === "` + path + `" && window.restored`)
}

func TestBrowserBackKeepsChat(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ name, first, second string }{
		{"button", "/first", "/second"},
		{"begun in the inline chat", "/first", "/inline"},
		{"help centre", "/faq", "/second"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			c := newCachingComputer(t)
			if tc.first == "/faq" {
				c.Inject(noBroadcasts)
			}
			c.Navigate(c.site.url + tc.first)
			n := c.start(tc.second)

			c.goBack(tc.first)
			c.until(`$("#app").dataset.phase === "talking"`)
			c.run(`$("#close").click()`)
			c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."})
			c.until(`button.ariaLabel === "Back to your chat, 1 new message"`)
			c.site.until("attached", func(chat *desk.Chat) bool { return len(chat.Attached) == 1 }, n)

			c.run(`setTimeout(() => history.forward())`)
			c.until(`location.pathname === "` + tc.second + `" && $(".line.staff") && ` + chatShown)
		})
	}
}

func TestBrowserBackWithoutChatLoadsNothing(t *testing.T) {
	t.Parallel()
	c := newCachingComputer(t)
	c.Navigate(c.site.url + "/first")
	c.start("/second")
	c.run(`$("#end").click(), $("#end-yes").click()`)
	c.until(`!document.cookie`)

	c.goBack("/first")
	c.assertNow(`!frame && !button.ariaBusy && button.textContent === "Chat with us"`)
}

func TestBrowserBackDoesNotRestoreClearedChat(t *testing.T) {
	t.Parallel()
	c := newCachingComputer(t)
	c.Inject(noBroadcasts)
	c.answerAndClose(c.start("/first"))
	c.Navigate(c.site.url + "/second")
	c.until(`$("#clear") && ($("#clear").click(), true)`)
	c.awaitForgotten()

	c.goBack("/first")
	c.awaitForgotten()
}

// The cached page has an earlier deadline than the one that is stored.
func TestBrowserBackKeepsChatUsedOnOtherPage(t *testing.T) {
	t.Parallel()
	c := newCachingComputer(t)
	c.Inject(noBroadcasts)
	c.answerAndClose(c.start("/first"))
	c.run(`d.defaultView.cached = true`)
	c.Navigate(c.site.url + "/second")
	c.awaitEnd("closed")
	c.wait(20 * time.Minute)
	c.run(`$("#log").click()`)
	c.wait(20 * time.Minute)

	c.goBack("/first")
	c.until(`!d.defaultView.cached && $(".line.staff")`)
	c.assertNow(chatShown)
	c.wait(10 * time.Minute)
	c.awaitForgotten()
}

// The first page's panel is already loaded, and shows the form.
func TestBrowserBackToLoadedPanel(t *testing.T) {
	t.Parallel()
	for _, department := range []string{"reference", "digital"} {
		t.Run(department, func(t *testing.T) {
			t.Parallel()
			c := newCachingComputer(t)
			c.site.pages["/other"] = plainPage + `<script src="/widget.js" data-department="` + department + `"></script>`
			c.Inject(noBroadcasts)
			c.Inject(`addEventListener("message", (e) => window.heardNoChat ||= e.data?.type === "ended")`)

			// Each page must have heard from its frame before it is left.
			c.Navigate(c.site.url + "/other")
			c.until(`button && (button.click(), true)`)
			c.until(`!$("#start").hidden && window.heardNoChat`)
			c.start("/second")
			c.until(`document.cookie !== ""`)

			c.goBack("/other")
			c.until(`$("#app").dataset.phase === "talking" && ` + chatShown)
		})
	}
}

// An ended chat has no message field that could take the question.
func TestBrowserBackToEndedChatKeepsUnsentQuestion(t *testing.T) {
	t.Parallel()
	c := newCachingComputer(t)
	c.Inject(noBroadcasts)
	c.Navigate(c.site.url + "/first")
	c.until(`button && (button.click(), true)`)
	c.until(`!$("#start").hidden`)
	c.run(`$("#question").value = "Do you have atlases?"`)
	c.answerAndClose(c.start("/second"))

	c.goBack("/first")
	c.until(`$("#again") && ($("#again").click(), true)`)
	c.until(`$("#app").dataset.phase === "pre"`)
	c.assertNow(`$("#question").value === "Do you have atlases?"`)
}

func TestBrowserBackAppliesTimeLimits(t *testing.T) {
	t.Parallel()
	leave := func(c publicComputer, _ uint64) {
		c.run(`$("#end").click(), $("#end-yes").click()`)
		c.awaitEnd("left")
	}
	keepRunning := func(publicComputer, uint64) {}

	for _, tc := range []struct {
		name, path string
		end        func(c publicComputer, n uint64)
		kept, gone time.Duration
	}{
		{"ended by the patron", "/first", leave, 0, 0},
		{"ended in the inline chat", "/inline", leave, 0, 0},
		{"closed", "/first", publicComputer.answerAndClose, 4 * time.Minute, 6 * time.Minute},
		{"running", "/first", keepRunning, 14 * time.Minute, 16 * time.Minute},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			c := newCachingComputer(t)
			c.Inject(noBroadcasts)
			tc.end(c, c.start(tc.path))
			c.run(`d.querySelectorAll("#text, #letter-email, #rate-comment, #name").forEach((e) => e.value = "divorce")`)
			returnAfter := func(away time.Duration) {
				c.run(`window.restored = false`)
				c.Navigate(c.site.url + "/plain")
				c.wait(away)
				c.goBack(tc.path)
			}

			if tc.kept > 0 {
				returnAfter(tc.kept)
				c.until(chatShown + ` && !$("#app").classList.contains("concealed")`)
			}
			returnAfter(tc.gone)
			c.awaitForgotten()
			c.assertNow(`$("#cleared").textContent !== ""`)
		})
	}
}

func TestBrowserBackForgetsEmbeddedFormsReceipt(t *testing.T) {
	t.Parallel()
	c := newCachingComputer(t)
	c.site.pages["/ask"] = plainPage + `<div class="refdesk-inline"><iframe src="/form/digital?embed=1"></iframe></div>`
	c.Navigate(c.site.url + "/ask")
	c.until(`$("#choose")?.checkVisibility()`)
	c.run(`$("#question").value = "Books on divorce?", $("#email").value = "mia@patron.example", $("#form").requestSubmit()`)
	c.until(`$("#sent-reply")?.textContent.includes("mia@")`)

	c.Navigate(c.site.url + "/plain")
	c.goBack("/ask")
	c.until(`$("#form")?.checkVisibility() && ` + noTrace)
}
