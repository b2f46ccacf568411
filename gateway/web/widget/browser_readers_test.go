// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/web/webtest"
)

// kept is an expression: one link to "What we keep" can be seen.
const kept = `[...d.querySelectorAll('a[href^="/privacy?department=reference"]')].filter((a) => a.checkVisibility({visibilityProperty: true})).length === 1`

// With all staff offline, the form requires an email address. The retention notice is always shown.
func TestBrowserOffDuty(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.as("ana", &desk.SetDuty{})
	b := newBrowser(t)
	b.Do(chromedp.EmulateViewport(390, 844), chromedp.Navigate(h.urls[0]+"/chat/reference"))
	b.until(`$("#availability").textContent.startsWith("Nobody is on duty right now. Send us your question") && $("#email").required && $("#no-address").checkVisibility() && ` + kept)
	b.screenshot("off duty 390")
	h.as("ana", &desk.SetDuty{On: true})
	b.until(`$("#availability").textContent.startsWith("Library staff are here") && !$("#email").required && $("#no-address").hidden && ` + kept)
	b.disableScripts(true)
	b.Do(chromedp.Reload())
	if !b.isTrue(`$("#start").hidden && ` + kept) {
		t.Error("without scripts the form doesn't say what is kept")
	}
}

// whenZoomed is what holds for a patron who waits in a very low window.
var whenZoomed = map[string]string{
	"the status is whole":      `$("#status").scrollHeight <= $("#status").clientHeight && $("#status").getBoundingClientRect().top >= 0`,
	"the question is in sight": `$(".line .text").getBoundingClientRect().top >= $("#scroll").getBoundingClientRect().top`,
	"the FAQs are folded":      `!$("#meanwhile li").checkVisibility() && $("#meanwhile .faqs-fold").checkVisibility()`,
	"70 % are for the chat":    `($("#scroll").clientHeight + $("#compose").clientHeight) / innerHeight > 0.7`,
}

// At 400% zoom and in phone landscape, the queue status and question stay readable and the FAQs
// collapse.
func TestBrowserZoomedWhileWaiting(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{demo: true})
	h.publish(sampleFAQs()...)
	h.setHelplines()
	h.open("First in line")
	b := newBrowser(t)
	b.Inject(webtest.Axe(t))
	b.Do(chromedp.EmulateViewport(320, 256), chromedp.Navigate(h.urls[0]+"/"))
	b.until(`button`)
	b.run(`button.click()`)
	b.ask("Have you old maps?")
	b.until(`$("#status").textContent.includes("number 2") && $("#meanwhile li") && $('[data-tick="sent"]')`)

	for _, size := range [][2]int64{{568, 320}, {320, 256}} {
		b.Do(chromedp.EmulateViewport(size[0], size[1]))
		b.until(`frame.clientHeight === innerHeight && frame.clientWidth === innerWidth`)
		b.screenshot(fmt.Sprintf("zoomed %d", size[0]))
		for what, holds := range whenZoomed {
			if !b.isTrue(holds) {
				t.Errorf("%v: not true that %s", size, what)
			}
		}
	}

	b.Accessible("zoomed")
	b.run(`$("#meanwhile .faqs-fold").click()`)
	b.until(`$("#meanwhile li").checkVisibility() && $("#meanwhile .faqs-fold").ariaExpanded === "true"`)
}

// saved presses "Save this chat", and waits until the file's text makes an expression true.
func (b *browser) saved(expr string) {
	b.t.Helper()
	b.run(`d.defaultView.URL.createObjectURL = (blob) => (blob.text().then((text) => window.text = text), "#"), d.defaultView.HTMLAnchorElement.prototype.click = () => {}, $("#save").click()`)
	b.until(`window.text && ` + expr)
}

// A missed chat asks for an email address only once, and its saved transcript includes the date.
func TestBrowserUnanswered(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Is anybody there?")
	b.until(`$('[data-tick="sent"]')`)
	h.missNewestChat()
	b.until(`$("#contact-email").checkVisibility() && $("#save") && !$("#mail")`)
	b.saved(`/^Reference\n\n.*\d{4}\n\[.*\] You: Is anybody there\?/.test(text)`)
	b.run(`$("#contact-email").value = "mia@example.org", $("#contact").requestSubmit(), $("#contact-yes").click()`)
	b.until(`$("#contact").hidden && $("#mail")`)
}

// A chat that spans midnight shows each day's date when printed, but not on screen.
func TestBrowserPrintsDates(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Late")
	b.until(`$('[data-tick="sent"]')`)

	// For this browser, the first message is from yesterday.
	b.Inject(`{
		const parse = JSON.parse;
		JSON.parse = (text) => parse(text, (_, v) => v?.text === "Late" && v.at ? {...v, at: new Date(Date.parse(v.at) - 864e5).toISOString()} : v);
	}`)

	b.Do(chromedp.Reload())
	b.until(`$('[data-tick="sent"]')`)
	b.say("Early")
	b.say("Again")
	const days = `[...d.querySelectorAll(".line.patron")].map((l) => getComputedStyle(l, "::before").content)`
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 3 && ` + days + `.every((day) => day === "none")`)
	b.OnPaper()
	b.until(`(([first, second, third]) => /\d{4}/.test(first) && /\d{4}/.test(second) && first !== second && third === "none")(` + days + `)`)
}

// A transcript inserts the date when a chat passes midnight.
func TestTranscriptHasEachDate(t *testing.T) {
	h := newTestDesk(t, options{})
	now := h.store.Now().Std().UTC()
	midnight := now.Truncate(24 * time.Hour).Add(24 * time.Hour)
	h.advance(max(midnight.Sub(now)-10*time.Second, 0))
	chat, token, _ := h.open("Late")
	h.advance(11 * time.Second)
	h.call("POST", "/api/v1/chats/"+chat+"/messages", token, obj{"id": "m", "text": "Early"})
	want := "Late\n\n" + midnight.Format("2 January 2006") + "\n[00:00] You: Early"
	if got := string(h.call("GET", "/api/v1/chats/"+chat+"/transcript", token, nil).body); !strings.Contains(got, want) {
		t.Errorf("transcript = %q, want it to contain %q", got, want)
	}
}

// A zh-TW page gets the widget in Traditional Chinese, also after a reload.
func TestBrowserTraditionalCharacters(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = `<!doctype html><html lang="zh-TW"><title>Library</title><script src="/widget.js"></script>`
	b := newBrowser(t)
	b.Do(chromedp.Navigate(site.url))
	b.until(`button?.textContent === "線上諮詢"`)
	b.run(`button.click()`)
	b.ask("地圖在哪裡？")
	b.Do(chromedp.Reload())
	b.until(`$('[data-tick="sent"]') && $("#end").textContent === "結束聊天" && d.documentElement.lang === "zh-Hant-TW"`)
}

// During a whole chat in Turkish, no English interface text appears in the accessibility tree.
func TestBrowserInTurkish(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.changeReference(func(d *desk.Department) { d.PublicName = "Kütüphaneye sor" })
	site.pages["/"] = `<!doctype html><html lang="tr"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Kütüphane</title><script src="/widget.js" data-fields='{"Raf": "G 57"}'></script>`
	b := newBrowser(t)
	english := locale.Get(locale.Base)

	step := func(name string) {
		t.Helper()
		tree := b.Tree()
		for _, texts := range []locale.Texts{english.Button, english.Pages} {
			for _, text := range texts {
				if (len(text) > 3 && strings.Contains(tree, `"`+text+`"`)) || strings.Contains(tree, "Reference") {
					t.Fatalf("%s has %q:\n%s", name, text, tree)
				}
			}
		}

		b.screenshot("turkish " + name)
	}

	b.Do(chromedp.EmulateViewport(320, 568), chromedp.Navigate(site.url))
	b.until(`button?.textContent === "Bize sorun"`)
	b.press(kb.Tab + kb.Enter)
	b.until(`$("#question") && d.activeElement === $("#question") && $("h1").textContent === "Kütüphaneye sor"`)
	step("form")
	b.press("Çizgi romanlar nerede?")
	b.Do(chromedp.KeyEvent(kb.Enter, chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	b.until(`$('[data-tick="sent"]') && $("#pre").hidden && d.activeElement === $("#text") && $(".added").textContent === "Web sayfasının eklediği:\nRaf: G 57"`)
	step("waiting")
	n := site.lastChat(desk.Waiting)
	site.as("ana", &desk.ClaimChat{Chat: n})
	site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Birinci katta."})
	b.until(`$("#news").textContent === "Ana: Birinci katta." && $("#status").textContent === "Ana ile sohbet ediyorsunuz"`)
	site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(`!$("#rate").hidden`)
	step("closed")
	b.saved(`/^Kütüphaneye sor\n\n\d+ \p{L}+ \d{4}\n/u.test(text) && text.includes("Siz: Çizgi romanlar nerede?")`)
	b.Do(chromedp.Navigate(site.url + "/privacy?lang=tr"))
	step("privacy")
}

// An English page offers the browser's language at the top, and switching keeps the typed question.
func TestBrowserOwnLanguage(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = plainPage + `<script src="/widget.js"></script>`
	b := newBrowser(t)
	b.Inject(webtest.Axe(t))
	b.Inject(`Object.defineProperty(navigator, "language", {value: "tr-TR"})`)
	b.Do(chromedp.EmulateViewport(320, 568), chromedp.Navigate(site.url))
	b.run(`button.click()`)
	b.until(`$("#question") && d.activeElement === $("#question") && $("p.languages a").textContent === "Türkçe" && $("p.languages").getBoundingClientRect().top < 100`)
	b.screenshot("own language 320")
	b.Accessible("own language")
	b.press("Merhaba")
	b.run(`$("p.languages a").click()`)
	b.until(`$("#start-button")?.textContent === "Sohbeti başlat" && $("#question").value === "Merhaba" && !$("p.languages") && d.activeElement === $("#question")`)
	if _, _, page := site.page(0, "/faq/none?lang=tr"); !strings.Contains(page, "Bu sayfayı bulamıyoruz") {
		t.Errorf("a page that isn't there: %s", page)
	}
}
