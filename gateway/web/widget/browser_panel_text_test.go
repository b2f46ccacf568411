// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
)

// resizeToPanel gives the page the panel's size on a laptop.
func (b *browser) resizeToPanel() { b.Resize(392, 555) }

func TestOnlyHomePageAndFormShowGreeting(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	h.changeReference(addTexts)

	for path, want := range map[string]bool{
		"/faq": true, "/form/reference": true, "/faq/renew": false, "/faq?view=all": false, "/faq?q=books": false,
	} {
		got := h.navigate(get, path)
		assertFormPage(t, got, 200, "The catalogue is down.")
		if shown := strings.Contains(string(got.body), "Welcome!"); shown != want {
			t.Errorf("%s: shows the Greeting = %t, want %t", path, shown, want)
		}
	}
}

func TestBrowserOwnTextsShortenOurs(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)
	b := newBrowser(t)
	status := func(text string) { t.Helper(); b.until(`$("#availability").textContent === "` + text + `"`) }

	b.Navigate(h.urls[0] + "/chat/reference")
	status("Chat is open")
	h.show("ana", desk.ShowDND)
	status("No one can answer right now. Ask anyway, and someone will answer as soon as they can.")
	h.as("ana", &desk.SetDuty{})
	status("Nobody is on duty right now.")

	b.write("#email", "mia@patron.example")
	b.write("#question", "And the globes?")
	b.run(`$("#start").requestSubmit()`)
	b.until(`/^Your question is number \d+ We’ll reply to this address.$/.test($("#asked-text").textContent) && !$("#outage").checkVisibility()`)

	b.run(`$("#asked-more").click()`)
	h.changeReference(func(d *desk.Department) { d.OfflineMessage = "" })
	status("Nobody is on duty right now. Send us your question and we’ll reply by email.")
}

func TestBrowserLateChatDropsGreeting(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.ask("Is anybody there?")
	b.until(`$("#scroll #waiting-greeting").checkVisibility()`)

	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, h.lastChat(desk.Waiting))
	h.advance(61 * time.Second)
	b.until(`$("#after").innerText.startsWith("This is taking longer than usual.\n") && !$("#waiting-greeting").checkVisibility()`)
	b.until(`!$("#after").innerText.includes("Keep waiting, or")`)
	b.run(`$("#keep-waiting").click()`)
	b.until(`$("#contact").hidden && ` + inSight("#unanswered-text"))
}

// The library's text suggests leaving an address. Below the patron's own address, it would read as the next step.
func TestBrowserUnansweredTextComesBeforeAddress(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.site.changeReference(addTexts)
	n := c.start("/first")
	c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})

	c.until(`$("#after-address").textContent === "mia@patron.example" && $("#unanswered-text").checkVisibility()`)
	c.assertNow(`$("#unanswered-text").getBoundingClientRect().bottom <= $("#after-text").getBoundingClientRect().top`)
}

func TestBrowserQuestionShowsThreeLinesWhereTheyFit(t *testing.T) {
	t.Parallel()
	const threeLines = `($("#question").value = "1\n2\n3", $("#question").scrollHeight <= $("#question").clientHeight)`
	h := newTestDesk(t, options{})
	b := newBrowser(t)

	// A phone, at a library without FAQs.
	b.Resize(390, 664)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden`)
	if !b.isTrue(threeLines) {
		t.Error("without FAQs, three lines do not fit")
	}

	// The same phone, with suggestions.
	h.publish(sampleFAQs()...)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden`)
	b.write("#question", "books and maps")
	b.until(`$("#suggested li") && ` + inSight("#question, #suggested summary, #email, #start-button"))
	if !b.isTrue(threeLines) {
		t.Error("above the suggestions, three lines do not fit")
	}
}

func TestBrowserSuggestionsMoveNoFieldBelowResizedQuestion(t *testing.T) {
	t.Parallel()
	const emailTop = `$("#email").getBoundingClientRect().top`
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	b := newBrowser(t)
	b.Resize(392, 720)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden && $("#availability").textContent`)

	// Dragging the box's corner sets this style.
	b.run(`($("#question").style.height = "140px", window.emailTop = ` + emailTop + `)`)
	b.write("#question", "books and maps")
	b.until(`$("#suggested li")`)
	if !b.isTrue(emailTop + ` === window.emailTop`) {
		t.Error("the email field moved when the suggestions appeared")
	}
}

func TestBrowserSuggestionsKeepEndOfQuestionInView(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	b := newBrowser(t)
	b.resizeToPanel()
	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden && $("#availability").textContent`)

	b.run(`(window.box = $("#question"), box.focus())`)
	b.write("#question", "books\nand\nmaps")
	b.until(`$("#suggested li") && box.scrollHeight > box.clientHeight`)
	b.until(`box.scrollTop + box.clientHeight >= box.scrollHeight - 1`)
}

// readWhileClaimed opens an FAQ by keyboard while the chat waits, and has Ana claim the chat and reply.
func readWhileClaimed(t *testing.T, answer string) (*testDesk, *browser, desk.Result) {
	t.Helper()
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)
	h.publish(desk.FAQ{Slug: "renew", Question: "How do I renew books?", Answer: answer})
	b := newBrowser(t)
	b.resizeToPanel()
	b.Navigate(h.urls[0] + "/chat/reference")
	b.ask("renew books")

	b.until(`$("#meanwhile summary") && $('[data-tick="sent"]') && !$(".faq-vote").checkVisibility()`)
	b.run(`$("#meanwhile summary").focus()`)
	b.press(kb.Enter)
	b.until(`$(".answer") && $(".faq-vote").checkVisibility() && ` + inSight("[open] > summary"))

	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	result := h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Which book is it?"})
	b.until(`[...$("#lines").children].map((e) => e.classList[1]).join() === "patron,faq-aside,note,staff"`)
	b.until(`!$(".faq-vote") && ` + focusOn("#lines [open] > summary") + ` && ` + inSight("[open] > summary"))
	return h, b, result
}

func TestBrowserOpenFAQStaysWhenClaimed(t *testing.T) {
	t.Parallel()
	h, b, result := readWhileClaimed(t, "Open My loans.")
	b.until(`$("#newer").hidden && ` + inSight(".answer p, .line.staff .text"))
	h.until("seen", func(c *desk.Chat) bool { return c.Shown == result.Seq }, result.Chat)

	h.as("ana", &desk.CloseChat{Chat: result.Chat, Tags: []string{"printing"}})
	b.until(`!$("#rate").hidden && ` + inSight(".line.staff .text, #clear"))
	b.run(`URL.createObjectURL = (blob) => (blob.text().then((text) => window.saved = text), "#"), HTMLAnchorElement.prototype.click = () => {}, $("#save").click()`)
	b.until(`window.saved?.includes("Which book") && !saved.includes("My loans")`)
	b.OnPaper()
	b.until(`$(".line.staff").checkVisibility() && !$(".answer").checkVisibility()`)

	b.run(`$("#again").click()`)
	b.until(`!$(".answer")`)
}

func TestBrowserReplyBelowLongFAQStaysUnseen(t *testing.T) {
	t.Parallel()
	h, b, result := readWhileClaimed(t, strings.Repeat("Open My loans.\n\n", 60))
	h.until("received, but not seen", func(c *desk.Chat) bool { return c.Received == result.Seq && c.Shown < result.Seq }, result.Chat)

	b.clickAt("#newer")
	b.until(`$("#newer").hidden && ` + inSight(".line.staff .text"))
	h.until("seen", func(c *desk.Chat) bool { return c.Shown == result.Seq }, result.Chat)
}

func TestBrowserEndedChatShowsAnswerAndActions(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)
	b := newBrowser(t)
	b.resizeToPanel()
	n, reply := startClaimedChat(h, chatDriver{b, func(department string) { b.Navigate(h.urls[0] + "/chat/" + department) }})

	seq := reply("Sign in to your account and choose Renew all.")
	h.until("seen", func(c *desk.Chat) bool { return c.Shown == seq }, n)
	h.as("ana", &desk.CloseChat{Chat: n, Force: true, Tags: []string{"printing"}})
	b.until(`!$("#rate").hidden && ` + inSight(".line.staff .text, #goodbye, #stars, #copy, #again, #clear, #compose-hint"))
}

func TestBrowserMissedChatKnowsAddress(t *testing.T) {
	t.Parallel()
	for name, holding := range map[string]bool{"holding reply": true, "no reply": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newPublicComputer(t)
			n := c.start("/first")
			if holding {
				c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "One moment, please.", Holding: true})
			}
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})

			const promised = `$("#status").textContent === "Sorry, nobody could answer in time." && $("#contact").hidden &&
				$("#after-text").textContent.endsWith("We’ll reply to:") && $("#after-address").textContent === "mia@patron.example"`
			c.until(promised)
			c.Navigate(c.site.url + "/second")
			c.until(promised)
		})
	}
}

func TestBrowserClosedTextDoesNotGoStale(t *testing.T) {
	t.Parallel()
	visitClosed := func(t *testing.T, attributes string) (*website, *browser) {
		site := newWebsite(t, false)
		site.as("ana", &desk.SetDuty{})
		site.forgetDepartments()
		b := newBrowser(t)
		b.Inject(movableClock)
		site.visit(b, "en", embedTag("widget.js?for=reference", attributes))
		b.untilButton("reference", "Send a question", teal)
		return site, b
	}

	t.Run("after 15 minutes", func(t *testing.T) {
		_, b := visitClosed(t, "")
		b.run(`localStorage.ahead = 15 * 60000, d.dispatchEvent(new Event("visibilitychange"))`)
		b.untilButton("reference", "Chat with us", teal)
	})
	t.Run("panel", func(t *testing.T) {
		site, b := visitClosed(t, "")
		b.run(`button.click()`)
		b.until(`$("#availability.closed")?.textContent`)
		site.as("ana", &desk.SetDuty{On: true})
		b.until(`$("#availability.online")`)
		b.run(`$("#close").click()`)
		b.untilButton("reference", "Chat with us", teal)
	})
	t.Run("invitation", func(t *testing.T) {
		site, b := visitClosed(t, `data-invite="1"`)
		site.as("ana", &desk.SetDuty{On: true})
		site.forgetDepartments()
		b.until(bubble + ` && button.textContent === "Chat with us"`)
	})
}
