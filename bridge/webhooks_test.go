// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// listener is a webhook endpoint. It verifies signatures with the Standard Webhooks reference
// library.
type listener struct {
	url    string
	secret atomic.Value // string; "" = nothing is signed
	status atomic.Int32 // of its answers
	got    chan heard
}

type heard struct {
	ID   string
	Type string
	Kind string // of alerts for programs without a secret
	Data struct {
		Chat, Ticket, Channel, Text, Subject, Summary, URL string
		Helped                                             bool
	}
}

func newListener(t *testing.T) *listener {
	l := &listener{got: make(chan heard, 100)}
	l.secret.Store("")
	l.status.Store(http.StatusNoContent)
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if secret := l.secret.Load().(string); secret != "" {
			key, err := standardwebhooks.NewWebhook(secret)
			if err == nil {
				err = key.Verify(body, r.Header)
			}
			if err != nil {
				t.Errorf("verifying the webhook signature: %v\n%s", err, body)
			}
		}

		h := heard{ID: r.Header.Get("Webhook-Id")}
		if err := json.Unmarshal(body, &h); err != nil {
			t.Errorf("decoding the webhook body: %v\n%s", err, body)
		}

		status := int(l.status.Load())
		w.WriteHeader(status)
		l.got <- h
	}))

	t.Cleanup(srv.Close)
	l.url = srv.URL
	return l
}

// next returns what the listener gets next.
func (l *listener) next(t *testing.T) heard {
	t.Helper()
	select {
	case h := <-l.got:
		return h
	case <-time.After(testenv.Timeout):
		t.Fatal("the webhook is told nothing")
		return heard{}
	}
}

func newHookRig(t *testing.T) *rig {
	r := newRig(t)
	r.cfg.InnerNetworks = func() []netip.Prefix { return []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")} }
	r.cfg.Board = func() string { return "https://staff.example/board" }
	r.newBridge()
	r.b.webhooks.slowAfter = testenv.Timeout // no request is overtaken on a busy machine
	return r
}

func (r *rig) hook(l *listener, x desk.NewWebhook) string {
	r.t.Helper()
	x.Kind = desk.WebhookJSON
	x.URL = l.url
	id, secret, err := r.b.AddWebhook(r.t.Context(), desk.Actor{Kind: desk.AdminKind, ID: "local"}, x)
	if err != nil {
		r.t.Fatal(err)
	}

	l.secret.Store(secret)
	return id
}

// Events contain message text only if the webhook has Text enabled.
func TestWebhookQuotesOnlyIfAsked(t *testing.T) {
	r := newHookRig(t)
	plain := newListener(t)
	quoting := newListener(t)
	r.hook(plain, desk.NewWebhook{Types: desk.WebhookTypes()})
	r.hook(quoting, desk.NewWebhook{Types: desk.WebhookTypes(), Text: true})
	r.run()
	ticket := r.desk.Ask("Mia", "mia@patron.example", "Where is my thesis?")
	h := plain.next(t)
	if h.Type != "ticket.opened" || h.Data.Ticket == "" || !strings.HasPrefix(h.Data.URL, "https://staff.example/tickets/") || h.Data.Text+h.Data.Subject != "" || strings.Contains(h.Data.Summary, "thesis") {
		t.Errorf("event = %+v, want ticket.opened with a number and URL, but no patron text", h)
	}
	if h.Data.Channel != "form" {
		t.Errorf("channel = %q, want form", h.Data.Channel)
	}

	if h := quoting.next(t); h.Data.Text != "Where is my thesis?" || h.Data.Subject == "" {
		t.Errorf("event with text enabled = %+v, want the question and its subject", h)
	}

	r.answer(ticket, "On the third floor.")
	if h := plain.next(t); h.Type != "ticket.answered" || h.Data.Text != "" {
		t.Errorf("event = %+v, want ticket.answered without text", h)
	}
	if h := quoting.next(t); h.Data.Text != "On the third floor." {
		t.Errorf("event with text enabled = %+v, want the text of the reply", h)
	}
}

// A new leader retries an undelivered event with the same ID, before any later event.
func TestWebhookAfterANewLeader(t *testing.T) {
	r := newHookRig(t)
	l := newListener(t)
	id := r.hook(l, desk.NewWebhook{Types: desk.WebhookTypes()})
	l.status.Store(http.StatusBadGateway)
	end := r.run()
	ticket := r.desk.Ask("Mia", "mia@patron.example", "Where?")
	first := l.next(t)
	testenv.Eventually(t, "the answer is noted", func() bool { return r.webhook(id).Status.Since != 0 })
	if s := r.webhook(id).Status; !strings.Contains(s.Answer, "502") || s.Accepted {
		t.Errorf("an admin sees %+v", s)
	}

	end()
	r.answer(ticket, "There.")
	l.status.Store(http.StatusOK)
	r.desk.Advance(time.Minute)
	r.newBridge()
	r.run()
	again := l.next(t)
	then := l.next(t)
	if again.ID != first.ID || again.Type != "ticket.opened" || then.Type != "ticket.answered" || then.ID == first.ID {
		t.Errorf("first %+v, then %+v and %+v", first, again, then)
	}

	testenv.Eventually(t, "all is taken", func() bool { w := r.webhook(id); return w.Waiting == 0 && w.Status.Since == 0 })
}

// A test message bypasses the backoff and is sent ahead of queued events.
func TestWebhookIsTestedAtOnce(t *testing.T) {
	r := newHookRig(t)
	l := newListener(t)
	id := r.hook(l, desk.NewWebhook{Types: desk.WebhookTypes()})
	l.status.Store(http.StatusServiceUnavailable)
	for range maxConsecutiveFailures + 2 {
		r.desk.Ask("Mia", "mia@patron.example", "Where?")
	}

	r.desk.Advance(time.Second) // failures count towards the backoff only if the messages are due together
	r.run()
	for range maxConsecutiveFailures {
		l.next(t)
	}
	testenv.Eventually(t, "the webhook rests", func() bool { return r.webhook(id).Status.Since != 0 })
	l.status.Store(http.StatusOK)
	status, err := r.b.TestWebhook(t.Context(), desk.Actor{Kind: desk.AdminKind, ID: "local"}, id)
	if err != nil || !status.Accepted {
		t.Errorf("TestWebhook = %+v, %v; want a successful delivery", status, err)
	}
	if h := l.next(t); h.Type != "test" {
		t.Errorf("%+v came first", h)
	}
}

func (r *rig) webhook(id string) (x desk.WebhookView) {
	r.t.Helper()
	r.desk.Read(func(rd desk.Reader) (err error) {
		x, err = rd.Webhook(id)
		return err
	})
	return x
}

// To prevent SSRF, webhooks cannot reach non-public addresses outside the configured networks.
func TestWebhookIntoTheLibrarysNetwork(t *testing.T) {
	r := newHookRig(t)
	l := newListener(t)
	r.cfg.InnerNetworks = nil
	r.newBridge()
	id := r.hook(l, desk.NewWebhook{Types: desk.WebhookTypes()})
	if got := r.b.DescribeWebhookProblem(r.webhook(id), time.Now()); !strings.Contains(got, "alarm.networks") {
		t.Errorf("before anything is sent, its problem is %q", got)
	}

	r.run()
	status, err := r.b.TestWebhook(t.Context(), desk.Actor{Kind: desk.AdminKind, ID: "local"}, id)
	if err != nil || status.Accepted || !strings.Contains(status.Answer, "isn't public") || len(l.got) > 0 {
		t.Errorf("TestWebhook = %+v, %v after %d requests; want \"isn't public\" and no requests", status, err, len(l.got))
	}

	for _, x := range []desk.NewWebhook{{Kind: desk.WebhookJSON, URL: "http://library.example"}, {Kind: desk.WebhookMatrix, URL: "https://m.example"}, {Kind: "pigeon", URL: "https://x.example"}} {
		var mistake *WebhookValidationError
		if _, _, err := r.b.AddWebhook(t.Context(), desk.Actor{Kind: desk.AdminKind, ID: "local"}, x); !errors.As(err, &mistake) {
			t.Errorf("AddWebhook(%+v) = %v, want a *WebhookMistake", x, err)
		}
	}
}

// A new leader raises no alert until the configured targets have been committed.
func TestTargetsComeBeforeAlerts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		r.cfg.Alerts = []target.Target{{Kind: target.Hook, URL: "http://127.0.0.1:9"}}
		r.newBridge()
		a := desk.MailAccount{
			ID:         "help",
			Address:    "help@desk.test",
			Server:     "127.0.0.1:9",
			SecretEnds: desk.TimeOf(r.desk.Now().Add(time.Hour)),
			SignIn:     desk.MailPassword,
		}

		if err := r.b.SetAccount(t.Context(), boss, a, desk.MailSecrets{Password: "secret"}); err != nil {
			t.Fatal(err)
		}

		ctx, stop := context.WithCancel(t.Context())
		defer stop()

		r.desk.Before(func(c desk.Command) error {
			switch c.(type) {
			case *desk.ConfigureWebhooks:
				<-time.After(time.Minute)
			case *desk.ReportMailAccount:
				if !r.b.webhooks.ready.Load() {
					t.Error("the end of the secret is reported before the records have the target")
				}
				stop()
				return ctx.Err() // so that nothing is sent
			}
			return nil
		})

		lead(t, r, func(term desk.Term) { _ = r.b.lead(ctx, term) })
	})
}

// Alert targets from the configuration still receive each backup and node alert once.
func TestConfiguredAlertsUseWebhookQueue(t *testing.T) {
	r := newHookRig(t)
	l := newListener(t)
	r.cfg.InnerNetworks = nil
	r.cfg.Alerts = []target.Target{{Kind: target.Hook, URL: l.url}}
	r.newBridge()
	r.run()
	testenv.Eventually(t, "the desk knows the target", func() bool { return r.b.webhooks.ready.Load() })
	node := desk.NodeActor("n0")
	begun, err := r.desk.Do(t.Context(), desk.Request{Actor: node, Command: &desk.BeginBackup{Node: "n0"}})
	if err != nil {
		t.Fatal(err)
	}

	if _, err := r.desk.Do(t.Context(), desk.Request{Actor: node, Command: &desk.ReportBackup{Begun: begun.At, Problem: "/backups is full"}}); err != nil {
		t.Fatal(err)
	}
	if h := l.next(t); h.Kind != "backup" || h.Type != "alarm.backup" || !strings.Contains(h.Data.Summary, "/backups is full") {
		t.Errorf("event = %+v, want alarm.backup with the cause in its summary", h)
	}

	r.b.SendClusterAlert(context.WithoutCancel(t.Context()), "The desk can't confirm anything", "No majority.", false)
	if h := l.next(t); h.Kind != "nodes" {
		t.Errorf("event = %+v, want kind \"nodes\"", h)
	}
	if len(l.got) > 0 {
		t.Error("an alert was sent twice")
	}
}

// A 410 response disables the webhook, even across leader changes, until a test message succeeds.
func TestWebhookThatIsGone(t *testing.T) {
	r := newHookRig(t)
	l := newListener(t)
	id := r.hook(l, desk.NewWebhook{Types: []desk.WebhookType{desk.TicketOpenedType}})
	l.status.Store(http.StatusGone)
	end := r.run()
	r.desk.Ask("Mia", "mia@patron.example", "Where?")
	l.next(t)
	testenv.Eventually(t, "it is a problem", func() bool {
		return strings.Contains(r.b.DescribeWebhookProblem(r.webhook(id), time.Time{}), "410 Gone and has been disabled")
	})

	end()
	l.status.Store(http.StatusOK)
	r.desk.Ask("Noa", "noa@patron.example", "When?")
	r.desk.Advance(time.Minute)
	r.newBridge()
	r.run()
	testenv.Eventually(t, "nothing waits", func() bool { return r.webhook(id).Waiting == 0 })
	if status, err := r.b.TestWebhook(t.Context(), boss, id); err != nil || !status.Accepted || l.next(t).Type != "test" {
		t.Fatalf("the test isn't the first thing that it gets: %+v, %v", status, err)
	}

	r.desk.Ask("Ola", "ola@patron.example", "Who?")
	if h := l.next(t); h.Type != "ticket.opened" || r.b.DescribeWebhookProblem(r.webhook(id), time.Now()) != "" {
		t.Errorf("taken up again, it gets %+v", h)
	}
}

// The backoff grows only while nothing is delivered, and honours Retry-After.
func TestWebhookBackoff(t *testing.T) {
	var r webhookBackoff
	now := time.Now()
	for i, step := range []struct {
		done batchResult
		want time.Duration
	}{
		{batchResult{failed: true}, 5 * time.Second},
		{batchResult{failed: true}, 10 * time.Second},
		{batchResult{failed: true, delivered: true}, 5 * time.Second}, // one message at its second try, and the next one not at its first
		{batchResult{failed: true, retryAfter: time.Minute}, time.Minute},
		{batchResult{delivered: true}, 0},
		{batchResult{failed: true}, 5 * time.Second},
	} {
		r = r.next(step.done, now)
		if max(r.until.Sub(now), 0) != step.want {
			t.Errorf("step %d: it rests for %v, want %v", i, r.until.Sub(now), step.want)
		}
	}
}

func TestFailedDeliveryDoesNotPauseOtherTickets(t *testing.T) {
	r := newHookRig(t)
	l := newListener(t)
	id := r.hook(l, desk.NewWebhook{Types: desk.WebhookTypes()})
	l.status.Store(http.StatusInternalServerError)
	r.answer(r.desk.Ask("Mia", "mia@patron.example", "Where?"), "There.")
	r.desk.Ask("Noa", "noa@patron.example", "When?")

	// The first attempts are due by now, and the retries never are.
	now := r.desk.Now().Add(time.Second)
	r.b.cfg.Now = func() time.Time { return now }

	lead(t, r, func(term desk.Term) {
		result := r.b.webhooks.deliverDue(t.Context(), term.Number, new(r.webhook(id).Webhook), false)
		if result.failed || len(l.got) != 2 {
			t.Errorf("got paused = %v after %d attempts, want one attempt per ticket and no pause", result.failed, len(l.got))
		}
	})
}

func TestMissedWebhookSaysWhetherAnFAQHelped(t *testing.T) {
	r := newHookRig(t)
	l := newListener(t)
	r.hook(l, desk.NewWebhook{Types: []desk.WebhookType{desk.ChatMissedType}})
	r.claimed() // opens the department
	r.run()

	for patron, helped := range map[string]bool{"p2": false, "p3": true} {
		do := func(c desk.Command) desk.Result {
			result, err := r.desk.Do(t.Context(), desk.Request{Actor: desk.PatronActor(patron), Command: c})
			if err != nil {
				t.Fatal(err)
			}
			return result
		}
		chat := do(&desk.OpenChat{ID: patron, Department: "reference", Question: "How?", Node: "n0"}).Chat
		do(&desk.LeaveChat{Chat: chat, Helped: helped})

		h := l.next(t)
		if h.Type != "chat.missed" || h.Data.Helped != helped || strings.Contains(h.Data.Summary, "was missed") == helped {
			t.Errorf("event = %+v, want chat.missed with helped = %t and a matching summary", h, helped)
		}
	}
}
