// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
	"time"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/cluster/lib/lifetime"
)

// secretBytes is the length of a signing key, within the range that Standard Webhooks specifies.
const secretBytes = 32

// AddWebhook creates a webhook and returns its ID and signing secret. The secret is empty for chat
// channels, and cannot be retrieved later.
func (b *Bridge) AddWebhook(ctx context.Context, by desk.Actor, x desk.NewWebhook) (id, secret string, err error) {
	t, err := target.ValidateInput(target.Kind(x.Kind), x.URL, x.Room, x.Token)
	if err != nil {
		return "", "", &WebhookValidationError{err}
	}

	if t.Kind == target.Hook {
		key := make([]byte, secretBytes)
		rand.Read(key) // never fails
		t.Secret = "whsec_" + base64.StdEncoding.EncodeToString(key)
	}

	for n := 1; ; n++ {
		id = x.ID
		if id == "" {
			id = defaultWebhookID(t)
			if n > 1 {
				id = fmt.Sprintf("%s-%d", id, n)
			}
		}

		sealed, err := b.seal(webhookPurpose(id), t)
		if err != nil {
			return "", "", err
		}

		err = b.doAndWait(ctx, desk.Request{Actor: by, Command: &desk.AddWebhook{Webhook: desk.Webhook{
			ID:         id,
			Kind:       x.Kind,
			Host:       t.Host(),
			Sealed:     sealed,
			Types:      x.Types,
			Department: x.Department,
			Text:       x.Text,
		}}})
		if x.ID == "" && n < desk.MaxWebhooks && errors.Is(err, &desk.Error{Code: desk.Exists}) {
			continue
		}

		return id, t.Secret, err
	}
}

// WebhookValidationError is the validation error for an invalid webhook target.
type WebhookValidationError struct{ Err error }

func (e *WebhookValidationError) Error() string { return e.Err.Error() }

// Reason returns the message to show to the user.
func (e *WebhookValidationError) Reason() string { return e.Error() }

// Unwrap returns the underlying error.
func (e *WebhookValidationError) Unwrap() error { return e.Err }

var invalidIDChars = regexp.MustCompile(`[^a-z0-9.-]`)

// defaultWebhookID derives an ID from the target's kind or host.
func defaultWebhookID(t target.Target) string {
	if t.Kind != target.Hook {
		return string(t.Kind)
	}
	host, _, _ := strings.Cut(strings.ToLower(t.Host()), ":")
	clean := invalidIDChars.ReplaceAllString(host, "")
	return clean[:min(len(clean), 50)]
}

// webhookTestTimeout is how long TestWebhook waits. A later response appears in the webhook list.
const webhookTestTimeout = 15 * time.Second

// TestWebhook sends a test message and returns the resulting status, or the zero value on timeout.
func (b *Bridge) TestWebhook(ctx context.Context, by desk.Actor, id string) (desk.WebhookStatus, error) {
	result, err := b.store.Do(ctx, desk.Request{Actor: by, Command: &desk.SendTestWebhook{ID: id}})
	if err != nil {
		return desk.WebhookStatus{}, err
	}

	ctx, cancel := context.WithTimeout(ctx, webhookTestTimeout)
	defer cancel()

	for ctx.Err() == nil {
		x, err := desk.Read(ctx, b.store, by, func(r desk.Reader) (desk.WebhookView, error) { return r.Webhook(id) })
		if err != nil || x.Status.Tested >= result.Seq {
			return x.Status, err
		}
		lifetime.Sleep(ctx, 100*time.Millisecond)
	}
	return desk.WebhookStatus{}, nil
}

// webhookFailureThreshold is how long a webhook must fail before admins are warned.
const webhookFailureThreshold = 15 * time.Minute

// DescribeWebhookProblem describes a webhook's problem and how to fix it. It returns "" if the webhook
// works or has failed only briefly. Times are given in now's location.
func (b *Bridge) DescribeWebhookProblem(w desk.WebhookView, now time.Time) string {
	host := (&url.URL{Host: w.Host}).Hostname()
	if host == "localhost" {
		host = "127.0.0.1"
	}

	ip, err := netip.ParseAddr(host)
	privateIP := err == nil && !egress.IsPublic(ip) && !b.cfg.allowsPrivate(ip.Unmap())
	blocked := privateIP || strings.HasSuffix(w.Status.Answer, egress.ErrNotPublic.Error())

	switch s := w.Status; {
	case !w.Configured && !s.Accepted && blocked:
		return fmt.Sprintf("The webhook %s is blocked because %s is a local or private address. To allow it, add its "+
			"IP address to alarm.networks in each node's refdesk.toml, reload, and test the webhook.", w.ID, w.Host)
	case isGone(s):
		return fmt.Sprintf("The webhook %s returned 410 Gone and has been disabled. Remove it, or test it on the Webhooks page to turn it back on.", w.ID)
	case s.Since != 0 && now.Sub(s.Since.Std()) >= webhookFailureThreshold:
		return fmt.Sprintf("The webhook %s has been failing since %s: %s. Test it on the Webhooks page, or remove it.", w.ID, s.Since.Std().In(now.Location()).Format("2 January, 15:04 MST"), s.Answer)
	}

	return ""
}
