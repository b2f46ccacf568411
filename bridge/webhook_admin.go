// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"time"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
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
		sealed, err := b.accounts.seal(forWebhook(id), t)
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

// nameOf makes a webhook's name of what it leads to.
func nameOf(t target.Target) string {
	if t.Kind != target.Hook {
		return string(t.Kind)
	}
	host, _, _ := strings.Cut(strings.ToLower(t.Host()), ":")
	clean := strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= '0' && r <= '9' || r == '.' || r == '-' {
			return r
		}
		return -1
	}, host)
	return clean[:min(len(clean), 50)]
}

// testWait is how long somebody who sends a test waits for the answer: the leader has to hear of it, and the target may take sendTime.
const testWait = 15 * time.Second

// TryWebhook sends a test message, and returns what the webhook answered. The answer is empty if it takes too long.
func (b *Bridge) TryWebhook(ctx context.Context, by desk.Actor, id string) (desk.WebhookStatus, error) {
	status := func() (x desk.WebhookView, err error) {
		err = b.store.View(ctx, by, func(r desk.Reader) error {
			x, err = r.Webhook(id)
			return err
		})
		return x, err
	}
	reply, err := b.store.Do(ctx, desk.Request{Actor: by, Command: &desk.TryWebhook{ID: id}})
	if err != nil {
		return desk.WebhookStatus{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, testWait)
	defer cancel()
	for ctx.Err() == nil {
		if x, err := status(); err != nil || x.Status.Tested >= reply.Seq {
			return x.Status, err
		}
		lifetime.Sleep(ctx, 100*time.Millisecond)
	}
	return desk.WebhookStatus{}, nil
}
