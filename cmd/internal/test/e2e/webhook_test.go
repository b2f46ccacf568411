// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"sync"
	"testing"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"refdesk/cluster/lib/testenv"
)

// told is what a webhook got: the tickets in their order, and under which IDs.
type told struct {
	mu    sync.Mutex
	ids   map[string]map[string]bool // by event and ticket
	wrong []string
}

// listen plays a program that checks each signature and refuses every seventh message once.
func (x *told) listen(key *standardwebhooks.Webhook) http.HandlerFunc {
	n, refused := 0, map[string]bool{}
	return func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		var m struct {
			Type string
			Data struct{ Ticket string }
		}
		x.mu.Lock()
		defer x.mu.Unlock()
		id := r.Header.Get("webhook-id")
		if err := key.Verify(body, r.Header); err != nil || json.Unmarshal(body, &m) != nil {
			x.wrong = append(x.wrong, fmt.Sprintf("%v: %s", err, body))
		}
		if n++; n%7 == 0 && !refused[id] {
			refused[id] = true
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		event := m.Type + " " + m.Data.Ticket
		if x.ids[event] == nil {
			x.ids[event] = map[string]bool{}
		}
		x.ids[event][id] = true
	}
}

// missing returns an error while the webhook hasn't been told of all tickets, each under one ID.
func (x *told) missing(tickets []string) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, ticket := range tickets {
		if len(x.ids["ticket.opened "+ticket]) != 1 {
			return fmt.Errorf("ticket %s came under %d IDs", ticket, len(x.ids["ticket.opened "+ticket]))
		}
	}
	return nil
}

// A webhook receives every new ticket although the leader is killed. Redeliveries keep their ID.
func TestWebhookSurvivesFailover(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3, "--set", `http.campus_networks=["127.0.0.0/8"]`) // which may ask as much as they like
	x := &told{ids: map[string]map[string]bool{}}
	var handle http.HandlerFunc
	ready := make(chan struct{})
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		<-ready
		handle(w, r)
	}))
	defer srv.Close()
	secret := regexp.MustCompile(`whsec_\S+`).FindString(r.mustRun("webhook", "add", "--dir", r.DataDir(0), "--events", "ticket.opened", srv.URL))
	key, err := standardwebhooks.NewWebhook(secret)
	if err != nil || secret == "" {
		t.Fatalf("the secret %q: %v", secret, err)
	}
	handle = x.listen(key)
	close(ready)

	var tickets []string
	const questions = 40
	dead := -1
	for i := range questions {
		if i == questions/2 {
			dead = r.Leader()
			r.Kill(dead)
		}
		body := fmt.Appendf(nil, `{"id":"q-%d","department":"reference","question":"Question %d","email":"p%d@patron.example"}`, i, i, i)
		r.Until("a question is taken", func() error {
			for n, node := range r.Nodes {
				if n == dead {
					continue
				}
				res, err := http.Post(node.HTTP+"/api/v1/questions", "application/json", bytes.NewReader(body))
				if err != nil {
					return err
				}
				var got struct{ Ticket string }
				err = json.NewDecoder(res.Body).Decode(&got)
				_ = res.Body.Close()
				if err == nil && got.Ticket != "" {
					tickets = append(tickets, got.Ticket)
					return nil
				}
			}
			return fmt.Errorf("no node has taken question %d", i)
		})
	}
	r.Until("the webhook is told of all tickets", func() error { return x.missing(tickets) })
	if len(x.wrong) > 0 {
		t.Errorf("%d messages can't be trusted, such as %s", len(x.wrong), x.wrong[0])
	}
}
