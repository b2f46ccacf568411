// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"time"

	"refdesk/bridge/maildial"
	"refdesk/bridge/webhook"
	"refdesk/cluster/desk"
)

// A webhook gets one request at a time, which keeps a chat channel in order and within its rate
// limit. Only a request that takes longer than slowRequest is overtaken.
const (
	slowRequest = time.Second
	maxInFlight = 8 // requests per webhook
)

// webhookBatch is the state of one call of deliverDue. Only that goroutine uses it.
type webhookBatch struct {
	*webhooks
	hook     *desk.Webhook
	term     uint64
	gone     bool // the last response was 410
	inFlight []*desk.WebhookMessage
	failures map[uint64]bool // by Seq, since the last success
	result   batchResult
}

// webhookResponse is the outcome of one request.
type webhookResponse struct {
	message *desk.WebhookMessage
	status  int
	err     error
}

// deliverDue sends a webhook's due messages, in order for each chat or ticket, until none is left
// or the endpoint counts as down. If gone is set, it drops all but test messages.
func (w *webhooks) deliverDue(ctx context.Context, term uint64, hook *desk.Webhook, gone bool) batchResult {
	var requests sync.WaitGroup
	defer requests.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	batch := &webhookBatch{
		webhooks: w,
		hook:     hook,
		term:     term,
		gone:     gone,
		failures: map[uint64]bool{},
		result:   batchResult{webhookKey: hook.Made},
	}
	responses := make(chan webhookResponse, maxInFlight)

	for {
		if due, payload := batch.next(ctx); due != nil {
			batch.inFlight = append(batch.inFlight, due)
			requests.Go(func() {
				status, err := w.send(ctx, hook, *payload)
				responses <- webhookResponse{due, status, err}
			})
		}
		if len(batch.inFlight) == 0 {
			return batch.result
		}

		select {
		case response := <-responses:
			if ctx.Err() != nil || !batch.record(ctx, response) {
				return batch.result
			}
		case <-time.After(cmp.Or(w.slowAfter, slowRequest)):
		}
	}
}

// next returns the next message to send and its payload, or nil if no request may start now. It
// removes obsolete messages from the queue.
func (wb *webhookBatch) next(ctx context.Context) (*desk.WebhookMessage, *webhook.Message) {
	for ctx.Err() == nil && !wb.result.failed && len(wb.inFlight) < maxInFlight {
		due, payload, err := wb.load(ctx)
		if desk.IgnoreNotFound(err) != nil {
			wb.b.warn(ctx, "read pending webhook deliveries", err, "webhook", wb.hook.ID)
			wb.result.failed = true
			break
		}
		if due == nil {
			break
		}
		if err == nil && payload != nil {
			return due, payload
		}

		// The chat or ticket was erased, or the message is not to be sent.
		if !wb.report(ctx, &desk.ReportWebhook{Webhook: due.Webhook, Seq: due.Seq, Term: wb.term, Skipped: true}) {
			break
		}
	}

	return nil, nil
}

// load reads the first due message that no request in flight blocks, and updates result.nextDue.
func (wb *webhookBatch) load(ctx context.Context) (due *desk.WebhookMessage, payload *webhook.Message, err error) {
	var later desk.Time
	err = wb.b.view(ctx, func(r desk.Reader) (err error) {
		var event *desk.Event
		due, event, later, err = r.WebhookMessage(wb.hook, desk.TimeOf(wb.b.cfg.Now()), wb.inFlight)
		if due != nil && err == nil && (!wb.gone || due.Type == desk.WebhookTest) {
			payload, err = wb.b.webhookMessage(r, wb.hook, due, event)
		}
		return err
	})

	wb.result.nextDue = time.Time{}
	if later != 0 {
		wb.result.nextDue = time.Now().Add(later.Sub(desk.TimeOf(wb.b.cfg.Now())))
	}
	return due, payload, err
}

// record commits a response and decides whether the endpoint is down. It returns false if
// leadership was lost.
func (wb *webhookBatch) record(ctx context.Context, response webhookResponse) bool {
	sent := response.message
	err := response.err
	wb.inFlight = slices.DeleteFunc(wb.inFlight, func(m *desk.WebhookMessage) bool { return m == sent })
	wb.gone = errors.Is(err, webhook.Gone)

	answer := "It was delivered."
	if err != nil {
		answer = maildial.OneLine(err.Error())
	} else if response.status == http.StatusAccepted {
		answer = desk.WebhookAccepted
	}
	report := &desk.ReportWebhook{Webhook: sent.Webhook, Seq: sent.Seq, Term: wb.term, Answer: answer, Accepted: err == nil}
	if !wb.report(ctx, report) {
		return false
	}

	if err == nil {
		wb.result.delivered = true
		clear(wb.failures)
		if sent.Type == desk.ChatUrgentType {
			wb.b.helpReached(ctx, sent.Of, desk.HelpRecipient{By: string(wb.hook.Kind)})
		}
		return true
	}

	if _, refused := errors.AsType[webhook.Refusal](err); !refused {
		wb.failures[sent.Seq] = true
	}
	wb.result.retryAfter = max(wb.result.retryAfter, webhook.RetryAfter(err))
	if len(wb.failures) >= maxConsecutiveFailures || wb.result.retryAfter > 0 {
		wb.result.failed = true
	}
	return true
}
