// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"net/url"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/replica"
)

// WebhookResult is a row of "webhook list", and the result of "webhook add" and "webhook test".
type WebhookResult struct {
	ID         string    `json:"id"`
	Kind       string    `json:"kind"`
	Host       string    `json:"host"`
	Events     []string  `json:"events"`
	Department string    `json:"department,omitempty"`
	Text       bool      `json:"text"`
	Configured bool      `json:"configured"`
	Waiting    int       `json:"waiting"` // queued deliveries
	Lost       uint64    `json:"lost"`    // abandoned deliveries
	At         time.Time `json:"at,omitzero"`
	Taken      bool      `json:"taken"`
	Answer     string    `json:"answer"`
	Secret     string    `json:"secret,omitempty"`  // "webhook add" only
	Problem    string    `json:"problem,omitempty"` // "webhook add" only: why deliveries will fail
}

func webhookResult(w desk.WebhookView) WebhookResult {
	x := WebhookResult{
		ID:         w.ID,
		Kind:       string(w.Kind),
		Host:       w.Host,
		Department: w.Department,
		Text:       w.Text,
		Configured: w.Configured,
		Waiting:    w.Waiting,
		Lost:       w.Status.Lost,
		Taken:      w.Status.Accepted,
		Answer:     w.Status.Answer,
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

func (s *Server) addWebhook(ctx context.Context, x desk.NewWebhook) (WebhookResult, error) {
	id, secret, err := s.manager().AddWebhook(ctx, s.Mail, x)
	r := WebhookResult{ID: id, Secret: secret}
	if u, errURL := url.Parse(strings.TrimSpace(x.URL)); errURL == nil {
		r.Problem = s.Mail.DescribeWebhookProblem(desk.WebhookView{Webhook: desk.Webhook{ID: id, Host: u.Host}}, s.Store.Now())
	}
	return r, err
}

func (s *Server) testWebhook(ctx context.Context, a ByID) (WebhookResult, error) {
	status, err := s.Mail.TestWebhook(ctx, replica.Admin(), a.ID)
	return WebhookResult{ID: a.ID, Taken: status.Accepted, Answer: status.Answer}, err
}

func (s *Server) removeWebhook(ctx context.Context, a ByID) (any, error) {
	return nil, s.manager().RemoveWebhook(ctx, a.ID)
}
