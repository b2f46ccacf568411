// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// tab follows links and submits forms as a browser does, with the current URL as the Referer.
type tab struct {
	*stafftest.Visitor
	at   string
	page stafftest.Page
}

func (b *tab) send(method, path string, form url.Values) {
	r := httptest.NewRequest(method, b.Base+path, strings.NewReader(form.Encode()))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Referer", b.Base+b.at)

	b.page = b.Send(r)
	if b.page.Status == http.StatusSeeOther {
		b.send(http.MethodGet, b.page.Location(), nil)
		return
	}
	b.at = path
}

func (b *tab) open(path string) { b.send(http.MethodGet, path, nil) }

// submit posts to the page's form for an operation, such as "state".
func (b *tab) submit(t *testing.T, operation string, form url.Values) {
	t.Helper()
	m := regexp.MustCompile(`action="(/tickets/\d+/` + operation + `(\?[^"]*)?)"`).FindStringSubmatch(b.page.Body)
	if m == nil {
		t.Fatalf("%s has no form for %s", b.at, operation)
	}
	b.send(http.MethodPost, html.UnescapeString(m[1]), form)
}

// answerThree makes three answered tickets with a tag. Lists show them in the order Atlas, Globe, Chart.
func answerThree(l *stafftest.Library) {
	for i, subject := range []string{"Chart", "Globe", "Atlas"} {
		n := l.OpenTicket(subject, fmt.Sprintf("p%d@patron.example", i))
		l.Do("ana", &desk.TagTicket{Ticket: n, Tags: []string{"renewals"}})
		l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Your PIN is 4711."})
		l.AdvanceClock(time.Minute)
	}
}

func TestChangeKeepsListAndPosition(t *testing.T) {
	closed := url.Values{"state": {"closed"}}
	for name, change := range map[string]func(*testing.T, *tab){
		"close": func(t *testing.T, b *tab) { b.submit(t, "state", closed) },
		"reopen and close": func(t *testing.T, b *tab) {
			b.submit(t, "state", url.Values{"state": {"open"}})
			b.submit(t, "state", closed)
		},
		"reply after a refused one": func(t *testing.T, b *tab) {
			b.submit(t, "reply", nil)
			b.page.AssertContains(t, http.StatusUnprocessableEntity)
			b.submit(t, "reply", url.Values{"text": {"Anything else?"}})
		},
		"redact": func(t *testing.T, b *tab) {
			b.open(b.page.LinkTo("Redact"))
			b.submit(t, "redact", url.Values{"word": {"4711"}})
			b.submit(t, "redact", url.Values{"word": {"4711"}, "match-count": {b.page.Value("match-count")}})
		},
	} {
		for _, list := range []string{"/tickets?state=pending&tag=renewals", "/tickets?state=all"} {
			t.Run(name+" "+list, func(t *testing.T) {
				l := stafftest.NewLibrary(t)
				answerThree(l)
				b := &tab{Visitor: l.As("ana")}
				b.open(list)
				b.open(b.page.LinkTo("Atlas"))
				b.open(b.page.LinkTo("Next:"))

				change(t, b)
				b.page.AssertContains(t, http.StatusOK, "Globe", "Next: #1 Chart")
				if got, want := b.page.Link(`accesskey="b"`), list+"#t-2"; got != want {
					t.Errorf("Back to tickets = %s, want %s", got, want)
				}
			})
		}
	}
}

func TestMoveOutOfReachReturnsToList(t *testing.T) {
	const list = "/tickets?state=pending&tag=renewals"
	l := stafftest.NewLibrary(t)
	answerThree(l)
	b := &tab{Visitor: l.As("ana")}
	b.open(list)
	b.open(b.page.LinkTo("Atlas"))

	b.submit(t, "assign", url.Values{"department": {"digital"}})
	b.page.AssertContains(t, http.StatusOK, "was transferred")
	if b.at != list {
		t.Errorf("got %s, want %s", b.at, list)
	}
}

func TestLastTicketHasNoNext(t *testing.T) {
	for _, list := range []string{"/tickets?state=pending&tag=renewals", "/tickets?state=all"} {
		t.Run(list, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			answerThree(l)
			b := &tab{Visitor: l.As("ana")}
			b.open(list)
			b.open(b.page.LinkTo("Chart"))

			assertLast := func(when string) {
				t.Helper()
				b.page.AssertContains(t, http.StatusOK, "Chart")
				if strings.Contains(b.page.Body, "Next:") {
					t.Errorf("%s: got a Next link to %s, want none", when, b.page.LinkTo("Next:"))
				}
			}
			assertLast("before closing")
			b.submit(t, "state", url.Values{"state": {"closed"}})
			assertLast("after closing")
		})
	}
}
