// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

const (
	article     = "https://jstor.org/1"
	proxyPrefix = "https://proxy.example/login?qurl="
	offCampus   = proxyPrefix + "https%3A%2F%2Fjstor.org%2F1"
)

func TestOffCampusLinksUsePatronsLibrary(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	admin := l.As("rosa")
	admin.Save("/off-campus?library=north", "prefix", "proxy.example", "domains", "jstor.org").
		AssertContains(t, http.StatusUnprocessableEntity, "Enter a prefix like")
	admin.Save("/off-campus?library=north", "prefix", proxyPrefix, "domains", "jstor.org\nTitle JSTOR").
		AssertContains(t, http.StatusUnprocessableEntity, "Line 2 is not a domain")
	admin.SaveAndFollow("/off-campus?library=north", "prefix", proxyPrefix, "domains", "jstor.org").
		AssertContains(t, http.StatusOK, "Test link: "+proxyPrefix+"https%3A%2F%2Fjstor.org%2F")
	admin.Get("/off-campus?library=west").AssertContains(t, http.StatusNotFound)
	for _, library := range []string{"", "south"} {
		admin.Save("/off-campus?library="+library, "prefix", "https://other.example/login?url=", "domains", "jstor.org")
	}

	if err := l.Store.Connect("sam"); err != nil {
		t.Fatal(err)
	}
	chat := stafftest.AskNorth(l)
	l.Do("sam", &desk.ClaimChat{Chat: chat})
	assertOffer := func(account, field, value, want string) {
		t.Helper()
		got := l.As(account).Post("/reply-hints", "text", article, field, value).Body
		if !strings.Contains(got, `"off_campus":"`+want+`"`) {
			t.Errorf("%s, for the %s %s: got %s, want %q", account, field, value, got, want)
		}
	}
	assertOffer("sam", "number", stafftest.Decimal(chat), offCampus)
	assertOffer("nils", "department", "north", offCampus)
	assertOffer("rosa", "department", "east", "")
	assertOffer("dora", "number", stafftest.Decimal(chat), "")

	admin.SaveAndFollow("/off-campus?library=north", "prefix", "", "domains", "").AssertContains(t, http.StatusOK, "no longer offered")
	assertOffer("sam", "number", stafftest.Decimal(chat), "")
}

func TestBrowserReplyHints(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetLinkProxy{Proxy: desk.LinkProxy{Prefix: proxyPrefix, Domains: []string{"jstor.org"}}})
	ticket := stafftest.TicketURL(v.OpenTicket("Is there an article?", "mia@patron.example"))
	v.OpenChat("p1", "Mia", "Is there an article?")
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))

	useByKeyboard := func(state, field string) {
		s.Run(`$("` + field + `").focus()`)
		s.Press("See " + article + ".")
		s.WaitInView(state, "#off-campus:not([hidden]) button")
		s.CheckBothWidths(state)
		s.WaitFor(`$("` + field + `").value === "See ` + article + `."`)

		s.Run(`$("` + field + `").focus()`)
		s.Press("\t")
		s.WaitFor(`document.activeElement.textContent === "Use off-campus link"`)
		s.Enter()
		s.WaitFor(`document.activeElement === $("` + field + `") && document.activeElement.value === "See ` + offCampus + `." && $("#off-campus").hidden`)
	}
	attach := func(name, megabytes string) {
		s.Run(`(() => {
			const data = new DataTransfer();
			data.items.add(new File(["x".repeat(` + megabytes + ` * 2 ** 20)], "` + name + `"));
			$("#attach-input").files = data.files;
			$("#attach-input").dispatchEvent(new Event("change"));
		})()`)
	}

	s.SignIn("ana")
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on") && $("#lists .take")`)
	s.Run(`$("#lists .take").click()`)
	s.WaitFor(`$("#pane-attach") && !$("#pane-attach").hidden`)
	useByKeyboard("off-campus link in a chat", "#pane-text")
	s.Enter()
	s.WaitFor(`$("#pane-text").value === ""`)

	s.Open("/tickets/new")
	useByKeyboard("off-campus link in a new ticket", "#answer")

	s.Open(ticket)
	s.Click("#open-reply")
	attach("huge.txt", "26")
	s.WaitFor(`$(".failed")?.textContent.includes("huge.txt is too large. Files can be up to 25 MB each")`)
	s.Click(".failed button")
	attach("scan.txt", "11")
	s.WaitFor(`$("#linked-files").textContent.includes("scan.txt goes as a download link") && $("#attached input[name=file]")`)
	useByKeyboard("off-campus link in a ticket", "#text")
	s.Click(`#attached [aria-label="Remove scan.txt"]`)
	s.WaitFor(`$("#linked-files").textContent === ""`)

	s.Resize(390, 700)
	s.TypeIn("#text", strings.Repeat("See _Tides of the North_ at www.jstor.org/1. ", 12))
	s.Run(`$("#formatted").checked || $("#formatted").click()`)
	s.WaitFor(`!$("#off-campus").hidden && $("#reply-preview em")`)
	attach("scan.txt", "11")
	s.WaitFor(`$("#linked-files").textContent !== "" && $("#attached input[name=file]")`)
	s.WaitInView("linked file below a long reply", "#linked-files")
}
