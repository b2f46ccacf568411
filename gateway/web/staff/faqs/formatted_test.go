// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"context"
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// editorCase is a script for editorPage.play, the Markdown that it starts from, and what is published.
type editorCase struct{ name, start, keys, want string }

// Each engine plays everything on one page.
func TestBrowserFormattedEditor(t *testing.T) {
	t.Parallel()
	for _, engine := range webtest.Engines {
		t.Run(engine, func(t *testing.T) {
			t.Parallel()
			live := stafftest.NewLive(t)
			page := openEditorPage(t, webtest.StartDriver(t, engine), live)

			for _, tc := range slices.Concat(typedAnswers, corrections) {
				t.Run(tc.name, func(t *testing.T) {
					p := page.in(t)
					p.start(tc.start)
					p.play(tc.keys)
					if source := p.source(); published(source) != tc.want {
						t.Errorf("%q saved %q:\n got %s\nwant %s", tc.keys, source, published(source), tc.want)
					}
				})
			}

			t.Run("everything survives", func(t *testing.T) { checkEverythingSurvives(page.in(t)) })
			t.Run("focus and toolbar", func(t *testing.T) { checkFocusAndToolbar(page.in(t)) })
			t.Run("screen reader", func(t *testing.T) { checkScreenReader(page.in(t)) })
			t.Run("slow paste", func(t *testing.T) { checkSlowPaste(page.in(t)) })
			t.Run("pasted picture", func(t *testing.T) { checkPastedPicture(page.in(t)) })
			t.Run("drop", func(t *testing.T) { checkDrop(page.in(t)) })
			t.Run("random edits", func(t *testing.T) { checkRandomEdits(page.in(t)) })
		})
	}
}

func checkFocusAndToolbar(p editorPage) {
	const offered = `all("#formatting [data-format]").filter((b) => !b.hidden).slice(6).map((b) => b.textContent).join()`
	const inEditor = `document.activeElement.id === "answer-editor"`

	p.start(threeSteps + "\n\n" + formLink + "\n\n" + hoursTable)
	p.play("{click:wo}")
	p.waitFor(offered + ` === "Indent,Outdent" && $("[data-format=numbers]").getAttribute("aria-pressed") === "true"`)
	p.play("{Tab}")
	p.waitFor(`!(` + inEditor + `) && !$("#answer-editor li li")`)

	p.play("{click:Hours}{Tab}{Shift+Tab}{Shift+Tab}")
	p.waitFor(inEditor + ` && String(getSelection()) === "Day" && ` + offered + ` === "Add row,Remove row"`)
	p.play("{click:Shut}{Tab}")
	p.waitFor(inEditor + ` && all("#answer-editor tr").length === 4`)
	p.play("{Tab}{Tab}")
	p.waitFor(`!(` + inEditor + `) && all("#answer-editor tr").length === 3`)

	p.play("{click:old}")
	p.waitFor(`$("#answer-target").textContent === "Links to /faq/form" && ` + offered + ` === ""`)
	p.play("{^k}")
	p.waitFor(`$("#link-dialog:modal") && $("#link-text").value === "the old form"`)
	p.clickOn(`$("#link-remove")`)
	p.waitFor(inEditor + ` && !$("#answer-editor a") && $("#answer-target").textContent === ""`)
}

// The editor refers to its hint, and a shortcut's result is announced, because its button has no focus.
func checkScreenReader(p editorPage) {
	p.start("")
	if got := p.run(`$("#answer-editor").getAttribute("aria-describedby")`); got != "answer-hint" {
		p.t.Errorf("aria-describedby = %s, want answer-hint", got)
	}

	// Announcements are removed after a while, so they are recorded as they appear.
	p.run(`window.announced = [], new MutationObserver((changes) => announced.push(
		...changes.filter((c) => c.target.matches(".announcements")).flatMap((c) => [...c.addedNodes]).map((n) => n.textContent)
	)).observe(document.body, {subtree: true, childList: true})`)
	p.play("{^b}a{^i}b{^b}")
	p.waitFor(`announced.join().endsWith("Bold on,Italic on,Bold off")`)
}

// The user can type on while a paste is rendered, and gets plain text if that fails.
func checkSlowPaste(p editorPage) {
	for outcome, want := range map[string]string{
		"send.call(request, body)": "<p>a <b>Bold</b> b/c</p>",
		"request.onerror()":        "<p>a Bold b/c</p>",
	} {
		p.start("")
		p.run(`((send) => XMLHttpRequest.prototype.send = function (body) {
			const request = this;
			if (body?.get("answer") !== "**Bold**") return send.call(request, body);
			XMLHttpRequest.prototype.send = send;
			window.answerPaste = () => %s;
		})(XMLHttpRequest.prototype.send)`, outcome)

		p.play("a ")
		p.paste(`<b class="foreign">Bold</b>`, "Bold")
		p.play(" b\n")
		p.run(`answerPaste()`)
		p.waitFor(`!$("[data-placeholder], .foreign")`)
		p.play("c")

		if got := published(p.source()); got != want {
			p.t.Errorf("after %s: got %s, want %s", outcome, got, want)
		}
	}
}

func checkPastedPicture(p editorPage) {
	p.start("")
	p.play(`{html:<p>Map<img src="map.png"></p>}`)
	p.waitFor(`$("#answer-note").textContent === "A picture was left out of the paste. Use Image to add what is missing."`)
}

// WebDriver cannot drag within a page, so this sends the events.
func checkDrop(p editorPage) {
	send := func(kind, words, data string) {
		p.run(`((r) => $("#answer-editor").dispatchEvent(Object.assign(new Event(%q, {bubbles: true, cancelable: true}),
			{clientX: r.left + 1, clientY: r.top + r.height / 2, dataTransfer: %s})))(%s.getBoundingClientRect())`, kind, data, rangeOf(words))
	}

	p.start(formLink + "\n\n" + threeSteps)
	p.play("{select:the old form}")
	send("dragstart", "old", transfer("", ""))
	send("drop", "Two", transfer("", ""))
	send("drop", "today", transfer(`<i>from</i> <script>x</script>Word`, "from Word"))

	const want = "<p>See <i>from</i> Wordtoday</p><ol><li>One</li><li><a /faq/form>the old form</a>Two</li><li>Three</li></ol>"
	if got := published(p.source()); got != want {
		p.t.Errorf("got %s, want %s", got, want)
	}
}

var (
	randomSteps = []string{
		"word ", "a*b ", "# ", "- ", "1. ", "2. ", "_x_ ", "<b>", "|", "\n", "\n", "{Shift+Enter}", "{Backspace}", "{Backspace*3}", "{Delete}",
		"{Home}", "{End}", "{ArrowUp}", "{ArrowDown}", "{ArrowDown*3}", "{ArrowLeft*4}", "{ArrowRight*7}", "{Home}{Backspace}", "{End}{Delete}",
		"{Shift+ArrowDown}{^x}", "{Shift+ArrowRight*9}{^x}", "{Shift+ArrowDown*2}{^c}", "{Shift+ArrowUp}x", "{Shift+ArrowLeft*6}{^b}", "{^v}", "{^v}",
		"{^i}", "{heading}", "{bullets}", "{numbers}", "{^z}", "{^y}", "{paste:p\n\nq}",
	}
	blockTag = regexp.MustCompile(`</?(?:p|br|li|[ou]l|h\d|t[dh]|pre|blockquote)\b[^>]*>`)
	otherTag = regexp.MustCompile(`<[^>]*>`)
)

// After any edits, the words on the screen are the words that are saved, and Undo leads back to the start.
func checkRandomEdits(p editorPage) {
	const start = feesPage + "\n\n" + subSteps + "\n\n" + hoursTable + "\n\n" + formLink + "\n\n> Quoted\n\n```\ncode\n```"
	const steps = 30
	const shown = `$("#answer-editor").innerHTML`

	results := map[string]bool{}
	rounds := testenv.Size(3, 8)
	for seed := range uint64(rounds) {
		random := rand.New(rand.NewPCG(seed, 1))
		script := fmt.Sprintf("{select:Fees}{^c}{ArrowDown*%d}", 1+random.IntN(14))
		for range steps {
			script += randomSteps[random.IntN(len(randomSteps))]
		}

		p.start(start)
		original := p.run(shown)
		p.play(script)
		edited := p.run(shown)
		results[edited] = true

		p.play(fmt.Sprintf("{^z*%d}", 3*steps))
		if got := p.run(shown); got != original {
			p.t.Errorf("seed %d: %q, undone:\n got %s\nwant %s", seed, script, got, original)
		}
		for range 3 * steps {
			if p.run(shown) == edited {
				break
			}
			p.play("{^y}")
		}

		onScreen := strings.Fields(p.run(`$("#answer-editor").innerText`))
		page := blockTag.ReplaceAllString(markdown.HTML(p.source(), ""), " ")
		saved := strings.Fields(html.UnescapeString(otherTag.ReplaceAllString(page, "")))
		if edited == original || p.run(shown) != edited || !slices.Equal(saved, onScreen) {
			p.t.Errorf("seed %d: %q made %s\n    saved %q\non screen %q", seed, script, edited, saved, onScreen)
		}
	}

	if len(results) != rounds {
		p.t.Errorf("%d rounds had %d different results", rounds, len(results))
	}
}

// Only Chromium can simulate an input method.
func TestBrowserFormattedEditorComposition(t *testing.T) {
	t.Parallel()
	b := webtest.Start(t)
	p := openEditorPage(t, b.Driver(), stafftest.NewLive(t))
	compose := func(stages ...string) {
		for _, text := range stages[:len(stages)-1] {
			callBrowser(b, input.ImeSetComposition, input.ImeSetCompositionParams{Text: text, SelectionStart: 1, SelectionEnd: 1})
		}
		callBrowser(b, input.InsertText, input.InsertTextParams{Text: stages[len(stages)-1]})
	}

	p.start(feesPage)
	p.play("{triple:Fees}")
	compose("r", "りょう", "料金")
	p.play("{^End}\n1. {^b}")
	compose("h", "ほん", "本")
	compose("w", "を")
	p.play("\n")
	compose("x", "誤")
	p.play("{^z}")

	const want = "<h2>料金</h2><p>Books are free/Films are not</p><ol><li><b>本を</b></li></ol>"
	if got := published(p.source()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}

	for _, tc := range []editorCase{
		{"part of an address", shortURL, "{select:old}", "<p><a http://www.lib.test/new>lib.test/new</a></p>"},
		{"the erased end of an address", shortURL, "{End}{Backspace*3}", "<p><a http://www.lib.test/new>lib.test/new</a></p>"},
		{"all of an address", shortURL, "{select:lib.test/old}", "<p>new</p>"},
		{"within a link", formLink, "{select:old}", "<p>See <a /faq/form>the new form</a> today</p>"},
		{"after a link", formLink, "{click: today}", "<p>See <a /faq/form>the old form</a>new today</p>"},
		{"over a line with its break", threeSteps, "{Shift+ArrowDown}", "<ol><li>new</li><li>Two</li><li>Three</li></ol>"},
		{"over everything", feesPage, "{^a}", "<p>new</p>"},
		{"in an empty cell", hoursTable, "{click:Shut}{Tab}", hoursHead + monday + tuesday + "<tr><td>new</td><td></td></tr></table>"},
	} {
		p.start(tc.start)
		p.play(tc.keys)
		compose("n", "ne", "new")
		if got := published(p.source()); got != tc.want {
			t.Errorf("%s: got %s, want %s", tc.name, got, tc.want)
		}
	}
}

func callBrowser[P any](b *webtest.Browser, command cdp.Command[P, cdp.Empty], params P) {
	b.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, command, params)
		return err
	}))
}
