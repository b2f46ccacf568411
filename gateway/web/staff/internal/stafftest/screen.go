// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"refdesk/gateway/web/webtest"
)

var shots = flag.String("shots", os.Getenv("REFDESK_SHOTS"), "write screenshots of the pages of a shift into this folder")

// Screen is a Chromium tab on the staff pages of a Live.
type Screen struct {
	*webtest.Browser
	T    *testing.T
	Live *Live
	Name string // of the screenshots
}

// NewScreen opens a tab. Without Chromium it skips the test, or fails it if CI=true.
func NewScreen(t *testing.T, v *Live) *Screen {
	t.Helper()
	s := &Screen{Browser: webtest.Start(t), T: t, Live: v}
	s.Inject(`addEventListener("click", () => (window.missed = true), true);
		addEventListener("DOMContentLoaded", () => document.documentElement.addEventListener("click", () => (window.missed = false), true))`)

	// The warning about blocked sound appears half a second after a page loads and moves its content,
	// so it would race with clicks and layout checks.
	s.Inject(`window.AudioContext = class extends AudioContext { get state() { return "running" } }`)

	if webtest.Thorough() {
		s.Inject(webtest.Axe(t))
	}
	return s
}

// UseRealAudio subjects later pages to the browser's autoplay policy, which NewScreen hides.
func (s *Screen) UseRealAudio() {
	s.T.Helper()
	s.Inject(`window.AudioContext = Object.getPrototypeOf(AudioContext)`)
}

// ScriptPrefix opens a JavaScript function that defines $ and all. Append an expression and "})()".
const ScriptPrefix = `(() => { const $ = (s) => document.querySelector(s), all = (s) => [...document.querySelectorAll(s)]; return `

// WaitFor waits until a JavaScript expression is true. The expression may use $ and all.
func (s *Screen) WaitFor(expr string) {
	s.T.Helper()
	err := s.Until(ScriptPrefix + "(" + expr + ")})()")
	if err == nil {
		return
	}
	text, _ := chromedp.Run(s.Ctx, chromedp.Evaluate[string]("document.body ? document.body.innerText : ''"))
	s.T.Fatalf("timed out waiting for %s: %v\n%s", expr, err, text)
}

// EvalBool reports whether a JavaScript expression is truthy.
func (s *Screen) EvalBool(expr string) bool {
	s.T.Helper()
	ok, err := chromedp.Run(s.Ctx, chromedp.Evaluate[bool](ScriptPrefix+"!!("+expr+")})()"))
	if err != nil {
		s.T.Fatal(err)
	}
	return ok
}

// Run evaluates a JavaScript expression for its side effects.
func (s *Screen) Run(expr string) {
	s.T.Helper()
	s.Do(chromedp.Evaluate[chromedp.Void](ScriptPrefix + "(" + expr + ", 1)})()"))
}

// Text evaluates a JavaScript expression as a string.
func (s *Screen) Text(expr string) string {
	s.T.Helper()
	out, err := chromedp.Run(s.Ctx, chromedp.Evaluate[string](ScriptPrefix+"String("+expr+")})()"))
	if err != nil {
		s.T.Fatal(err)
	}
	return out
}

// Click clicks an element, and retries if the page ignored the click because the element had just
// appeared.
func (s *Screen) Click(selector string) {
	s.T.Helper()
	s.WaitFor("$(" + strconv.Quote(selector) + ")")
	for missed := true; missed; missed, _ = chromedp.Run(s.Ctx, chromedp.Evaluate[bool]("window.missed === true")) { // a page that is left says nothing
		s.Browser.Click(selector)
	}
}

// Choose opens the menu of the open chat, and chooses a command.
func (s *Screen) Choose(command string) {
	s.T.Helper()
	button := "[data-command=" + command + "]:not([hidden])"
	s.WaitFor(`$("` + button + `")`)

	if !s.EvalBool(`$("` + button + `").checkVisibility()`) {
		s.Click("#pane-do summary")
		if s.EvalBool(`$("#patron ` + button + `")`) {
			s.Click("#patron-open")
		} else {
			button = ".dropdown-box " + button
		}
	}
	s.Click(button)
}

// Press sends keys to the focused element.
func (s *Screen) Press(keys string) {
	s.T.Helper()
	s.Do(chromedp.KeyEvent(keys))
}

// Key presses a character key as a single event, so that preventing the keydown also prevents the
// input.
func (s *Screen) Key(name, text string, with ...chromedp.Modifier) {
	s.T.Helper()
	p := input.DispatchKeyEventParams{Type: "keyDown", Key: name, Text: text, WindowsVirtualKeyCode: int64(text[0])}
	for _, m := range with {
		p.Modifiers |= int64(m)
	}

	s.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, input.DispatchKeyEvent, p)
		p.Type = "keyUp"
		p.Text = ""
		if err == nil {
			_, err = cdp.Call(ctx, target, input.DispatchKeyEvent, p)
		}
		return err
	}))
}

// Enter presses Enter in a text field.
func (s *Screen) Enter(with ...chromedp.Modifier) {
	s.T.Helper()
	s.Key("Enter", "\r", with...)
}

// Say types a message into the focused field, and sends it.
func (s *Screen) Say(text string) {
	s.T.Helper()
	s.Press(text)
	s.Enter()
}

// Open navigates to a path on the staff host. Like a link, it is not held up by unsent chat text.
func (s *Screen) Open(path string) {
	s.T.Helper()
	// This fails harmlessly if the page is already unloading.
	_ = chromedp.Do(s.Ctx, chromedp.Evaluate[chromedp.Void](`window.navigation?.dispatchEvent(new Event("navigate"))`))

	port := s.Live.Server.URL[strings.LastIndexByte(s.Live.Server.URL, ':')+1:]
	s.Do(chromedp.Navigate("http://staff.localhost:" + port + path))
}

// SignIn signs in through the form.
func (s *Screen) SignIn(account string) {
	s.T.Helper()
	s.Open("/sign-in?next=%2Fboard")
	s.WaitFor(`$("input[type=password]")`)
	s.Run(`$("input[name=account], input[name=name], input[type=text], input:not([type])").value = ` + strconv.Quote(account) + `, $("input[type=password]").value = ` + strconv.Quote(Password))
	s.Run(`$("input[type=password]").form.requestSubmit()`)
	s.WaitFor(`location.pathname === "/board" && $("#lists").dataset.live`) // before that, a chat in a list is a link to its own page
}

// Screenshot saves a screenshot, if screenshots are enabled.
func (s *Screen) Screenshot(state string) {
	s.T.Helper()
	if *shots == "" {
		return
	}

	data, err := chromedp.Run(s.Ctx, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.WriteFile(filepath.Join(*shots, s.Name+"-"+state+".png"), data, 0o644)
	}
	if err != nil {
		s.T.Fatal(err)
	}
}

// CheckLayout checks the page's layout, at the laptop's height if the window has its width. A
// thorough run covers phone and laptop sizes in every colour scheme, with optional screenshots.
func (s *Screen) CheckLayout(state string) {
	s.T.Helper()
	size := s.Text(`innerWidth + " " + innerHeight`)
	var width, height int64
	if _, err := fmt.Sscan(size, &width, &height); err != nil {
		s.T.Fatal(err)
	}

	if webtest.Thorough() {
		s.checkPhoneAndLaptop(state, webtest.PhoneWidth)
		s.Resize(width, height)
		return
	}

	if width == webtest.LaptopWidth {
		s.Resize(width, webtest.LaptopHeight)
		defer s.Resize(width, height)
	}
	s.Tidy(state)
	s.Reachable(state)
}

func (s *Screen) checkPhoneAndLaptop(state string, phoneWidth int64) {
	s.T.Helper()
	s.Resize(phoneWidth, webtest.PhoneHeight)
	s.Check(state, phoneWidth)
	s.Resize(webtest.LaptopWidth, webtest.LaptopHeight)
	s.Check(state, webtest.LaptopWidth)
}

// Resize changes the window, and waits until the page has followed.
func (s *Screen) Resize(width, height int64) {
	s.T.Helper()
	s.Do(chromedp.EmulateViewport(width, height))
	s.WaitForFrame()
}

// Check runs axe and the layout checks at the current window size.
func (s *Screen) Check(state string, width int64) {
	s.T.Helper()
	named := fmt.Sprintf("%s, %d wide", state, width)
	s.Tidy(named)
	s.Reachable(named)
	s.Accessible(named, func(scheme string) {
		s.Name = fmt.Sprintf("%s-%d", scheme, width)
		s.Screenshot(state)
	})
}

// InWindow is a JavaScript function that reports whether an element is fully visible and not
// covered.
const InWindow = `((e) => { const r = e.getBoundingClientRect(); return r.width > 1 && r.top >= 0 && r.bottom <= innerHeight && e.contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2)) })`

// WaitForAnnouncement waits until text is announced to screen readers.
func (s *Screen) WaitForAnnouncement(text string) {
	s.T.Helper()
	s.WaitFor(fmt.Sprintf(`spoken.split(%q).length === 2`, text))
}

// SavedReplies is a script that fakes /answers with two results, one of which matches "hours".
const SavedReplies = `const real = window.fetch; window.fetch = (url, ...more) => {
	if (!String(url).startsWith("/answers?")) return real(url, ...more);
	const all = [
		{kind: "faq", title: "How do I renew a book?", text: "On your account page, under Loans.", from: "", at: "", url: "/faqs/renew"},
		{kind: "answer", title: "Are you open on Sunday?", text: "Yes, from one to five.\nThe hours are at the door.", from: "Ben, March 2026", at: "2026-03-09T10:00:00Z", url: "/chats/7"},
	];
	const q = new URLSearchParams(String(url).split("?")[1]).get("q");
	return Promise.resolve(new Response(JSON.stringify({answers: all.filter((a) => a.text.includes(q))})));
}`

// WarnsOnLeave is a script expression that reports whether the page objects to being unloaded.
const WarnsOnLeave = `!dispatchEvent(new Event("beforeunload", {cancelable: true}))`

// CheckBothWidths checks the page in a narrow and a wide window.
func (s *Screen) CheckBothWidths(state string) {
	s.T.Helper()
	s.checkPhoneAndLaptop(state, 360)
}

// Attach selects files for upload, given as pairs of name and content.
func (s *Screen) Attach(namesAndContents ...string) {
	s.T.Helper()
	s.Run(`$("#attach-input").files = ` + webtest.Files(namesAndContents...) + `.files, $("#attach-input").dispatchEvent(new Event("change"))`)
}

// WaitInView waits until a selector has matches, and none of them is scrolled away or covered.
func (s *Screen) WaitInView(state, selector string) {
	s.T.Helper()
	s.WaitFor(fmt.Sprintf(`$(%q) && all(%[1]q).every(%s)`, selector, InWindow))
	s.Screenshot("laptop-" + state)
}

// TypeIn types text into a field.
func (s *Screen) TypeIn(field, text string) {
	s.T.Helper()
	s.WaitFor("$(" + strconv.Quote(field) + ")")
	s.Run(fmt.Sprintf(`(e => { e.value = %q; e.dispatchEvent(new Event("input", {bubbles: true})); })($(%q))`, text, field))
}
