// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/webtest"
)

// show sets how a member of staff shows.
func (h *testDesk) show(account string, s desk.PresenceShow) {
	h.t.Helper()
	if err := h.store.Admin(&desk.SetShow{ID: desktest.SessionID(account), Show: s}); err != nil {
		h.t.Fatal(err)
	}
}

// walk leads a browser through every state of the demo page and the chat page and calls at in each.
func walk(t *testing.T, b *browser, at func(state string)) {
	t.Helper()
	h := newTestDesk(t, options{demo: true, keeper: &fakeMultiKeeper{}})
	b.Do(chromedp.Navigate(h.urls[0] + "/"))
	b.until(`button`)
	at("demo")
	b.run(`button.click()`)
	b.until(`$("#start") && !$("#start").hidden`)
	at("demo-start")
	b.ask("Do you have maps?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "We do, in the reading room on the second floor."})
	b.until(`d.querySelectorAll(".line.staff").length === 1`)
	at("demo-talking")
	b.Do(chromedp.Navigate(h.urls[0] + "/faq/nowhere"))
	b.run(`sessionStorage.clear()`)
	at("notice")

	chat := chatDriver{b, func(department string) { b.Navigate(h.urls[0] + "/chat/" + department) }}
	walkWidget(h, chat, at)
	walkPages(h, b, at)
	walkMissed(h, chat, at)
	walkTrouble(h, chat, at)
}

// walkWidget goes through the states of the chat page while the desk works.
func walkWidget(h *testDesk, b chatDriver, at func(state string)) {
	b.open("digital")
	b.until(`$("#availability").textContent !== ""`)
	at("closed")
	b.open("reference")
	b.until(`$("#start") && !$("#start").hidden`)
	at("start")
	b.run(`$("#start").requestSubmit()`)
	b.until(`!$("#start-error").hidden`)
	at("start-error")
	h.show("ana", desk.ShowDND)
	b.until(`$("#availability").className === "availability away"`)
	at("away")
	h.show("ana", desk.ShowOnline)
	walkChat(h, b, at)
	walkFiles(h, b, at)
	walkMail(h, b, at)
}

// walkMail visits the states in which a question is answered by email.
func walkMail(h *testDesk, b chatDriver, at func(state string)) {
	h.publish(sampleFAQs()...)
	h.fields("digital", twoFields)
	b.open("digital")
	b.until(`!$("#start").hidden`)
	b.write("#question", "how many books")
	b.until(`d.querySelectorAll("#suggested li").length === 2`)
	at("closed-found")
	b.write("#question", "parking for bicycles")
	b.until(`!$("#suggested li")`)
	b.run(`$("#start").requestSubmit()`)
	b.until(`!$("#start-error").hidden`)
	at("closed-error")
	b.attach("scan of the letter from the county record office, page 1.pdf", "%PDF-1.7", "notes.txt", "x")
	b.until(`d.querySelectorAll("#attachments .help-file").length === 2`)
	at("closed-files")
	b.run(`d.querySelectorAll("#attachments button").forEach((remove) => remove.click())`)
	b.run(`$("#question").value = "Can I read the newspapers at home?", $("#email").value = "noor.vandenberg-ashworth@students.willowmere.example", $("#field-0").value = "Law"`)
	b.run(`$("#start").requestSubmit()`)
	b.until(`!$("#asked").hidden && $("#start").hidden`)
	at("asked")

	b.open("reference")
	b.until(`$("#start") && !$("#start").hidden`)
	b.write("#question", "where are the old maps")
	b.until(`d.querySelectorAll("#suggested li").length === 1`)
	at("suggested")
	h.show("ana", desk.ShowDND)
	b.until(`$("#availability").className === "availability away" && !$("#other-way").hidden`)
	b.run(`$("#other-way").click()`)
	at("away-by-mail")
	h.show("ana", desk.ShowOnline)
	b.until(`$("#availability").className === "availability online"`)
	b.run(`$("#other-way").click()`)

	b.ask("Have you old maps?")
	n := h.lastChat(desk.Waiting)
	b.until(`d.querySelectorAll("#meanwhile li").length === 1`)
	at("waiting-suggested")
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n)
	h.advance(61 * time.Second)
	b.until(`$("#keep-waiting")`)
	at("late")
	b.run(`$("#contact-email").value = "nobody", $("#contact").requestSubmit()`)
	b.until(`$("#contact-note").textContent !== ""`)
	at("late-error")
	b.run(`$("#contact-email").value = "noor@example.org", $("#contact").requestSubmit()`)
	b.until(`!$("#contact-check").hidden`)
	h.until("kept before it is confirmed", func(c *desk.Chat) bool { return c.Email == "noor@example.org" }, n)
	at("contact-check")
	b.run(`$("#contact-yes").click()`)
	b.until(`$("#after-text").textContent.includes("Your question is number")`)
	at("mailed")
	h.until("goes on by mail", func(c *desk.Chat) bool { return c.State == desk.Ticketed && c.Email == "noor@example.org" }, n)
	b.run(`$("#again").click()`)

	b.ask("Have you old maps?")
	n = h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "I have to ask a colleague who is here on Monday."})
	h.as("ana", &desk.OpenTicket{Chat: n})
	b.until(`!$("#contact").hidden`)
	at("contact-wanted")
	b.run(`$("#contact-email").value = "noor@example.org", $("#contact").requestSubmit()`)
	b.run(`$("#contact-yes").click()`)
	b.until(`$("#contact").hidden && !$("#after-address").hidden && $("#after-text").textContent.includes("Your question is number")`)
	at("ticket")
	h.advance(11 * time.Minute)
	b.until(`$("#here")`)
	at("still")
	b.run(`$("#here").click()`)
	b.until(`!$("#here")`)
	h.advance(16 * time.Minute)
	b.until(`$("#app").dataset.phase === "closed" && $("#rate").hidden`)
	at("over-silent")
	b.run(`$("#again").click()`)

	b.ask("Have you old maps?")
	n = h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes, on the third floor."})
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(`$("#app").dataset.phase === "closed" && !$("#rate").hidden`)
	at("over-answered")
	b.run(`d.querySelectorAll(".star")[3].click()`)
	b.until(`!$("#rate-more").hidden`)
	at("rated")
	b.run(`$("#rate-comment").value = "Kind and fast", $("#rate").requestSubmit()`)
	b.until(`$("#rate-more").hidden && $("#rate-note").textContent !== ""`)
	h.until("rated", func(c *desk.Chat) bool { return c.Score == 4 && c.Comment == "Kind and fast" }, n)
	b.run(`$("#again").click()`)

	b.ask("Have you old maps?")
	n = h.lastChat(desk.Waiting)
	b.until(`d.querySelectorAll("#meanwhile li button").length === 2`)
	b.run(`$("#meanwhile li button").click()`)
	b.until(`$("#status").textContent.includes("Great!")`)
	at("helped")
	h.until("left, and on no list", func(c *desk.Chat) bool { return c.State == desk.Missed && c.List() == desk.Dismissed }, n)
	b.run(`$("#again").click()`)
}

// walkPages goes through the pages about FAQs, and what a browser without scripts sees.
func walkPages(h *testDesk, b *browser, at func(state string)) {
	h.publish(desk.FAQ{
		Slug:     "hostile",
		Question: hostileText,
		Topics:   []string{hostileText},
		Also:     []string{hostileText},
		Answer:   hostileText + "\n\n# Heading\n\n| A | B |\n|---|---|\n| one | " + strings.Repeat("wide ", 40) + "|\n\n- a\n- b\n\n> said\n\n```\ncode\n```\n",
	})

	for _, p := range [][2]string{
		{"faqs", "/faq"},
		{"faqs-arabic", "/faq?lang=ar"},
		{"faqs-found", "/faq?q=books"},
		{"faqs-none", "/faq?q=parking"},
		{"faq", "/faq/maps"},
		{"privacy", "/privacy"},
		{"faq-hostile", "/faq/hostile"},
		{"faq-voted", "/faq/maps?voted=up"},
		{"faq-mirrored", "/faq/maps?lang=ar-XB"},
		{"transcript", h.lastMailedLink()},
		{"transcript-over", transcriptPath + h.services[0].cfg.Links.Sign(transcriptPurpose, h.store.Now().Std(), "1", "", "fr")},
		{"start-mirrored", "/chat/reference?lang=ar-XB"},
		{"start-longer", "/chat/reference?lang=en-XA"},
	} {
		b.Do(chromedp.Navigate(h.urls[0] + p[1]))
		b.until(`d.readyState === "complete" && (!$("#availability") || $("#availability").textContent !== "")`)
		at(p[0])
	}

	b.Do(chromedp.Navigate(h.urls[0] + "/"))
	const box = `document.querySelector(".demo-find div").shadowRoot`
	search := func(text string) {
		b.run(`(` + box + `.querySelector("#q").value = "` + text + `", ` + box + `.querySelector("#q").dispatchEvent(new Event("input")))`)
	}

	b.until(`document.querySelector(".demo-find div")`)
	search("books")
	b.until(box + `.querySelectorAll("li").length === 2`)
	b.run(`document.querySelector(".demo-find").scrollIntoView()`)
	at("demo-faq")
	search("parking")
	b.until(box + `.querySelector(".said a")`)
	at("demo-faq-none")
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
}

// hostileText would break out wherever a page can put it.
const hostileText = `"></p><script>document.title="broken"</script><img src=x onerror='document.title="broken"'>[x](javascript:alert(1))`

// walkChat goes through a chat that is answered.
func walkChat(h *testDesk, b chatDriver, at func(state string)) {
	b.ask("Hello! I am looking for a map of Willowmere from before 1900. Is there one that I can look at?")
	n := h.lastChat(desk.Waiting)
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 1`)
	at("waiting")
	h.as("ana", &desk.ClaimChat{Chat: n})
	for _, text := range []string{
		"Good morning, Ana here. Let me have a look.",
		"We have three, the best is from 1872: https://maps.example/willowmere-1872",
		"مرحبا بكم في المكتبة. لدينا ثلاث خرائط قديمة.\nThe catalogue has them under \u200eW 1872\u200e.",
	} {
		h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: text})
	}
	b.until(`d.querySelectorAll(".line.staff").length === 3`)
	b.say("Wonderful, thank you 😀\nمرحبا بكم")
	b.say("Two lines in one minute")
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 3`)
	h.hints.Publish(Typing{Chat: n, On: true})
	b.until(`!$("#typing").hidden`)
	at("talking")
	h.postManyReplies(n)
	b.until(`$("#log").textContent.includes("Shelf 20")`)
	at("long-conversation")
	b.scrollUp()
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Shall I fetch one?"})
	b.until(`$("#log").textContent.includes("Shall I fetch one?")`)
	at("new-message")
	b.run(`$("#text").value = "x".repeat(4001), $("#text").dispatchEvent(new Event("input"))`)
	b.until(`!$("#compose-error").hidden`)
	at("too-long")
	b.run(`$("#text").value = "", $("#text").dispatchEvent(new Event("input"))`)
	b.run(`$("#end").click()`)
	at("end")
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(`$("#app").dataset.phase === "closed"`)
	at("over")
	b.run(`$("#copy").click()`)
	at("over-copies")
	b.run(`$("#mail").click()`)
	b.until(`d.activeElement === $("#letter-email")`)
	b.run(`$("#letter-email").value = "nobody", $("#letter").requestSubmit()`)
	b.until(`$("#letter-note").textContent !== ""`)
	at("letter-error")
	b.run(`$("#letter-email").value = "noor.vandenberg-ashworth@students.willowmere.example", $("#letter").requestSubmit()`)
	b.until(`$("#letter").hidden && !$("#letter-address").hidden && d.activeElement === $("#mail")`)
	at("letter-sent")
	b.run(`$("#again").click()`)

	b.ask("Are you open on Sunday?")
	n = h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes, from ten to four."})
	b.until(`d.querySelectorAll(".line.staff").length === 1`)
	h.as("ana", &desk.ReleaseChat{Chat: n})
	b.until(`$("#app").dataset.phase === "waiting" && $("#log").textContent.includes("Ana has left the chat.")`)
	at("returned")
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#app").dataset.phase === "talking"`)
	b.run(`$("#end").click(), $("#end-yes").click()`)
	b.until(`$("#app").dataset.phase === "left" && !$("#rate").hidden`)
	at("left-answered")
	b.run(`d.querySelectorAll(".star")[4].click()`)
	b.until(`!$("#rate-more").hidden`)
	at("left-rated")
	h.until("rated while it is open for staff", func(c *desk.Chat) bool { return c.State == desk.Claimed && c.Score == 5 }, n)
	b.run(`d.querySelectorAll(".star")[1].click()`)
	h.until("rated again", func(c *desk.Chat) bool { return c.Score == 2 }, n)
	b.run(`$("#again").click()`)
}

// walkMissed goes through a chat that ends without an answer.
func walkMissed(h *testDesk, b chatDriver, at func(state string)) {
	b.ask("Is anybody there?")
	h.missNewestChat()
	b.until(`$("#app").dataset.phase === "missed"`)
	at("missed")
	b.run(`$("#again").click()`)
}

// walkTrouble goes through what may go wrong, with texts and names as long as they may be. The
// server dies at its end.
func walkTrouble(h *testDesk, b chatDriver, at func(state string)) {
	b.ask("I have to go")
	b.run(`$("#end").click(), $("#end-yes").click()`)
	b.until(`$("#app").dataset.phase === "left"`)
	at("left")
	b.run(`$("#again").click()`)
	long := "Anastasia-Wilhelmina " + strings.Repeat("Bartholomew", 6)
	err := h.store.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account: "ana", Name: "Ana", PublicName: long, Role: desk.RoleOperator, Departments: []string{"reference"},
	}})
	if err == nil {
		err = h.store.Admin(&desk.SetDepartment{Department: desk.Department{
			ID:      "reference",
			Name:    "Reference, Interlibrary Loans and " + strings.Repeat("Sondersammlungs", 4),
			Tags:    []string{"printing"},
			Default: true,
		}})
	}

	if err != nil {
		h.t.Fatal(err)
	}

	h.services[0].departmentCache.list = nil
	b.open("reference")
	b.ask("How long may a line be?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: strings.Repeat("w", 4000)})
	b.say(strings.Repeat("how long is a line of four thousand characters? ", 83))
	b.until(`d.querySelectorAll(".line.staff").length === 1 && d.querySelectorAll('[data-tick="sent"]').length === 2`)
	at("long")
	h.kill(0)
	b.say("Is this still here?")
	b.until(`$("#banner").textContent !== ""`)
	at("offline")
}

// TestShots saves screenshots of the widget's states in REFDESK_SHOTS for manual review.
func TestShots(t *testing.T) {
	dir := os.Getenv("REFDESK_SHOTS")
	if dir == "" {
		t.Skip("REFDESK_SHOTS is not set")
	}

	for _, scheme := range []string{"light", "dark"} {
		for width, height := range map[int64]int64{360: 740, webtest.LaptopWidth: webtest.LaptopHeight} {
			b := newBrowser(t)
			b.Do(chromedp.EmulateViewport(width, height))
			b.Prefers("prefers-color-scheme", scheme)
			walk(t, b, func(state string) {
				png, err := chromedp.Run(b.Ctx, chromedp.CaptureScreenshot())
				if err != nil {
					t.Fatal(err)
				}
				file := filepath.Join(dir, state+"-"+strconv.FormatInt(width, 10)+"-"+scheme+".png")
				if err := os.WriteFile(file, png, 0o600); err != nil {
					t.Fatal(err)
				}
			})
		}
	}
}

// Every widget state passes the accessibility checks, with messages inside the log role and scrolled
// to the end.
func TestBrowserAccessible(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	for name, width := range map[string]int64{"wide": 1280, "narrow": 320} {
		if width > 320 && !webtest.Thorough() { // the chat is as wide there as on a phone
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newBrowser(t)
			b.Inject(axe)
			b.Do(chromedp.EmulateViewport(width, webtest.LaptopHeight))
			accessible := b.Accessible
			if width > 320 {
				accessible = b.AccessibleWide
			}

			walk(t, b, func(state string) {
				b.until(`!$("#log") || $("#log").scrollHeight - $("#log").scrollTop - $("#log").clientHeight < 60`)
				accessible(state)
				b.Reachable(state)
				if b.isTrue(`d.querySelector(".line") && !$('[role="log"] > ul > li.line')`) {
					t.Errorf("%s: the messages are not a list inside the log", state)
				}
			})
		})
	}
}

// isTrue evaluates a condition now.
func (b *browser) isTrue(expr string) bool {
	b.t.Helper()
	ok, err := chromedp.Run(b.Ctx, chromedp.Evaluate[bool](in+"!!("+expr+")})()"))
	if err != nil {
		b.t.Fatal(err)
	}
	return ok
}

// A late "shown" message, as on a slow device, must not move focus while the patron fills in the form.
func TestBrowserFieldKeepsTheFocus(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{demo: true})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/"))
	b.until(`button`)
	b.run(`button.click()`)
	b.until(`frame && $("#question") && d.activeElement === $("#question")`)
	b.run(`$("#name").focus(), frame.contentWindow.addEventListener("message", (m) => (window.heard ||= m.data.late)),
		frame.contentWindow.postMessage({refdesk: 1, type: "shown", focus: true, late: true}, "*")`)
	b.until(`window.heard`)
	if !b.isTrue(`d.activeElement === $("#name")`) {
		t.Error("the name's field has lost the focus")
	}
}

// A patron can open the widget, chat and hide it by keyboard.
func TestBrowserKeyboard(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{demo: true})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/"))
	b.until(`button`)

	for range 20 {
		if b.isTrue(`host.shadowRoot.activeElement === button`) {
			break
		}
		b.press(kb.Tab)
	}

	b.press(kb.Enter)
	b.until(`frame && $("#question") && d.activeElement === $("#question")`)
	b.press("Where are the maps?")
	for _, stop := range []string{"#name", "#email", ".languages summary", "#keep-not", "#start-privacy a"} {
		b.press(kb.Tab)
		b.until(`d.activeElement.matches("` + stop + `")`)
	}
	b.press(kb.Tab)
	b.until(`d.activeElement === $("#start-button")`)
	b.press(kb.Enter)
	b.until(`$("#app").dataset.phase === "waiting" && d.activeElement === $("#text")`)
	h.as("ana", &desk.ClaimChat{Chat: h.lastChat(desk.Waiting)})
	b.until(`$("#app").dataset.phase === "talking"`)
	b.press("Old ones")
	b.run(`$("#text").dispatchEvent(new KeyboardEvent("keydown", {key: "Enter", keyCode: 229, bubbles: true, cancelable: true}))`) // it ends a composition
	b.press("!")
	b.press(kb.Enter)
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	b.press(kb.Escape)
	b.until(`!frame.checkVisibility() && document.activeElement === host && host.shadowRoot.activeElement === button`)
	b.press(kb.Enter)
	b.until(`frame.checkVisibility() && d.activeElement === $("#text")`)
	if got := strings.Join(b.lines(), ", "); got != "Where are the maps?|sent, Old ones!|sent" {
		t.Errorf("messages: %s", got)
	}

	// Ending the chat needs a confirmation, which can be cancelled.
	b.press(kb.Shift + kb.Tab)
	b.run(`$("#end").focus()`)
	b.press(kb.Enter)
	b.until(`d.activeElement === $("#end-yes")`)
	b.press(kb.Tab)
	b.press(kb.Enter)
	b.until(`!$("#end").hidden && d.activeElement === $("#text")`)
}

// A patron who ended a waiting chat can rejoin the queue with the return button.
func TestBrowserPatronGoesBack(t *testing.T) {
	h := newTestDesk(t, options{})
	h.show("ana", desk.ShowOnline)
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.until(`$("#start") && !$("#start").hidden`)
	b.ask("Where are the maps?")
	n := h.lastChat(desk.Waiting)
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n)
	b.run(`$("#end").click(), $("#end-yes").click()`)
	h.until("missed", func(c *desk.Chat) bool { return c.State == desk.Missed && c.Left() }, n)
	b.until(`$("#app").dataset.phase === "left" && $("#back")`)
	b.run(`$("#back").click()`)
	h.until("back in the queue", func(c *desk.Chat) bool { return c.State == desk.Waiting && len(c.Attached) == 1 }, n)
	b.until(`$("#app").dataset.phase === "waiting" && d.activeElement === $("#text") && $("#log").textContent.includes("Where are the maps?")`)
}

// Leaving the page closes a socket that is still awaiting its first response. In the back/forward
// cache it would otherwise keep the patron present.
func TestBrowserLeavesWhileConnecting(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(`window.made = []; WebSocket = class extends WebSocket { constructor(...to) { super(...to); made.push(this); } send() {} }`)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Where are the maps?")
	b.until(`made.length === 1 && made[0].readyState === WebSocket.OPEN`)
	b.run(`dispatchEvent(new PageTransitionEvent("pagehide", { persisted: true })), window.closes = made[0].readyState >= WebSocket.CLOSING`)
	b.until(`closes`)
}
