// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/webtest"
)

// Every word, file and address in a replyWalk is a unique marker, so a message is described by its
// markers in sorted order.
var replyMarker = regexp.MustCompile(`word\d+|file\d+\.txt|\w+@walk\.example`)

const walkPatron = "mia@walk.example"

func markersIn(text string) string {
	return strings.Join(slices.Sorted(slices.Values(replyMarker.FindAllString(text, -1))), " ")
}

// shownReply is a script for the recipients, text and files that are visible in the reply box.
const shownReply = `[...document.querySelectorAll("#text, #attached .attached a, #send-to")]
	.filter((e) => e.checkVisibility() && e.getBoundingClientRect().bottom <= innerHeight)
	.map((e) => e.value ?? e.textContent).join(" ")`

// replyWalk uses a ticket's reply box at random.
type replyWalk struct {
	*browser
	other   *browser // a second tab of the same user
	random  *rand.Rand
	url     string
	step    int
	markers int
	done    map[string]int // how often each action happened

	box  []string // the markers that the box should show
	sent []string // what was on screen at each Send that was not undone
}

func (w *replyWalk) do(script string) {
	w.t.Helper()
	if _, err := eval[bool](w.browser, "("+script+", true)"); err != nil {
		w.t.Fatalf("%s: %v", script, err)
	}
}

// navigate runs a script that leaves the page, and waits for the next.
func (w *replyWalk) navigate(script string) {
	w.t.Helper()
	w.do("window.left = true, " + script)
	w.wait("the next page", `!window.left && document.readyState === "complete" && !document.querySelector("[data-catching-up]")`)
}

// shown opens the box, and returns its markers once they are as expected.
func (w *replyWalk) shown() (got string) {
	w.t.Helper()
	if w.try(`$("ticket").dataset.box`) == "none" {
		w.do(`$("open-reply").click()`)
	}

	want := markersIn(strings.Join(w.box, " "))
	if err := poll(func() error {
		got = markersIn(w.try(shownReply))
		if got != want {
			return fmt.Errorf("the box shows %q, want %q", got, want)
		}
		return nil
	}); err != nil {
		w.t.Fatalf("step %d: %v", w.step, err)
	}
	return got
}

func (w *replyWalk) add(format string) string {
	w.markers++
	marker := fmt.Sprintf(format, w.markers)
	w.box = append(w.box, marker)
	return marker
}

// take removes a random marker with a prefix from the expected ones. It returns "" if there is none.
func (w *replyWalk) take(prefix string) string {
	for _, i := range w.random.Perm(len(w.box)) {
		if marker := w.box[i]; strings.HasPrefix(marker, prefix) {
			w.box = slices.Delete(w.box, i, i+1)
			return marker
		}
	}
	return ""
}

func (w *replyWalk) send() (shown string) {
	w.typeInto("text", " "+w.add("word%d")+" ")
	shown = w.shown()
	w.navigate(`document.querySelector("#reply .main").click()`)
	w.wait("the confirmation has the focus", `document.activeElement === $("undo-what")`)
	return shown
}

// supersede changes the draft in the other tab, and returns to this one, which is now out of date.
func (w *replyWalk) supersede() {
	const saved = `document.querySelector(".draft-state").textContent === "Draft saved"`
	for _, action := range []string{"attach", "add Cc", "type"} {
		w.act(action)
		w.shown()
	}
	w.wait("the draft is saved", saved)

	w.browser, w.other = w.other, w.browser
	w.navigate(fmt.Sprintf(`location.href = %q`, w.url))
	for _, action := range []string{"remove file", "remove Cc", "attach", "type"} {
		w.shown()
		if w.act(action) {
			w.done[action+" in the other tab"]++
		}
	}
	w.wait("the other tab has saved", saved)
	w.browser, w.other = w.other, w.browser
}

// act performs an action, and reports whether it was possible.
func (w *replyWalk) act(action string) bool {
	switch action {
	case "type":
		w.typeInto("text", " "+w.add("word%d")+" ")
	case "attach":
		name := w.add("file%d.txt")
		w.do(`$("attach-input").files = ` + webtest.Files(name, name) + `.files, $("attach-input").dispatchEvent(new Event("change"))`)
	case "remove file":
		name := w.take("file")
		if name == "" {
			return false
		}
		w.wait("the draft is saved", `document.querySelector(".draft-state").textContent`)
		w.do(`document.querySelector("[aria-label='Remove ` + name + `']").click()`)
	case "add Cc":
		w.do(`$("reply-cc").closest("details").open = true`)
		w.typeInto("reply-cc", " "+w.add("cc%d@walk.example")+" ")
	case "remove Cc":
		address := w.take("cc")
		if address == "" {
			w.act("add Cc")
			address = w.take("cc")
		}
		w.do(fmt.Sprintf(`document.querySelector("[name=to][value='%s']")?.click(),
			$("reply-cc").value = $("reply-cc").value.replace(%[1]q, ""), $("reply-cc").dispatchEvent(new Event("input", {bubbles: true}))`, address))
	case "tag":
		w.navigate(`document.querySelector("#value-tags button[name$=tag]").click()`)
	case "reload":
		w.navigate(`location.reload()`)
	case "leave":
		w.navigate(`$("back-to-list").click()`)
		w.navigate(fmt.Sprintf(`location.href = %q`, w.url))
	case "type in older tab":
		w.supersede()
		w.act("type")
	case "send in older tab":
		w.supersede()
		w.navigate(`document.querySelector("#reply .main").click()`)
		w.wait("Send is refused", `$("wrong").textContent.includes("another window")`)
		w.shown()
		w.act("send")
	case "undo":
		w.send()
		w.navigate(`$("undo").click()`)
	case "send":
		w.sent = append(w.sent, w.send())
		w.box = slices.DeleteFunc(w.box, func(marker string) bool { return !strings.Contains(marker, "@") })
	}
	return true
}

// delivered waits until the Outbox has sent the replies, and returns their markers.
func (w *replyWalk) delivered() (emails []string) {
	w.wait("the replies have left", `[...document.querySelectorAll(".entry.staff .state")].every((e) => e.textContent.includes("In the Outbox"))`)
	w.navigate(`location.href = "/outbox"`)

	for link := range strings.FieldsSeq(w.try(`[...document.querySelectorAll("tbody th a")].map((a) => a.href).join(" ")`)) {
		w.Do(chromedp.Navigate(link))
		email := w.try(`document.querySelector("main .facts").innerText + " " + document.querySelector("main .letter")?.textContent.split("\n\n")[0]`)
		if markers := markersIn(email); markers != "" && markers != walkPatron { // the latter is the acknowledgement
			emails = append(emails, markers)
		}
	}
	return emails
}

func TestBrowserReplyBoxSendsWhatItShows(t *testing.T) {
	testenv.Integration(t)
	r := start(t, 1)
	w := &replyWalk{browser: startBrowser(t, r.Staff), random: rand.New(rand.NewPCG(1, 2)), box: []string{walkPatron}}
	w.other = startBrowser(t, r.Staff)
	ana := r.Operator(t, "ana")
	for _, tab := range []*browser{w.browser, w.other} {
		tab.signIn(ana)
		tab.wait("Start is shown", `$("start")`)
		tab.Do(chromedp.EmulateViewport(1366, 700))
	}

	w.Do(chromedp.Navigate(r.Staff + "/tickets/new"))
	w.typeInto("text", "May I renew?")
	w.typeInto("email", walkPatron)
	w.navigate(`$("new-ticket").requestSubmit()`)
	w.url = w.try(`location.href`)

	actions := []string{
		"type", "attach", "attach", "remove file", "remove file", "add Cc", "add Cc", "remove Cc", "tag", "reload", "leave", "undo", "send",
		"type in older tab", "send in older tab",
	}
	w.done = map[string]int{}
	for step, pick := range w.random.Perm(5 * len(actions)) {
		w.step = step
		w.shown()
		if action := actions[pick%len(actions)]; w.act(action) {
			t.Log(w.step, action)
			w.done[action]++
		}
	}

	for _, action := range append(actions, "remove file in the other tab", "remove Cc in the other tab") {
		if w.done[action] < 3 {
			t.Errorf("%s happened %d times, want at least 3", action, w.done[action])
		}
	}
	if got, want := slices.Sorted(slices.Values(w.delivered())), slices.Sorted(slices.Values(w.sent)); !slices.Equal(got, want) {
		t.Errorf("emails:\n got %q\nwant %q", got, want)
	}
}
