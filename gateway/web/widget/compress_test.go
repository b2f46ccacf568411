// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// Public responses are compressed. Those that need a token or a signed link are not.
func TestOnlyPublicAnswersAreCompressed(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	h.changeReference(func(d *desk.Department) { d.Greeting = strings.Repeat("Ask us.", 100) })

	chat, token, _ := h.open(strings.Repeat("Where are the maps? ", 100))
	link := h.mailTranscript(chat, token)
	for path, want := range map[string]bool{
		"/": true, "/chat/reference": true, "/privacy": true, "/faq?q=maps": true, "/faq/maps": true, "/api/v1/departments": true,
		link: false, "/api/v1/chats/" + chat + "/events?after=0": false, "/api/v1/chats/" + chat + "/transcript": false,
	} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, h.urls[0]+path, nil)
		if err != nil {
			t.Fatal(err)
		}

		r.Header.Set("Authorization", "Bearer "+token)
		got, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}

		_ = got.Body.Close()
		if varies := strings.Contains(strings.Join(got.Header.Values("Vary"), ","), "Accept-Encoding"); got.StatusCode != http.StatusOK || got.Uncompressed != want || varies != want {
			t.Errorf("%s: %d, compressed %t, %v", path, got.StatusCode, got.Uncompressed, got.Header["Vary"])
		}
	}
	if a := h.call("GET", "/chat/reference", "", nil, withHeader("Accept-Encoding", "identity")); !strings.HasPrefix(string(a.body), "<!doctype html>") {
		t.Errorf("for a client that takes no gzip: %.40q", a.body)
	}
}

// The chat page's HTML is at most 8,000 bytes when compressed.
func TestBrowserPageIsLight(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.until(`!$("#start").hidden`)
	size, err := chromedp.Run(b.Ctx, chromedp.Evaluate[[]int](`performance.getEntriesByType("navigation").flatMap((n) => [n.encodedBodySize, n.decodedBodySize])`))
	t.Logf("the page has %v bytes, sent and unpacked", size)
	if err != nil || size[0] > 8000 {
		t.Errorf("%v bytes (%v)", size, err)
	}
}
