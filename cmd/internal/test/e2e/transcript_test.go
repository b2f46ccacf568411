// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

var (
	transcriptMailRow  = regexp.MustCompile(`href="(/outbox/\d+)">Your chat with `)
	transcriptMailLink = regexp.MustCompile(`https?://\S+/transcript/[\w-]+`)
)

// Transcript emails are deduplicated across nodes and limited to three per address per day. Their
// links work on every node, until a request for another address replaces them.
func TestTranscriptsByMail(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3)
	phone := newWriter(t, r.Desk, "ana", "1", 0)
	phone.signIn(t)
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })
	ask := func(p *demotest.Patron, node int, email string) int {
		status, answer, err := p.Call(t.Context(), http.MethodPost, r.Nodes[node].HTTP+"/api/v1/chats/"+p.Chat+"/transcript", []byte(`{"email":"`+email+`"}`))
		if err != nil {
			t.Fatalf("requesting the transcript: %v\n%s", err, answer)
		}
		return status
	}
	var patrons []*demotest.Patron
	for i, want := range []int{http.StatusNoContent, http.StatusNoContent, http.StatusNoContent, http.StatusTooManyRequests} {
		p := demotest.NewPatron([]string{r.Nodes[i%3].HTTP}, 0)
		if err := p.Open(t.Context(), "reference", fmt.Sprintf("Question %d, with a secret", i)); err != nil {
			t.Fatal(err)
		}
		patrons = append(patrons, p)
		for node := range 3 {
			r.Until("the node knows the chat", func() error { _, err := p.History(t.Context(), r.Nodes[node].HTTP); return err })
			if got := ask(p, node, "noor@example.org"); got != want {
				t.Errorf("chat %d at node %d: %d, want %d", i, node, got, want)
			}
		}
	}

	s := newWebClient(t)
	last := r.Nodes[2]
	var saved struct{ Admin demotest.Operator }
	if data, err := os.ReadFile(filepath.Join(r.Dir, "demo.json")); err != nil {
		t.Fatal(err)
	} else if err := json.Unmarshal(data, &saved); err != nil {
		t.Fatal(err)
	}
	s.signIn(last, saved.Admin) // others see no mail that belongs to no ticket
	var rows [][]string
	r.Until("the outbox has three emails", func() error {
		res, page := s.do(http.NewRequestWithContext(t.Context(), http.MethodGet, nodeURL(last, "staff.localhost", "/outbox"), nil))
		if rows = transcriptMailRow.FindAllStringSubmatch(string(page), -1); len(rows) != 3 {
			return fmt.Errorf("%s, %d emails", res.Status, len(rows))
		}
		return nil
	})
	body := html.UnescapeString(string(s.get(nodeURL(last, "staff.localhost", rows[2][1]))))
	link := transcriptMailLink.FindString(body)
	if link == "" || strings.Contains(body, "secret") {
		t.Fatalf("got email %s, want a transcript link and no secret", body)
	}
	for node := range 3 {
		if status, page := r.fetch(t, node, link); status != http.StatusOK || !strings.Contains(page, "You: Question 0, with a secret") {
			t.Errorf("%s at node %d: %d %s", link, node, status, page)
		}
	}

	awaitLink := func(email, want string) {
		r.Until("the request is accepted", func() error {
			if status := ask(patrons[0], 1, email); status != http.StatusNoContent {
				return fmt.Errorf("got %d, want 204", status)
			}
			return nil
		})
		r.Kill(2)
		r.Restart(2)
		for node := range 3 {
			r.Until("the link's page says "+want, func() error {
				if status, page := r.fetch(t, node, link); !strings.Contains(page, want) {
					return fmt.Errorf("node %d: %d %s", node, status, page)
				}
				return nil
			})
		}
	}
	awaitLink("noor@other.example", "a newer request has replaced it")
	awaitLink("noor@example.org", "with a secret")
}
