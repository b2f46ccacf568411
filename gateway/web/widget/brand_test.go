// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

func TestDepartmentBrand(t *testing.T) {
	h := newTestDesk(t, options{})
	for image, wantStatus := range map[string]int{"GIF89a…": http.StatusOK, "<svg></svg>": http.StatusNotFound} {
		w := desk.Widget{Department: "reference", Text: "Ask <us>", Color: "#223388"}
		if err := h.store.Admin(&desk.SetWidget{Widget: w, Logo: []byte(image)}); err != nil {
			t.Fatal(err)
		}

		logo := h.invitation("reference").Logo
		if status, _, _ := h.page(0, logo); status != wantStatus {
			t.Errorf("logo %q: status = %d, want %d", image, status, wantStatus)
		}

		_, _, own := h.page(0, "/chat/reference")
		_, _, other := h.page(0, "/chat/digital")
		for _, want := range []string{"<h1>Ask &lt;us&gt;</h1>", "/brand/223388.css", logo} {
			if !strings.Contains(own, want) || strings.Contains(other, want) {
				t.Errorf("want %q on this department's page only", want)
			}
		}
	}
}

// Patron pages use the library's name and colour.
func TestBrand(t *testing.T) {
	h := newTestDesk(t, options{})
	for name, value := range map[string]string{"desk.name": "Willow <Library>", desk.ColorSetting: "#7a1f3d"} {
		if err := h.asNode(&desk.SetSetting{Setting: desk.Setting{Name: name, Value: value}}); err != nil {
			t.Fatal(err)
		}
	}

	for _, path := range []string{"/", "/faq", "/faq?q=renew", "/chat/reference"} {
		_, _, body := h.page(0, path)
		if !strings.Contains(body, `href="/brand/7a1f3d.css"`) || !strings.Contains(body, "Willow &lt;Library&gt;</") {
			t.Errorf("GET %s lacks the brand stylesheet or the escaped library name:\n%s", path, body)
		}
	}

	for path, want := range map[string]int{"/brand/7a1f3d.css": http.StatusOK, "/brand/7a1f3d": http.StatusNotFound, "/brand/red.css": http.StatusNotFound} {
		if status, _, _ := h.page(0, path); status != want {
			t.Errorf("%s: %d, want %d", path, status, want)
		}
	}
}

func TestPagesLinkToTheMainWebsite(t *testing.T) {
	sites := []string{"https://*.e.test", "https://cat.elm.test", "https://elm.guides.test", "https://www.elm.test"}
	h := newTestDesk(t, options{frame: func(c *web.Config) { c.Sites = sites }})

	_, _, body := h.page(0, "/faq")
	if want := `class="help-site" href="https://www.elm.test"`; !strings.Contains(body, want) {
		t.Errorf("want %s in:\n%s", want, body)
	}
}
