// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// openFAQEditor opens a new FAQ in the Markdown box.
func openFAQEditor(t *testing.T, l *stafftest.Live) *stafftest.Screen {
	t.Helper()
	s := stafftest.NewScreen(t, l)
	s.SignIn("lena")
	s.Open("/faqs/new")
	showMarkdownBox(s)
	return s
}

func showMarkdownBox(s *stafftest.Screen) {
	s.T.Helper()
	s.WaitFor(formattedShown)
	s.Click("#answer-markdown")
	s.WaitFor(`document.activeElement.id === "answer"`)
}

func clearAnswer(s *stafftest.Screen) {
	s.T.Helper()
	s.TypeIn("#answer", "")
	s.Run(`$("#answer").focus()`)
}

// renderedAnswer returns the HTML of the editor's text, without line breaks and link attributes.
func renderedAnswer(s *stafftest.Screen) string {
	s.T.Helper()
	html := markdown.HTML(s.Text(`$("#answer").value`), "")
	return strings.NewReplacer("\n", "", ` rel="noreferrer noopener" target="_blank"`, "", ` rel="noreferrer"`, "").Replace(html)
}

// typeAnswer types text. {NAME} presses a toolbar button, and {^KEY} a key with Ctrl.
func typeAnswer(s *stafftest.Screen, script string) {
	s.T.Helper()
	for i, part := range strings.Split(strings.ReplaceAll(script, "}", "{"), "{") {
		switch {
		case i%2 == 0:
			for n, line := range strings.Split(part, "\n") {
				if n > 0 {
					s.Enter()
				}
				s.Press(line)
			}
		case part[0] == '^':
			s.Do(chromedp.KeyEvent(part[1:], chromedp.KeyModifiers(chromedp.ModifierCtrl)))
		case part == "backspace":
			s.Key("Backspace", "\b")
		default:
			s.Click("[data-format=" + part + "]")
		}
	}
}

func TestBrowserFAQEditor(t *testing.T) {
	t.Parallel()
	s := openFAQEditor(t, stafftest.NewLive(t))

	for _, tc := range []struct {
		text    string
		formats []string
		want    string
	}{
		{text: "Renew ", formats: []string{"bold"}, want: "**Renew** "},
		{text: "Renew", formats: []string{"bold", "italic", "bold"}, want: "*Renew*"},
		{text: "Fees", formats: []string{"heading"}, want: "# Fees"},
		{text: "- one\n- two\n", formats: []string{"numbers"}, want: "1. one\n2. two\n"},
		{text: "- one\n- two", formats: []string{"bullets"}, want: "one\ntwo"},
		{text: "- one\n- two", formats: []string{"bold"}, want: "- **one**\n- **two**"},
		{text: "**Renew**", formats: []string{"bold"}, want: "Renew"},
		{text: "a **b** [c](/faq/d)", formats: []string{"bold"}, want: "**a b** [**c**](/faq/d)"},
		{text: "wom*n", formats: []string{"italic"}, want: `*wom\*n*`},
	} {
		s.TypeIn("#answer", tc.text)
		s.Run(`$("#answer").select()`)
		for _, format := range tc.formats {
			s.Click("[data-format=" + format + "]")
		}

		if got := s.Text(`$("#answer").value`); got != tc.want {
			t.Errorf("%v on %q = %q, want %q", tc.formats, tc.text, got, tc.want)
		}
	}

	s.TypeIn("#answer", "**Yes** <button>now</button>")
	s.WaitFor(`$("#answer-preview strong")?.textContent === "Yes" && !$("#answer-preview button") && ` + stafftest.WarnsOnLeave)
	if s.EvalBool(`$("#rendered").closest("[aria-live], [role=status], [role=alert]")`) {
		t.Error("the preview is a live region")
	}

	const boxes = `((text, preview) => %s)($("#answer").getBoundingClientRect(), $("#answer-preview").getBoundingClientRect())`
	s.Resize(390, 700)
	s.WaitFor(fmt.Sprintf(boxes, "preview.top >= text.bottom"))
	s.Resize(1280, 595)
	s.WaitFor(fmt.Sprintf(boxes, "preview.left >= text.right && preview.top === text.top"))
	s.CheckLayout("faq-editor")

	s.Run(`XMLHttpRequest.prototype.send = function () { this.onerror() }`)
	s.TypeIn("#answer", "No")
	s.WaitFor(`$("#preview-failure").checkVisibility()`)
}

func TestBrowserFAQEditorHabits(t *testing.T) {
	t.Parallel()
	s := openFAQEditor(t, stafftest.NewLive(t))

	for _, tc := range []struct{ script, want string }{
		{"{bullets}a\nb\nc\n\nd", "<ul><li>a</li><li>b</li><li>c</li></ul><p>d</p>"},
		{"Do:\n{numbers}a\nb\n{numbers}c", "<p>Do:</p><ol><li>a</li><li>b</li></ol><p>c</p>"},
		{"- a\n{backspace}b", "<ul><li>a</li></ul><p>b</p>"},
		{"1. a\n{backspace}   - b\n\nc", "<ol><li><p>a</p><ul><li>b</li></ul></li><li><p>c</p></li></ol>"},
		{"1. a\n2. b\n3) c", "<ol><li>a</li><li>b</li><li>c</li></ol>"},
		{"- a\n- b\n• c", "<ul><li>a</li><li>b</li><li>c</li></ul>"},
		{"{heading}a\nb", "<h2>a</h2><p>b</p>"},
		{"{bold}Note: {bold}a", "<p><strong>Note:</strong> a</p>"},
		{"{^b}Note: {^b}a", "<p><strong>Note:</strong> a</p>"},
		{"See{^i} Emma {^i}now", "<p>See <em>Emma</em> now</p>"},
		{"{bold}ملاحظة: {bold}أحضر {italic}بطاقتك{italic}.", "<p><strong>ملاحظة:</strong> أحضر <em>بطاقتك</em>.</p>"},
		{"{bold}a {italic}b {bold}c {italic}d", "<p><strong>a <em>b</em></strong> <em>c</em> d</p>"},
		{"{bold}{bold}a{italic}{backspace}b", "<p>ab</p>"},
		{"{bullets}{bold}a \nb{bold} c", "<ul><li><strong>a</strong></li><li><strong>b</strong> c</li></ul>"},
		{"{bold}a " + kb.End + "b", "<p><strong>a</strong> b</p>"},
		{"**a**" + kb.ArrowLeft + kb.ArrowLeft + "{bold} b", "<p><strong>a</strong> b</p>"},
		{"**a**" + kb.ArrowLeft + kb.ArrowLeft + " b {bold}c", "<p><strong>a b</strong> c</p>"},
		{"*.pdf or*" + kb.ArrowLeft + " " + kb.End + "x", "<p>*.pdf or *x</p>"},
		{"- **a b**" + strings.Repeat(kb.ArrowLeft, 3) + "\n", "<ul><li><strong>a</strong></li><li><strong>b</strong></li></ul>"},
		{"| a |\n| --- |\n| b |\nc", "<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>b</td></tr></tbody></table><p>c</p>"},
	} {
		clearAnswer(s)
		typeAnswer(s, tc.script)
		if got := renderedAnswer(s); got != tc.want {
			t.Errorf("%q typed %q:\n got %s\nwant %s", tc.script, s.Text(`$("#answer").value`), got, tc.want)
		}
	}

	clearAnswer(s)
	typeAnswer(s, "1. a\nc"+kb.ArrowUp+"\nb")
	if got, want := s.Text(`$("#answer").value`), "1. a\n2. b\n3. c"; got != want {
		t.Errorf("after adding an item in the middle: got %q, want %q", got, want)
	}

	// Bold that is never switched off shows no asterisks, in the preview or once saved.
	s.TypeIn("#question", "Keys?")
	clearAnswer(s)
	typeAnswer(s, "{bold}Ask us ")
	s.WaitFor(`$("#rendered").innerHTML.trim() === "<p><strong>Ask us</strong></p>" && $("[data-format=bold]").ariaPressed === "true"`)
	s.Click("[name=state][value=published]")
	s.WaitFor(`$(".flash") && $("#answer")?.value === "**Ask us**"`)
}

func TestBrowserFAQLinkDialog(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLive(t)
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "renew", Question: "كيف أجدد الكتب؟", Answer: "x", State: desk.FAQPublished}})
	s := openFAQEditor(t, l)

	for address, want := range map[string]string{
		"library.example/a b(c)":                  "https://library.example/a%20b%28c%29",
		"\u200fhttps://a.example/?q":              "https://a.example/?q",
		"desk@library.example":                    "mailto:desk@library.example",
		"٠١٦٣٢ ٩٦٠١١١":                            "tel:01632960111",
		s.Text("location.origin") + "/faqs/renew": "/faq/renew",
	} {
		clearAnswer(s)
		typeAnswer(s, "See {link}us [*]\t"+address+"\n.")
		if got, want := renderedAnswer(s), `<p>See <a href="`+want+`">us [*]</a>.</p>`; got != want {
			t.Errorf("%s: got %s, want %s", address, got, want)
		}
	}

	// Words are no address, but find an FAQ.
	clearAnswer(s)
	typeAnswer(s, "{^k}\tأجدد\n")
	s.WaitFor(`$("#link-address:invalid") && $("#link-status").textContent === "1 FAQ is below." && $("#answer").value === ""`)
	s.CheckLayout("faq-link")
	typeAnswer(s, kb.ArrowDown+"\n\n")
	s.WaitFor(`$("#answer").value === "[كيف أجدد الكتب؟](/faq/renew)" && document.activeElement.id === "answer"`)

	// Within a link, the dialog edits it.
	s.Run(`$("#answer").setSelectionRange(3, 3)`)
	s.Click("[data-format=link]")
	s.WaitFor(`document.activeElement.value === "/faq/renew"`)
	s.Say("-online")
	s.WaitFor(`$("#answer").value === "[كيف أجدد الكتب؟](/faq/renew-online)"`)

	s.TypeIn("#answer", "- Catalogue ")
	s.Run(`$("#answer").select()`)
	typeAnswer(s, "{link}javascript:alert(1)\n")
	s.WaitFor(`$("#link-text").value === "Catalogue" && $("#link-dialog:modal #link-address:invalid")`)
	s.Press(kb.Escape)
	s.WaitFor(`document.activeElement.value === "- Catalogue " && document.activeElement.selectionEnd === 12`)
}

func TestBrowserFAQIsNotPublishedByAccident(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLive(t)
	s := openFAQEditor(t, l)
	pressEnter := func() {
		s.Run(`$(".flash")?.remove(), $("#question").focus()`)
		s.Enter()
	}
	assertSaved := func(want desk.FAQState) {
		t.Helper()
		s.WaitFor(`$(".flash") && document.readyState === "complete"`)
		if got := stafftest.ReadFAQ(l.Library, "safe").State; got != want {
			t.Fatalf("state = %s, want %s", got, want)
		}
		s.Run(`$(".flash").remove()`)
	}

	s.TypeIn("#question", "Safe?")
	s.TypeIn("#answer", "1234")
	for range 2 { // a new FAQ, then a draft
		pressEnter()
		assertSaved(desk.FAQDraft)
	}

	s.Click("[name=state][value=staff-only]")
	assertSaved(desk.FAQStaffOnly)
	s.Run(`window.confirm = (text) => ((window.asked = text), false)`)
	s.Click("[name=state][value=published]")
	s.WaitFor(`window.asked?.startsWith("Publish this staff-only FAQ?")`)
	pressEnter()
	assertSaved(desk.FAQStaffOnly)

	s.Run(`window.confirm = () => true`)
	s.Click("[name=state][value=published]")
	assertSaved(desk.FAQPublished)
	pressEnter()
	assertSaved(desk.FAQPublished)

	// After a refused attempt to withdraw it, Enter does not publish the new text.
	s.TypeIn("#language", strings.Repeat("ä", 30))
	s.Click("[name=state][value=staff-only]")
	s.WaitFor(`$("#wrong") && document.readyState === "complete"`)
	s.Run(`addEventListener("submit", (e) => ((window.submitted = true), e.preventDefault()))`)
	s.TypeIn("#language", "")
	pressEnter()
	if s.EvalBool(`window.submitted`) {
		t.Error("Enter submitted the form with a visibility that was not chosen")
	}
}

func TestBrowserFAQFromConversationNeedsConfirmation(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLive(t)
	proposed := l.OpenTicket("Kilns?", "mira@patron.example")
	l.Do("ana", &desk.ProposeFAQ{Number: proposed, Question: "Kilns?", Answer: "Yes."})
	s := openFAQEditor(t, l)

	for i, path := range []string{
		fmt.Sprint("/faqs/new?proposal=", proposed),
		fmt.Sprint("/faq-proposals/", l.OpenTicket("Looms?", "leo@patron.example")),
	} {
		s.Open(path)
		showMarkdownBox(s)
		s.TypeIn("#question", fmt.Sprint("Room ", i))
		s.TypeIn("#answer", "Yes.")
		for _, state := range []string{"draft", "staff-only", "published"} {
			s.Click("[name=state][value=" + state + "]")
			s.WaitFor(`document.activeElement.id === "confirmed"`)
		}

		s.CheckLayout("faq-confirm")
		s.Click("#confirmed")
		s.Click("[name=state][value=published]")
		s.WaitFor(`$(".flash")?.textContent === "The FAQ is published."`)
	}
}
