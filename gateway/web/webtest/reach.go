// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	_ "embed"

	"refdesk/cluster/lib/testenv"
)

// The viewports of the layout checks, in CSS pixels: a maximised browser on a Full HD Windows
// laptop at 150% scaling, and Safari on an iPhone.
const (
	LaptopWidth  = 1280
	LaptopHeight = 595
	PhoneWidth   = 390
	PhoneHeight  = 664
)

//go:embed reach.js
var reachScript string

// Reachable asserts that nothing on the current page scrolls by accident, and that the mouse wheel
// can bring the main button of each form, open menu and dialog into sight, uncovered. It looks into
// shadow roots, but not into frames.
func (b *Browser) Reachable(state string) {
	b.t.Helper()
	b.report(state, reachScript)
}

// ReachableInFrame is Reachable for the page's first frame, even if cross-origin.
func (b *Browser) ReachableInFrame(state string) {
	b.t.Helper()
	inFrame, err := b.firstFrame()
	if err != nil {
		b.t.Fatalf("%s: %v", state, err)
	}
	b.report(state, reachScript, inFrame)
}

// Reachable is like [Browser.Reachable].
func (b *WebKit) Reachable(state string) {
	b.t.Helper()
	b.report(state, reachScript)
}

// ReachableInFrame is Reachable for the iframe that the expression frame returns.
func (b *WebKit) ReachableInFrame(frame, state string) {
	b.t.Helper()
	if err := testenv.Poll(func() error { return b.enterFrame(frame) }); err != nil {
		b.t.Fatalf("%s: %v", state, err)
	}

	b.Reachable(state)
	b.mustCall("/frame", object{"id": nil}, nil)
}

// menusScript opens each closed menu in turn, and lists the faults that reachScript finds only then.
// Of the menus with the same label, as in the rows of a table, it takes the first and the last.
var menusScript = `(async () => {
	const check = () => (` + reachScript + `);
	const toggle = (menu) => new Promise((done) => { menu.addEventListener("toggle", done, {once: true}); menu.open = !menu.open; });
	if (document.querySelector(".dropdown[open], :modal, :popover-open")) return [];

	const known = check(), faults = [];
	const summaries = [...document.querySelectorAll(".dropdown > summary")].filter((e) => e.checkVisibility());
	for (const [label, same] of Map.groupBy(summaries, (e) => e.textContent.replace(/\d+/g, "").trim())) {
		for (const summary of new Set([same[0], same.at(-1)])) {
			summary.scrollIntoView({block: "nearest", inline: "nearest"});
			const r = summary.getBoundingClientRect();
			if (!summary.contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2))) continue;

			await toggle(summary.parentElement);
			faults.push(...check().filter((f) => !known.includes(f)).map((f) => "menu “" + label + "”: " + f));
			await toggle(summary.parentElement);
		}
	}
	return faults;
})()`

// MenusReachable repeats Reachable with each dropdown menu of a staff page open. It may leave the
// page scrolled.
func (b *Browser) MenusReachable(state string) {
	b.t.Helper()
	b.report(state, menusScript)
}

// MenusReachable is like [Browser.MenusReachable].
func (b *WebKit) MenusReachable(state string) {
	b.t.Helper()
	b.report(state, menusScript)
}
