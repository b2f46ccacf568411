// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// disableScripts keeps the pages' own scripts from running, or lets them run again. What the test
// evaluates runs either way, but its timers don't, and axe needs some.
func (b *browser) disableScripts(on bool) {
	b.t.Helper()
	b.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: on})
		return err
	}))
}

// Searching, voting and asking work without JavaScript, and each page passes axe.
func TestBrowserWithoutScripts(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	h.fields("digital", twoFields)
	b := newBrowser(t)
	b.disableScripts(true)
	b.Do(chromedp.EmulateViewport(320, 900))

	at := func(state string) {
		b.disableScripts(false) // the page has been read without them
		b.Do(chromedp.Evaluate[chromedp.Void](axe + ";1"))
		b.Reachable(state)
		b.Accessible(state, func(scheme string) {
			dir := os.Getenv("REFDESK_SHOTS")
			if dir == "" {
				return
			}

			png, err := chromedp.Run(b.Ctx, chromedp.CaptureScreenshot())
			if err == nil {
				err = os.WriteFile(filepath.Join(dir, "plain-"+state+"-360-"+scheme+".png"), png, 0o600)
			}
			if err != nil {
				t.Fatal(err)
			}
		})

		b.disableScripts(true)
	}

	b.Do(chromedp.Navigate(h.urls[0] + "/chat/digital"))
	b.until(`$(".ask") && $(".ask").offsetHeight > 0 && $("#start").hidden`)
	at("start")
	b.run(`$(".find input").focus()`)
	b.press("maps" + kb.Enter)
	b.until(`location.pathname === "/faq" && $(".help-links a")`)
	at("found")
	b.run(`$(".help-links a").click()`)
	b.until(`$("form.help-vote")`)
	b.run(`$('.help-vote button[value="1"]').click()`)
	b.until(`!$("form.help-vote") && $('[role="status"]')`)
	at("voted")
	if got := h.faq("maps").Up; got != 1 {
		t.Errorf("%d votes", got)
	}

	b.until(`$('#ask a[href^="/form/digital"]')`)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/digital"))
	b.until(`$("#ask-question")`)
	h.advance(3 * time.Second)
	b.run(`($("#ask-question").value = "Old <b>maps</b>?", $("#ask-email").value = "a@gmail", $("#ask-field-0").value = "Law", $(".ask button").click())`)
	b.until(`$("#ask-error") && $("#ask-question").value === "Old <b>maps</b>?" && $("#ask-field-0").value === "Law"`)
	at("error")
	b.run(`($("#ask-email").value = "noor@example.org", $(".ask button").click())`)
	b.until(`$(".address") && $(".address").textContent === "noor@example.org"`)
	at("asked")
	if got := h.listTickets("digital"); len(got) != 1 || !strings.HasSuffix(got[0], "Old <b>maps</b>?\n\nFaculty: Law") {
		t.Errorf("asked: %q", got)
	}
}

// If starting a chat fails and the desk comes back closed, the form switches to email, keeps the
// question and says that it was not sent.
func TestBrowserQuestionNotSent(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.until(`!$("#start").hidden`)
	b.run(`window.fetch = () => Promise.reject(new TypeError("down")), 0`)
	b.write("#question", "Where are the maps?")
	b.run(`$("#start").requestSubmit()`)
	b.until(`$("#start-error").textContent.startsWith("We couldn’t start")`)
	b.run(`window.fetch = async () => Response.json([{id: "reference", state: "closed"}]), 0`)
	b.until(`$("#app").dataset.way === "mail" && $("#question").value === "Where are the maps?"`)
	b.until(`!$("#start-error").hidden && $("#start-error").textContent.includes("hasn’t been sent")`)
}

// The email question form, the contact form and the rating work by keyboard.
func TestBrowserKeyboardMail(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/digital"))
	b.until(`!$("#start").hidden`)
	b.run(`$("#availability").focus()`)
	b.press(kb.Tab)
	b.until(`document.activeElement === $("#question")`)
	b.press("Where are the maps?" + kb.Tab + kb.Tab + "noor@example.org" + kb.Enter)
	b.until(`!$("#asked").hidden && document.activeElement === $("#asked")`)
	if got := h.listTickets("digital"); len(got) != 1 {
		t.Errorf("asked: %q", got)
	}
	b.press(kb.Tab + kb.Enter)
	b.until(`$("#asked").hidden && document.activeElement === $("#question")`)

	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hi"})
	h.as("ana", &desk.RequestContact{Chat: n})
	b.until(`!$("#contact").hidden`)
	b.run(`$("#contact-email").focus()`)
	b.press("noor@example.org" + kb.Enter)
	b.until(`document.activeElement === $("#contact-yes") && $("#contact-address").textContent === "noor@example.org"`)
	b.press(kb.Tab + kb.Enter) // change it
	b.until(`document.activeElement === $("#contact-email")`)
	b.press(kb.End + ".uk" + kb.Enter)
	b.until(`document.activeElement === $("#contact-yes")`)
	b.press(kb.Enter)
	b.until(`$("#after-address").textContent === "noor@example.org.uk" && $("#contact").hidden`)
	h.until("given", func(c *desk.Chat) bool { return c.Email == "noor@example.org.uk" }, n)
	// Asked again, for the mail came back: the form is there again.
	h.as("ana", &desk.RequestContact{Chat: n})
	b.until(`!$("#contact").hidden && $("#after-address").hidden`)
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(`!$("#rate").hidden`)
	b.run(`$(".star").focus()`)
	b.press(kb.Tab + kb.Tab + kb.Tab + kb.Tab + kb.Enter)
	h.until("rated", func(c *desk.Chat) bool { return c.Score == 5 }, n)
	b.until(`$('.star[aria-pressed="true"]').getAttribute("aria-label") === "5 of 5"`)
	// The rating is there again after a reload, and the address form with it.
	b.Do(chromedp.Reload())
	b.until(`$("#rate") && !$("#rate").hidden && $("#rate-more").hidden && !$("#contact").hidden && d.querySelectorAll(".star.on").length === 5`)
}

// A patron who gave an email address is not asked again on leaving, and can still return to the chat.
func TestBrowserKeepsEmailOnLeave(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.until(`$("#start") && !$("#start").hidden`)
	b.run(`$("#email").value = "noor@example.org"`)
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	b.run(`$("#end").click(), $("#end-yes")?.click()`)
	h.until("in its ticket", func(c *desk.Chat) bool { return c.FollowUp == desk.WaitInTicket }, n)
	b.until(`$("#after-address").textContent === "noor@example.org" && $("#contact").hidden && $("#back")`)
}

// If the desk closes while a patron is typing, the question is kept and can be sent as a ticket.
func TestBrowserClosesWhileWriting(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.until(`$("#availability").className === "availability online"`)
	b.run(`$("#question").value = "Where are the maps?"`)
	if err := h.store.Admin(&desk.CloseSession{ID: "session-of-ana-0123456789"}); err != nil {
		t.Fatal(err)
	}

	b.until(`$("#availability").className === "availability closed" && $("#start-button").textContent === "Send question"`)
	b.run(`$("#email").value = "noor@example.org", $("#start").requestSubmit()`)
	b.until(`$("#asked-address").textContent === "noor@example.org"`)
	if got := h.listTickets("reference"); len(got) != 1 || !strings.HasSuffix(got[0], "Where are the maps?") {
		t.Errorf("asked: %q", got)
	}
}
