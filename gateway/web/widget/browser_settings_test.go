// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

const (
	maroon = "rgb(122, 31, 61)"
	teal   = "rgb(29, 92, 99)"
	yellow = "rgb(255, 204, 0)"
)

// noteFirstText is a script's attribute that stores the text of Reference's button before it is painted.
const noteFirstText = `onload="first = document.getElementById('refdesk:reference').shadowRoot.querySelector('span').textContent"`

// embedTag returns a script element for one of the desk's scripts.
func embedTag(src, attributes string) string {
	return `<script src="DESK/` + src + `" ` + attributes + `></script>`
}

// visit opens the website's home page with the given language and content.
func (site *website) visit(b *browser, lang, content string) {
	page := `<!doctype html><html lang="` + lang + `"><link rel="icon" href="data:,"><title>Library</title><main id="box">` + content + `</main>`
	site.mu.Lock()
	site.pages["/"] = page
	site.mu.Unlock()
	b.Navigate(site.url)
}

// untilButton waits for the button of a department to have a text and a colour.
func (b *browser) untilButton(department, text, color string) {
	b.t.Helper()
	b.until(fmt.Sprintf(`((e) => e?.querySelector("span").textContent === %q && getComputedStyle(e).backgroundColor === %q)(
		document.getElementById("refdesk:%s")?.shadowRoot.querySelector("button"))`, text, color, department))
}

func TestBrowserSavedSettings(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.change(&desk.SetWidget{Widget: desk.Widget{Department: "reference", Text: "Ask <us>", Color: "#7a1f3d", Left: true, Offset: 90}})
	b := newBrowser(t)
	const saved = "widget.js?for=reference"

	// The button has its settings as soon as the script has run, without another request.
	site.visit(b, "en", embedTag(saved, `data-department="reference" `+noteFirstText))
	b.untilButton("reference", "Ask <us>", maroon)
	b.until(`first === "Ask <us>" && performance.getEntriesByType("resource").length === 1`)
	b.until(`button.getBoundingClientRect().left === 16 && innerHeight - button.getBoundingClientRect().bottom === 90`)

	for _, c := range []struct{ content, department, text, color string }{
		{embedTag(saved, ""), "reference", "Ask <us>", maroon},
		{embedTag(saved, `type="module"`), "reference", "Ask <us>", maroon},
		{embedTag(saved, `data-department=" Reference" data-color="red"`), "Reference", "Ask <us>", maroon},
		{embedTag(saved, `data-color="#ffcc00"`), "reference", "Ask <us>", yellow},
		{`<script>refdesk = {text: "Help"}</script>` + embedTag(saved, ""), "reference", "Help", maroon},
		{embedTag(saved, `data-department="digital"`), "digital", "Chat with us", teal},
		{`<script>refdesk = {department: "digital"}</script>` + embedTag(saved, ""), "digital", "Chat with us", teal},
		{embedTag("widget.js?for=gone", `data-department="gone"`), "gone", "Ask <us>", maroon},
		{embedTag("widget.js", `data-department="reference"`), "reference", "Chat with us", teal},
		{embedTag("widget.js", `data-department="reference"`) + embedTag(saved, ""), "reference", "Ask <us>", maroon},
	} {
		t.Log(c.content)
		site.visit(b, "en", c.content)
		b.untilButton(c.department, c.text, c.color)
	}
}

func TestBrowserSavedSettingsUnderStrictPolicy(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.policy = strictPolicy
	site.change(&desk.SetWidget{Widget: desk.Widget{Department: "reference", Color: "#7a1f3d", Locale: "es", Invite: 1, InviteText: "¿Ayuda?"}})
	b := newBrowser(t)

	site.visit(b, "en", embedTag("widget.js?for=reference", ""))
	b.untilButton("reference", "Chatea con nosotros", maroon)
	b.until(bubble + `?.textContent.includes("¿Ayuda?")`)

	site.visit(b, "en", embedTag("inline.js?for=reference", ""))
	b.until(`$("iframe")?.src.endsWith("/chat/reference?lang=es&embed=inline")`)

	site.visit(b, "en", embedTag("faq.js?for=reference", ""))
	b.until(searchBox + `?.host.lang === "es" && ` + searchBox + `.querySelector("[name=department]").value === "reference"`)
	b.until(`getComputedStyle(` + searchBox + `.querySelector("button")).backgroundColor === "` + maroon + `"`)

	site.visit(b, "en", embedTag("faq.js?for=reference", `data-department="digital"`))
	b.until(searchBox + `?.host.lang === "en" && ` + searchBox + `.querySelector("[name=department]").value === "digital"`)
}

func TestBrowserButtonWhileClosed(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.change(&desk.SetWidget{Widget: desk.Widget{Department: "reference", Text: "Ask us"}})
	b := newBrowser(t)
	closed := embedTag("widget.js?for=digital", "")

	for _, c := range []struct{ lang, content, text string }{
		{"en", closed, "Send a question"},
		{"es-MX", closed, "Enviar una pregunta"},
		{"en", embedTag("widget.js?for=digital", `data-text="Help"`), "Help"},
		{"en", embedTag("widget.js", `data-department="digital"`), "Chat with us"},
		{"en", embedTag("widget.js?for=reference", "") + closed, "Send a question: digital"},
	} {
		t.Log(c.content)
		site.visit(b, c.lang, c.content)
		b.untilButton("digital", c.text, teal)
	}

	// The library's own text stays. Another URL avoids the browser's cache.
	site.change(&desk.SetWidget{Widget: desk.Widget{Department: "digital", Text: "E-book help"}})
	site.visit(b, "nl", embedTag("widget.js?for=reference", "")+embedTag("widget.js?for=digital&amp;named", ""))
	b.untilButton("digital", "E-book help", teal)

	site.visit(b, "en", embedTag("widget.js?for=reference", ""))
	b.untilButton("reference", "Ask us", teal)
	b.run(`button.click()`)
	b.ask("Do you have maps?")
	b.run(`button.click()`)
	b.untilButton("reference", "Back to your chat", teal)

	// The last librarian leaves during the chat. Another URL avoids the browser's cache.
	site.as("ana", &desk.SetDuty{})
	if site.servedSettings("/widget.js?for=reference")["closedTexts"] == nil {
		t.Fatal("Reference is open, want it closed")
	}
	site.visit(b, "en", embedTag("widget.js?for=reference&amp;later", noteFirstText))
	b.until(`first === "Ask us"`)
	b.untilButton("reference", "Back to your chat", teal)
}
