// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// TestBrand shows the library's name and colour on every page for patrons.
func TestBrand(t *testing.T) {
	h := newTestDesk(t, options{})
	for name, value := range map[string]string{"desk.name": "Willow <Library>", desk.ColorSetting: "#7a1f3d"} {
		if err := h.asNode(&desk.SetSetting{Setting: desk.Setting{Name: name, Value: value}}); err != nil {
			t.Fatal(err)
		}
	}

	for path, name := range map[string]bool{"/": true, "/faq": true, "/faq?q=renew": true, "/chat/reference": false} {
		_, _, body := h.page(0, path)
		if !strings.Contains(body, `href="/brand/7a1f3d.css"`) || strings.Contains(body, "Willow &lt;Library&gt;</") != name {
			t.Errorf("%s: %s", path, body)
		}
	}

	for path, want := range map[string]int{"/brand/7a1f3d.css": http.StatusOK, "/brand/7a1f3d": http.StatusNotFound, "/brand/red.css": http.StatusNotFound} {
		if status, _, _ := h.page(0, path); status != want {
			t.Errorf("%s: %d, want %d", path, status, want)
		}
	}
}
