// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// WebhookResult is a row of "webhook list", and the answer to "webhook add" and "webhook test".
type WebhookResult struct {
	ID         string    `json:"id"`
	Kind       string    `json:"kind"`
	Host       string    `json:"host"`
	Events     []string  `json:"events"`
	Department string    `json:"department,omitempty"`
	Text       bool      `json:"text"`
	Configured bool      `json:"configured"`
	Waiting    int       `json:"waiting"` // messages that it hasn't taken yet
	Lost       uint64    `json:"lost"`    // messages that the desk has given up
	At         time.Time `json:"at,omitzero"`
	Taken      bool      `json:"taken"`
	Answer     string    `json:"answer"`
	Secret     string    `json:"secret,omitempty"` // only when it is added
}

func webhookResult(w desk.WebhookView) WebhookResult {
	x := WebhookResult{
		ID: w.ID, Kind: string(w.Kind), Host: w.Host, Department: w.Department, Text: w.Text, Configured: w.Configured, Waiting: w.Waiting,
		Lost: w.Status.Lost, Taken: w.Status.Taken, Answer: w.Status.Answer,
	}
	for _, t := range w.Types {
		x.Events = append(x.Events, string(t))
	}
	if w.Status.At != 0 {
		x.At = w.Status.At.Std()
	}
	return x
}

func (n *Node) listWebhooks(ctx context.Context, _ struct{}) ([]WebhookResult, error) {
	out := []WebhookResult{}
	err := n.store.View(ctx, adminActor(), func(r desk.Reader) error {
		all, err := r.Webhooks()
		for _, w := range all {
			out = append(out, webhookResult(w))
		}
		return err
	})
	return out, err
}

func (n *Node) addWebhook(ctx context.Context, x desk.NewWebhook) (WebhookResult, error) {
	id, secret, err := n.manager().AddWebhook(ctx, n.mail, x)
	return WebhookResult{ID: id, Secret: secret}, err
}

// WebhookName names a webhook.
type WebhookName struct{ ID string }

func (n *Node) testWebhook(ctx context.Context, a WebhookName) (WebhookResult, error) {
	s, err := n.mail.TryWebhook(ctx, adminActor(), a.ID)
	return WebhookResult{ID: a.ID, Taken: s.Taken, Answer: s.Answer}, err
}

func (n *Node) removeWebhook(ctx context.Context, a WebhookName) (any, error) {
	return nil, n.manager().RemoveWebhook(ctx, a.ID)
}

// silentWebhook is the time without an answer after which a webhook needs a person.
const silentWebhook = 15 * time.Minute

// webhookProblems lists the webhooks that have taken nothing for long.
func (n *Node) webhookProblems(ctx context.Context, now time.Time) (out []string) {
	err := n.store.View(ctx, n.actor(), func(r desk.Reader) error {
		all, err := r.Webhooks()
		for _, w := range all {
			if since := w.Status.Since; since != 0 && now.Sub(since.Std()) >= silentWebhook {
				out = append(out, fmt.Sprintf("The webhook %s has taken nothing for %s: %s. Test it on the page Webhooks, or remove it.", w.ID, wording.Duration(now.Sub(since.Std())), w.Status.Answer))
			}
		}
		return err
	})
	if err != nil {
		n.log.Warn("the webhooks can't be read", "err", err)
	}
	return out
}
