// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"encoding/base64"
	"errors"
	"log/slog"
	"maps"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/cmd/internal/node/rekey"
)

// storeSecrets stores one secret of each kind.
func storeSecrets(ctx context.Context, t *testing.T, n *Node) {
	t.Helper()
	dir := n.cfg.Desk.Dir

	mailbox := desk.MailAccount{Address: "help@library.example", SignIn: desk.MailPassword, Server: testenv.FreeAddr(t)}
	nodetest.MustSucceed(t, ctl.Call(ctx, dir, "mail add", adminapi.MailArgs{MailAccount: mailbox, Password: "secret"}, nil))
	hook := desk.NewWebhook{
		Kind:  desk.WebhookJSON,
		URL:   "https://hooks.example/a",
		Types: []desk.WebhookType{"chat.closed"},
	}
	nodetest.MustSucceed(t, ctl.Call(ctx, dir, "webhook add", hook, nil))
	nodetest.MustSucceed(t, certs.NewStorage(n.store, n.store.Actor(), n.sealer).Store(ctx, "acme/key", []byte("secret")))

	nodetest.MustSucceed(t, n.store.DoAsAdmin(ctx, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}}))
	nodetest.MustSucceed(t, ctl.Call(ctx, dir, "staff add", adminapi.StaffArgs{Account: "ana"}, nil))
	accounts, err := n.newAccounts()
	nodetest.MustSucceed(t, err)
	enrolment, err := accounts.Enrol("ana", "Library", "")
	nodetest.MustSucceed(t, err)
	nodetest.MustSucceed(t, n.store.DoAsAdmin(ctx, &desk.SetSecondFactor{Account: "ana", Secret: []byte(enrolment.Sealed)}))

	err = ctl.Call(ctx, n.cfg.Desk.Dir, "setting set", desk.Setting{Name: desk.PushSetting, Value: "on"}, nil)
	nodetest.MustSucceed(t, err)
	_, err = n.push.Key(ctx)
	nodetest.MustSucceed(t, err)

	id := strings.Repeat("ab", 32)
	sealed := n.sealer.Box(desk.SecretWebPushSubscription).Seal(nil, nil, []byte("secret"), []byte(id))
	nodetest.MustSucceed(t, n.store.DoAsAdmin(ctx, &desk.OpenWebSession{Hash: id, Account: "ana"}))
	nodetest.MustSucceed(t, n.store.DoAsAdmin(ctx, &desk.SetWebPushSubscription{
		ID:      id,
		Account: "ana",
		Session: id,
		Sealed:  sealed,
	}))
}

// openSecrets returns the plaintext of the stored secrets that a single desk key opens.
func openSecrets(ctx context.Context, t *testing.T, n *Node, key []byte) map[desk.SecretKind]string {
	t.Helper()
	secrets, err := desk.Get(ctx, n.store, n.store.Actor(), desk.Reader.SealedSecrets)
	nodetest.MustSucceed(t, err)

	opened := map[desk.SecretKind]string{}
	for _, s := range secrets {
		if s.Kind == desk.SecretSecondFactor {
			s.Sealed, err = base64.RawURLEncoding.AppendDecode(nil, s.Sealed)
			nodetest.MustSucceed(t, err)
		}
		if text, err := keyring.NewSealer(keyring.Ring{Current: key}).Box(s.Kind).Open(nil, nil, s.Sealed, []byte(s.Kind.AdditionalData(s.ID))); err == nil {
			opened[s.Kind] = string(text)
		}
	}
	return opened
}

func TestRekeyResealsEverySecret(t *testing.T) {
	var cfg config.Config
	var want map[desk.SecretKind]string
	withLatestLevel(t, config.Default(), func(ctx context.Context, n *Node, started config.Config) {
		cfg = started
		storeSecrets(ctx, t, n)
		want = openSecrets(ctx, t, n, n.keys.Current)
	})
	if len(want) != 6 {
		t.Fatalf("got secrets %q, want six kinds", want)
	}

	n, err := Open(cfg, slog.New(slog.DiscardHandler))
	nodetest.MustSucceed(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	stopped := make(chan error, 1)
	go func() { stopped <- n.Run(ctx) }()
	nodetest.MustSucceed(t, health.WaitReady(ctx, cfg.Desk.Dir))
	_, err = n.rotator.Start(ctx)
	nodetest.MustSucceed(t, err)
	if err := <-stopped; !errors.Is(err, rekey.ErrRestart) {
		t.Fatalf("Run: got %v, want %v", err, rekey.ErrRestart)
	}

	withNode(t, cfg, &logBuffer{}, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		testenv.Eventually(t, "the old key opens nothing", func() bool {
			return len(openSecrets(ctx, t, n, n.keys.Oldest())) == 0
		})
		if got := openSecrets(ctx, t, n, n.keys.Current); !maps.Equal(got, want) {
			t.Errorf("under the new key: got %q, want %q", got, want)
		}

		state, err := n.rotator.State(ctx, rekey.Args{Hash: keyring.Hash(n.keys.Current)})
		if err != nil || !state.Over || !state.Resealed {
			t.Errorf("got %+v, %v, want a change that is over and resealed", state, err)
		}

		factor, err := desk.Get(ctx, n.store, n.store.Actor(), func(r desk.Reader) *desk.SecondFactor {
			return r.SecondFactor("ana")
		})
		nodetest.MustSucceed(t, err)
		accounts, err := n.newAccounts()
		nodetest.MustSucceed(t, err)
		if _, err := accounts.Enrol("ana", "Library", string(factor.Secret)); err != nil {
			t.Errorf("the account service can't open the resealed second factor: %v", err)
		}
	})
}
