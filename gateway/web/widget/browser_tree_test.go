// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
)

// listen notes in every document what a screen reader reads by itself (said), and whether the focus
// ever falls to the document (fell).
const listen = `
	window.said = [];
	window.fell = [];
	const regions = new MutationObserver((changes) => {
		const fresh = new Set();
		for (const c of changes) {
			const at = c.target.nodeType === 1 ? c.target : c.target.parentElement;
			const region = at && at.closest('[aria-live], [role="log"], [role="status"], [role="alert"]');
			if (!region || !region.checkVisibility() || region.ariaLive === "off") continue;
			if (region.role === "status" || region.role === "alert") fresh.add(region);
			else for (const n of c.addedNodes) if (n.nodeType !== 1 || n.ariaLive !== "off") fresh.add(n);
		}
		for (const n of fresh) {
			if (!n.isConnected || [...fresh].some((other) => other !== n && other.contains(n))) continue;
			const text = (n.innerText ?? n.textContent).trim().replace(/\s+/g, " ");
			if (text) said.push(text);
		}
	});
	addEventListener("DOMContentLoaded", () => {
		regions.observe(document, { subtree: true, childList: true, characterData: true });
		document.addEventListener("focusout", (e) => e.relatedTarget ?? fell.push(e.target.id || e.target.tagName));
	});
`

// keepSlowFrame disables the timer that hides a chat frame after three seconds (blankMs in panel.ts).
// A busy machine can take longer to load it, and a hidden frame announces nothing.
const keepSlowFrame = `
	if (window === top) {
		const schedule = setTimeout;
		window.setTimeout = (f, ms, ...args) => (ms === 3000 ? 0 : schedule(f, ms, ...args));
	}
`

// TestBrowserTree runs a chat by keyboard and compares each step's accessibility tree and
// announcements with testdata/tree.txt. Review changes to that file as a screen reader user would hear
// them.
func TestBrowserTree(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	page := newLibrary(t, h)
	b := newBrowser(t)
	b.Inject(listen + keepAnnouncements + keepSlowFrame)
	b.Do(chromedp.Navigate(page))
	b.until(`button`)
	var got strings.Builder
	times := regexp.MustCompile(`\d?\d:\d\d\s[AP]M`)
	step := func(name string) {
		t.Helper()
		said, err := chromedp.Run(b.Ctx, chromedp.Evaluate[[]string](`(() => {
			const frame = [...document.querySelectorAll("*")].map((e) => e.shadowRoot && e.shadowRoot.querySelector("iframe")).find((e) => e);
			return frame ? frame.contentWindow.said.splice(0) : [];
		})()`))
		if err != nil {
			t.Fatal(err)
		}

		got.WriteString("== " + name + "\n")
		for _, s := range said {
			got.WriteString("says: " + s + "\n")
		}
		got.WriteString(b.Tree() + "\n")
	}
	h.show("ana", desk.ShowOnline)
	for !b.isTrue(`host.shadowRoot.activeElement === button`) {
		b.press(kb.Tab)
	}
	step("the button")
	b.press(kb.Enter)
	b.until(`d.activeElement === $("#question") && $("#availability").textContent.includes("Library staff are here")`)
	step("the form")
	b.press("Where are the maps?")
	for !b.isTrue(`d.activeElement === $("#start-button")`) {
		b.press(kb.Tab)
	}
	b.press(kb.Enter)
	b.until(`$("#app").dataset.phase === "waiting" && $("#pre").hidden && d.activeElement === $("#text") && d.querySelectorAll('[data-tick="sent"]').length === 1`)
	n := h.lastChat(desk.Waiting)
	step("waiting")
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#app").dataset.phase === "talking"`)
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."})
	b.until(`$("#news").textContent === "Ana: On the second floor."`)
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Shall I fetch one?"})
	b.until(`$("#news").lastChild?.textContent === "Ana: Shall I fetch one?"`)
	b.press("Yes, please")
	b.run(`$("#compose").requestSubmit()`)
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	step("talking")
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(`$("#app").dataset.phase === "closed" && !$("#rate").hidden`)
	step("closed")
	for !b.isTrue(`d.activeElement.matches(".star:last-child")`) {
		b.Do(chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift)))
	}
	b.press(kb.Enter)
	b.until(`!$("#rate-more").hidden && $("#news").textContent.includes("tell us more")`)
	step("rated")
	if b.isTrue(`frame.contentWindow.fell.length`) {
		fell, _ := chromedp.Run(b.Ctx, chromedp.Evaluate[string](in+`frame.contentWindow.fell.join()})()`))
		t.Errorf("the focus fell to the document from %s", fell)
	}
	b.run(`d.activeElement.blur()`)
	b.until(`frame.contentWindow.fell.length === 1`) // so it would have been noticed

	file := filepath.Join("testdata", "tree.txt")
	tree := times.ReplaceAllString(got.String(), "10:00 AM")
	if *update {
		if err := os.WriteFile(file, []byte(tree), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if tree != string(want) {
		t.Errorf("screen readers get something else. If that is meant, run this test with -update and look at what has changed in %s. Now:\n%s", file, tree)
	}
}
