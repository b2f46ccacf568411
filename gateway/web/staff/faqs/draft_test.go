// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// oddSource is Markdown that the converter would write differently.
const oddSource = "Ask __us__:\n\n* one\n\n* two"

const (
	formattedShown = `document.readyState === "complete" && $("#answer-editor")?.hidden === false`
	markedUnsaved  = `$("#answer").form.hasAttribute("data-unsaved")`
	draftRestored  = `$("#draft-restored").checkVisibility()`
)

func storeFAQ(l *stafftest.Library, answer string, state desk.FAQState) {
	l.T.Helper()
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "ask", Question: "Whom?", Answer: answer, State: state}})
}

// openStoredFAQ opens an FAQ whose answer is oddSource.
func openStoredFAQ(t *testing.T, state desk.FAQState) *stafftest.Screen {
	t.Helper()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	storeFAQ(s.Live.Library, oddSource, state)
	s.SignIn("lena")
	reopen(s, "/faqs/ask")
	return s
}

// reopen opens an editor, whatever the current page has unsaved.
func reopen(s *stafftest.Screen, path string) {
	s.T.Helper()
	ignoreLeaveWarning(s)
	s.Open(path)
	s.WaitFor(`document.readyState === "complete" && $("#answer")`)
}

func ignoreLeaveWarning(s *stafftest.Screen) {
	s.T.Helper()
	s.Run(`BeforeUnloadEvent.prototype.preventDefault = () => {}`)
}

func typeAtStart(s *stafftest.Screen, text string) {
	s.T.Helper()
	s.Run(`$("#answer-editor").focus(), getSelection().collapse($("#answer-editor").firstChild, 0)`)
	s.Press(text)
}

// saveAndWait presses the main button, and waits for a condition on the next page.
func saveAndWait(s *stafftest.Screen, condition string) {
	s.T.Helper()
	s.Run(`window.previousPage = true`)
	s.Click(".faqeditor-save .main")
	s.WaitFor(`!window.previousPage && document.readyState === "complete" && ` + condition)
}

func assertStoredAnswer(s *stafftest.Screen, want string) {
	s.T.Helper()
	if got := stafftest.ReadFAQ(s.Live.Library, "ask").Answer; got != want {
		s.T.Errorf("stored answer = %q, want %q", got, want)
	}
}

func TestBrowserUntouchedAnswerKeepsItsSource(t *testing.T) {
	t.Parallel()
	s := openStoredFAQ(t, desk.FAQPublished)
	s.WaitFor(formattedShown + ` && $("#answer-editor b").textContent === "us" && !` + markedUnsaved + ` && !(` + stafftest.WarnsOnLeave + `)`)
	s.CheckLayout("faq-formatted")

	typeAtStart(s, "x")
	s.WaitFor(markedUnsaved + ` && ` + stafftest.WarnsOnLeave)
	s.Key("Backspace", "\b")
	s.TypeIn("#language", "ar")
	s.WaitFor(`!` + markedUnsaved + ` && $("#answer-editor").dir === "rtl"`)
	saveAndWait(s, `$(".flash").textContent === "The FAQ is published." && !`+draftRestored)
	assertStoredAnswer(s, oddSource)

	typeAtStart(s, "# ")
	saveAndWait(s, `$(".flash") && !`+draftRestored)
	assertStoredAnswer(s, "\\# Ask **us**:\n\n- one\n- two")

	storeFAQ(s.Live.Library, "Ask <!-- Kim -->", desk.FAQPublished)
	reopen(s, "/faqs/ask")
	s.WaitFor(`$("#answer").checkVisibility() && $("#answer-editor").hidden && $("#answer-note").textContent.includes("contains HTML")`)

	for source, reason := range map[string]string{
		"![Map](https://a.example/map.png)": "a picture from another site",
		"[Form](file:///S:/form.doc)":       "a link that patrons can’t open",
	} {
		storeFAQ(s.Live.Library, source, desk.FAQPublished)
		reopen(s, "/faqs/ask")
		s.WaitFor(`$("#answer").checkVisibility() && $("#answer-note").textContent.includes(` + jsString(reason) + `)`)
	}

	storeFAQ(s.Live.Library, "Bring\n\n- a\n\n* b\n  - c\n  * d", desk.FAQPublished)
	reopen(s, "/faqs/ask")
	typeAtStart(s, "Please ")
	saveAndWait(s, `$(".flash")`)
	assertStoredAnswer(s, "Please Bring\n\n- a\n\n+ b\n  - c\n\n  + d")

	reopen(s, "/faqs/new")
	s.TypeIn("#question", "Empty?")
	s.Click(".faqeditor-save .main")
	s.WaitFor(`$("#answer-note").textContent === "Please enter an answer." && document.activeElement.id === "answer-editor"`)
	s.Press("a")
	s.WaitFor(`$("#answer-note").textContent === ""`)

	// Only the formatted editor needs to say that it does not read Markdown.
	s.WaitFor(`$("#answer-hint").checkVisibility()`)
	s.Click("#answer-markdown")
	s.WaitFor(`$("#answer").checkVisibility() && !$("#answer-hint").checkVisibility()`)
}

func TestBrowserAnswerCanBeReplaced(t *testing.T) {
	t.Parallel()
	s := openStoredFAQ(t, desk.FAQPublished)
	replace := func(source string) {
		s.Run(`$("#answer").value = ` + jsString(source) + `, $("#answer").dispatchEvent(new CustomEvent("faq:replace", {bubbles: true}))`)
	}

	replace("<p>Old</p>")
	s.WaitFor(`$("#answer-note").textContent.includes("contains HTML") && $("#answer").checkVisibility() && ` + markedUnsaved)
	replace(oddSource)
	s.WaitFor(formattedShown + ` && !` + markedUnsaved)
	replace("An __older__ text")
	s.WaitFor(formattedShown + ` && $("#answer-editor b").textContent === "older" && ` + markedUnsaved)

	reopen(s, "/faqs/ask")
	s.WaitFor(draftRestored)
	saveAndWait(s, `$(".flash")`)
	assertStoredAnswer(s, "An __older__ text")
}

func TestBrowserFailedSaveLosesNothing(t *testing.T) {
	t.Parallel()
	s := openStoredFAQ(t, desk.FAQPublished)
	failsWith := func(advice string) {
		t.Helper()
		s.Click(".faqeditor-save .main")
		s.WaitFor(`$("#save-failure").textContent.includes("` + advice + `") && $("#question").value === "Whom now?" && !$("form[inert]")`)
	}

	s.TypeIn("#question", "Whom now?")
	s.Run(`window.realFetch = fetch, window.fetch = () => Promise.reject(new TypeError())`)
	failsWith("isn’t responding")
	s.CheckLayout("faq-not-saved")

	typeAtStart(s, "Now ")
	s.Run(`window.fetch = (url, options) => realFetch(url, {...options, credentials: "omit"})`)
	failsWith("You are signed out")

	// The draft conflicts with an edit that was saved before it was restored.
	s.Live.AdvanceClock(time.Minute)
	storeFAQ(s.Live.Library, "A colleague's", desk.FAQPublished)
	reopen(s, "/faqs/ask")
	const restored = `$("#question").value === "Whom now?" && $("#answer-editor").textContent.startsWith("Now Ask us") && ` + markedUnsaved
	s.WaitFor(draftRestored + ` && ` + restored)
	s.CheckLayout("faq-restored")
	saveAndWait(s, `$("#wrong").textContent.includes("has changed this FAQ") && `+restored)
	assertStoredAnswer(s, "A colleague's")

	reopen(s, "/faqs/ask")
	s.WaitFor(draftRestored + ` && ` + restored)
	s.Click("#draft-discard")
	const stored = `$("#question").value === "Whom?" && $("#answer-editor").textContent === "A colleague's" && !` + draftRestored
	s.WaitFor(stored + ` && !(` + stafftest.WarnsOnLeave + `)`)
	reopen(s, "/faqs/ask")
	s.WaitFor(stored)
}

func TestBrowserFAQDraftBelongsToItsPageAndAccount(t *testing.T) {
	t.Parallel()
	s := openStoredFAQ(t, desk.FAQPublished)
	path := fmt.Sprint("/faq-proposals/", s.Live.OpenTicket("Looms?", "leo@patron.example"))
	reopen(s, path)
	typeAtStart(s, "Upstairs")
	s.TypeIn("#topics", "Rooms")
	s.Click("#confirmed")

	reopen(s, "/faqs/new")
	s.WaitFor(`!` + draftRestored + ` && $("#answer-editor").textContent === ""`)
	reopen(s, path)
	s.WaitFor(draftRestored + ` && $("#answer-editor").textContent === "Upstairs" && $("#topics").value === "Rooms" && !$("#confirmed").checked`)

	ignoreLeaveWarning(s)
	s.Run(`window.confirm = () => true, $("form[action='/sign-out']").requestSubmit()`)
	s.WaitFor(`document.readyState === "complete" && $("#username") && !JSON.stringify(sessionStorage).includes("Upstairs")`)
}

func TestBrowserDeletedFAQBecomesNew(t *testing.T) {
	t.Parallel()
	s := openStoredFAQ(t, desk.FAQStaffOnly)
	typeAtStart(s, "PIN 1234. ")
	s.Live.Do("lena", &desk.DeleteFAQ{Slug: "ask"})

	const hasText = `$("#answer-editor").textContent.startsWith("PIN 1234. Ask us")`
	saveAndWait(s, `$("#wrong").textContent.includes("was deleted") && `+hasText)
	reopen(s, s.Text(`location.pathname + location.search`))
	s.WaitFor(draftRestored + ` && ` + hasText)

	s.Run(`window.confirm = (text) => ((window.asked = text), false)`)
	s.Click("[name=state][value=published]")
	s.WaitFor(`window.asked?.startsWith("Publish this staff-only FAQ?")`)
	s.Click("[name=state][value=staff-only]")
	s.WaitFor(`$(".flash")?.textContent === "The FAQ was saved for staff only."`)
	assertStoredAnswer(s, "PIN 1234. Ask **us**:\n\n- one\n- two")
}

func TestBrowserDraftOutlivesItsFAQ(t *testing.T) {
	t.Parallel()
	s := openStoredFAQ(t, desk.FAQStaffOnly)
	typeAtStart(s, "PIN 1234. ")
	s.Live.Do("lena", &desk.DeleteFAQ{Slug: "ask"})

	reopen(s, "/faqs/ask")
	s.WaitFor(draftRestored + ` && $("#answer-editor").textContent.startsWith("PIN 1234.") && $("main").textContent.includes("was deleted")`)
	s.WaitFor(`$("[name=state][value=published]").dataset.sure`)
}

func TestSavingADeletedFAQStoresNothing(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")

	for was, asks := range map[string]bool{"published": false, "staff-only": true} {
		for _, path := range []string{"/faqs/gone", "/faqs/preview"} {
			p := lena.PostBlank(path, "old", "gone", "was", was, "question", "Whom?", "answer", "My text", "state", "published")
			p.AssertContains(t, http.StatusConflict, "was deleted or moved", "My text")
			if got := strings.Contains(p.Body, "Publish this staff-only FAQ?"); got != asks || p.HasField("old") {
				t.Errorf("%s, was %q: asks before publishing = %t, want %t, in a form for a new FAQ", path, was, got, asks)
			}
		}
	}

	lena.Get("/faqs/gone").AssertContains(t, http.StatusNotFound)
}

func TestAnswerConversionRoutes(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")

	var got struct {
		Answer string
		Exact  bool
	}
	p := submitFAQ(lena, "/faqs/editor/markdown", "html", "<div># of <b>copies</b></div>")
	if err := json.Unmarshal([]byte(p.Body), &got); err != nil || got.Answer != `\# of **copies**` || !got.Exact {
		t.Errorf("got %d %s, want the Markdown", p.Status, p.Body)
	}

	p = submitFAQ(lena, "/faqs/editor/html", "answer", `**a** <img src=x onerror="x()">`)
	if want := `<div id="formatted" data-obstacle="html"><div><b>a</b></div></div>`; p.Body != want {
		t.Errorf("got %s, want %s", p.Body, want)
	}

	tooLong := strings.Repeat("a", markdown.MaxEditorHTML+1)
	for path, field := range map[string]string{"/faqs/editor/markdown": "html", "/faqs/editor/html": "answer"} {
		submitFAQ(lena, path, field, tooLong).AssertContains(t, http.StatusRequestEntityTooLarge, "too long")
	}

	submitFAQ(lena, "/faqs/editor/markdown", "html", strings.Repeat("<div>", 600)+"x").
		AssertContains(t, http.StatusUnprocessableEntity, "too complex")

	p = submitFAQ(lena, "/faqs/editor/markdown", "html", tooLong[:markdown.MaxEditorHTML])
	p.AssertContains(t, http.StatusRequestEntityTooLarge, "too long")
}
