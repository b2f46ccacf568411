// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

const (
	deskHelpline  = "In danger? Call 112 <now>, or see https://help.example/now."
	northHelpline = "In danger? Call campus security."
)

// setHelplines gives the desk a helpline, and a library North one of its own.
func (h *testDesk) setHelplines() {
	h.t.Helper()
	for _, c := range []desk.Command{
		&desk.SetSetting{Setting: desk.Setting{Name: desk.HelplineSetting, Value: deskHelpline}},
		&desk.SetDepartment{Department: desk.Department{ID: "north", Name: "Information"}},
		&desk.SetLibrary{Library: desk.Library{
			ID:          "north",
			Name:        "North Library",
			Departments: []string{"north"},
			Helpline:    northHelpline,
		}},
	} {
		if err := h.store.Admin(c); err != nil {
			h.t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
		}
	}
}

// The API, the plain form and its confirmation show the library's helpline, or the desk's if it has
// none.
func TestHelpline(t *testing.T) {
	h := newConsortium(t)
	h.setHelplines()
	var all []departmentView
	h.call("GET", "/api/v1/departments", "", nil).decode(t, &all)

	for _, v := range all {
		line := deskHelpline
		shown := `Call 112 &lt;now&gt;, or see <a href="https://help.example/now"`
		if v.ID == "north" {
			line = northHelpline
			shown = northHelpline
		}
		if v.Helpline != line {
			t.Errorf("the API says of %s: %q", v.ID, v.Helpline)
		}

		form, _, _ := strings.Cut(string(h.call("GET", "/chat/"+v.ID, "", nil).body), `id="availability"`)
		_, form, _ = strings.Cut(form, `id="plain"`)
		if !strings.Contains(form, shown) {
			t.Errorf("the form of %s: %s", v.ID, form)
		}

		asked := url.Values{"question": {"i dont want to live"}, "email": {"mia@example.org"}}
		thanks := h.call("POST", "/form/"+v.ID, "", asked.Encode(), func(r *http.Request) { r.Header.Set("Content-Type", "application/x-www-form-urlencoded") })
		if page := string(thanks.body); !strings.Contains(page, "Thank you for your question") || !strings.Contains(page, shown) {
			t.Errorf("the confirmation of %s: %s", v.ID, page)
		}
	}
}

// The helpline is shown on the offline form and its confirmation, and behind a button during a chat.
func TestBrowserHelpline(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.setHelplines()
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/north"))
	b.until(`$("#availability").textContent.includes("closed") && $("#helpline").innerText === "` + northHelpline + `"`)
	b.run(`$("#question").value = "Where are the maps?", $("#email").value = "mia@example.org", $("#start").requestSubmit()`)
	b.until(`!$("#asked").hidden && $("#helpline").innerText === "` + northHelpline + `"`)

	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Where are the maps?")
	b.until(`$("#helpline").innerText === "" && $("#helpline-open").ariaExpanded === "false"`)
	b.Click("#helpline-open")
	b.until(`$("#helpline").innerText === "` + deskHelpline + `" && $("#helpline a").href === "https://help.example/now"`)
	b.Click("#helpline-open")
	b.until(`$("#helpline").innerText === ""`)
}

// Without a configured helpline, a search that suggests danger advises calling the emergency number.
func TestDangerWithoutAHelpline(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.publish(desk.FAQ{Slug: "live", Question: "Is there a live chat?", Answer: "Yes."})
	if page := string(h.call("GET", "/faq?q=i+dont+want+to+live", "", nil).body); !strings.Contains(page, "call your local emergency number") {
		t.Errorf("the search page: %s", page)
	}
}

// Text that suggests danger shows the helpline as well as FAQs: in search, on the form and in the
// queue.
func TestBrowserHelplineAboveFAQs(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.setHelplines()
	h.publish(desk.FAQ{
		Slug:     "live",
		Question: "I dont want to wait: is there a live chat?",
		Answer:   "Yes.",
	}, desk.FAQ{
		Slug:     "durkheim",
		Question: "Durkheim's Suicide",
		Answer:   "Shelf 3.",
	})

	if got := h.find("q=i+dont+want+to+live&department=north"); len(got.Answers) == 0 || !got.Danger || got.Helpline != northHelpline {
		t.Errorf("the API: %+v", got)
	}
	if page := string(h.call("GET", "/faq?q=i+dont+want+to+live&department=north", "", nil).body); !strings.Contains(page, northHelpline) || !strings.Contains(page, "/faq/live") {
		t.Errorf("the search page: %s", page)
	}

	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.until(`$("#start") && !$("#start").hidden`)
	b.write("#question", "i dont want to live")
	b.until(`$("#helpline").innerText !== "" && $("#suggested summary")`)
	b.write("#question", "Durkheim's Suicide")
	b.until(`$("#helpline").innerText === "" && $("#suggested summary")`)
	h.open("Where can I print?")
	b.ask("Durkheim's Suicide")
	b.until(`$("#meanwhile summary") && $("#status").textContent.includes("number 2 in line")`)
	b.say("actually i want to die")
	b.until(`$("#status").textContent === "A member of library staff will be with you."`)
	b.until(`$("#helpline").innerText !== "" && $("#meanwhile summary")`)
}

// The desk must know of the danger, so that it does not email the chat's unseen messages.
func TestChatRecordsDanger(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	_, _, asked := h.openIn("en", "i dont want to live")
	h.until("danger in the question", func(c *desk.Chat) bool { return c.Danger }, asked)

	n, path, token := h.openClaimed()
	h.until("no danger", func(c *desk.Chat) bool { return !c.Danger }, n)
	h.call("POST", path+"/messages", token, obj{"id": "m", "text": "actually i want to die"})
	h.until("danger in a message", func(c *desk.Chat) bool { return c.Danger }, n)
}
