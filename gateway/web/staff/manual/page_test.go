// SPDX-License-Identifier: Apache-2.0

package manual_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestManualPages(t *testing.T) {
	v := stafftest.NewLibrary(t).As("vera")
	for path, want := range map[string]string{
		"/rota/reference":                     `href="/help/admin/leads#topic-rota"`,
		"/help":                               `href="/help/staff/first-shift"`,
		"/help/staff/tickets":                 `href="/help/staff/first-shift"`,
		"/help/staff/first-shift":             `src="/help/images/ring.png"`,
		"/help/":                              `href="/help/staff/chats"`,
		"/help/admin/leads":                   `<h2 id="topic-rota">`,
		"/help/images/rota.png":               "\x89PNG",
		"/help/proxy/nginx.conf":              "proxy_pass",
		"/help?q=snoozing":                    "<mark>Snooze</mark>",
		"/help?q=ticket":                      "The best 30 of",
		"/help?q=%3Cxyzzy%3E":                 "No results for “&lt;xyzzy&gt;”",
		"/help?q=" + strings.Repeat("a", 201): "up to 200 characters",
	} {
		if p := v.Get(path); p.Status != http.StatusOK || !strings.Contains(p.Body, want) {
			t.Errorf("GET %s: got status %d and %.300q, want 200 and %q", path, p.Status, p.Text(), want)
		}
	}

	for _, path := range []string{"/help/missing", "/help/images", "/help/embed.go"} {
		if got := v.Get(path).Status; got != http.StatusNotFound {
			t.Errorf("GET %s: got status %d, want 404", path, got)
		}
	}
}
