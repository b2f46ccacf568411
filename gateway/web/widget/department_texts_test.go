// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"html"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

func addTexts(d *desk.Department) {
	d.OutageNotice = "The catalogue is down."
	d.Greeting = "Welcome!"
	d.OfflineMessage = "Back at nine."
	d.UnansweredText = "Call the front desk."
	d.AfterChatText = "Goodbye! https://library.example/survey"
	d.FormIntro = "Bitte schreiben Sie uns, was Sie suchen und wo Sie schon <b>gesucht</b> haben."
	d.ReceiptText = "We reply within a day, {name}."
}

func (h *testDesk) mustAdmin(commands ...desk.Command) {
	h.t.Helper()
	for _, c := range commands {
		if err := h.store.Admin(c); err != nil {
			h.t.Fatal(err)
		}
	}
	h.forgetDepartments()
}

func TestOnlyTheOutageIsAWarning(t *testing.T) {
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)

	warning := regexp.MustCompile(`<p class="(?:help-notice|own-text outage)".*?</p>`)
	tag := regexp.MustCompile(`<[^>]*>`)
	for _, path := range []string{"/faq", "/form/reference", "/form/reference?embed=1", "/chat/reference"} {
		got := h.navigate(get, path)
		assertFormPage(t, got, 200, "Welcome!")
		if text := tag.ReplaceAll(warning.Find(got.body), nil); string(text) != "The catalogue is down." {
			t.Errorf("%s: warning = %q, want only the outage", path, text)
		}
		assertPageOmits(t, got, "down.\nWelcome!")
	}
	assertFormPage(t, h.call(get, apiPath+"/departments", "", nil), 200,
		`"notice":"The catalogue is down.\nWelcome!","outage":"The catalogue is down.","message":"Welcome!"`)

	h.changeReference(func(d *desk.Department) { d.OutageNotice = "" })
	assertPageOmits(t, h.navigate(get, "/faq"), "help-notice")
}

func TestOwnTextsLinkAddressesWithoutScheme(t *testing.T) {
	h := newTestDesk(t, options{})
	h.changeReference(func(d *desk.Department) { d.Greeting = "See www.library.example/help." })

	for _, path := range []string{"/faq", "/form/reference"} {
		assertFormPage(t, h.navigate(get, path), 200, `<a href="https://www.library.example/help" dir="ltr" target="_blank"`)
	}
}

func TestFormIntroductionAndReceipts(t *testing.T) {
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)

	form := h.navigate(get, "/form/reference")
	assertFormPage(t, form, 200, `id="form-intro" dir="auto" lang="de">Bitte`)
	assertPageOmits(t, form, "<b>gesucht", "We reply within a day")
	assertPageOmits(t, h.navigate(get, "/form/digital"), "form-intro")

	question := url.Values{"question": {"Where are the maps?"}, "email": {"mia@patron.example"}, "name": {"Mia"}}
	assertFormPage(t, h.fill("", question, ""), 200, "Thank you for your question", "We reply within a day, {name}.")
	hosted := h.call(post, "/form/reference?hosted=1", "", question.Encode(), asURLEncoded)
	assertFormPage(t, hosted, 200, "Thanks, we’ve got it", "We reply within a day, {name}.")
}

func asURLEncoded(r *http.Request) { r.Header.Set("Content-Type", "application/x-www-form-urlencoded") }

func TestHolidayNamesNeedConsent(t *testing.T) {
	h := newTestDesk(t, options{})
	h.changeReference(func(d *desk.Department) { d.Hours = rota.AlwaysOpen() })
	setDays := func(text string) { h.mustAdmin(&desk.SetSpecialHours{Department: "reference", Text: text}) }
	paths := []string{"/faq", "/form/reference", "/chat/reference", apiPath + "/departments"}
	assertNamed := func(want bool) {
		t.Helper()
		for _, path := range paths {
			if got := strings.Contains(html.UnescapeString(string(h.navigate(get, path).body)), "Stocktaking"); got != want {
				t.Errorf("%s: names the day = %v, want %v", path, got, want)
			}
		}
	}

	setDays("1 Jan - 31 Dec Stocktaking")
	h.mustAdmin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference"}})
	assertNamed(false)

	h.changeReference(func(d *desk.Department) { d.ShowsDayNames = true })
	assertNamed(true)
	assertFormPage(t, h.navigate(get, "/faq"), 200, "Closed today: <bdi>Stocktaking</bdi>", "(<bdi>Stocktaking</bdi>)</dt>")

	setDays("1 Jan - 31 Dec 9:00-12:00 Short days")
	got := h.navigate(get, "/faq")
	assertFormPage(t, got, 200, "(<bdi>Short days</bdi>)</dt>")
	assertPageOmits(t, got, "Closed today")
}

func TestBrowserHolidayNameFollowsConsent(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h := newTestDesk(t, options{})
	h.changeReference(func(d *desk.Department) { d.Hours = rota.AlwaysOpen() })
	h.mustAdmin(
		&desk.SetSpecialHours{Department: "reference", Text: "1 Jan - 31 Dec Stocktaking"},
		&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference"}},
	)

	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden`)

	h.changeReference(func(d *desk.Department) { d.ShowsDayNames = true })
	b.until(`$("#availability").innerText.startsWith("Stocktaking · Chat is closed")`)
	h.changeReference(func(d *desk.Department) { d.ShowsDayNames = false })
	b.until(`!d.body.innerText.includes("Stocktaking")`)
}

func TestWebsiteAndPrivacyStatement(t *testing.T) {
	h := newConsortium(t)
	assertPageOmits(t, h.navigate(get, "/form/reference"), "Privacy statement")

	north := desk.Library{ID: "north", Name: "North Library", Departments: []string{"north"}, PrivacyURL: "https://north.example/privacy"}
	h.mustAdmin(
		&desk.SetSetting{Setting: desk.Setting{Name: desk.WebsiteSetting, Value: "https://valley.example/home"}},
		&desk.SetSetting{Setting: desk.Setting{Name: desk.PrivacySetting, Value: "https://valley.example/privacy"}},
		&desk.SetLibrary{Library: north},
	)
	assertFormPage(t, h.navigate(get, "/faq"), 200, `class="help-site" href="https://valley.example/home"`)

	for _, page := range []string{"/chat/", "/form/", "/privacy?department="} {
		assertFormPage(t, h.navigate(get, page+"reference"), 200, `href="https://valley.example/privacy"`, ">Privacy statement<")

		got := h.navigate(get, page+"north")
		assertFormPage(t, got, 200, `href="https://north.example/privacy"`)
		assertPageOmits(t, got, "valley.example")
		assertPageOmits(t, h.navigate(get, page+"south"), "valley.example", ">Privacy statement<")
	}

	// /privacy links to the desk's privacy statement, even if the default department belongs to a library.
	north.Departments = append(north.Departments, "reference")
	h.mustAdmin(&desk.SetLibrary{Library: north})
	assertFormPage(t, h.navigate(get, "/privacy"), 200, `href="https://valley.example/privacy"`)
}

func TestBrowserOwnTexts(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)
	shown := func(id string) string { return `$("#` + id + `").checkVisibility()` }

	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden && ` + shown("outage") + ` && $("#notice").innerText === "Welcome!" && !` + shown("receipt-text"))
	b.ask("Is anybody there?")
	b.until(shown("waiting-outage") + " && " + shown("waiting-greeting") + " && !" + shown("unanswered-text"))

	h.changeReference(func(d *desk.Department) { d.OutageUntil = h.store.Now().Add(time.Second) })
	h.advance(time.Second)
	h.forgetDepartments()
	b.say("Hello?")
	b.until("!" + shown("waiting-outage") + " && " + shown("waiting-greeting"))

	chat := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: chat})
	h.as("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Yes, the maps are upstairs."})
	b.until(`$("#app").dataset.phase === "talking" && !` + shown("waiting-greeting") + " && !" + shown("goodbye"))
	h.as("ana", &desk.CloseChat{Chat: chat, Tags: []string{"renewals"}})
	b.until(shown("rate-ask") + " && " + shown("goodbye") + ` && $("#goodbye a").href === "https://library.example/survey"`)

	b.run(`$("#again").click()`)
	b.until(shown("start-button"))
	b.ask("And the atlases?")
	b.until(`$("#app").dataset.phase === "waiting"`)
	h.missNewestChat()
	b.until(shown("unanswered-text") + " && !" + shown("goodbye"))

	h.as("ana", &desk.SetDuty{})
	b.run(`$("#again").click()`)
	b.until(`$("#notice").innerText === "Back at nine." && $("#app").dataset.way === "mail"`)
	b.write("#email", "mia@patron.example")
	b.write("#question", "And the globes?")
	b.run(`$("#start").requestSubmit()`)
	b.until(shown("asked-text") + " && " + shown("receipt-text") + " && !" + shown("notice"))
	b.run(`$("#asked-more").click()`)
	b.until(shown("notice"))
}

// The viewport is the widget's size on a laptop.
func TestBrowserOutageLeavesRoomForUnansweredText(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h := newTestDesk(t, options{})
	h.changeReference(func(d *desk.Department) {
		addTexts(d)
		d.OutageNotice = strings.Repeat("The catalogue is down. ", 8) + "Sorry."
	})

	b.Do(chromedp.EmulateViewport(392, 555), chromedp.Navigate(h.urls[0]+"/chat/reference"))
	b.until(`!$("#start").hidden`)
	b.ask("Is anybody there?")
	b.until(`$("#app").dataset.phase === "waiting"`)
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, h.lastChat(desk.Waiting))
	h.advance(61 * time.Second)

	b.until(`$("#keep-waiting") && $("#waiting-outage").checkVisibility() && $("#unanswered-text").checkVisibility()`)
	b.until(`$("#scroll").getBoundingClientRect().bottom >= $("#keep-waiting").getBoundingClientRect().bottom`)
	if !b.isTrue(`$("#unanswered-text").getBoundingClientRect().top >= $("#scroll").getBoundingClientRect().top`) {
		t.Error("the text is scrolled out of sight")
	}
}

func TestBrowserFormReceiptOmitsGreeting(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h := newTestDesk(t, options{})
	h.changeReference(addTexts)

	b.Navigate(h.urls[0] + "/form/reference")
	b.until(`d.readyState === "complete" && $("#notice").innerText === "Welcome!"`)
	b.write("#question", "And the globes?")
	b.write("#email", "mia@patron.example")
	b.run(`$("#send").click()`)
	b.until(`$("#receipt-text")`)
	if b.isTrue(`d.body.innerText.includes("Welcome!")`) {
		t.Error("the receipt has the chat's greeting")
	}
}
