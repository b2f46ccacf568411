// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/webtest"
)

// visit is a patron on a campus's websites, in a browser with its back/forward cache and storage partitioning.
type visit struct {
	*campus
	t    *testing.T
	page embedBrowser
	chat chatDriver
}

// visits are the scenarios that run in every engine.
var visits = map[string]func(visit){
	"Back after End chat":           visit.backAfterEnd,
	"Back to a receipt":             visit.backToReceipt,
	"other tabs":                    visit.otherTabs,
	"End chat in an outage":         visit.endInOutage,
	"End chat overtaken by staff":   visit.endOvertaken,
	"End chat with a lost message":  visit.endWithLostMessage,
	"End chat during an upload":     visit.endDuringUpload,
	"going back before the retry":   visit.goBackBeforeRetry,
	"writing elsewhere meanwhile":   visit.writeElsewhereBeforeRetry,
	"an answer during an upload":    visit.answerDuringUpload,
	"an answer before waiting text": visit.answerBeforeWaitingText,
	"files with either button":      visit.filesWithEitherButton,
	"a changed vote":                visit.changeVote,
}

func TestBrowserVisits(t *testing.T) {
	t.Parallel()
	b := &browser{webtest.StartWithBackForwardCache(t), t}
	runVisits(t, func(t *testing.T) embedBrowser {
		tab := b.Tab()
		t.Cleanup(tab.Close)
		return &browser{tab, t}
	})
}

func TestFirefoxVisits(t *testing.T) {
	t.Parallel()
	firefox := webtest.StartFirefox(t)
	runVisits(t, func(t *testing.T) embedBrowser { return fox{firefox.Tab(t), t} })
}

func runVisits(t *testing.T, open func(*testing.T) embedBrowser) {
	for name, play := range visits {
		t.Run(name, func(t *testing.T) {
			c := newCampusWith(t, Limits{SeenEvery: 10 * time.Millisecond, DetachAfter: 100 * time.Millisecond})
			page := open(t)
			play(visit{c, t, page, chatDriver{scripter: &frameScripter{browser: page}}})
		})
	}
}

// attach chooses files for the question.
func (b chatDriver) attach(pairs ...string) {
	b.run(`$("#picker").files = ` + webtest.Files(pairs...) + `.files, $("#picker").dispatchEvent(new Event("change"))`)
}

const (
	endChat     = `$("#end").click(), $("#end-yes").click()`
	noPatron    = `$("#app").dataset.phase === "pre" && !$("#start").hidden && ` + noTrace
	quietBanner = `$("#banner").textContent === ""`
)

// run evaluates an expression once in the library's page.
func (v visit) run(expr string) { v.page.until(`(` + expr + `), true`) }

// fillIn opens the widget on the library's website, and fills in its form.
func (v visit) fillIn() {
	v.page.Navigate(v.www)
	v.page.until(`button && (window.pressed ||= (button.click(), true)) && window.ended`)
	v.chat.until(`!$("#start").hidden`)
	v.chat.write("#question", "Books on divorce?")
	v.chat.write("#email", "mia@patron.example")
}

// start starts a chat, in which the patron has seen Ana's greeting.
func (v visit) start() uint64 {
	v.fillIn()
	v.chat.run(`$("#start-button").click()`)
	v.chat.until(`$('[data-tick="sent"]')`)

	n := v.lastChat(desk.Waiting)
	v.as("ana", &desk.ClaimChat{Chat: n})
	hello := v.answer(n, "Hello")
	v.until("seen", func(c *desk.Chat) bool { return c.Shown == hello }, n)
	return n
}

func (v visit) answer(n uint64, text string) uint64 {
	return v.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: text}).Seq
}

// moveToVendor takes the chat to another site, so that the library's has stored it too.
func (v visit) moveToVendor() {
	v.page.until(`window.code?.code`)
	v.run(`setTimeout(() => document.querySelector("#vendor").click())`)
	v.page.until(`location.origin === "` + v.vendor + `" && window.arrived?.ok`)
	v.chat.until(`$(".line.staff") && !$("#app").classList.contains("concealed")`)
}

// leaveAndGoBack follows a link, and returns to the page in the back/forward cache.
func (v visit) leaveAndGoBack() {
	v.run(`setTimeout(() => document.querySelector("#unlisted").click())`)
	v.page.until(`location.origin === "` + v.unlisted + `" && document.readyState === "complete"`)
	v.run(`setTimeout(() => history.back())`)
	v.page.until(`location.origin === "` + v.www + `" && window.restored`)
}

// loseDesk begins an outage, and waits until the page has noticed.
func (v visit) loseDesk() {
	v.outage.begin("/")
	v.chat.until(`$("#banner").textContent.startsWith("Connection lost")`)
}

// holdUploads keeps uploads from finishing until release is called.
func (v visit) holdUploads() (release func()) {
	v.hold.Store(new(make(chan struct{})))
	v.chat.pick("scan.txt", "my scan")
	testenv.Eventually(v.t, "the upload has begun", func() bool { return v.held.Load() == 1 })
	return func() { close(*v.hold.Swap(nil)) }
}

func (v visit) assertLibrarySiteForgets() {
	v.page.Navigate(v.www)
	v.page.until(`window.ended && !document.cookie`)
	v.chat.until(noPatron)
}

func (v visit) backAfterEnd() {
	v.start()
	v.chat.run(endChat)
	v.chat.until(`!$("#rate").hidden`)
	v.chat.run(`$("#copy").click(), $("#mail").click()`)
	v.chat.until(`$("#letter-email").value === "mia@patron.example"`)

	v.leaveAndGoBack()
	v.chat.until(noPatron)
}

func (v visit) backToReceipt() {
	v.as("ana", &desk.SetDuty{})
	v.fillIn()
	v.chat.run(`$("#start-button").click()`)
	v.chat.until(`$("#asked-address").textContent === "mia@patron.example"`)

	v.leaveAndGoBack()
	v.chat.until(noPatron)
}

// otherTabs opens the chat page by itself, so that one tab can look into the other.
func (v visit) otherTabs() {
	v.page.Navigate(v.urls[0] + "/chat/reference")
	v.page.until(`!$("#start").hidden && ($("#question").value = "Books on divorce?", $("#start-button").click(), true)`)
	v.page.until(`$('[data-tick="sent"]')`)
	v.run(`window.other = open(location.href)`)
	v.page.until(`other.document.body.textContent.includes("divorce")`)

	v.run(endChat)
	v.page.until(`((d, $) => ` + noPatron + `)(other.document, (s) => other.document.querySelector(s)) && !other.sessionStorage.length`)
	v.page.until(chatShown)
	v.run(`other.close()`)
}

func (v visit) endInOutage() {
	n := v.start()
	v.moveToVendor()
	v.loseDesk()
	v.chat.say("Thanks")
	v.chat.run(endChat)
	v.chat.until(`$("#banner").textContent.includes("hasn’t gone out yet") && $("#rate").hidden`)
	v.answer(n, "Upstairs.")

	v.outage.end()
	v.until("left after the message", func(c *desk.Chat) bool { return c.Left() && c.MessageCount == 4 }, n)
	v.chat.until(quietBanner + ` && d.querySelectorAll('[data-tick="sent"]').length === 2 && !$("#rate").hidden`)
	v.assertLibrarySiteForgets()
	v.assertEmailed(n, "Upstairs.", desk.TicketPending)
}

func (v visit) endOvertaken() {
	n := v.start()
	v.moveToVendor()
	v.loseDesk()
	v.chat.run(endChat)
	v.chat.until(`$("#banner").textContent.includes("Trying again")`)
	v.answer(n, "Upstairs.")
	v.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})

	v.outage.end()
	v.until("cleared", (*desk.Chat).Cleared, n)
	v.assertLibrarySiteForgets()
	v.assertEmailed(n, "Upstairs.", desk.TicketClosed)
}

func (v visit) endWithLostMessage() {
	n := v.start()
	v.loseDesk()
	v.chat.say("Thanks")
	v.chat.run(endChat)
	v.as("ana", &desk.BanPatron{Chat: n})

	v.outage.end()
	v.chat.until(`$("#banner").textContent === "Not everything you wrote could be sent." && $('[data-tick="refused"]')`)
}

func (v visit) endDuringUpload() {
	n := v.start()
	release := v.holdUploads()
	v.chat.run(endChat)
	release()
	v.until("left after the file", func(c *desk.Chat) bool { return c.Left() && c.MessageCount == 3 }, n)
}

func (v visit) goBackBeforeRetry() {
	n := v.start()
	v.loseDesk()
	v.chat.run(endChat + `, $("#back").click()`)
	v.chat.until(`$("#banner").textContent === "That didn’t work. Please try again." && $("#back")`)

	v.outage.end()
	v.chat.until(`$("#back")?.click(), $("#app").dataset.phase === "talking"`)
	v.chat.run(`dispatchEvent(new Event("online"))`) // which would start the next retry
	v.chat.say("Still here")
	v.chat.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	if v.chatRecord(n).Left() {
		v.t.Error("the chat was ended again")
	}
}

func (v visit) writeElsewhereBeforeRetry() {
	n := v.start()
	v.outage.begin("/leave")
	v.chat.run(endChat)
	v.chat.until(`$("#banner").textContent.includes("Trying again")`)

	more := &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "One more thing"}
	if _, err := v.store.Do(v.t.Context(), desk.Request{Actor: desk.PatronActor(v.chatRecord(n).Token), Command: more}); err != nil {
		v.t.Fatal(err)
	}

	v.outage.end()
	v.chat.until(quietBanner)
	if chat := v.chatRecord(n); chat.Left() || chat.Cleared() {
		v.t.Error("the retry ended the chat")
	}
}

func (v visit) minimise() {
	v.chat.run(`$("#close").click()`)
	v.page.until(`!frame.checkVisibility()`)
}

// assertUnseenAnswerIsEmailed checks that the answer is still new on the next page, and is emailed when the patron goes.
func (v visit) assertUnseenAnswerIsEmailed(n uint64) {
	v.chat.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	v.page.Navigate(v.www + "/next")
	v.page.until(`button?.ariaLabel === "Back to your chat, 1 new message"`)

	v.page.Navigate("about:blank")
	v.until("gone", func(c *desk.Chat) bool { return len(c.Attached) == 0 }, n)
	v.assertEmailed(n, "Upstairs.", desk.TicketPending)
}

func (v visit) answerDuringUpload() {
	n := v.start()
	release := v.holdUploads()
	v.minimise()
	v.answer(n, "Upstairs.")
	release()
	v.assertUnseenAnswerIsEmailed(n)
}

func (v visit) answerBeforeWaitingText() {
	n := v.start()
	v.loseDesk()
	v.chat.say("Hello?")
	v.minimise()
	v.answer(n, "Upstairs.")
	v.outage.end()
	v.assertUnseenAnswerIsEmailed(n)
}

func (v visit) filesWithEitherButton() {
	const both = `$("#start-button").textContent === "Send question" && $("#other-way").textContent === "Start chat" && !$("#other-way").hidden`
	writeWhileChatOpens := func() {
		v.as("ana", &desk.SetDuty{})
		v.fillIn()
		v.chat.until(`$("#choose").checkVisibility() && $("#other-way").hidden`)
		v.chat.attach("a.txt", "first", "b.txt", "second", "c.txt", "third")
		v.chat.run(`$('#attachments [aria-label="Remove b.txt"]').click()`)
		v.as("ana", &desk.SetDuty{On: true})
		v.chat.until(both + ` && $("#keep-box").checkVisibility()`)
		v.chat.until(`$("#start-button").offsetTop === $("#other-way").offsetTop && $("#start-button").offsetTop === $("#choose").offsetTop`)
	}

	writeWhileChatOpens()
	v.chat.run(`$("#start-button").click()`)
	v.chat.until(`!$("#asked").hidden && !d.body.textContent.includes("a.txt")`)
	if got, want := v.listTickets("reference"), " <mia@patron.example> Books on divorce? [a.txt 5] [c.txt 5]"; !slices.Equal(got, []string{want}) {
		v.t.Errorf("tickets: got %q, want %q", got, want)
	}

	writeWhileChatOpens()
	v.chat.run(`$("#other-way").click()`)
	v.chat.until(`[...d.querySelectorAll('[data-tick="sent"] a.file bdi')].map((e) => e.textContent).join() === "a.txt,c.txt"`)
	v.chat.run(endChat + `, $("#again").click()`)
	v.chat.until(`$("#start-button").textContent === "Start chat" && $("#attachments").hidden && $("#choose").hidden`)
}

// changeVote goes back to a page that is loaded again, since it has left the back/forward cache.
func (v visit) changeVote() {
	v.publish(mapFAQ())
	slug := mapFAQ().Slug
	v.page.Navigate(v.urls[0] + "/faq/" + slug)
	vote := func(value, result string) {
		v.page.until(`$("form.help-vote") && document.readyState === "complete"`)
		v.run(`addEventListener("unload", () => {}),
			setTimeout(() => $('.help-vote [value="` + value + `"]').click())`)
		v.page.until(`location.search === "?voted=` + result + `" && $("#vote")`)
	}

	vote("1", "up")
	v.run(`setTimeout(() => history.back())`)
	vote("0", "down")
	if got := v.faq(slug); got.Up != 0 || got.Down != 1 {
		v.t.Errorf("got %d up and %d down, want 0 and 1", got.Up, got.Down)
	}
}
