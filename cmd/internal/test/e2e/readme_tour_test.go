// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// readmeTour clicks the controls that the README's tour names in bold, in that order.
type readmeTour struct {
	t      *testing.T
	labels []string
}

func readTour(t *testing.T) *readmeTour {
	text, err := os.ReadFile(filepath.Join(moduleRoot, "README.md"))
	if err != nil {
		t.Fatal(err)
	}

	tour := &readmeTour{t: t}
	steps := regexp.MustCompile(`(?s)\n1\. .*?\n\n`).Find(text)
	for _, match := range regexp.MustCompile(`\*\*(.+?)\*\*`).FindAllSubmatch(steps, -1) {
		tour.labels = append(tour.labels, string(match[1]))
	}
	return tour
}

func (tour *readmeTour) next(label string) {
	tour.t.Helper()
	if len(tour.labels) == 0 || tour.labels[0] != label {
		tour.t.Fatalf("the README continues with %q, want %q", tour.labels, label)
	}
	tour.labels = tour.labels[1:]
}

func (tour *readmeTour) click(b *browser, label string) {
	tour.t.Helper()
	tour.next(label)
	b.clickLabelled("a, button", label)
}

// save clicks a form's Save button. A search of the page for "Save" would also match "Saved replies".
func (tour *readmeTour) save(b *browser) {
	tour.t.Helper()
	tour.next("Save")
	b.clickLabelled(".save-bar button", "Save")
}

// clickLabelled clicks the first visible match of selector whose text begins with label.
func (b *browser) clickLabelled(selector, label string) {
	b.t.Helper()
	b.click(fmt.Sprintf(`document.readyState === "complete" && [...document.querySelectorAll(%q)]
		.find((e) => e.checkVisibility() && !e.disabled && e.textContent.trim().startsWith(%q))`, selector, label))
}

// TestBrowserREADMETour follows the README at 03:00 local time, when Ana has no shift.
func TestBrowserREADMETour(t *testing.T) {
	testenv.Integration(t)
	hoursWest := (time.Now().UTC().Hour()+9)%24 - 12
	r := start(t, 1, "--time-zone", fmt.Sprintf("Etc/GMT%+d", hoursWest), "--sample-data", "--set", "clocks.mail_hold=1s")
	tour := readTour(t)

	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ana"))
	staff.wait("the board is live", `$("lists").dataset.live`)
	tour.click(staff, "Start shift")
	r.Until("Reference is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.HTTP) })

	patron := startBrowser(t, r.HTTP)
	patron.openWidget()
	patron.typeInto("name", "Mia")
	patron.typeInto("email", "mia@patron.example")
	patron.ask("Do you have the harbour almanac?")

	tour.click(staff, "Claim")
	patron.waitPhase("talking")
	staff.sayOnBoard("I will ask our archivist.")
	patron.waitStaffMessage("I will ask our archivist.")
	tour.click(staff, "Create ticket")
	staff.clickLabelled("dialog[open] .main", "Create ticket")
	staff.wait("the form has closed", `!$("dock-form").open`)

	tour.click(staff, "Close chat")
	staff.click(`document.querySelector("dialog[open] input[value=renewals]")`)
	staff.clickLabelled("dialog[open] .main", "Close")
	patron.waitPhase("closed")

	tour.answerByEmail(staff, r)

	tour.click(staff, "Missed chats")
	tour.next("Look up")
	staff.clickLabelled("a", "Look up Hannah Reid")
	tour.click(staff, "Send email")
	waitInOutbox(t, r, "hannah")

	tour.click(staff, "Transcripts")
	staff.wait("Transcripts is open", `document.title.includes("Transcripts")`)
	staff.typeInto("q", "late fee")
	staff.Do(chromedp.KeyEvent("\r"))
	staff.wait("a match is highlighted", `/late|fee/i.test(document.querySelector("main mark").textContent)`)

	lead := startBrowser(t, r.Staff)
	lead.signIn(r.Operator(t, "lena"))
	tour.readLastMonth(lead)
	tour.changeColor(lead, r)
	tour.editAndRestoreFAQ(lead, r)

	if len(tour.labels) > 0 {
		t.Errorf("the README's tour continues with %q", tour.labels)
	}
}

func (tour *readmeTour) answerByEmail(staff *browser, r *runningDemo) {
	tour.click(staff, "Tickets")
	staff.clickLabelled("main table a", "Do you have the harbour almanac")
	tour.click(staff, "Reply to Mia")
	staff.typeInto("text", "It is on shelf 12.")
	tour.click(staff, "Send as answered")
	staff.wait("the reply has left", `[...document.querySelectorAll(".entry.staff")].some((e) => /shelf 12/.test(e.textContent) && /In the Outbox/.test(e.textContent))`)

	staff.Do(chromedp.Navigate(r.Staff + "/outbox"))
	staff.click(`document.querySelector("tbody a")`)
	staff.waitText("It is on shelf 12.")
	staff.typeInto("text", "Thank you!")
	staff.click(`document.querySelector("main form .main")`)
	staff.wait("the answer is threaded", `document.querySelector(".entry.staff ~ .entry.patron").textContent.includes("Thank you!")`)
}

func (tour *readmeTour) readLastMonth(lead *browser) {
	tour.click(lead, "Statistics")
	lead.click(`document.querySelector(".stats-toolbar summary")`)
	tour.click(lead, "Last month")
	lead.wait("last month has questions", `/from=[\d-]+-01&/.test(location.search) && parseInt(document.querySelector(".stats-number").textContent) > 0`)
}

func (tour *readmeTour) changeColor(lead *browser, r *runningDemo) {
	tour.click(lead, "Settings")
	tour.click(lead, "Widget")
	tour.next("Colour")
	lead.wait("the colour is chosen", `[...document.querySelectorAll("label")].find((e) => e.textContent === "Colour").control.value = "#7a1f3d"`)
	tour.save(lead)
	lead.waitText("Saved.")

	client := newWebClient(tour.t)
	testenv.Eventually(tour.t, "the script has the colour", func() bool {
		return strings.Contains(string(client.get(r.HTTP+"/widget.js?for=reference")), `"color":"#7a1f3d"`)
	})

	// Mia's browser may keep the earlier script for a minute. Lena's has none.
	lead.Do(chromedp.Navigate(r.HTTP))
	lead.wait("the button has the colour",
		`getComputedStyle(document.getElementById("refdesk:reference").shadowRoot.querySelector("button")).backgroundColor === "rgb(122, 31, 61)"`)
}

func (tour *readmeTour) editAndRestoreFAQ(lead *browser, r *runningDemo) {
	const addition = "Bring your own pens. "
	client := newWebClient(tour.t)
	waitForPublicAnswer := func(edited bool) {
		r.Until("the help centre has the saved answer", func() error {
			page := string(client.get(r.HTTP + "/faq/how-do-i-book-a-group-room"))
			if strings.Contains(page, strings.TrimSpace(addition)) != edited || !strings.Contains(page, "screen and webcam</td>") {
				return fmt.Errorf("got %s, want the table of rooms, and the addition: %t", page, edited)
			}
			return nil
		})
	}

	lead.Do(chromedp.Navigate(r.Staff))
	tour.click(lead, "FAQs")
	lead.clickLabelled("main table a", "How do I book a group room?")
	lead.waitText("History (1)")
	lead.waitForFAQEditor()
	lead.typeInto("answer-editor", addition)
	lead.waitText("Unsaved changes")
	tour.save(lead)
	lead.waitText("History (2)")
	waitForPublicAnswer(true)

	lead.waitForFAQEditor()
	tour.click(lead, "History")
	lead.clickLabelled("#history summary", "Replaced")
	tour.click(lead, "Restore")
	lead.wait("the editor has the earlier version", `$("restored") && !$("answer-editor").hidden && !$("answer-editor").textContent.includes("own pens")`)
	tour.save(lead)
	lead.waitText("History (3)")
	waitForPublicAnswer(false)
}

// waitForFAQEditor waits until the page's script shows the answer in the formatted editor.
func (b *browser) waitForFAQEditor() {
	b.t.Helper()
	b.wait("the formatted editor is shown", `document.readyState === "complete" && !$("answer-editor").hidden`)
}

func waitInOutbox(t *testing.T, r *runningDemo, recipient string) {
	t.Helper()
	client := newWebClient(t)
	client.signIn(r.Nodes[0], r.Operator(t, "ana"))
	testenv.Eventually(t, "the Outbox has an email to "+recipient, func() bool {
		return strings.Contains(string(client.get(nodeURL(r.Nodes[0], "staff.localhost", "/outbox"))), recipient)
	})
}

func TestBrowserAdminJoinsDepartment(t *testing.T) {
	testenv.Integration(t)
	r := start(t, 1)
	var saved struct{ Admin demotest.Operator }
	text, err := os.ReadFile(filepath.Join(r.Dir, "demo.json"))
	if err := errors.Join(err, json.Unmarshal(text, &saved)); err != nil {
		t.Fatal(err)
	}

	admin := startBrowser(t, r.Staff)
	admin.signIn(saved.Admin)
	admin.waitText("You are not in a department")
	admin.wait("Start shift is not offered", `!$("start").checkVisibility()`)

	admin.clickLabelled("a", "Join a department")
	admin.click(`document.querySelector("[name=departments][value=reference]")`)
	admin.clickLabelled(".save-bar button", "Save")
	admin.wait("the account is saved", `document.querySelector(".flash")`)

	admin.clickLabelled("a", "Chats")
	admin.wait("the board is live", `$("lists").dataset.live`)
	admin.clickLabelled("button", "Start shift")
	r.Until("Reference is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.HTTP) })
}
