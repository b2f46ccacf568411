// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"testing"

	"refdesk/cluster/desk"
)

// laggingStore is a follower that applies a command only when the caller waits for it.
type laggingStore struct {
	desk.Store
	pending desk.Request
}

func (s *laggingStore) Do(_ context.Context, r desk.Request) (desk.Result, error) {
	s.pending = r
	return desk.Result{Seq: 1}, nil
}

func (s *laggingStore) WaitApplied(ctx context.Context, _ uint64) error {
	_, err := s.Store.Do(ctx, s.pending)
	return err
}

func TestChangesTakeEffectImmediatelyOnAFollower(t *testing.T) {
	r := newHookRig(t)
	r.b.store = &laggingStore{Store: r.desk}

	account := desk.MailAccount{ID: "help", Address: "help@desk.test", Server: "127.0.0.1:9", SignIn: desk.MailPassword}
	if err := r.b.SetAccount(t.Context(), boss, account, desk.MailSecrets{Password: "secret"}); err != nil {
		t.Fatal(err)
	}
	if r.b.Captured() {
		t.Error("got no mail account, want the one that was just added")
	}

	id := r.hook(newListener(t), desk.NewWebhook{Types: desk.WebhookTypes()})
	if got := r.webhook(id).ID; got != id {
		t.Errorf("got webhook %q, want %q", got, id)
	}
}
