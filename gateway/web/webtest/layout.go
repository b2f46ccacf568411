// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	_ "embed"

	"github.com/chromedp/chromedp"
)

//go:embed layout.js
var layoutCheckScript string

// layoutShiftScript lists the layout shifts since the page began to load. Even tiny shifts count:
// Chromium reports only the outermost element, whose children may have moved much further. Shifts
// inside a chat log are ignored.
const layoutShiftScript = `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => {
	const shifts = new PerformanceObserver(() => {});
	shifts.observe({type: "layout-shift", buffered: true});
	done(shifts.takeRecords().flatMap((s) => s.sources).flatMap(({node, previousRect: a, currentRect: b}) => {
		const e = node instanceof Element ? node : node?.parentElement, far = Math.round(Math.hypot(a.x - b.x, a.y - b.y));
		return e && a.width && b.width && !e.closest("[role=log]") ? ["jumps by " + far + " px: " + e.outerHTML.slice(0, 100)] : [];
	}));
	shifts.disconnect();
})))`

// Tidy checks the current page's layout: no broken words, clipped text, wrongly sized fields,
// overlong lines or menus outside the viewport, and at most one primary button per section.
func (b *Browser) Tidy(state string) {
	b.t.Helper()
	b.report(state, layoutCheckScript)
}

// Steady asserts that no layout shift occurred during page load. Call it before interacting with
// the page.
func (b *Browser) Steady(state string) {
	b.t.Helper()
	b.report(state, layoutShiftScript)
}

// report evaluates script and reports each string it returns as a test error.
func (b *Browser) report(state, script string, options ...chromedp.EvaluateOption) {
	b.t.Helper()
	options = append(options, chromedp.EvalAwaitPromise)
	found, err := chromedp.Run(b.Ctx, chromedp.Evaluate[[]string](script, options...))
	if err != nil {
		b.t.Fatal(err)
	}
	for _, f := range found {
		b.t.Errorf("layout fault in %s: %s", state, f)
	}
}

// report evaluates script and reports each string it returns as a test error.
func (b *WebKit) report(state, script string) {
	b.t.Helper()
	var found []string
	if err := b.evaluate(script, &found); err != nil {
		b.t.Fatal(err)
	}
	for _, f := range found {
		b.t.Errorf("layout fault in %s, in WebKit: %s", state, f)
	}
}
