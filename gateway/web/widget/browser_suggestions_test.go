// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// tabToSuggestion presses Tab until a suggestion has the focus.
func (b *browser) tabToSuggestion() {
	b.t.Helper()
	for range 10 {
		b.press(kb.Tab)
		if b.isTrue(focusOn(".faq-list summary")) {
			return
		}
	}
	b.t.Fatal("Tab does not reach a suggestion")
}

func TestBrowserSuggestionOpensInPlace(t *testing.T) {
	t.Parallel()
	for name, path := range map[string]string{"chat": "/chat/reference", "form": "/form/reference"} {
		t.Run(name, func(t *testing.T) {
			h := newQueueDesk(t)
			h.publish(append(sampleFAQs(), wideFAQ())...)
			h.publish(desk.FAQ{Slug: "a-wifi", Question: "Wireless: كيف؟", Answer: "eduroam هي الشبكة", Language: "ar"})
			b := newBrowser(t)
			b.Inject(webtest.Axe(t) + ";" + listen)
			b.Resize(webtest.PhoneWidth, webtest.PhoneHeight)
			b.Navigate(h.urls[0] + path)
			b.until(`$("#question").checkVisibility() && (!$("#choose") || !$("#choose").hidden)`)

			b.run(`$("#question").focus(), said.length = 0`)
			b.write("#question", "branches")
			b.until(`$(".faq-list summary")`)
			b.tabToSuggestion()
			b.press(kb.Enter)
			b.until(onlyTableScrolls)
			b.until(`[...d.querySelectorAll(".answer a")].map((a) => a.target + " " + a.href).join() ===
				"_blank " + location.origin + "/faq/renew,_blank https://maps.example/"`)
			b.run(`$(".answer img").src = Object.assign(d.createElement("canvas"), {width: 2000}).toDataURL()`)
			b.until(`$(".answer img").naturalWidth === 2000 && !$(".faq-vote") && ` + onlyTableScrolls)
			b.Accessible("open suggestion")

			// A new first result, and then results without the focused one.
			const stillReading = `d.activeElement.matches("[open] > summary") && $(".answer-table").checkVisibility()`
			b.write("#question", "wireless branches")
			b.until(`d.querySelectorAll(".faq-list > li").length === 2 && ` + stillReading)
			b.write("#question", "wireless books")
			b.until(`d.querySelectorAll(".faq-list > li").length === 4 && ` + stillReading)
			b.until(`said.join() === "1 answer may help,2 answers may help,4 answers may help"`)

			b.press(kb.Enter + kb.Enter) // reopening is no further view
			b.run(`$(".faq-list summary").click()`)
			b.until(`$(".faq-question").dir === "rtl" && $('.answer[dir="rtl"][lang="ar"]')`)
			h.services[0].commitFAQCounts(t.Context())
			if opened, unopened := h.faq("branches").Views, h.faq("renew").Views; opened != 1 || unopened != 0 {
				t.Errorf("got %d views of the opened FAQ and %d of another, want 1 and 0", opened, unopened)
			}

			// An FAQ that was withdrawn after the search.
			h.publish(desk.FAQ{Slug: "borrow", Question: "Borrowing?", Answer: "Secret.", State: desk.FAQDraft})
			b.run(`$(".faq-list > li:nth-child(2) summary").click()`)
			b.until(`$('.faq-body > a[target="_blank"][href^="/faq/borrow?"]') && !d.body.textContent.includes("Secret")`)
		})
	}
}

func TestBrowserReservesSuggestionRow(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(webtest.Axe(t))
	b.Do(chromedp.EmulateViewport(390, 350, chromedp.EmulateTouch, chromedp.EmulateMobile)) // above a keyboard
	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden && $("#suggested").offsetHeight === 0`) // no FAQs

	h.publish(sampleFAQs()...)
	const positions = `JSON.stringify(["[for=question]", "#name", "#start-button"].map((s) => $(s).getBoundingClientRect()))`
	for _, lang := range []string{"en", "ar"} {
		b.Navigate(h.urls[0] + "/chat/reference?lang=" + lang)
		b.until(`!$("#start").hidden && $("#suggested[data-has-faqs]")`)
		b.run(`$("#question").focus(), window.before = ` + positions)
		b.write("#question", "books and maps")
		b.until(`$(".faq-more")?.innerText === "+2" && before === ` + positions + ` && ` + inSight("#question, #suggested summary"))
		b.Accessible("reserved row")

		b.press(kb.Tab)
		b.until(focusOn("#suggested summary"))
		b.press(kb.Enter)
		b.until(`$(".answer") && $("#suggested li + li").checkVisibility() && ` + inSight("#suggested summary, .answer"))
		b.press(kb.Enter)
		b.until(`!$("#suggested li + li").checkVisibility()`)
		b.run(`$("#question").focus()`)
		b.write("#question", "")
		b.until(`!$("#suggested li")`)
	}

	// The keyboard opens below a long greeting.
	b.Do(chromedp.EmulateViewport(390, 664, chromedp.EmulateTouch, chromedp.EmulateMobile))
	b.run(`$("#start").before("We are moving. ".repeat(30)), $("#question").blur(), $("#question").focus()`)
	b.until(`innerHeight === 664 && ` + inSight("#question"))
	b.WaitForFrame() // or the page would see no change from the earlier 350 px
	b.Do(chromedp.EmulateViewport(390, 350, chromedp.EmulateTouch, chromedp.EmulateMobile))
	b.write("#question", "books")
	b.until(`innerHeight === 350 && $("#suggested li") && ` + inSight("#question, #suggested summary"))

	b.Do(chromedp.EmulateViewport(1280, 800))
	b.until(`$("#question + #suggested").offsetHeight === 32`)
}

func TestBrowserPreviewIsTheAnswersOpening(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{faqs: &index{good: true, hits: []FAQHit{{Slug: "card", Snippet: "away by chat", Score: 1}}}})
	h.publish(desk.FAQ{Slug: "card", Question: "Lost card?", Answer: "Tell us straight away by chat."})
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.ask("lost card")
	b.until(`$(".faq-preview")?.innerText === "Tell us straight away by chat."`)
}

func TestBrowserReadsSuggestionWhileWaiting(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	h.publish(desk.FAQ{Slug: "renew", Question: "How do I renew books?", Answer: strings.Repeat("Open My loans.\n\n", 40)})
	b := newBrowser(t)
	b.Resize(webtest.PhoneWidth, webtest.PhoneHeight)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.ask("books")
	n := h.lastChat(desk.Waiting)
	b.until(`$(".faq-preview")?.innerText === "Twenty, for four weeks." && !$("li + li .faq-vote").checkVisibility()`)

	b.clickAt("#meanwhile li + li summary")
	b.until(`$(".answer") && $("li + li .faq-vote").checkVisibility() && ` + inSight("[open] > summary, .answer p"))
	b.Reachable("long answer")

	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n)
	h.advance(61 * time.Second)
	b.until(`$("#keep-waiting") && $(".answer").checkVisibility()`)

	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`!$("#meanwhile li") && ` + focusOn("#lines [open] > summary"))
}
