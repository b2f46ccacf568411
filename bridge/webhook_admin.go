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
	"refdesk/cluster/egress"
	"refdesk/cluster/lifetime"
)

// secretBytes is the length of the key that signs messages, as Standard Webhooks wants it.
const secretBytes = 32

// AddWebhook adds a webhook, and returns its name and the secret with which a program checks what it gets; "" for channels. The secret can't be
// read again.
func (b *Bridge) AddWebhook(ctx context.Context, by desk.Actor, x desk.NewWebhook) (id, secret string, err error) {
	t, err := target.Typed(target.Kind(x.Kind), x.URL, x.Room, x.Token)
	if err != nil {
		return "", "", &WebhookMistake{err}
	}
	if t.Kind == target.Hook {
		key := make([]byte, secretBytes)
		rand.Read(key) // never fails
		t.Secret = "whsec_" + base64.StdEncoding.EncodeToString(key)
	}
	for n := 1; ; n++ {
		if id = x.ID; id == "" {
			if id = nameOf(t); n > 1 {
				id = fmt.Sprintf("%s-%d", id, n)
			}
		}
		sealed, err := b.seal(forWebhook(id), t)
		if err != nil {
			return "", "", err
		}
		_, err = b.store.Do(ctx, desk.Request{Actor: by, Command: &desk.AddWebhook{Webhook: desk.Webhook{
			ID: id, Kind: x.Kind, Host: t.Host(), Sealed: sealed, Types: x.Types, Department: x.Department, Text: x.Text,
		}}})
		if x.ID == "" && n < desk.MaxWebhooks && errors.Is(err, &desk.Error{Code: desk.Exists}) {
			continue
		}
		return id, t.Secret, err
	}
}

// WebhookMistake is an address to which no webhook can lead.
type WebhookMistake struct{ Err error }

func (e *WebhookMistake) Error() string { return e.Err.Error() }

// Reason says what is wrong, for people.
func (e *WebhookMistake) Reason() string { return e.Error() }

// Unwrap returns what is wrong with the address.
func (e *WebhookMistake) Unwrap() error { return e.Err }

var notOfName = regexp.MustCompile(`[^a-z0-9.-]`)

// nameOf makes a webhook's name of what it leads to.
func nameOf(t target.Target) string {
	if t.Kind != target.Hook {
		return string(t.Kind)
	}
	host, _, _ := strings.Cut(strings.ToLower(t.Host()), ":")
	clean := notOfName.ReplaceAllString(host, "")
	return clean[:min(len(clean), 50)]
}

// testWait is how long somebody who sends a test waits for the answer. A later one stands in the list of webhooks.
const testWait = 15 * time.Second

// TryWebhook sends a test message, and returns what the webhook answered. The answer is empty if it takes too long.
func (b *Bridge) TryWebhook(ctx context.Context, by desk.Actor, id string) (desk.WebhookStatus, error) {
	reply, err := b.store.Do(ctx, desk.Request{Actor: by, Command: &desk.TryWebhook{ID: id}})
	if err != nil {
		return desk.WebhookStatus{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, testWait)
	defer cancel()
	for ctx.Err() == nil {
		x, err := desk.Read(ctx, b.store, by, func(r desk.Reader) (desk.WebhookView, error) { return r.Webhook(id) })
		if err != nil || x.Status.Tested >= reply.Seq {
			return x.Status, err
		}
		lifetime.Sleep(ctx, 100*time.Millisecond)
	}
	return desk.WebhookStatus{}, nil
}

// silentWebhook is the time without an answer after which a webhook needs a person.
const silentWebhook = 15 * time.Minute

// WebhookTrouble says why a webhook gets nothing, and what to do; "" if all is well, or it may be soon.
func (b *Bridge) WebhookTrouble(w desk.WebhookView, now time.Time) string {
	host := (&url.URL{Host: w.Host}).Hostname()
	if host == "localhost" {
		host = "127.0.0.1"
	}
	ip, err := netip.ParseAddr(host)
	switch s := w.Status; {
	case !w.Configured && !s.Taken && (err == nil && !egress.IsPublic(ip) && !b.cfg.inner(ip.Unmap()) || strings.HasSuffix(s.Answer, egress.ErrNotPublic.Error())):
		return fmt.Sprintf("The webhook %s gets nothing, because %s is on the desk's own machine or in a private network. If that is right, add its IP address to "+
			"alarm.networks in each node's refdesk.toml, reload, and test the webhook.", w.ID, w.Host)
	case ended(s):
		return fmt.Sprintf("The webhook %s has answered 410 Gone, so it gets nothing more. Remove it, or test it on the page Webhooks to turn it back on.", w.ID)
	case s.Since != 0 && now.Sub(s.Since.Std()) >= silentWebhook:
		return fmt.Sprintf("The webhook %s has taken nothing since %s: %s. Test it on the page Webhooks, or remove it.", w.ID, s.Since.Std().Local().Format("2 January, 15:04"), s.Answer)
	}
	return ""
}
