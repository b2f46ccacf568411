// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// crossSiteDesk returns a URL of the desk that is on another site, not just another origin.
func (w *website) crossSiteDesk() string {
	return strings.Replace(w.urls[0], "127.0.0.1", "localhost", 1)
}

// focusOn returns an expression that is true if an element has the focus.
func focusOn(selector string) string { return `document.activeElement.matches("` + selector + `")` }

// outcomeInView is an expression that becomes true if the form's outcome is within the top window.
const outcomeInView = `((outcome) => {
	outcome.observer ??= new IntersectionObserver((seen) => outcome.ratio = seen.pop().intersectionRatio, {threshold: 0.9});
	outcome.observer.observe(outcome);
	return outcome.ratio >= 0.9;
})($("#outcome"))`

// keyboardBrowser is what checkEmbeddedForm needs of a browser.
type keyboardBrowser interface {
	Navigate(url string)
	until(expr string)
	inChat(expr string)
	press(keys string)
}

func TestBrowserEmbeddedFormShowsOutcome(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	b.Do(chromedp.EmulateViewport(1280, 650))
	checkEmbeddedForm(t, b)
}

// checkEmbeddedForm sends the Widget page's form by keyboard, while its top is above the window.
func checkEmbeddedForm(t *testing.T, b keyboardBrowser) {
	site := newWebsite(t, true)
	site.pages["/"] = `<!doctype html><title>Library</title><body style="padding-bottom:900px"><input>
		<iframe src="` + site.crossSiteDesk() + `/form/reference?embed=1" width="100%" height="900" onload="window.loaded = true"></iframe>`
	send := func() {
		b.until(`scrollTo(0, 300), scrollY === 300`)
		b.press("\r")
	}

	b.Navigate(site.url)
	b.until(`window.loaded && ($("input").focus(), true)`)
	b.press("\t")
	b.inChat(focusOn("#subject"))
	b.press("\told maps")
	b.inChat(`$("#question").value === "old maps"`)
	b.inChat(`$("#email").value = "mia@patron", $("#email").focus(), true`)

	send()
	b.inChat(focusOn("#outcome") + ` && $("#outcome").textContent.includes("email address") && $("#email").ariaInvalid === "true"`)
	b.inChat(outcomeInView)

	b.inChat(`$("#outcome a").click(), true`)
	b.inChat(focusOn("#email"))
	b.inChat(`$("#email").value = "mia@patron.example"`)

	send()
	b.inChat(focusOn(".help-sent") + ` && $("#outcome").textContent.includes("mia@patron.example")`)
	b.inChat(outcomeInView)
	if got := site.listTickets("reference"); len(got) != 1 || !strings.Contains(got[0], "old maps") {
		t.Errorf("got tickets %q, want one about old maps", got)
	}
}

func TestBrowserFormKeepsTextAfterFailure(t *testing.T) {
	t.Parallel()
	h := newQueueDesk(t)
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/form/reference?q=maps")
	b.until(`!$("#choose").hidden`)
	b.run(`$("#send").click()`)
	b.until(`$("#field-0").ariaInvalid === "true" && $("#field-0-error").textContent.includes("What went wrong?")`)

	b.run(`$("#form").action = "/form/gone", $("#send").click()`)
	b.until(focusOn("#outcome") + ` && $("#outcome").textContent.includes("could not be sent")`)
	b.until(`$("#question").value === "maps" && $("#field-0-error").hidden`)
}

func TestHostedFormRejectsIncompleteAddress(t *testing.T) {
	h := newQueueDesk(t)
	fields := textPart("question", "Maps?") + textPart("field.problem", "Paywall")
	for _, address := range []string{"mia.lee@mail", "mia@mail.", "mia@.example", "mia@mail..example"} {
		assertFormPage(t, h.postHosted(fields, textPart("email", address)), 422, `<a href="#email"`)
	}
	assertFormPage(t, h.postHosted(fields, textPart("email", " mia@mail.example ")), 200, "help-sent")
}

func TestOwnFormWarnsOfIncompleteAddress(t *testing.T) {
	h := newQueueDesk(t)
	body := textPart("question", "Maps?") + textPart("field.problem", "Paywall") + textPart("email", "mia@gmail") + formEnd
	send := func(query, destination string) httpResult {
		return h.call(post, "/form/reference"+query, "", body, func(r *http.Request) {
			r.Header.Set("Content-Type", formType)
			r.Header.Set("Sec-Fetch-Dest", destination)
		})
	}

	assertFormPage(t, send("", "document"), 422, "Is this address complete?", "Maps?", "warned=1")
	assertFormPage(t, send("?hosted=1&warned=1", "document"), 200, "help-sent")
	for _, script := range []string{"", "empty", "iframe"} {
		assertFormPage(t, send("", script), 200)
	}
}
