// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"image"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"refdesk/gateway/format/markdown"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// editorPage is the page of a new FAQ, on which Lena is signed in.
type editorPage struct {
	webtest.Driver
	t *testing.T
}

func openEditorPage(t *testing.T, d webtest.Driver, l *stafftest.Live) editorPage {
	t.Helper()
	p := editorPage{d, t}
	p.Navigate(strings.Replace(l.Server.URL, "127.0.0.1", "staff.localhost", 1) + "/sign-in?next=%2Ffaqs%2Fnew")
	p.waitFor(`document.readyState === "complete" && $("#username")`)
	p.run(`$("#username").value = "lena", $("#password").value = %s, $("#password").form.requestSubmit()`, jsString(stafftest.Password))
	p.waitFor(`document.readyState === "complete" && $("#answer-editor")?.hidden === false`)

	// Notices above the page, such as the one about blocked sound, would move it between aiming and clicking.
	p.run(`$("#answer-field").style.cssText = "position: fixed; inset: 0; z-index: 99; padding: 1rem; overflow: auto; background: white",
		window.problems = [],
		window.focusedAt = 0,
		$("#answer-editor").addEventListener("focus", () => (focusedAt = Date.now())),
		addEventListener("error", (e) => problems.push(e.message)),
		addEventListener("unhandledrejection", (e) => problems.push(String(e.reason))),
		addEventListener("securitypolicyviolation", (e) => problems.push(e.violatedDirective))`)

	// Without a GPU, blurring the cards' shadows again after each key is half of WebKit's work.
	p.run(`document.documentElement.style.setProperty("--lift", "none")`)
	return p
}

// in returns the same page for a subtest.
func (p editorPage) in(t *testing.T) editorPage { return editorPage{p.Driver, t} }

func jsString(text string) string {
	quoted, _ := json.Marshal(text)
	return string(quoted)
}

func (p editorPage) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p editorPage) run(format string, args ...any) string {
	p.t.Helper()
	text, err := p.Evaluate(stafftest.ScriptPrefix + "String((" + fmt.Sprintf(format, args...) + "))})()")
	p.must(err)
	return text
}

func (p editorPage) waitFor(expr string) {
	p.t.Helper()
	if err := p.Until(stafftest.ScriptPrefix + "(" + expr + ")})()"); err != nil {
		p.t.Fatalf("timed out waiting for %s: %v\n%s", expr, err, p.run(`$("#answer-field")?.innerText + window.problems`))
	}
}

// start shows a Markdown answer in the formatted editor, with the caret at its start.
func (p editorPage) start(source string) {
	p.t.Helper()
	p.run(`$("dialog[open]")?.close(), $("#answer-editor").hidden || $("#answer-markdown").click()`)
	p.waitFor(`$("#answer-editor").hidden`)
	p.run(`$("#answer").value = %s, $("#answer-markdown").click()`, jsString(source))
	p.waitFor(`document.activeElement.id === "answer-editor"`)
}

// source returns the Markdown that a save would post.
func (p editorPage) source() string {
	p.t.Helper()
	p.run(`$("#answer-markdown").click()`)
	p.waitFor(`$("#answer-editor").hidden`)
	if problems := p.run(`problems.splice(0).join() + $("#answer-note").textContent`); problems != "" {
		p.t.Errorf("the page reported: %s", problems)
	}
	return p.run(`$("#answer").value`)
}

var (
	shortTags = strings.NewReplacer(
		"<br>\n", "/", "<br>", "/", "\n", "", "\u00a0", "·", "strong>", "b>", "em>", "i>",
		"<thead>", "", "</thead>", "", "<tbody>", "", "</tbody>", "",
	)
	linkTag    = regexp.MustCompile(`<(a) href="([^"]*)"[^>]*>|<(ol) start="(\d+)">`)
	pictureTag = regexp.MustCompile(`<img [^>]*alt="([^"]*)">`)
)

// published returns the HTML that patrons get, in short: "/" is a line break and "·" a no-break space.
func published(source string) string {
	page := linkTag.ReplaceAllString(markdown.HTML(source, ""), "<$1$3 $2$4>")
	return html.UnescapeString(shortTags.Replace(pictureTag.ReplaceAllString(page, "<img $1>")))
}

// boundsOf returns the place of the element or range that a JavaScript expression returns.
func (p editorPage) boundsOf(expr string) (r image.Rectangle) {
	p.t.Helper()
	edges := p.run(`((r) => [r.left, r.top, r.right, r.bottom].map(Math.round).join(" "))((%s).getBoundingClientRect())`, expr)
	_, err := fmt.Sscan(edges, &r.Min.X, &r.Min.Y, &r.Max.X, &r.Max.Y)
	p.must(err)
	return r
}

func (p editorPage) clickOn(element string) {
	p.t.Helper()
	r := p.boundsOf(element)
	p.must(p.Click(r.Min.Add(r.Max).Div(2), 1))
}

// edgesOf returns the points at the start and end of some words in the editor.
func (p editorPage) edgesOf(words string) (start, end image.Point) {
	p.t.Helper()
	r := p.boundsOf(rangeOf(words))
	middle := (r.Min.Y + r.Max.Y) / 2
	return image.Pt(r.Min.X+1, middle), image.Pt(r.Max.X-1, middle)
}

func (p editorPage) clickOnWords(words string, count int) {
	p.t.Helper()
	start, _ := p.edgesOf(words)
	p.must(p.Click(start, count))
}

// rangeOf returns a JavaScript expression for the first occurrence of some words in the editor.
func rangeOf(words string) string {
	return fmt.Sprintf(`((words, range) => {
		const texts = document.createTreeWalker($("#answer-editor"), NodeFilter.SHOW_TEXT);
		while (texts.nextNode() && !texts.currentNode.data.includes(words));
		range.setStart(texts.currentNode, texts.currentNode.data.indexOf(words));
		range.setEnd(texts.currentNode, range.startOffset + words.length);
		return range;
	})(%s, new Range())`, jsString(words))
}

// transfer returns a JavaScript expression for the data of a paste or drop.
func transfer(markup, plain string) string {
	return fmt.Sprintf(`((d) => (d.setData("text/html", %s), d.setData("text/plain", %s), d))(new DataTransfer())`, jsString(markup), jsString(plain))
}

// paste pastes from another program. Firefox ignores clipboardData in an event's constructor.
func (p editorPage) paste(markup, plain string) {
	p.t.Helper()
	p.run(`$("#answer-editor").dispatchEvent(Object.assign(new Event("paste", {bubbles: true, cancelable: true}), {clipboardData: %s}))`,
		transfer(markup, plain))
}

func (p editorPage) fillDialog(id, keys string) {
	p.t.Helper()
	p.waitFor(`$("#` + id + `-dialog:modal")?.contains(document.activeElement)`)
	p.play(keys + "\n")
	p.waitFor(`!$("dialog[open]") && document.activeElement.id === "answer-editor"`)
}

var scriptStep = regexp.MustCompile(`\{[^{}]+\}|[^{]+`)

// play types a script. Its other steps are in braces:
//
//	{Shift+Home}, {ArrowLeft*3}, {^b}  keys; ^ is Ctrl
//	{bold}, {add-row}                  the button with that data-format
//	{click:WORDS}, {triple:WORDS}      clicks on the start of some words
//	{select:WORDS}, {drag:FIRST|LAST}  select with the keys, and with the mouse
//	{link:TEXT|ADDRESS}, {image:TEXT}  use the dialogs; {describe:TEXT} does so for the first picture
//	{paste:TEXT}, {html:HTML}          paste from another program
func (p editorPage) play(script string) {
	p.t.Helper()
	for _, step := range scriptStep.FindAllString(script, -1) {
		if step[0] != '{' {
			p.must(p.Press(webtest.Keys(step)...))
			continue
		}

		switch name, arg, _ := strings.Cut(strings.Trim(step, "{}"), ":"); name {
		case "click":
			p.clickOnWords(arg, 1)
		case "triple":
			p.clickOnWords(arg, 3)
		case "select":
			p.clickOnWords(arg, 1)
			p.play(fmt.Sprintf("{Shift+ArrowRight*%d}", len([]rune(arg))))
		case "drag":
			first, last, _ := strings.Cut(arg, "|")
			from, _ := p.edgesOf(first)
			_, to := p.edgesOf(last)
			p.must(p.Drag(from, to))
		case "link":
			text, address, _ := strings.Cut(arg, "|")
			p.clickOn(`$("[data-format=link]")`)
			p.waitFor(`$("#link-dialog:modal")`)
			p.run(`$("#link-text").value = %s || $("#link-text").value, $("#link-address").select(), $("#link-address").focus()`, jsString(text))
			p.fillDialog("link", address)
		case "image":
			p.run(`$("#picture-input").files = %s.files, $("#picture-input").dispatchEvent(new Event("change"))`,
				webtest.Files("a.png", string(webtest.Picture(30))))
			p.fillDialog("image", arg)
			p.waitFor(`all("#answer-editor img[src]").every((picture) => picture.naturalWidth > 0)`)
		case "describe":
			p.clickOn(`$("#answer-editor img[src]")`)
			p.clickOn(`$("#picture")`)
			p.fillDialog("image", "{^a}"+arg)
		case "paste":
			p.paste("", arg)
			p.waitFor(`!$("[data-placeholder]")`)
		case "html":
			p.paste(arg, "")
			p.waitFor(`!$("[data-placeholder]")`)
		default:
			p.pressOrClick(name)
		}
	}
}

func (p editorPage) pressOrClick(name string) {
	p.t.Helper()
	if name[0] >= 'a' {
		button := `$("[data-format=` + name + `]:not([hidden])")`
		p.waitFor(button)
		p.clickOn(button)
		return
	}

	name, times, _ := strings.Cut(name, "*")
	count, err := strconv.Atoi(cmp.Or(times, "1"))
	p.must(err)

	var key webtest.Key
	name, key.Control = strings.CutPrefix(name, "^")
	key.Name, key.Shift = strings.CutPrefix(name, "Shift+")

	// For 200 ms after it gets the focus, ProseMirror takes a move to the very start for the browser's doing, and undoes it.
	if !key.Shift && slices.Contains([]string{"Home", "ArrowLeft", "ArrowUp"}, key.Name) {
		p.waitFor(`Date.now() > focusedAt + 200`)
	}
	p.must(p.Press(slices.Repeat([]webtest.Key{key}, count)...))
}
