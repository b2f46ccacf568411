// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// navigate requests a page as a browser does.
func (h *testDesk) navigate(method, path string) httpResult {
	h.t.Helper()
	return h.call(method, path, "", nil, func(r *http.Request) { r.Header.Set("Accept", "text/html") })
}

func assertPageOmits(t *testing.T, got httpResult, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if strings.Contains(string(got.body), text) {
			t.Errorf("got a page with %q, want it absent", text)
		}
	}
}

func TestMissingPagesOfferSearchAndAskUs(t *testing.T) {
	h := newTestDesk(t, options{level: desk.Level})
	if err := h.store.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.NameSetting, Value: "North Library"}}); err != nil {
		t.Fatal(err)
	}
	h.changeReference(func(d *desk.Department) { d.NoForm = true })

	for path, want := range map[string]string{
		"/nowhere":                "We can’t find this page",
		"/faq/a/b":                "We can’t find this page",
		"/form/nowhere":           "We can’t find this page",
		"/form/reference?lang=de": "Dieses Formular nimmt keine Fragen mehr an",
		"/transcript/cut":         "copied the whole link",
	} {
		got := h.navigate(get, path)
		assertFormPage(t, got, 404, want, "North Library", `role="search"`, `id="ask"`, `href="/chat/reference`)
		assertPageOmits(t, got, "turned off")
	}

	assertFormPage(t, h.navigate(post, "/form/reference"), 404, "Your question was not sent.")
	assertPageOmits(t, h.navigate(get, "/transcript/cut"), "<script")
	assertFormPage(t, h.call(get, "/nowhere", "", nil), 404, `"code":"not-found"`)
}
