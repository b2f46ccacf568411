// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// engine is what these tests need of Chromium and WebKit.
type engine interface {
	Navigate(url string)
	Resize(width, height int)
	Type(keys string)
	Until(expr string) error
	Reachable(state string)
	MenusReachable(state string)
}

type chromium struct{ *stafftest.Screen }

func (c chromium) Navigate(url string)      { c.Do(chromedp.Navigate(url)) }
func (c chromium) Resize(width, height int) { c.Screen.Resize(int64(width), int64(height)) }
func (c chromium) Type(keys string)         { c.Press(keys) }

// engineTab is a tab in either engine, in which a staff member is signed in.
type engineTab struct {
	engine
	t    *testing.T
	live *stafftest.Live
}

// inBothEngines runs test in Chromium and in WebKit, each with its own library, signed in as account.
func inBothEngines(t *testing.T, account string, test func(b engineTab)) {
	for _, name := range []string{"Chromium", "WebKit"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := engineTab{t: t, live: stafftest.NewLive(t)}
			if name == "WebKit" {
				b.engine = webtest.StartWebKit(t)
			} else {
				b.engine = chromium{stafftest.NewScreen(t, b.live)}
			}

			b.Resize(webtest.LaptopWidth, webtest.LaptopHeight)
			b.open("/sign-in?next=%2Fboard")
			b.waitFor(`$("#username").focus(), true`)
			b.Type(account + "\t" + stafftest.Password + "\r")
			b.waitFor(`$("#lists").dataset.live`)
			test(b)
		})
	}
}

func (b engineTab) open(path string) {
	b.t.Helper()
	b.Navigate(strings.Replace(b.live.Server.URL, "127.0.0.1", "staff.localhost", 1) + path)
}

func (b engineTab) waitFor(expr string) {
	b.t.Helper()
	if err := b.Until(stafftest.ScriptPrefix + "(" + expr + ")})()"); err != nil {
		b.t.Fatalf("timed out waiting for %s: %v", expr, err)
	}
}

func (b engineTab) click(selector string) {
	b.t.Helper()
	b.waitFor(fmt.Sprintf(`$(%q).click(), true`, selector))
}

// check checks the page and its menus on a phone and on a laptop.
func (b engineTab) check(state string) {
	b.t.Helper()
	for _, size := range [][2]int{{webtest.PhoneWidth, webtest.PhoneHeight}, {webtest.LaptopWidth, webtest.LaptopHeight}} {
		named := fmt.Sprintf("%s, %d wide", state, size[0])
		b.Resize(size[0], size[1])
		b.Reachable(named)
		b.MenusReachable(named)
	}
}

func TestBrowserChatsWithinReach(t *testing.T) {
	t.Parallel()
	inBothEngines(t, "ana", func(b engineTab) {
		n := b.live.OpenChat("p1", "Priya Shah", "Do you have old maps of the harbour?")
		b.live.Do("ana", &desk.ClaimChat{Chat: n})
		for i := range 15 {
			b.live.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: fmt.Sprintf("There is one from %d.", 1870+i)})
			b.live.PostAsPatron("p1", n, fmt.Sprint("line", i), "Is there a later one?")
		}
		b.live.OpenChat("p2", "Jonas", "Can I renew a book?")
		b.waitFor(`$("#list-waiting .take")`)
		b.check("Chats")

		b.click(`#list-mine .chat-row`)
		b.waitFor(`all("#pane-lines .text").length > 30`)
		b.check("long chat")

		for _, command := range []string{"transfer", "ticket", "close"} {
			b.click(`[data-command=` + command + `]:not([hidden])`)
			b.waitFor(`$("dialog[open] form")`)
			b.check(command + " form")
			b.Type(kb.Escape)
			b.waitFor(`!$("#dock-form form") && !$("#pane").hidden`)
		}
	})
}

func TestBrowserTicketWithinReach(t *testing.T) {
	t.Parallel()
	inBothEngines(t, "ana", func(b engineTab) {
		for _, name := range []string{"course", "campus", "referral", "level"} { // they push Edit patron down
			b.live.DoAsAdmin(&desk.SetCustomField{Department: "reference", Field: desk.CustomField{Name: name}})
		}

		n := b.live.IngestPatronMail("maps", strings.Repeat("Do you have old maps of the harbour?\n", 40))
		for _, path := range []string{"/tickets", "/tickets/new", stafftest.TicketURL(n), stafftest.TicketURL(n) + "?write=reply"} {
			b.open(path)
			b.check(path)
		}

		b.waitFor(`$("#text").focus(), window.emptyHeight = $("#text").offsetHeight`)
		b.Type(strings.Repeat("a\r", 9))
		b.waitFor(`$("#text").offsetHeight > emptyHeight + 20`)
		b.check("long reply")

		b.waitFor(`$("#text").focus(), $("#text").select(), true`)
		b.Type("b")
		b.waitFor(`$("#text").offsetHeight === emptyHeight`)
	})
}

// The text of a select's option must not widen the page, as it can in WebKit.
func TestBrowserLongOptionsWithinReach(t *testing.T) {
	t.Parallel()
	inBothEngines(t, "lena", func(b engineTab) {
		name := "Special Collections, University Archives and Records Management"
		b.live.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: name, Default: true}})
		b.Resize(webtest.PhoneWidth, webtest.PhoneHeight)

		for _, path := range []string{"/tickets/new", "/widget?department=reference"} {
			b.open(path)
			b.waitFor(`$("#department [value=reference]").selected = true`)
			b.Reachable(path)
		}
	})
}
