// SPDX-License-Identifier: Apache-2.0

// Package webtest drives Chromium, Firefox or WebKit in tests, emulates user preferences and
// runs axe-core. If a required tool is missing, the test is skipped, or fails if CI=true.
package webtest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	cdpage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
)

// evaluateTimeout limits the wait for a script's result. A page that navigates away may never answer.
const evaluateTimeout = 5 * time.Second

// Browser is a tab of 1280 × 800 pixels in a headless Chromium, with its own cookies and storage.
// It is closed when the test ends.
type Browser struct {
	Ctx    context.Context // the tab's chromedp context
	t      testing.TB
	audits int // number of pages checked so far
	close  func()
}

// shared is the Chromium that the tests of a package share. If it is nil each test starts its own.
var shared *chromium

// Main runs the tests of a package with one Chromium for all of them, which starts when the first test needs it:
//
//	func TestMain(m *testing.M) { goleak.VerifyTestMain(webtest.Main{M: m}) }
type Main struct{ M *testing.M }

// Run runs the tests.
func (m Main) Run() int {
	shared = &chromium{}
	defer shared.close()
	return m.M.Run()
}

// chromium is one browser process, with the context of its first tab, which stays empty.
type chromium struct {
	once sync.Once
	dir  string
	ctx  context.Context
	stop func()
	err  error
}

// launch returns the context of a new process's first tab. The process starts when the context is
// first used.
func launch(path, dir string, backForwardCache bool) (ctx context.Context, end func()) {
	allocator, stop := chromedp.NewExecAllocator(context.Background(), append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU, chromedp.UserDataDir(dir),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-quic", true),
		chromedp.Flag("autoplay-policy", "document-user-activation-required"), // as in desktop Chromium
		chromedp.Flag("hide-scrollbars", false),                               // they take up room, as on Windows
		chromedp.Flag("no-pings", true),
		chromedp.Flag("enable-bfcache", backForwardCache),
		chromedp.Flag("disable-site-isolation-trials", true), // so that tests reach the frames of other sites
		chromedp.WSURLReadTimeout(testenv.Timeout))...)

	ctx, cancel := chromedp.NewContext(allocator)
	return ctx, func() {
		closeTab(ctx, cancel)
		stop()
	}
}

// start starts the process for the first test that needs it.
func (c *chromium) start(path string) error {
	c.once.Do(func() {
		c.dir, c.err = os.MkdirTemp("", "chromium-")
		if c.err == nil {
			c.ctx, c.stop = launch(path, c.dir, false)
			c.err = chromedp.Do(c.ctx)
		}
	})
	return c.err
}

func (c *chromium) close() {
	if c.stop != nil {
		c.stop()
		_ = os.RemoveAll(c.dir)
	}
}

// closeTab closes a tab. Closing the first tab ends the browser.
func closeTab(ctx context.Context, cancel func()) {
	shutdownCtx, cancelShutdown := context.WithTimeout(ctx, testenv.Timeout)
	_ = chromedp.Cancel(shutdownCtx) // try a graceful shutdown before cancelling
	cancelShutdown()
	cancel()
}

// Start opens a tab: in the package's shared Chromium (see Main), or else in the test's own.
func Start(t testing.TB) *Browser {
	t.Helper()
	return startTab(t, false)
}

// StartWithBackForwardCache opens a tab in the test's own Chromium, with the back/forward cache,
// which the headless shell otherwise lacks.
func StartWithBackForwardCache(t testing.TB) *Browser {
	t.Helper()
	return startTab(t, true)
}

func startTab(t testing.TB, backForwardCache bool) *Browser {
	t.Helper()
	testenv.Integration(t)
	testenv.NeedRealClock(t)

	path := ""
	for _, name := range []string{"chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "chrome"} {
		if p, err := exec.LookPath(name); err == nil {
			path = p
			break
		}
	}

	if path == "" {
		testenv.SkipMissing(t, "chromium is not installed")
	}

	b := &Browser{t: t}
	if shared == nil || backForwardCache {
		ctx, end := launch(path, t.TempDir(), backForwardCache)
		t.Cleanup(end)
		b.Ctx = ctx
	} else {
		if err := shared.start(path); err != nil {
			t.Fatalf("start chromium: %v", err)
		}
		ctx, cancel := chromedp.NewContext(shared.ctx, chromedp.WithNewBrowserContext())
		t.Cleanup(func() { closeTab(ctx, cancel) })
		b.Ctx = ctx
	}

	b.Do(chromedp.EmulateViewport(1280, 800))
	return b
}

// Tab opens another tab of the same browser, which shares its cookies. It is closed when the test
// ends, or by its Close.
func (b *Browser) Tab() *Browser {
	b.t.Helper()
	ctx, cancel := chromedp.NewContext(b.Ctx)
	tab := &Browser{Ctx: ctx, t: b.t, close: sync.OnceFunc(func() { closeTab(ctx, cancel) })}
	b.t.Cleanup(tab.close)
	tab.Do(chromedp.EmulateViewport(1280, 800))
	return tab
}

// Close closes a tab that Tab has opened.
func (b *Browser) Close() { b.close() }

// Do runs steps in the browser, within testenv.Timeout.
func (b *Browser) Do(steps ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	if err := b.run(steps...); err != nil {
		b.t.Fatalf("browser: %v", err)
	}
}

// run is like Do but returns the error. It uses a timer rather than a deadline, because chromedp
// ties the browser's lifetime to the context of the first call.
func (b *Browser) run(steps ...chromedp.Action[chromedp.Void]) error {
	done := make(chan error, 1)
	go func() { done <- chromedp.Do(b.Ctx, steps...) }()
	timeout := time.NewTimer(testenv.Timeout)
	defer timeout.Stop()

	select {
	case err := <-done:
		return err
	case <-timeout.C:
		return fmt.Errorf("not done in %s", testenv.Timeout)
	}
}

// Click clicks an element with the mouse, retrying if the page replaces the element meanwhile.
func (b *Browser) Click(selector string) {
	b.t.Helper()
	b.waitForMenu(selector)

	for {
		err := b.run(chromedp.Click(chromedp.CSS(selector)))
		if err == nil {
			return
		}
		if !strings.Contains(err.Error(), "Could not find node") {
			b.t.Fatalf("browser: click %s: %v", selector, err)
		}
	}
}

// waitForMenu waits until the menu that contains an element, if any, has been placed. The page does
// that on the toggle event, and measures the menu off screen first. If the event fires while
// chromedp locates the element, DevTools can report that off-screen position.
func (b *Browser) waitForMenu(selector string) {
	// Toggle events fire in order. When the one for a new element fires, all pending ones have run.
	const script = `document.querySelector(%q)?.closest(".dropdown-box") && new Promise((done) =>
		Object.assign(document.createElement("details"), {ontoggle: () => done(), open: true}))`

	ctx, cancel := context.WithTimeout(b.Ctx, evaluateTimeout)
	defer cancel()

	// This fails harmlessly if the page is navigating.
	_ = chromedp.Do(ctx, chromedp.Evaluate[chromedp.Void](fmt.Sprintf(script, selector), chromedp.EvalAwaitPromise))
}

// WaitForFrame waits until the page has rendered a frame. Resize events and observers run only then,
// although scripts can read a new window size earlier.
func (b *Browser) WaitForFrame() {
	b.t.Helper()
	b.Do(chromedp.Evaluate[chromedp.Void](
		`new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))`, chromedp.EvalAwaitPromise))
}

// Until waits until a JavaScript expression is true, and returns the last failure on timeout.
// Polling happens inside the page, which is cheaper than polling over the DevTools protocol.
func (b *Browser) Until(expr string) error {
	return testenv.Poll(func() error { return b.waitTrue(expr) })
}

// waitTrue waits up to two seconds for an expression.
func (b *Browser) waitTrue(expr string, options ...chromedp.EvaluateOption) error {
	const script = `(() => new Promise((done) => {
		const end = Date.now() + 2000;
		const look = () => {
			let is = false, why;
			try { is = Boolean(%s); } catch (e) { why = e; }
			if (is || Date.now() > end) done(is ? "" : String(why ?? "not true"));
			else setTimeout(look, 20);
		};
		look();
	}))()`

	ctx, cancel := context.WithTimeout(b.Ctx, evaluateTimeout)
	defer cancel()

	options = append(options, chromedp.EvalAwaitPromise)
	failure, err := chromedp.Run(ctx, chromedp.Evaluate[string](fmt.Sprintf(script, expr), options...))
	if err == nil && failure != "" {
		err = errors.New(failure)
	}
	return err
}

// call sends a command of the DevTools protocol to the tab, and returns its result.
func call[P, R any](b *Browser, command cdp.Command[P, R], params P) (result R) {
	b.t.Helper()
	b.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) (err error) {
		result, err = cdp.Call(ctx, target, command, params)
		return err
	}))
	return result
}

// Prefers emulates a CSS media feature, such as prefers-color-scheme: dark.
func (b *Browser) Prefers(feature, value string) {
	b.t.Helper()
	call(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: feature, Value: value}},
	})
}

// SetTimeZone emulates an IANA time zone.
func (b *Browser) SetTimeZone(name string) {
	b.t.Helper()
	call(b, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: name})
}

// OnPaper emulates print media.
func (b *Browser) OnPaper() {
	b.t.Helper()
	call(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
}

// Inject runs a script in every new document, frames included, before the document's own scripts.
func (b *Browser) Inject(script string) {
	b.t.Helper()
	call(b, cdpage.AddScriptToEvaluateOnNewDocument, cdpage.AddScriptToEvaluateOnNewDocumentParams{Source: script})
}

// scheme is a colour scheme, the media feature that selects it, and the axe rules to run in it.
type scheme struct{ Name, feature, value, rules string }

// schemes are the colour schemes to check. Only contrast can differ between them, so only the first
// runs all rules.
var schemes = []scheme{
	{"light", "prefers-color-scheme", "light", `{}`},
	{"dark", "prefers-color-scheme", "dark", `{runOnly: ["color-contrast"]}`},
	{"forced colours", "forced-colors", "active", `{runOnly: ["color-contrast"]}`},
}

// Thorough reports whether pages are checked in every scheme and at every width with every rule:
// with REFDESK_PROOF (make proof), and for screenshots.
func Thorough() bool { return os.Getenv("REFDESK_PROOF") != "" || os.Getenv("REFDESK_SHOTS") != "" }

// Accessible asserts that the current page and its frames have no axe violations and no horizontal
// scrolling. The script from Axe must already be injected. A Thorough run checks every scheme;
// otherwise calls alternate between light and dark. The callbacks run once per scheme, for example
// to take a screenshot.
func (b *Browser) Accessible(state string, callbacks ...func(scheme string)) {
	b.t.Helper()
	if Thorough() {
		b.audit(state, schemes, schemes[0].rules, callbacks)
		return
	}
	b.audit(state, schemes[b.audits%2:][:1], schemes[0].rules, callbacks)
	b.audits++
}

// wideRules are the rules, apart from colours, whose result can depend on the width of the window.
const wideRules = `{runOnly: ["target-size", "scrollable-region-focusable", "aria-hidden-focus", "page-has-heading-one", "landmark-one-main"]}`

// AccessibleWide is Accessible for a page that was already checked in a narrower window. It leaves
// out the other schemes, except the dark one for screenshots, and the rules that the width can't
// change.
func (b *Browser) AccessibleWide(state string, callbacks ...func(scheme string)) {
	b.t.Helper()
	in := schemes[:1]
	if os.Getenv("REFDESK_SHOTS") != "" {
		in = schemes[:2]
	}

	rules := wideRules
	if Thorough() {
		rules = schemes[0].rules
	}
	b.audit(state, in, rules, callbacks)
}

// audit runs axe in each of the given schemes. rules overrides the first scheme's rules.
func (b *Browser) audit(state string, in []scheme, rules string, callbacks []func(scheme string)) {
	b.t.Helper()
	for i, scheme := range in {
		if i == 0 {
			scheme.rules = rules
		}

		b.Prefers(scheme.feature, scheme.value)
		// axe doesn't notice that a modal dialog in a shadow root hides the page's own landmarks.
		b.report(state+", "+scheme.Name, `(async () => {
			const inner = [...document.documentElement.children].map((e) => e.shadowRoot && e.shadowRoot.querySelector("dialog[open] iframe")).find((e) => e);
			const rules = inner && inner.closest(":modal") ? {"landmark-unique": {enabled: false}} : {};
			const r = await axe.run(document, {rules, ...`+scheme.rules+`});
			const deep = inner && !r.toolOptions.runOnly; // axe never judges the colours within a frame
			const looked = r.passes.some((p) => !deep || p.nodes.some((n) => n.target.length > 1));
			const wide = [document, inner && inner.contentDocument].filter((d) => d && d.documentElement.scrollWidth > d.defaultView.innerWidth);
			return (looked ? [] : ["axe did not look at the page"]).concat(
				r.violations.flatMap((v) => v.nodes.map((n) => v.id + " " + n.target.join(" ") + ": " + n.failureSummary)),
				wide.map((d) => "scrolls sideways: " + [...d.querySelectorAll("body *")].filter((e) => e.getBoundingClientRect().right > d.defaultView.innerWidth + 1)
					.slice(0, 4).map((e) => e.outerHTML.slice(0, 90)).join(" | ")));
		})()`)

		for _, f := range callbacks {
			f(scheme.Name)
		}
	}

	b.Prefers(schemes[0].feature, schemes[0].value) // or the next page would keep the forced-colours background
}

// Axe returns the script of axe-core, which npm ci installs next to the pages.
func Axe(t testing.TB) string {
	t.Helper()
	testenv.Integration(t)

	axe, err := os.ReadFile(filepath.Join(testenv.Root(t), "gateway/web/ui/node_modules/axe-core/axe.min.js"))
	if err != nil {
		testenv.SkipMissing(t, "axe-core is not installed: npm ci in gateway/web/ui")
	}
	return string(axe)
}
