// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"refdesk/cluster/lib/testenv"
)

func TestBrowserNamesBlockedWebSocket(t *testing.T) {
	testenv.Integration(t)
	r := start(t, 1)
	backend, err := url.Parse(r.HTTP)
	if err != nil {
		t.Fatal(err)
	}

	var down, passesUpgrade atomic.Bool
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		if down.Load() {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		if !passesUpgrade.Load() {
			request.Header.Del("Upgrade")
		}
		httputil.NewSingleHostReverseProxy(backend).ServeHTTP(w, request)
	}))
	t.Cleanup(front.Close)

	staff := startBrowser(t, strings.Replace(front.URL, "127.0.0.1", "staff.localhost", 1))
	staff.signIn(r.Operator(t, "ana"))

	// Becoming visible ends the pause before the next attempt.
	const retry = `document.dispatchEvent(new Event("visibilitychange")) && `
	staff.wait("the cause is named", retry+`$("dock-link").textContent.includes("WebSockets")`)

	down.Store(true)
	staff.wait("an outage is not blamed on the proxy", retry+`$("dock-link").textContent.startsWith("Connection lost.")`)

	down.Store(false)
	passesUpgrade.Store(true)
	staff.wait("the page connects", retry+`$("lists").dataset.live && !$("dock-link").textContent`)
}
