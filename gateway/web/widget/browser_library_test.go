// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
)

// newLibrary starts the site of a library, with the chat button on each of its pages, and returns
// its URL. Its pages have the desk's own origin, so that tests can look into the frame.
func newLibrary(t *testing.T, h *testDesk) string {
	t.Helper()
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/catalogue" {
			h.servers[0].Config.Handler.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/html")
		_, _ = fmt.Fprint(w, `<!doctype html><html lang="en"><title>Catalogue</title><h1>Catalogue</h1><script src="/widget.js" data-department="reference"></script>`)
	}))

	t.Cleanup(func() {
		site.CloseClientConnections()
		site.Close()
	})
	return site.URL + "/catalogue"
}

// tab opens another tab of the same browser.
func (b *browser) tab() *browser { return &browser{b.Tab(), b.t} }
