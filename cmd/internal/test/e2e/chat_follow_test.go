// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// unplugScript lets a test close the page's socket, and make new ones fail while window.unplugged is set.
const unplugScript = `window.WebSocket = class extends WebSocket {
	constructor(url, protocol) {
		super(window.unplugged ? url + "-unplugged" : url, protocol);
		window.socket = this;
	}
}`

// startShift opens the Chats page in a new browser, and goes online.
func (r *runningDemo) startShift(t *testing.T, account string) *browser {
	t.Helper()
	b := startBrowser(t, r.Staff)
	b.Inject(unplugScript)
	b.signIn(r.Operator(t, account))
	b.wait("the board is live", `$("lists").dataset.live`)
	b.click(`$("start")`)
	b.wait(account+" is online", `$("duty").textContent === "You are online."`)
	return b
}

// openRow opens a patron's chat from the lists, and returns its number.
func (b *browser) openRow(name string) string {
	b.t.Helper()
	b.click(fmt.Sprintf(`[...$("lists").querySelectorAll(".chat-row")].find((e) => e.textContent.includes(%q))`, name))
	b.wait(name+"'s chat is open", `$("pane-name").textContent === `+quote(name))
	return b.try(`$("pane-number").textContent.trim()`)
}

// pressCommand clicks the button of a command in the open chat, and waits until it is no longer offered.
func (b *browser) pressCommand(command string) {
	b.t.Helper()
	button := `$("pane-do").querySelector("[data-command=` + command + `]:not([hidden])")`
	b.click(button)
	b.wait(command+" is done", "!"+button)
}

// sayAndWait sends a message or command from Reply, and waits for the desk's answer.
func (b *browser) sayAndWait(text string) {
	b.t.Helper()
	b.click(`$("reply-tab")`)
	b.sayOnBoard(text)
	b.wait(text+" is answered", `!$("pane-lines").querySelector(".draft")`)
}

// walkLibrarian is one of the two people of a handOverWalk.
type walkLibrarian struct {
	*browser
	account   string
	open      *sharedChat
	unplugged bool
}

// sharedChat is the model of who has a chat.
type sharedChat struct {
	name, number    string
	patron          *demotest.Patron
	owner           *walkLibrarian
	offered, joined bool // to or by the colleague of the owner
}

// handOverWalk passes chats between two librarians.
type handOverWalk struct {
	t     *testing.T
	staff [2]*walkLibrarian
	step  int
}

// choices returns what a librarian can do now.
func (w *handOverWalk) choices(me *walkLibrarian) []string {
	c := me.open
	switch {
	case me.unplugged:
		return []string{"reconnect", "patron"}
	case c == nil:
		return []string{"open"}
	}

	always := []string{"open", "hide", "patron", "patron", "note", "disconnect"}
	switch {
	case c.owner == nil:
		return append(always, "claim", "claim", "claim")
	case c.owner == me && c.offered:
		return append(always, "reply")
	case c.owner == me:
		return append(always, "reply", "remove", "remove", "release", "transfer", "transfer")
	case c.offered:
		return append(always, "accept", "accept", "accept")
	case c.joined:
		return append(always, "reply", "leave", "leave", "leave")
	}
	return append(always, "join", "join", "join")
}

// act performs an action in the librarian's open chat, or opens the chat next.
func (w *handOverWalk) act(me, colleague *walkLibrarian, action string, next *sharedChat) {
	c := me.open
	word := fmt.Sprintf("word%dx", w.step)

	switch action {
	case "open":
		next.number = me.openRow(next.name)
		me.open = next
	case "hide":
		me.click(`$("pane-back")`)
		me.open = nil
	case "disconnect":
		me.wait("it is unplugged", `(window.unplugged = true, socket.close(), $("dock-link").textContent)`)
		me.unplugged = true
	case "reconnect":
		me.wait("it is connected", `(window.unplugged = false, dispatchEvent(new Event("online")), !$("dock-link").textContent)`)
		me.unplugged = false
	case "patron":
		if err := next.patron.Post(w.t.Context(), "And "+word); err != nil {
			w.t.Fatal(err)
		}
	case "note":
		me.sayAndWait("!note See " + word)
	case "reply":
		me.sayAndWait("Try " + word)
	case "remove":
		me.click(`[...$("pane-lines").querySelectorAll(".remove-line")].at(-1)`)
		me.click(`$("dock-form").querySelector("[open] button[type=submit]")`)
		me.wait("the dialog has closed", `!$("dock-form").open`)
	case "transfer":
		me.sayAndWait("!transfer " + colleague.account + " About " + word)
		c.offered = true
	case "release":
		me.sayAndWait("!release")
		c.owner = nil
		c.joined = false
	case "claim", "accept":
		me.pressCommand(action)
		c.owner = me
		c.offered = false
		c.joined = false
	case "join", "leave":
		me.pressCommand(action)
		c.joined = action == "join"
	}
}

// compareScript resolves to "" if the open conversation has the messages of the chat's own page.
const compareScript = `new Promise((onload) => {
	const request = Object.assign(new XMLHttpRequest(), {responseType: "document", onload});
	request.open("GET", "/chats/%s?all=1");
	request.send();
}).then(({target}) => {
	const texts = (items) => [...items].map((e) => e.textContent).join(" | ");
	const stored = texts(target.response.querySelectorAll(".transcript li:not(.told) .text"));
	const shown = texts(document.querySelectorAll("#pane-lines li:not(.told) .text"));
	return stored && shown === stored ? "" : "shown: " + shown + "\nstored: " + stored;
})`

// waitForStored waits until a librarian's open conversation equals the stored one.
func (me *walkLibrarian) waitForStored() error {
	return poll(func() error {
		script := fmt.Sprintf(compareScript, me.open.number)
		difference, err := chromedp.Run(me.Ctx, chromedp.Evaluate[string](script, chromedp.EvalAwaitPromise))
		if err == nil && difference != "" {
			err = fmt.Errorf("%s in %s's chat:\n%s", me.account, me.open.name, difference)
		}
		return err
	})
}

func TestBrowserOpenChatEqualsStoredChat(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()

	// The model has no clock, so no timeout may move a chat, however long the walk takes.
	var flags []string
	for _, timeout := range []string{
		"transfer=1h", "operator_grace=1h", "operator_rering=2h", "patron_gone=1h", "silent_told=1h", "silent_warned=2h", "silent_ended=3h",
	} {
		flags = append(flags, "--set", "clocks."+timeout)
	}
	r := start(t, 1, flags...)
	w := &handOverWalk{t: t}
	for i, account := range []string{"ana", "ben"} {
		w.staff[i] = &walkLibrarian{browser: r.startShift(t, account), account: account}
	}
	chats := []*sharedChat{{name: "Mia"}, {name: "Leo"}}
	for _, c := range chats {
		c.patron = r.ask(c.name, "", "Where is word0x?")
	}

	random := rand.New(rand.NewPCG(1, 2))
	done := map[string]int{}
	for w.step = 1; w.step <= 120; w.step++ {
		i := random.IntN(2)
		me := w.staff[i]
		choices := w.choices(me)
		action := choices[random.IntN(len(choices))]
		w.act(me, w.staff[1-i], action, chats[random.IntN(3)/2]) // mostly the same, so that they meet
		done[action]++

		for _, reader := range w.staff {
			if reader.open == nil || reader.unplugged {
				continue
			}
			if err := reader.waitForStored(); err != nil {
				t.Fatalf("step %d, %s by %s: %v", w.step, action, me.account, err)
			}
		}
	}

	t.Log(done)
	required := []string{"open", "claim", "transfer", "accept", "join", "leave", "remove", "reconnect"}
	if missing := slices.DeleteFunc(required, func(action string) bool { return done[action] >= 2 }); len(missing) > 0 {
		t.Errorf("%v happened less than twice, want a seed that covers them: %v", missing, done)
	}
}
