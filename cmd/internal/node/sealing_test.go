// SPDX-License-Identifier: Apache-2.0

package node

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"log/slog"
	"maps"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
)

func mustSucceed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A key seals only once every node has it and runs a release that tries it.
func TestSealingFollowsKeyChanges(t *testing.T) {
	first := bytes.Repeat([]byte{'a'}, keySize)
	second := bytes.Repeat([]byte{'b'}, keySize)
	third := bytes.Repeat([]byte{'c'}, keySize)
	keys := newSealing(keyring{key: third, older: [][]byte{second, first}})
	box := keys.box(desk.SecretWebhook)
	store := desktest.NewStore()
	oldest := box.Seal(nil, nil, []byte("secret"), nil)

	for _, step := range []struct {
		command desk.Command
		want    []byte
	}{
		{&desk.NodeUp{Node: "n0", Incarnation: "one", Level: desk.Level}, first},
		{&desk.RaiseLevel{Level: 5}, first},
		{&desk.ReplaceDeskKey{Hash: keyHash(second), Older: []byte("x")}, first},
		{&desk.ConfirmDeskKey{Node: "n0", Hash: keyHash(second), Using: true}, first},
		{&desk.RaiseLevel{Level: desk.Level}, second},
		{&desk.ReplaceDeskKey{Hash: keyHash(third), Older: []byte("x")}, second},
		{&desk.ConfirmDeskKey{Node: "n0", Hash: keyHash(third), Using: true}, third},
	} {
		mustSucceed(t, store.Admin(step.command))
		mustSucceed(t, store.View(t.Context(), desk.NodeActor("n0"), keys.refresh))

		sealed := box.Seal(nil, nil, []byte("secret"), nil)
		if _, err := secretCipher(step.want, desk.SecretWebhook).Open(nil, nil, sealed, nil); err != nil {
			t.Errorf("after %+v: got %v, want a secret under key %c", step.command, err, step.want[0])
		}
		if got, err := box.Open(nil, nil, oldest, nil); string(got) != "secret" {
			t.Errorf("after %+v: got %q, %v, want the secret under the first key", step.command, got, err)
		}

		_, err := keys.formBox(desk.SecretWebhook).Open(nil, nil, oldest, nil)
		if want := bytes.Equal(step.want, first); (err == nil) != want {
			t.Errorf("after %+v: form under the first key: got %v, want accepted = %t", step.command, err, want)
		}
	}

	expiry := store.Now().Std().AddDate(2, 0, 0)
	for id, want := range map[byte]bool{'a': true, 'b': true, 'c': false} {
		if keys.mailKeyExpired(id, expiry.Add(-time.Hour)) {
			t.Errorf("mail key %c expired before two years had passed", id)
		}
		if got := keys.mailKeyExpired(id, expiry.Add(time.Hour)); got != want {
			t.Errorf("mail key %c after two years: got expired = %t, want %t", id, got, want)
		}
	}
}

// storeSecrets stores one secret of each kind.
func storeSecrets(ctx context.Context, t *testing.T, n *Node) {
	t.Helper()
	dir := n.cfg.Desk.Dir

	mailbox := desk.MailAccount{Address: "help@library.example", SignIn: desk.MailPassword, Server: testenv.FreeAddr(t)}
	mustSucceed(t, ctl.Call(ctx, dir, "mail add", MailArgs{MailAccount: mailbox, Password: "secret"}, nil))
	hook := desk.NewWebhook{Kind: desk.WebhookProgram, URL: "https://hooks.example/a", Types: []desk.WebhookType{"chat.closed"}}
	mustSucceed(t, ctl.Call(ctx, dir, "webhook add", hook, nil))
	mustSucceed(t, newCertificateRecords(n.store, n.actor(), n.sealing).Store(ctx, "acme/key", []byte("secret")))

	mustSucceed(t, n.doAsAdmin(ctx, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}}))
	mustSucceed(t, ctl.Call(ctx, dir, "staff add", StaffArgs{Account: "ana"}, nil))
	accounts, err := n.newAccounts()
	mustSucceed(t, err)
	enrolment, err := accounts.Enrol("ana", "Library", "")
	mustSucceed(t, err)
	mustSucceed(t, n.doAsAdmin(ctx, &desk.SetSecondFactor{Account: "ana", Secret: []byte(enrolment.Sealed)}))

	_, err = n.setSetting(ctx, desk.Setting{Name: desk.PushSetting, Value: "on"})
	mustSucceed(t, err)
	_, err = n.push.Key(ctx)
	mustSucceed(t, err)

	id := strings.Repeat("ab", 32)
	sealed := n.sealing.box(desk.SecretPushBrowser).Seal(nil, nil, []byte("secret"), []byte(id))
	mustSucceed(t, n.doAsAdmin(ctx, &desk.OpenWebSession{Hash: id, Account: "ana"}))
	mustSucceed(t, n.doAsAdmin(ctx, &desk.SetPushBrowser{ID: id, Account: "ana", Session: id, Sealed: sealed}))
}

// openSecrets returns the plaintext of the stored secrets that a single desk key opens.
func openSecrets(ctx context.Context, t *testing.T, n *Node, key []byte) map[desk.SecretKind]string {
	t.Helper()
	secrets, err := desk.Get(ctx, n.store, n.actor(), desk.Reader.SealedSecrets)
	mustSucceed(t, err)

	opened := map[desk.SecretKind]string{}
	for _, s := range secrets {
		if s.Kind == desk.SecretSecondFactor {
			s.Sealed, err = base64.RawURLEncoding.AppendDecode(nil, s.Sealed)
			mustSucceed(t, err)
		}
		if text, err := secretCipher(key, s.Kind).Open(nil, nil, s.Sealed, []byte(s.Kind.AdditionalData(s.ID))); err == nil {
			opened[s.Kind] = string(text)
		}
	}
	return opened
}

func TestRekeyResealsEverySecret(t *testing.T) {
	var cfg config.Config
	var want map[desk.SecretKind]string
	newest(t, config.Default(), func(ctx context.Context, n *Node, started config.Config) {
		cfg = started
		storeSecrets(ctx, t, n)
		want = openSecrets(ctx, t, n, n.keys.key)
	})
	if len(want) != 6 {
		t.Fatalf("got secrets %q, want six kinds", want)
	}

	n, err := Open(cfg, slog.New(slog.DiscardHandler))
	mustSucceed(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Patience)
	defer cancel()
	stopped := make(chan error, 1)
	go func() { stopped <- n.Run(ctx) }()
	mustSucceed(t, WaitReady(ctx, cfg.Desk.Dir))
	_, err = n.startKeyChange(ctx, struct{}{})
	mustSucceed(t, err)
	if err := <-stopped; !errors.Is(err, errNewKey) {
		t.Fatalf("Run: got %v, want %v", err, errNewKey)
	}

	running(t, cfg, &lockedText{}, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		testenv.Eventually(t, "the old key opens nothing", func() bool {
			return len(openSecrets(ctx, t, n, n.keys.oldest())) == 0
		})
		if got := openSecrets(ctx, t, n, n.keys.key); !maps.Equal(got, want) {
			t.Errorf("under the new key: got %q, want %q", got, want)
		}

		state, err := n.keyChangeState(ctx, KeyChangeArgs{Hash: keyHash(n.keys.key)})
		if err != nil || !state.Over || !state.Resealed {
			t.Errorf("got %+v, %v, want a change that is over and resealed", state, err)
		}

		factor, err := desk.Get(ctx, n.store, n.actor(), func(r desk.Reader) *desk.SecondFactor {
			return r.SecondFactor("ana")
		})
		mustSucceed(t, err)
		accounts, err := n.newAccounts()
		mustSucceed(t, err)
		if _, err := accounts.Enrol("ana", "Library", string(factor.Secret)); err != nil {
			t.Errorf("the account service can't open the resealed second factor: %v", err)
		}
	})
}
