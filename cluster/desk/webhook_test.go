// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// webhookDesk is a desk with a webhook whose responses the test supplies.
type webhookDesk struct {
	*testStore
	id string
}

func newWebhookDesk(t *testing.T, w desk.Webhook) *webhookDesk {
	s := newTestStore(t)
	w.Host, w.Sealed = "hooks.example", []byte("sealed")
	must(t, s.Admin(&desk.AddWebhook{Webhook: w}))
	return &webhookDesk{s, w.ID}
}

func (h *webhookDesk) webhook() (found desk.WebhookView) {
	h.t.Helper()
	h.view(node, func(r desk.Reader) {
		for _, w := range r.Webhooks() {
			if w.ID == h.id {
				found = w
			}
		}
	})

	return found
}

// next returns the message that is due; nil if there is none.
func (h *webhookDesk) next() (m *desk.WebhookMessage, e *desk.Event, later desk.Time) {
	h.t.Helper()
	w := h.webhook().Webhook
	h.view(node, func(r desk.Reader) {
		var err error
		m, e, later, err = r.WebhookMessage(&w, h.Now(), nil)
		must(h.t, err)
	})
	return m, e, later
}

// answer reports what the webhook answered to a message.
func (h *webhookDesk) answer(m *desk.WebhookMessage, taken bool) {
	h.t.Helper()
	h.do(node, &desk.ReportWebhook{Webhook: m.Webhook, Seq: m.Seq, Answer: "500", Accepted: taken})
}

// deliverAll delivers all due messages successfully and returns them.
func (h *webhookDesk) deliverAll() (out []string) {
	h.t.Helper()
	for {
		m, e, _ := h.next()
		if m == nil {
			return out
		}
		out = append(out, fmt.Sprint(m.Type, " ", max(e.Chat, e.Ticket)))
		h.answer(m, true)
	}
}

// TestEventsQueueWebhookMessages: each subscribed type of event is queued once, in order, and no other.
func TestEventsQueueWebhookMessages(t *testing.T) {
	h := newWebhookDesk(t, desk.Webhook{ID: "all", Kind: desk.WebhookJSON, Types: desk.WebhookTypes()})
	must(t, h.Admin(&desk.AddWebhook{Webhook: desk.Webhook{
		ID:         "digital",
		Kind:       desk.WebhookTeams,
		Types:      []desk.WebhookType{desk.ChatWaitingType},
		Department: "digital",
		Host:       "x",
		Sealed:     []byte("x"),
	}}))

	must(t, h.Connect("ana"))
	patron := desk.PatronActor("p1")
	chat := h.do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "?", Node: "n0"}).Chat
	h.do(ana, &desk.ClaimChat{Chat: chat})
	h.do(ana, &desk.PostChatMessage{Chat: chat, Text: "Yes."})
	h.do(ana, &desk.CloseChat{Chat: chat, Tags: []string{"renewals"}, Force: true})

	missed := h.do(desk.PatronActor("p2"), &desk.OpenChat{
		ID:         "2",
		Department: "reference",
		Question:   "?",
		Node:       "n0",
	}).Chat

	h.do(desk.PatronActor("p2"), &desk.LeaveChat{Chat: missed})
	ticket := h.do(desk.Actor{}, &desk.AskQuestion{
		ID:         "3",
		Department: "reference",
		Question:   "?",
		Email:      "p@patron.example",
	}).Ticket

	h.do(ana, &desk.ReplyTicket{Ticket: ticket, Text: "Yes.", State: desk.TicketClosed})
	want := []string{
		fmt.Sprint("chat.waiting ", chat), fmt.Sprint("chat.closed ", chat), fmt.Sprint("chat.waiting ", missed), fmt.Sprint("chat.missed ", missed),
		fmt.Sprint("ticket.opened ", ticket), fmt.Sprint("ticket.answered ", ticket), fmt.Sprint("ticket.closed ", ticket),
	}

	if diff := cmp.Diff(want, h.deliverAll()); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}

	h.id = "digital"
	if len(h.deliverAll()) != 0 {
		t.Error("a webhook is told of another department")
	}
}

// TestWebhookRetries: retries back off until the desk gives up. They keep one chat's messages in order
// without blocking other chats.
func TestWebhookRetries(t *testing.T) {
	h := newWebhookDesk(t, desk.Webhook{
		ID:    "counter",
		Kind:  desk.WebhookJSON,
		Types: []desk.WebhookType{desk.ChatWaitingType, desk.ChatMissedType},
	})

	must(t, h.Connect("ana"))
	for _, p := range []string{"p1", "p2"} {
		chat := h.do(desk.PatronActor(p), &desk.OpenChat{
			ID:         p,
			Department: "reference",
			Question:   "?",
			Node:       "n0",
		}).Chat
		h.do(desk.PatronActor(p), &desk.LeaveChat{Chat: chat})
	}

	first, e, _ := h.next()
	h.answer(first, false)
	if got := h.deliverAll(); !slices.Equal(got, []string{fmt.Sprint("chat.waiting ", e.Chat+1), fmt.Sprint("chat.missed ", e.Chat+1)}) {
		t.Errorf("while one waits, the webhook gets %q", got)
	}
	if w := h.webhook(); w.Waiting != 2 || w.Status.Since != 0 {
		t.Errorf("webhook = %+v, want 2 pending messages and no failure", w)
	}

	var last time.Duration
	began := h.Now()
	tries := 1
	for {
		m, _, later := h.next()
		if m != nil {
			if m.Seq != first.Seq {
				break
			}
			h.answer(m, false)
			tries++
			continue
		}

		if later == 0 {
			t.Fatal("nothing waits any more")
		}

		pause := later.Sub(h.Now())
		if pause < last {
			t.Errorf("after a pause of %v follows one of %v", last, pause)
		}

		last = pause
		must(t, h.Advance(pause))
	}

	if took := h.Now().Sub(began); tries < 10 || took > 3*24*time.Hour {
		t.Errorf("%d tries in %v", tries, took)
	}
	if w := h.webhook().Status; w.Lost != 1 || w.LostAt == 0 || w.Since == 0 || w.Accepted || w.Answer != "500" {
		t.Errorf("an admin sees %+v", w)
	}

	must(t, h.Advance(4*24*time.Hour)) // nobody sends: what is left ends, too
	h.do(node, &desk.Expire{})
	if w := h.webhook(); w.Waiting != 0 || w.Status.Lost != 2 {
		t.Errorf("after its term: %+v", w)
	}
}

// TestWebhookTest: a test message is sent once, and never counts as lost.
func TestWebhookTest(t *testing.T) {
	h := newWebhookDesk(t, desk.Webhook{ID: "try", Kind: desk.WebhookSlack, Types: []desk.WebhookType{desk.WebhookAlert}})
	must(t, h.Admin(&desk.SendTestWebhook{ID: "try"}))
	m, _, _ := h.next()
	if m == nil || m.Type != desk.WebhookTest {
		t.Fatalf("next message = %+v, want a test message", m)
	}

	h.assertRefused(node, &desk.ReportWebhook{Webhook: m.Webhook, Seq: m.Seq, Term: 9}, desk.Conflict)
	h.answer(m, false)
	if w := h.webhook(); w.Waiting != 0 || w.Status.Lost != 0 || w.Status.At == 0 {
		t.Errorf("webhook = %+v, want a recorded attempt and nothing pending or lost", w)
	}

	h.assertRefused(lena, &desk.SendTestWebhook{ID: "try"}, desk.NotAllowed)
	h.assertRefused(lena, &desk.RemoveWebhook{ID: "try"}, desk.NotAllowed)
	must(t, h.Admin(&desk.SendTestWebhook{ID: "try"}))
	must(t, h.Admin(&desk.RemoveWebhook{ID: "try"}))

	must(t, h.Admin(&desk.AddWebhook{Webhook: desk.Webhook{
		ID:     "try",
		Kind:   desk.WebhookSlack,
		Types:  []desk.WebhookType{desk.WebhookAlert},
		Host:   "x",
		Sealed: []byte("x"),
	}}))

	if m, _, _ := h.next(); m != nil {
		t.Errorf("a new webhook gets what was for one that is gone: %+v", m)
	}
}

// TestConfiguredWebhooks: these webhooks mirror the configuration, keep their pending messages, and
// cannot be removed by admins.
func TestConfiguredWebhooks(t *testing.T) {
	h := newWebhookDesk(t, desk.Webhook{ID: "own", Kind: desk.WebhookJSON, Types: []desk.WebhookType{desk.WebhookAlert}})
	configure := func(ids ...string) {
		x := &desk.ConfigureWebhooks{}
		for _, id := range ids {
			x.Webhooks = append(x.Webhooks, desk.Webhook{
				ID:     id,
				Kind:   desk.WebhookNtfy,
				Types:  []desk.WebhookType{desk.WebhookAlert},
				Host:   "x",
				Sealed: []byte(id),
			})
		}

		h.do(node, x)
	}

	configure("a", "b")
	must(t, h.Admin(&desk.SendTestWebhook{ID: "a"}))
	configure("a", "c")
	var ids []string

	h.view(node, func(r desk.Reader) {
		for _, w := range r.Webhooks() {
			ids = append(ids, fmt.Sprint(w.ID, " ", w.Configured, " ", w.Waiting))
		}
	})

	if diff := cmp.Diff([]string{"a true 1", "c true 0", "own false 0"}, ids); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}
	if _, err := h.Do(t.Context(), desk.Request{Actor: byAdmin, Command: &desk.RemoveWebhook{ID: "a"}}); err == nil {
		t.Error("an admin has removed a webhook of the configuration")
	}
}
