// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

func TestLoneLibrarianAsksForHelpInTeams(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	cards := make(chan string, 10)
	teams := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		w.WriteHeader(http.StatusAccepted)
		cards <- string(body)
	}))
	defer teams.Close()
	assertCard := func(title, path string) {
		t.Helper()
		select {
		case card := <-cards:
			if !strings.Contains(card, title) || !strings.Contains(card, path+")") || strings.Contains(card, "Mia") {
				t.Errorf("got the card %s, want %q and a link to %s, without the patron", card, title, path)
			}
		case <-time.After(testenv.Timeout):
			t.Fatalf("no card says %q", title)
		}
	}

	d := newMonitoredDesk(t, `alarm.networks=["127.0.0.1/32"]`)
	d.admin("staff set", adminapi.StaffArgs{Account: "admin", Departments: []string{department}})
	patron := desk.PatronActor(strings.Repeat("a", 64))
	d.sayToBot("refused", "Not sent: none of your colleagues is available", "!ask May Mia borrow atlases?")

	hook := desk.NewWebhook{Kind: desk.WebhookTeams, URL: teams.URL, Types: []desk.WebhookType{desk.HelpRequestedType}, Text: true}
	d.admin("webhook add", hook)

	got := d.sayToBot("desk", "without your words, is being sent to Teams", "!ask May Mia borrow atlases?")
	if !strings.Contains(got, "nobody has your question") {
		t.Errorf("got %q, want it to say that nobody has the question", got)
	}
	assertCard("asks for help in ", "/board")

	ticket := d.do(patron, &desk.AskQuestion{ID: "q", Department: department, Name: "Mia", Question: "Any maps?", Email: "mia@patron.test"}).Ticket
	d.sayToBot("ticket", fmt.Sprint("only saved as a note in ticket ", ticket), fmt.Sprintf("!ask %d May Mia borrow atlases?", ticket))
	assertCard(fmt.Sprintf("asks for help with ticket %d in ", ticket), fmt.Sprint("/tickets/", ticket))
}
