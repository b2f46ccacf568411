// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"
	"time"
)

// On a slow connection the patron can go on writing while the page asks the desk about the chat.
func TestBrowserCurtainConcealsOnlyPrivateText(t *testing.T) {
	t.Parallel()
	c := newHideableComputer(t)
	c.start("/chat/reference")
	c.write("#text", "And on custody")
	c.hide()
	c.wait(2 * time.Minute)

	// One script takes every reading, so the desk cannot answer in between.
	c.run(`(() => {
		const shown = (s) => $(s).checkVisibility({opacityProperty: true});
		const draftShown = () => shown("#text") && getComputedStyle($("#text")).color !== "rgba(0, 0, 0, 0)";

		setHidden(false);
		window.got = {status: shown("#status"), box: shown("#text"), messages: shown("#log"), draft: draftShown()};
		got.clickable = getComputedStyle($("#after")).pointerEvents !== "none";
		$("#text").dispatchEvent(new Event("input", {bubbles: true}));
		got.typed = draftShown();
	})()`)
	for want := range strings.FieldsSeq("got.status got.box !got.messages !got.draft !got.clickable got.typed") {
		if !c.isTrue(want) {
			t.Errorf("got false, want true: %s", want)
		}
	}

	c.until(revealed + ` && $("#log").checkVisibility({opacityProperty: true})`)
}
