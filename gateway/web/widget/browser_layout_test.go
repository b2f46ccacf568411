// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// layoutBrowser is Chromium or WebKit.
type layoutBrowser interface {
	embedBrowser
	press(keys string)
	activateFrame()
	Reachable(state string)
	ReachableInFrame(state string)
}

// activateFrame waits until the frame has the focus and is painted. Until then, Chromium can drop keys.
func (b *browser) activateFrame() {
	b.t.Helper()
	b.until(`performance.getEntriesByName("first-contentful-paint").length > 0`)
	b.inChat(`requestAnimationFrame(() => requestAnimationFrame(() => document.body.dataset.painted = "yes")),
		document.hasFocus() && document.body.dataset.painted`)
}

// activateFrame types a key, because WebKit lets the frame move the focus only after real input.
func (b webKit) activateFrame() {
	b.t.Helper()
	b.press("x")
	b.inChat(`$("#question").value === "x"`)
	b.inChat(`$("#question").value = "", true`)
}

func (b webKit) ReachableInFrame(state string) {
	b.t.Helper()
	b.WebKit.ReachableInFrame(in+`frame})()`, state)
}

// frameScripter evaluates expressions in the widget's frame on another site.
type frameScripter struct {
	browser embedBrowser
	step    int
}

func (f *frameScripter) until(expr string) { f.browser.inChat(`((d) => (` + expr + `))(document)`) }

// run numbers its steps, because until may evaluate an expression more than once.
func (f *frameScripter) run(expr string) {
	f.step++
	f.until(fmt.Sprintf(`d.body.dataset.step === "%d" || (%s, d.body.dataset.step = %[1]d)`, f.step, expr))
}

// widgetOnAnotherSite starts a desk, and a website with a widget for each department. Its pages
// clear sessionStorage. Otherwise the widget could reopen its panel on load, and the test's click
// would close it.
func widgetOnAnotherSite(t *testing.T, b layoutBrowser) (*testDesk, chatDriver) {
	t.Helper()
	site := newWebsite(t, true)
	for _, department := range []string{"reference", "digital"} {
		site.pages["/"+department] = plainPage + `<script>` + keepSlowFrame + `
			sessionStorage.clear();
			addEventListener("message", (m) => window[m.data.type] = true)</script>
			<script src="` + site.crossSiteDesk() + `/widget.js" data-department="` + department + `"></script>`
	}

	open := func(department string) {
		b.Navigate(site.url + "/" + department)
		b.until(`button && (window.pressed ||= (button.click(), true))`)
		b.until(`window.ended`) // the frame has loaded, and has no chat yet
		b.inChat(focusOn("#question"))
		b.activateFrame()
	}
	return site.testDesk, chatDriver{&frameScripter{browser: b}, open}
}

// inSight returns an expression that is true if the elements show from top to bottom, uncovered.
func inSight(selector string) string {
	return fmt.Sprintf(`%q.split(",").map($).every((e) => e.checkVisibility() && [...e.getClientRects()].every((r) =>
		[r.top + 2, r.bottom - 2].every((y) => e.contains(d.elementFromPoint(r.x + r.width / 2, y)))))`, selector)
}

func TestBrowserWidgetLayout(t *testing.T) {
	t.Parallel()
	checkWidgetLayout(t, func(t *testing.T) layoutBrowser { return newBrowser(t) })
}

func TestWebKitWidgetLayout(t *testing.T) {
	t.Parallel()
	checkWidgetLayout(t, func(t *testing.T) layoutBrowser { return webKit{webtest.StartWebKit(t), t} })
}

func checkWidgetLayout(t *testing.T, start func(*testing.T) layoutBrowser) {
	for device, size := range map[string][2]int{
		"laptop": {webtest.LaptopWidth, webtest.LaptopHeight},
		"phone":  {webtest.PhoneWidth, webtest.PhoneHeight},
	} {
		for name, check := range map[string]func(*testing.T, layoutBrowser){
			"states": checkStates,
			"form":   checkStartForm,
			"unread": checkReopening,
			"long":   checkLongReplies,
		} {
			t.Run(device+"-"+name, func(t *testing.T) {
				b := start(t)
				b.Resize(size[0], size[1])
				check(t, b)
			})
		}
	}
}

// checkStates asserts in every state that nothing scrolls by accident and the buttons are in reach.
func checkStates(t *testing.T, b layoutBrowser) {
	h, chat := widgetOnAnotherSite(t, b)
	at := func(state string) {
		b.Reachable(state)
		b.ReachableInFrame(state)
		chat.until(inSight("h1, #close"))
	}

	walkWidget(h, chat, at)
	walkTrouble(h, chat, at)
}

// checkStartForm asserts that the default form needs no scrolling, and that suggestions move no field.
func checkStartForm(t *testing.T, b layoutBrowser) {
	h, chat := widgetOnAnotherSite(t, b)
	for _, where := range []string{"online", "abroad", "twice"} {
		h.publish(desk.FAQ{
			Slug:     where,
			Question: "Can I renew my books " + where + " if they are already overdue?",
			Answer:   "Yes. Open My loans in the catalogue and click Renew, unless another reader has reserved the book.",
		})
	}

	const form = "h1, #close, #availability, #question, #name, #email, #start-privacy, #start-button"
	const positions = `JSON.stringify("` + form + `".split(",").map((s) => $(s).getBoundingClientRect()).map((r) => [r.x, r.y, r.width]))`
	for _, department := range []string{"digital", "reference"} { // closed and open
		chat.open(department)
		chat.until(inSight(form + ", .languages summary"))
		chat.until(`$("#email").offsetWidth > 1.3 * $("#name").offsetWidth`)
		chat.write("#name", "Margaret Okonkwo")
		chat.until(`$("#name").scrollWidth <= $("#name").clientWidth`)
		chat.run(`d.body.dataset.positions = ` + positions)

		b.press("renew books")
		chat.until(`$("#question").value === "renew books" && d.querySelectorAll("#suggested li").length === 3`)
		chat.until(inSight(form + ", #suggested summary"))
		chat.until(`d.body.dataset.positions === ` + positions)
		b.ReachableInFrame("suggestions")

		chat.write("#question", "") // or the browser would ask whether to leave
		chat.run(`$("#close").click()`)
		b.until(`!frame.checkVisibility() && host.shadowRoot.activeElement === button`)
	}
}

// reopenWithUnreadReplies starts a chat that is hidden while many replies arrive, and returns its number.
func reopenWithUnreadReplies(b layoutBrowser, h *testDesk, chat chatDriver) uint64 {
	chat.open("reference")
	chat.ask("Do you have maps?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	chat.run(`addEventListener("message", (m) => m.data.type === "hidden" && (d.body.dataset.visible = false)), $("#close").click()`)
	chat.until(`d.body.dataset.visible === "false"`)

	h.postManyReplies(n)
	b.until(`button.ariaLabel.includes("20")`)
	b.until(`button.click(), true`)
	chat.until(inSight(".line.staff .text, #newer"))
	return n
}

// checkReopening asserts that a hidden chat reopens at its first unread reply, and stays there when it ends.
func checkReopening(t *testing.T, b layoutBrowser) {
	h, chat := widgetOnAnotherSite(t, b)
	n := reopenWithUnreadReplies(b, h, chat)

	h.as("ana", &desk.OpenTicket{Chat: n, Email: "ada@patron.test", Close: true, Force: true, Tags: []string{"printing"}})
	chat.until(`$("#after-address").textContent && ` + inSight(".line.staff .text, #newer"))
	h.until("partly seen", func(c *desk.Chat) bool { return c.Shown > c.PatronSeq && c.Shown < c.Received }, n)

	chat.readOn()
	h.until("seen", func(c *desk.Chat) bool { return c.Shown == c.Received }, n)
}

func TestBrowserRepliesAboveAQuestionStayUnseen(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h, chat := widgetOnAnotherSite(t, b)
	n := reopenWithUnreadReplies(b, h, chat)

	h.postManyReplies(n)
	chat.until(`d.querySelectorAll(".line.staff").length === 40`)
	h.as("ana", &desk.RequestContact{Chat: n})
	chat.until(inSight("#after-text"))
	last := h.as("ana", &desk.PostChatMessage{Chat: n, ID: "last", Text: "Then I can write to you."}).Seq
	h.until("received, but not seen", func(c *desk.Chat) bool { return c.Received >= last && c.Shown < last }, n)

	chat.run(`$("#scroll").scrollTop = 0`)
	chat.until(`$("#scroll").hasAttribute("data-scrolled-up")`)
	chat.run(`$("#scroll").scrollTop = $("#scroll").scrollHeight`)
	h.until("seen", func(c *desk.Chat) bool { return c.Shown >= last }, n)
}

// The panel takes the launcher's place only while the chat page, with its close button, is there.
func TestBrowserPanelReplacesLauncher(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = embedPage("widget.js", `data-side="left" data-offset="90"`)
	site.pages["/broken"] = "Bad Gateway"
	b := newBrowser(t)
	b.Navigate(site.url)
	b.until(`button && (button.click(), true)`)
	b.until(`!$("#close").hidden && !button.checkVisibility({visibilityProperty: true})`)
	b.until(`frame.getBoundingClientRect().left === 16 && innerHeight - frame.getBoundingClientRect().bottom === 90`)

	b.run(`d.location.replace("/broken")`)
	b.until(`button.checkVisibility({visibilityProperty: true}) && frame.getBoundingClientRect().bottom < button.getBoundingClientRect().top`)
}
