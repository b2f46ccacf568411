// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/web/webtest"
)

// TestBrowserFieldsAndRecordedQuestions sets up a new desk and counts a chat, a ticket and a phone
// question, using only pages after `refdesk init`.
func TestBrowserFieldsAndRecordedQuestions(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()

	invitation := serveNewDesk(t)
	staffURL, _, _ := strings.Cut(invitation, "/link/")
	patronURL := strings.Replace(staffURL, "staff.", "", 1)

	staff := startBrowser(t, invitation)
	staff.Inject(webtest.Axe(t))
	open := func(path string) { staff.Do(chromedp.Navigate(staffURL + path)) }
	staff.typeInto("password", "seven herons on the weir")
	staff.typeInto("again", "seven herons on the weir")
	staff.press("Set password and sign in")
	staff.wait("signed in", `$("nav")`)

	open("/departments")
	staff.typeInto("name", "Reference")
	staff.press("Add department")
	staff.waitText("Reference was created.")
	staff.Click(`#sections [href$="#section-general"]`)
	staff.typeInto("tags", "maps\nprinting")
	staff.typeInto("locations", "Front desk")
	for day := range 7 {
		staff.setValue(fmt.Sprintf("[name=from%d]", day), "0:00")
		staff.setValue(fmt.Sprintf("[name=to%d]", day), "24:00")
	}
	staff.press("Save")
	staff.waitText("Reference was saved.")

	staff.Click(`#sections [href$="/fields"]`)
	staff.press("Add READ scale")
	staff.waitText("READ scale added.")
	staff.Click("#pre-chat-questions summary")
	staff.typeInto("new-question-label", "Role")
	staff.typeInto("new-question-options", "Student\nVisitor")
	staff.Accessible("custom fields")
	staff.Click("#new-question-form .main")
	staff.waitText("Field saved.")

	open("/people/admin")
	staff.wait("the department is ticked", `document.querySelector("[name=departments]").checked = true`)
	staff.press("Save")
	staff.wait("the account is saved", `document.querySelector(".flash")`)

	open("/board")
	staff.press("Start shift")
	if err := poll(func() error { return demotest.CheckOnline(http.DefaultClient, patronURL) }); err != nil {
		t.Fatal(err)
	}

	patron := startBrowser(t, patronURL+"/chat/reference")
	patron.setValue("#field-0", "Visitor")
	patron.ask("Where is the map room?")
	staff.press("Claim")
	staff.sayOnBoard("On the second floor.")
	patron.waitStaffMessage("On the second floor.")
	staff.click(`document.querySelector("[data-command=fields]:not([hidden])")`)
	staff.setValue("#dock-form select", "5")
	staff.click(`document.querySelector("#dock-form .main")`)
	staff.wait("the side panel shows the fields", `$("pane-fields").textContent === "READ scale5RoleVisitor" && !$("dock-form").open`)

	staff.press("Close chat")
	staff.click(`document.querySelector("#dock-form [value=maps]")`)
	staff.setValue("#dock-form select", "2")
	staff.click(`document.querySelector("#dock-form .main")`)
	staff.wait("the chat is closed", `!$("dock-form").open`)

	open("/tickets/new")
	staff.typeInto("text", "Do you have the tithe maps?")
	staff.click(`document.querySelector("main form .main")`)
	staff.waitText("Ticket 2 created.")
	staff.Click("#value-field-0 summary")
	staff.Click(`#value-field-0 [value="4"]`)
	staff.waitText("Field updated.")

	staff.click(`document.querySelector("#nav [href='/record']")`)
	staff.setValue("[name=location]", "Front desk")
	staff.Click(`[value="phone:printing"]`)
	staff.waitText("Recorded: Printing, by phone, Front desk")
	staff.Click(`[name="field.read"][value="3"]`)
	staff.Accessible("record a question")
	staff.press("Save details")
	staff.waitText("Details saved.")

	open("/departments/reference#section-general")
	staff.Click(`[href="/departments/reference/tags"]`)
	staff.setValue("#tag", "printing")
	staff.typeInto("new_tag", "copies")
	staff.press("Rename")
	staff.waitText("was renamed to")
	staff.Accessible("rename or merge tags")

	for path, want := range map[string]string{
		"/chats.csv":                       "read: 2, role: Visitor",
		"/tickets.csv":                     "read: 4",
		"/figures.csv?table=all-questions": ",Reference,Chat,maps,yes,,,,2,Visitor",
		"/record/export.csv":               "reference,phone,copies,Front desk,,no,read: 3",
	} {
		got := staff.try(`(() => { const x = new XMLHttpRequest(); x.open("GET", ` + quote(path) + `, false); x.send(); return x.responseText; })()`)
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want it to contain %q", path, got, want)
		}
	}
}

// serveNewDesk runs `refdesk init` and `refdesk serve`, and returns the admin's invitation link.
func serveNewDesk(t *testing.T) string {
	t.Helper()
	base := testenv.Ports(t, 2)
	dir := filepath.Join(t.TempDir(), "desk")
	code, out, errs := demotest.Run(t, "init", dir, "--http", addressAt(base), "--xmpp", addressAt(base+1))
	invitation := regexp.MustCompile(`http://\S+/link/\S+`).FindString(out)
	if code != 0 || invitation == "" {
		t.Fatalf("init: got exit %d, %s%s, want an invitation link", code, out, errs)
	}

	node := testenv.Command(demotest.Binary(t), "serve", "-c", filepath.Join(dir, "refdesk.toml"))
	node.Env = append(node.Environ(), "TZ="+demotest.ServerZone)
	if err := node.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = node.Process.Signal(syscall.SIGTERM)
		_ = node.Wait()
	})

	if err := readyAt(addressAt(base)); err != nil {
		t.Fatal(err)
	}
	return invitation
}

// setValue waits for a form control and sets its value.
func (b *browser) setValue(selector, value string) {
	b.t.Helper()
	b.wait(selector, fmt.Sprintf(`((e) => (e.value = %s, e.value))(document.querySelector(%s))`, quote(value), quote(selector)))
}

func (b *browser) waitText(text string) {
	b.t.Helper()
	b.wait(text, `document.readyState === "complete" && document.body.innerText.includes(`+quote(text)+`)`)
}
