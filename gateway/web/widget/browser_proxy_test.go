// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

func TestBrowserProxyRefusesLargeFile(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{level: desk.Level, keeper: &fakeMultiKeeper{}})
	var uploads atomic.Int64
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") {
			h.servers[0].Config.Handler.ServeHTTP(w, r)
			return
		}
		uploads.Add(1)
		http.Error(w, "Request Entity Too Large", http.StatusRequestEntityTooLarge)
	}))
	t.Cleanup(proxy.Close)

	const tooLarge = `.textContent.startsWith("Too large to send: scan.txt.")`
	b := newBrowser(t)
	b.Navigate(proxy.URL + "/form/reference?q=maps")
	b.until(`!$("#choose").hidden`)
	b.run(`$("#file").files = ` + webtest.Files("scan.txt", "A map") + `.files, $("#send").click()`)
	b.until(`$("#question").value === "maps" && $("#error-title")` + tooLarge)

	b.Navigate(proxy.URL + "/chat/reference")
	b.ask("What is this?")
	b.pick("scan.txt", "A map")
	b.until(`$("#compose-error")` + tooLarge)
	if got := uploads.Load(); got != 2 {
		t.Errorf("got %d uploads, want one from the form and one from the chat", got)
	}
}
