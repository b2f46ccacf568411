// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// newHangingListener returns an endpoint that answers the requests that match only once release is
// closed.
func newHangingListener(t *testing.T, hangs func(heard) bool) (l *listener, release chan struct{}) {
	l = &listener{got: make(chan heard, 100)}
	release = make(chan struct{})
	srv := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var h heard
		body, _ := io.ReadAll(r.Body)
		if err := json.Unmarshal(body, &h); err != nil {
			t.Error(err)
		}

		l.got <- h
		if hangs(h) {
			select {
			case <-release:
			case <-t.Context().Done():
			}
		}
	}))

	t.Cleanup(srv.Close)
	l.url = srv.URL
	return l, release
}

func TestHangingDeliveryDelaysOnlyItsOwnTicket(t *testing.T) {
	r := newHookRig(t)
	r.b.webhooks.slowAfter = time.Millisecond
	l, release := newHangingListener(t, func(h heard) bool { return h.Data.Text == "Where?" })
	id := r.hook(l, desk.NewWebhook{Types: desk.WebhookTypes(), Text: true})
	assertNext := func(typ string, ticket uint64) {
		t.Helper()
		if got := l.next(t); got.Type != typ || got.Data.Ticket != strconv.FormatUint(ticket, 10) {
			t.Fatalf("got %s of ticket %s, want %s of %d", got.Type, got.Data.Ticket, typ, ticket)
		}
	}

	r.run()
	stuck := r.desk.Ask("Mia", "mia@patron.example", "Where?")
	assertNext("ticket.opened", stuck)

	r.answer(stuck, "There.")
	other := r.desk.Ask("Noa", "noa@patron.example", "When?")
	r.answer(other, "Now.")
	assertNext("ticket.opened", other)
	assertNext("ticket.answered", other)

	// If the first request had timed out, its retry would come next.
	close(release)
	assertNext("ticket.answered", stuck)
	testenv.Eventually(t, "the queue is empty", func() bool { return r.webhook(id).Waiting == 0 })
}

func TestRequestsInFlightAreLimited(t *testing.T) {
	r := newHookRig(t)
	id := r.hook(newListener(t), desk.NewWebhook{Types: desk.WebhookTypes()})
	for range maxInFlight + 1 {
		r.desk.Ask("Mia", "mia@patron.example", "Where?")
	}
	r.desk.Admin(&desk.SendTestWebhook{ID: id})
	r.desk.Advance(time.Second)

	batch := &webhookBatch{webhooks: r.b.webhooks, hook: new(r.webhook(id).Webhook)}
	distinct := map[uint64]bool{}
	for range maxInFlight + 2 {
		if due, _ := batch.next(t.Context()); due != nil {
			batch.inFlight = append(batch.inFlight, due)
			distinct[due.Seq] = true
		}
	}

	if len(batch.inFlight) != maxInFlight || len(distinct) != maxInFlight {
		t.Errorf("got %d requests for %d messages, want %d of each", len(batch.inFlight), len(distinct), maxInFlight)
	}
}
