// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"net/http"
	"strings"
	"testing"
)

func TestFAQSearchByBody(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	for query, body := range map[string]obj{
		"q=books":                                {"q": "books"},
		"q=books&limit=1":                        {"q": "books", "limit": 1},
		"q=heures&lang=es&department=digital":    {"q": "heures", "lang": "es", "department": "digital"},
		"q=maps+" + strings.Repeat("x", 5000):    {"q": "maps " + strings.Repeat("x", 5000)},
		"q=maps&lang=" + strings.Repeat("x", 40): {"q": "maps", "lang": strings.Repeat("x", 40)},
	} {
		want := h.call(get, "/api/v1/faqs?"+query, "", nil)
		got := h.call(post, "/api/v1/faqs", "", body)
		if got.status != want.status || !bytes.Equal(got.body, want.body) {
			t.Errorf("%.40s: got %d %s, want %d %s", query, got.status, got.body, want.status, want.body)
		}
	}

	for origin, want := range map[string]int{"https://library.example": http.StatusOK, "https://other.example": http.StatusForbidden} {
		got := h.call(post, "/api/v1/faqs", "", obj{"q": "maps"}, func(r *http.Request) { r.Header.Set("Origin", origin) })
		if got.status != want {
			t.Errorf("from %s: got %d, want %d", origin, got.status, want)
		}
	}
}
