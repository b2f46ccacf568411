// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

// Lena leads Reference, so she cannot save Digital Learning's widget.
func TestWidgetCodeWithAttributes(t *testing.T) {
	l := stafftest.NewLibraryWithChatURL(t)
	for query, want := range map[string]string{
		"":                             `async`,
		"&side=left":                   `data-side="left" async`,
		"&color=%23FFCC00&language=fr": `data-color="#ffcc00" data-locale="fr" async`,
		"&offset=90&language=fr":       `data-offset="90" data-locale="fr" async></script> <noscript><a href="https://chat.desk.example/chat/digital?lang=fr">Discuter avec nous</a></noscript>`,
		"&offset=-5":                   `async`,
		"&color=red&side=%22%3E":       `async`,
	} {
		p := l.As("lena").Get("/widget?department=digital" + query)
		if code := `<script src="https://chat.desk.example/widget.js" data-department="digital" ` + want; p.Status != http.StatusOK || !strings.Contains(p.Text(), code) {
			t.Errorf("%s: status = %d, want 200 and the embed code %s", query, p.Status, code)
		}
	}

	l.As("rosa").SaveAndFollow("/widget?department=digital", "text", ` Ask  "us" `, "color", "#7A1F3D", "invite", "30")
	p := l.As("lena").Get("/widget?department=digital")
	p.AssertContains(t, http.StatusOK, "don’t follow the saved settings",
		`data-color="#7a1f3d" data-invite="30" async`,
		`/inline.js" data-department="digital" async`,
		`/faq.js" data-department="digital" data-color="#7a1f3d" async`)
	const escaped = "data-text=&#34;Ask &amp;#34;us&amp;#34;&#34;" // for the attribute, then for this page
	if !strings.Contains(p.Body, escaped) {
		t.Errorf("page = %s, want it to contain %s", p.Body, escaped)
	}
}

// assertSavedCodes checks that the three embed codes refer to Reference's saved settings.
func assertSavedCodes(t *testing.T, p stafftest.Page, status int) {
	t.Helper()
	for _, script := range []string{"widget.js", "inline.js", "faq.js"} {
		p.AssertContains(t, status, `<script src="https://chat.desk.example/`+script+`?for=reference" data-department="reference" async>`)
	}
}

func TestWidgetCode(t *testing.T) {
	lena := stafftest.NewLibraryWithChatURL(t).As("lena")
	for _, query := range []string{"", "?color=%23FFCC00&language=fr&side=left", "?department=", "?department=%22%3E%3Cb%3E"} {
		assertSavedCodes(t, lena.Get("/widget"+query), http.StatusOK)
	}
}

func TestWidgetLeadsToTexts(t *testing.T) {
	lena := stafftest.NewLibraryWithChatURL(t).As("lena")
	lena.Get("/settings?q=chat+title").AssertContains(t, http.StatusOK, "Appearance, embed code")

	path, field, _ := strings.Cut(lena.Get("/widget").LinkTo("greeting and other texts for patrons"), "#")
	if path != "/departments/reference" || !strings.Contains(lena.Get(path).Body, `id="`+field+`" name="notice"`) {
		t.Errorf("the link leads to %s#%s, want Reference's greeting", path, field)
	}
}

func TestSaveWidget(t *testing.T) {
	l := stafftest.NewLibraryWithChatURL(t)
	lena := l.As("lena")
	lena.SaveAndFollow("/widget?department=reference", "text", ` Ask  us `, "color", "#7A1F3D", "invite", "30").
		AssertContains(t, http.StatusOK, "Saved.")

	p := l.As("rosa").Get("/widget")
	assertSavedCodes(t, p, http.StatusOK)
	for field, want := range map[string]string{"text": "Ask us", "color": "#7a1f3d", "invite": "30"} {
		if got := p.Value(field); got != want {
			t.Errorf("%s = %q, want %q", field, got, want)
		}
	}
	lena.Get("/widget?department=digital").AssertContains(t, http.StatusOK, `widget.js" data-department="digital" async`)

	p = lena.Save("/widget?department=reference", "text", "Help", "invite", "soon")
	p.AssertContains(t, http.StatusUnprocessableEntity, "Enter up to 3600 seconds", ">Ask us</a></noscript>")
	assertSavedCodes(t, p, http.StatusUnprocessableEntity)
	if got := p.Value("text"); got != "Help" {
		t.Errorf("the refused form's text = %q, want Help", got)
	}
	for field, typed := range map[string]string{"invite": "30s", "offset": "9999"} {
		page := lena.Save("/widget?department=reference", field, typed)
		if want := `name="` + field + `" value="` + typed + `"`; !strings.Contains(page.Body, want) {
			t.Errorf("the refused form lacks %s", want)
		}
	}
	l.As("ana").PostBlank("/widget", "department", "reference").AssertContains(t, http.StatusForbidden)
}

func TestWidgetLogo(t *testing.T) {
	lena := stafftest.NewLibraryWithChatURL(t).As("lena")
	upload := func(content string) stafftest.Page {
		return lena.Upload("/widget", "", "logo.gif", content, lena.Fill(lena.Get("/widget?department=reference"), "/widget")...)
	}
	assertLogo := func(want bool) {
		t.Helper()
		if got := strings.Contains(lena.Get("/widget").Body, "data:image/gif;base64,"); got != want {
			t.Errorf("logo shown = %t, want %t", got, want)
		}
	}

	upload("<svg></svg>").AssertContains(t, http.StatusUnprocessableEntity, "must be a PNG")
	upload("GIF89a"+strings.Repeat("x", 100<<10)).AssertContains(t, http.StatusUnprocessableEntity, "can be up to 100 KB")
	assertLogo(false)
	upload("GIF89a…").AssertContains(t, http.StatusSeeOther)
	assertLogo(true)
	lena.Save("/widget?department=reference", "remove_logo", "1")
	assertLogo(false)
}

// Leads manage the websites that may embed the widget. Their input is normalised to an origin.
func TestWebsites(t *testing.T) {
	l := stafftest.NewLibraryWithChatURL(t)
	lena := l.As("lena")
	lena.Get("/widget").AssertContains(t, http.StatusOK, "No website is listed yet")
	lena.Post("/widget/sites", "site", "null").AssertContains(t, http.StatusUnprocessableEntity, "Enter a website such as")
	lena.Post("/widget/sites", "site", "a.test, b.test").AssertContains(t, http.StatusUnprocessableEntity, "one at a time")
	p := lena.Post("/widget/sites", "site", "our <i>site</i>")
	p.AssertContains(t, http.StatusUnprocessableEntity, "Enter a website such as")
	if p.Value("site") != "our <i>site</i>" {
		t.Error("the rejected form lost its input")
	}

	for typed, want := range map[string]string{
		"WWW.Library.example/catalogue?q=x": "https://www.library.example", "bücherei.example": "https://xn--bcherei-n2a.example",
		"http://bücherei.example:8080/x": "http://xn--bcherei-n2a.example:8080",
	} {
		lena.PostAndFollow("/widget/sites", "site", typed).AssertContains(t, http.StatusOK, want+" may show the chat.")
	}

	lena.PostAndFollow("/widget/sites", "remove", "https://www.library.example").AssertContains(t, http.StatusOK, "https://www.library.example no longer shows the chat.")
	p = lena.Get("/widget")
	if strings.Contains(p.Text(), "www.library.example") || !strings.Contains(p.Text(), "https://xn--bcherei-n2a.example") {
		t.Errorf("the page lists the removed website or omits the remaining one: %s", p.Text())
	}
	l.As("ana").Post("/widget/sites", "site", "library.example").AssertContains(t, http.StatusForbidden)
}

// The embed codes below the list of websites stay those of the chosen department.
func TestWebsitesKeepDepartment(t *testing.T) {
	lena := stafftest.NewLibraryWithChatURL(t).As("lena")
	for _, action := range []string{"site", "remove"} {
		p := lena.PostAndFollow("/widget/sites", action, "https://www.library.example", "department", "digital")
		p.AssertContains(t, http.StatusOK, `widget.js" data-department="digital" async`)

		for _, rest := range strings.Split(p.Body, `action="/widget/sites"`)[1:] {
			if fields, _, _ := strings.Cut(rest, "</form>"); !strings.Contains(fields, `name="department" value="digital"`) {
				t.Errorf("a website form lacks the department: %s", fields)
			}
		}
	}
}

// The Widget page lists each rejected origin once, and omits the null origin.
func TestWidgetRefused(t *testing.T) {
	l := stafftest.NewLibraryWithChatURL(t)
	if p := l.As("rosa").Get("/widget"); strings.Contains(p.Body, "aren’t listed") {
		t.Error("the page reports unlisted websites before any was refused")
	}

	for _, origin := range []string{"https://new.library.example", "null", "https://new.library.example"} {
		r := httptest.NewRequest(http.MethodGet, "http://desk.example/api/v1/departments", nil)
		r.Header.Set("Origin", origin)
		l.Frame.Handler().ServeHTTP(httptest.NewRecorder(), r)
	}

	if p := l.As("rosa").Get("/widget"); strings.Count(p.Text(), "new.library.example") != 1 || strings.Contains(p.Body, "null") {
		t.Errorf("the page does not list the refused website exactly once: %s", p.Body)
	}
}

func TestBrowserWidget(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLibraryWithChatURL(t)
	b := l.Browse(t)
	b.SignIn("lena")
	b.Open("/widget?department=digital") // which she cannot save

	const seen = `(() => {
		const button = document.querySelector("#preview > div").shadowRoot.querySelector(".edge");
		const at = button.getBoundingClientRect(), site = document.querySelector("#preview").getBoundingClientRect(), style = getComputedStyle(button);
		return [button.textContent, style.backgroundColor, style.color, String(at.left - site.left < site.right - at.right), ...document.querySelector("#code").textContent.split("widget.js")[1].split("\n")];
	})()`

	choose := func(field, value string) {
		b.EvalStrings(`(() => { const e = document.querySelector("#` + field + `"); e.value = "` + value + `"; e.dispatchEvent(new Event("input", {bubbles: true})); return [] })()`)
	}

	if got, want := b.EvalStrings(seen), []string{"Chat with us", "rgb(29, 92, 99)", "rgb(255, 255, 255)", "false", `" data-department="digital" async></script>`, `<noscript><a href="https://chat.desk.example/chat/digital">Chat with us</a></noscript>`}; !slices.Equal(got, want) {
		t.Errorf("embed code = %q, want %q", got, want)
	}

	choose("color", "#ffcc00")
	choose("side", "left")
	choose("offset", "90")
	choose("language", "es")
	if got, want := b.EvalStrings(seen), []string{"Chatea con nosotros", "rgb(255, 204, 0)", "rgb(0, 0, 0)", "true", `" data-department="digital" data-color="#ffcc00" data-side="left" data-offset="90" data-locale="es" async></script>`, `<noscript><a href="https://chat.desk.example/chat/digital?lang=es">Chatea con nosotros</a></noscript>`}; !slices.Equal(got, want) {
		t.Errorf("embed code = %q, want %q", got, want)
	}
	b.Screenshot("widget chosen")

	// Where she can save, only the preview follows the form.
	b.Open("/widget")
	choose("button-text", "Ask us")
	choose("color", "#ffcc00")
	want := []string{
		"Ask us", "rgb(255, 204, 0)", "rgb(0, 0, 0)", "false", `?for=reference" data-department="reference" async></script>`,
		`<noscript><a href="https://chat.desk.example/chat/reference">Chat with us</a></noscript>`,
	}
	if got := b.EvalStrings(seen); !slices.Equal(got, want) {
		t.Errorf("embed code = %q, want %q", got, want)
	}
}

func TestPagesColor(t *testing.T) {
	l := stafftest.NewLibraryWithChatURL(t)
	rosa := l.As("rosa")
	if p := l.As("lena").Get("/widget"); strings.Contains(p.Body, "/settings/pages.color") {
		t.Error("a lead is offered an admin-only setting")
	}
	p := rosa.PostAndFollow("/settings/pages.color", "value", "#7A1F3D")
	p.AssertContains(t, http.StatusOK, "now use your colour")
	if got := p.Value("color"); got != "#7a1f3d" {
		t.Errorf("the button's colour = %q, want the desk's", got)
	}
	rosa.PostAndFollow("/settings/pages.color", "value", "#7A1F3D", "usual", "1").AssertContains(t, http.StatusOK, "default colour")
	rosa.PostAndFollow("/settings/pages.color", "value", "url(evil)").AssertContains(t, http.StatusOK, "Nothing was changed")
}

// The URL parameters to keep can be entered as a list of names or as a pasted query string.
func TestPageParameters(t *testing.T) {
	l := stafftest.NewLibraryWithChatURL(t)
	rosa := l.As("rosa")
	if p := l.As("lena").Get("/widget"); strings.Contains(p.Body, "/settings/pages.parameters") {
		t.Error("a lead is offered an admin-only setting")
	}

	for typed, kept := range map[string]string{"docid": "docid", " docid,vid ": "docid vid", "?docid=alma99&vid=1": "docid vid", "“id”": "id"} {
		p := rosa.PostAndFollow("/settings/pages.parameters", "value", typed)
		p.AssertContains(t, http.StatusOK, "with these parameters: "+kept+".")
		if !strings.Contains(p.Body, `id="pages.parameters" name="value" value="`+kept+`"`) {
			t.Errorf("after entering %s, the field does not contain %q", typed, kept)
		}
	}
	rosa.PostAndFollow("/settings/pages.parameters", "value", "").AssertContains(t, http.StatusOK, "without parameters")
}

func TestAllowedWebsitesPrecedeEmbedCodes(t *testing.T) {
	_, rest, _ := strings.Cut(stafftest.NewLibrary(t).As("rosa").Get("/widget").Body, "Allowed websites</h2>")
	if next, _, _ := strings.Cut(rest, "</h2>"); !strings.HasSuffix(next, "Embed codes") {
		t.Error("Embed codes is not the heading after Allowed websites")
	}
}
