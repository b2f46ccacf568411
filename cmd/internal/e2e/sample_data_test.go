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
)

var searchExample = regexp.MustCompile(`<li><a href="[^"]*"><code>(.*?)</code>`)

func TestDemoSampleData(t *testing.T) {
	t.Parallel()
	r := start(t, 3, "--sample-data")
	if logs := r.logs(); strings.Contains(logs, "Could not add") {
		t.Fatalf("got a warning, want all sample data added:\n%s", logs)
	}

	staff := newWebClient(t)
	staff.signIn(r.Nodes[0], r.operator(t, "ana"))
	page := func(path string) string {
		_, body := staff.do(http.NewRequestWithContext(t.Context(), http.MethodGet, at(r.Nodes[0], "staff.localhost", path), nil))
		return string(body)
	}
	waitForText := func(path, want string) {
		t.Helper()
		r.until(path, func() error {
			if got := page(path); !strings.Contains(got, want) {
				return fmt.Errorf("got %s, want it to contain %q", got, want)
			}
			return nil
		})
	}

	waitForText("/tickets", "Survey map of 1921")
	waitForText("/missed", "devolver los libros")
	waitForText("/rota", "Priya")
	if got := r.words("patrons", "list", "Hannah", "Reid"); !strings.Contains(got, "hannah.reid@mail.example") {
		t.Errorf("patron directory: got %q, want Hannah Reid", got)
	}
	r.until("the operator who missed the chats is offline", func() error {
		if online(http.DefaultClient, r.HTTP) == nil {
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

	// Chats and tickets share one sequence of numbers, so anything added again would leave a gap.
	before := nextTicketNumber(t, r, "before")
	r.stop()
	r.launch()
	if got := nextTicketNumber(t, r, "after"); got != before+1 {
		t.Errorf("first ticket after a second start: got number %d, want %d", got, before+1)
	}
}

// nextTicketNumber creates a ticket through the patron API and returns its number.
func nextTicketNumber(t *testing.T, r *running, id string) int {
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
