// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

var searchExample = regexp.MustCompile(`<li><a href="[^"]*"><code>(.*?)</code>`)

func TestDemoSampleData(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3, "--sample-data")
	if logs := r.Logs(); strings.Contains(logs, "Could not add") {
		t.Fatalf("got a warning, want all sample data added:\n%s", logs)
	}

	staff := newWebClient(t)
	staff.signIn(r.Nodes[0], r.Operator(t, "ana"))
	page := func(path string) string {
		_, body := staff.do(http.NewRequestWithContext(t.Context(), http.MethodGet, nodeURL(r.Nodes[0], "staff.localhost", path), nil))
		return string(body)
	}
	waitForText := func(path, want string) {
		t.Helper()
		r.Until(path, func() error {
			if got := page(path); !strings.Contains(got, want) {
				return fmt.Errorf("got %s, want it to contain %q", got, want)
			}
			return nil
		})
	}

	waitForText("/tickets", "Survey map of 1921")
	for _, channel := range []string{"Chat", "Email", "Web form", "SMS"} {
		waitForText("/tickets", ">"+channel+"<")
	}
	if got := page("/tickets"); strings.Contains(got, "Imported") {
		t.Errorf("got %s, want no imported tickets", got)
	}
	waitForText("/search?q=leaver&in=tickets", "Nneka Okafor") // the reply to a forward leads to its parent
	waitForText("/missed", "devolver los libros")
	waitForText("/missed", "waited 4 min")
	waitForText("/record?department=reference&at="+time.Now().AddDate(0, 0, -3).Format(time.DateOnly)+"T23:59", " · READ ")
	waitForText("/rota", "Priya")
	waitForText("/search?q=%22corrected+the+catalogue%22&in=tickets", "Broken link to")
	if got := r.mustRun("settings", "statistics.per-person", "--dir", r.DataDir(0)); !regexp.MustCompile(`per-person\W+(is )?on\b`).MatchString(got) {
		t.Errorf("got %q, want per-person statistics on", got)
	}
	if got := r.mustRun("patrons", "list", "Hannah", "Reid", "--dir", r.DataDir(0)); !strings.Contains(got, "hannah.reid@mail.example") {
		t.Errorf("patron directory: got %q, want Hannah Reid", got)
	}
	r.Until("no operator is online", func() error {
		if demotest.CheckOnline(http.DefaultClient, r.HTTP) == nil {
			return errors.New("got online, want closed")
		}
		return nil
	})

	examples := searchExample.FindAllStringSubmatch(page("/search"), -1)
	if len(examples) == 0 {
		t.Fatal("got no examples on the search page, want some")
	}
	queries := []string{`"exact phrase"`, "has:file", "is:ticket is:open", "yesterday", "dept:digital staff:ana"}
	for _, example := range examples {
		queries = append(queries, html.UnescapeString(example[1]))
	}
	for _, query := range queries {
		waitForText("/search?q="+url.QueryEscape(query), `aria-label="Order"`) // shown only with hits
	}

	waitForText("/search", `rel="next"`)
	waitForText("/search?status=missed&from=2000-01-01&to=2099-01-01", "devolver los libros")
	waitForText("/search?to=2000-01-01", "No chats match")
	waitForText("/search?q=survey+map&in=tickets", "Ticket #")
	for _, path := range []string{"/search", "/search?q=survey+map&in=chats"} {
		if link := regexp.MustCompile(`/tickets/\d+`).FindString(page(path)); link != "" {
			t.Errorf("%s: got a link to %s, want only chats", path, link)
		}
	}

	checkSampleSuggestions(t, r)
	assertLevel16Samples(t, r, allLevel16Samples)

	// Chats and tickets share one sequence of numbers, so anything added again would leave a gap.
	before := nextTicketNumber(t, r, "before")
	r.Stop()
	r.Launch()
	if got := nextTicketNumber(t, r, "after"); got != before+1 {
		t.Errorf("first ticket after a second start: got number %d, want %d", got, before+1)
	}
}

// TestBrowserSampleDataWalkthrough follows the demo's welcome text at 03:00 local time, when Ana has no shift.
func TestBrowserSampleDataWalkthrough(t *testing.T) {
	testenv.Integration(t)
	hoursWest := (time.Now().UTC().Hour()+9)%24 - 12
	zone := fmt.Sprintf("Etc/GMT%+d", hoursWest)
	r := start(t, 1, "--time-zone", zone, "--sample-data", "--set", "clocks.mail_hold=1s")

	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ana"))
	staff.wait("Start is shown", `$("start") && $("start").offsetParent`)
	staff.Click("#start")
	r.Until("Reference is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.HTTP) })

	patron := startBrowser(t, r.HTTP)
	patron.openWidget()
	patron.ask("Can I renew my books?")
	staff.wait("the chat rings", `document.querySelector("[accesskey=t]")`)
	staff.click(`document.querySelector("[accesskey=t]")`)
	patron.waitPhase("talking")
	staff.sayOnBoard("Yes, for four weeks.")
	patron.waitStaffMessage("Yes, for four weeks.")

	staff.openSampleTicket(r)
	staff.wait("the reply form is shown", `$("reply") && document.readyState === "complete"`)
	staff.wait("the chat is collapsed", `document.querySelector("#dock-chats .chip") && !$("pane").offsetWidth`)
	staff.click(`$("open-reply")`)
	staff.typeInto("text", "Friday at two is fine.")
	staff.click(`document.querySelector("#reply button.main")`)

	client := newWebClient(t)
	client.signIn(r.Nodes[0], r.Operator(t, "ana"))
	r.Until("the reply is in the outbox", func() error {
		got := string(client.get(nodeURL(r.Nodes[0], "staff.localhost", "/outbox")))
		if !strings.Contains(got, "tomasz.wolski@mail.example") {
			return fmt.Errorf("got %s, want an email to Tomasz", got)
		}
		return nil
	})
}

// openSampleTicket opens the ticket that the demo's welcome text names.
func (b *browser) openSampleTicket(r *runningDemo) {
	b.t.Helper()
	b.Do(chromedp.Navigate(r.Staff + "/tickets"))
	link := `[...document.querySelectorAll("main a")].find((a) => a.textContent.includes("Survey map of 1921"))`
	b.wait("the ticket is listed", link)
	b.click(link)
}

// nextTicketNumber creates a ticket through the patron API and returns its number.
func nextTicketNumber(t *testing.T, r *runningDemo, id string) int {
	t.Helper()
	question := fmt.Sprintf(`{"id":%q,"department":"reference","question":%q,"email":"ada@patron.test"}`, id, id)
	status, body := r.at(t, 0, http.MethodPost, r.HTTP+"/api/v1/questions", "", "application/json", strings.NewReader(question))

	var receipt struct {
		Ticket int `json:"ticket,string"`
	}
	if err := json.Unmarshal([]byte(body), &receipt); err != nil || status != http.StatusCreated {
		t.Fatalf("create a ticket: got %d %s, want 201 and its number", status, body)
	}
	return receipt.Ticket
}
