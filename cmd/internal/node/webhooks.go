// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"net/url"
	"strings"
	"time"

	"refdesk/cluster/desk"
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
	Secret     string    `json:"secret,omitempty"`  // only when it is added
	Problem    string    `json:"problem,omitempty"` // likewise: why it will get nothing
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

func listWebhooks(r desk.Reader, _ struct{}) ([]WebhookResult, error) {
	out := []WebhookResult{}
	for _, w := range r.Webhooks() {
		out = append(out, webhookResult(w))
	}
	return out, nil
}

func (n *Node) addWebhook(ctx context.Context, x desk.NewWebhook) (WebhookResult, error) {
	id, secret, err := n.manager().AddWebhook(ctx, n.mail, x)
	r := WebhookResult{ID: id, Secret: secret}
	if u, errURL := url.Parse(strings.TrimSpace(x.URL)); errURL == nil {
		r.Problem = n.mail.WebhookTrouble(desk.WebhookView{Webhook: desk.Webhook{ID: id, Host: u.Host}}, time.Now())
	}
	return r, err
}

func (n *Node) testWebhook(ctx context.Context, a ByID) (WebhookResult, error) {
	s, err := n.mail.TryWebhook(ctx, adminActor(), a.ID)
	return WebhookResult{ID: a.ID, Taken: s.Taken, Answer: s.Answer}, err
}

func (n *Node) removeWebhook(ctx context.Context, a ByID) (any, error) {
	return nil, n.manager().RemoveWebhook(ctx, a.ID)
}

// webhookProblems lists the webhooks that get nothing.
func (n *Node) webhookProblems(ctx context.Context, now time.Time) (out []problem) {
	all, err := desk.Get(ctx, n.store, n.actor(), desk.Reader.Webhooks)
	if err != nil {
		n.log.Warn("the webhooks can't be read", "err", err)
	}
	for _, w := range all {
		out = append(out, listed(problem{head: "The webhook " + w.ID + " gets nothing", text: n.mail.WebhookTrouble(w, now)})...)
	}
	return out
}
