// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// keepAnnouncements stops announcements from expiring while a slow machine runs a test.
const keepAnnouncements = `{
	const remove = Element.prototype.remove;
	Element.prototype.remove = function () { if (!this.matches("#news > p")) remove.call(this); };
}`

// startAnsweredChat asks a question on the open form, and has Ana answer it.
func startAnsweredChat(h *testDesk, b *browser, answer string) uint64 {
	b.t.Helper()
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: answer})
	b.until(`$("#news").firstChild`)
	return n
}

func TestBrowserAnnouncesRepeatsAndTyping(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(keepAnnouncements)
	b.Navigate(h.urls[0] + "/chat/reference")
	n := startAnsweredChat(h, b, "Yes")

	h.hints.Publish(Typing{Chat: n, On: true})
	b.until(`$("#news").children.length === 2`)
	h.hints.Publish(Typing{Chat: n, On: true})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes"})
	b.until(`[...$("#news").children].map((e) => e.textContent.trim()).join("|") === "Ana: Yes|Ana is typing…|Ana: Yes"`)
}

func TestBrowserNoticesWhileMinimised(t *testing.T) {
	t.Parallel()
	const notice = `host.shadowRoot.querySelector(".notice")`
	site := newWebsite(t, false)
	site.pages["/"] = embedPage("widget.js", "")
	b := newBrowser(t)
	b.Navigate(site.url)
	b.until(`button && (button.click(), true)`)
	n := startAnsweredChat(site.testDesk, b, "Anything else?")
	b.run(`button.click()`)

	site.advance(11 * time.Minute)
	b.until(notice + `.checkVisibility() && button.ariaLabel.includes("Are you still there?") && document.title === "(!) Library"`)
	site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(notice + `.textContent === "This chat has ended."`)

	// A notice that has been seen does not return on the next page.
	b.run(notice + `.click()`)
	b.until(`document.title === "Library"`)
	b.run(`button.click()`)
	b.Do(chromedp.Reload())
	b.until(`$("#rate") && !$("#rate").hidden && ` + notice + `.hidden`)
}

func TestBrowserPhoneNumberInArabic(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/chat/reference?lang=ar")
	startAnsweredChat(h, b, "اتصل على +353 1 234 5678 اليوم")

	b.until(`$(".staff bdo").textContent === "+353 1 234 5678" && [0, 1, 5, 7, 11].map((i) => {
		const range = new Range();
		range.setStart($("bdo").firstChild, i);
		range.setEnd($("bdo").firstChild, i + 1);
		return range.getBoundingClientRect().left;
	}).every((x, i, all) => i === 0 || x > all[i - 1])`)
}

func TestBrowserEndChatWithoutMailAccount(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.post.stalled.Store(true)
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/chat/reference")
	startAnsweredChat(h, b, "Yes")

	b.run(`$("#end").click(), $("#end-yes").click()`)
	b.until(`d.activeElement === $("#rate-stars") && $("#save") && !$("#mail")`)
	b.run(`$("#stars").children[2].click()`)
	b.until(`$("#stars").textContent === "★★★☆☆"`)
}

func TestBrowserErrorFollowsItsField(t *testing.T) {
	t.Parallel()
	const described = `[...d.querySelectorAll('[aria-describedby~="start-error"], [aria-invalid]')].map((e) => e.id).join()`
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/chat/digital")
	b.until(`!$("#start").hidden`)

	b.run(`$("#start").requestSubmit()`)
	b.until(described + ` === "question"`)
	b.press("Maps?")
	b.until(described + ` === "" && $("#start-error").hidden`)
	b.run(`$("#start").requestSubmit()`)
	b.until(described + ` === "email"`)
}

func TestBrowserAskUsKeepsQuestion(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/faq?q=bikes+%26+C%2B%2B%3F")
	b.Click(".help-ask > a")
	b.until(`$("#question")?.value === "bikes & C++?" && !location.search`)
}
