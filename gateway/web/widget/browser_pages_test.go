// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// patronPages has the paths that show each of the patrons' templates, except for the two that the widget's tests walk through.
// TRANSCRIPT and EXPIRED stand for emailed links.
var patronPages = map[string][]string{
	"answer":     {"/faq/maps", "/faq/maps?voted=down&uncounted=1"},
	"ask":        {"/chat/digital"},
	"faq":        {"/faq", "/faq?q=books", "/faq?view=all", "/nowhere"},
	"form":       {"/form/reference", "/form/reference?lang=ar"},
	"index":      {"/"},
	"notice":     {"/privacy?token=x"},
	"privacy":    {"/privacy"},
	"transcript": {"TRANSCRIPT", "EXPIRED"},
}

func TestEveryPatronPageHasALayoutCheck(t *testing.T) {
	templates, _ := filepath.Glob("../ui/templates/*.html")
	for _, file := range templates {
		text, err := os.ReadFile(file)
		name := strings.TrimSuffix(filepath.Base(file), ".html")
		if err != nil || (strings.Contains(string(text), "<body") && patronPages[name] == nil && name != "chat" && name != "demo") {
			t.Errorf("%s is not in patronPages (%v)", file, err)
		}
	}
	if len(templates) < len(patronPages) {
		t.Errorf("found only %q", templates)
	}
}

// textAtEdge lists the texts that are less than 8 pixels from the window's side.
const textAtEdge = `[...d.querySelectorAll("main *")].filter((e) => e.checkVisibility() && !e.closest(".unseen"))
	.flatMap((e) => [...e.childNodes]).filter((node) => node.nodeType === Node.TEXT_NODE && node.data.trim()).filter((node) => {
		const range = new Range();
		range.selectNode(node);
		return [...range.getClientRects()].some((r) => r.width && (r.left < 8 || r.right > d.documentElement.clientWidth - 8));
	})`

func TestBrowserPatronPagesLayout(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{keeper: &fakeMultiKeeper{}})
	h.publish(sampleFAQs()...)
	chat, token, n := h.openIn("en", "Do you have a map of Willowmere from before 1900 that I can look at, or better, take home for a week or two?")
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes: https://maps.example/" + strings.Repeat("willowmere", 9)})
	expired := transcriptLink{until: h.store.Now().Std(), chat: n, locale: "fr"}.sign(h.services[0].cfg.Links)
	links := strings.NewReplacer("TRANSCRIPT", h.mailTranscript(chat, token), "EXPIRED", transcriptPath+expired)

	b := newBrowser(t)
	for _, width := range []int{webtest.PhoneWidth, webtest.LaptopWidth} {
		b.Resize(width, webtest.LaptopHeight)
		for name, paths := range patronPages {
			for _, path := range paths {
				b.Navigate(h.urls[0] + links.Replace(path))
				if name == "ask" { // the response to the form for browsers without scripts
					b.run(`Object.assign(d.body.appendChild(d.createElement("form")), {method: "post", action: location.pathname}).submit()`)
					b.until(`$("#ask-error") && d.readyState === "complete"`)
				}

				b.Reachable(path)
				b.Tidy(path)
				if b.isTrue(textAtEdge + `.length`) {
					t.Errorf("%s at %d px: text touches the window's edge", path, width)
				}
			}
		}
	}
}
