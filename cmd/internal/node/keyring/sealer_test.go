// SPDX-License-Identifier: Apache-2.0

package keyring

import (
	"bytes"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cmd/internal/node/nodetest"
)

// A key seals only once every node uses it.
func TestSealingFollowsKeyChanges(t *testing.T) {
	first := bytes.Repeat([]byte{'a'}, KeySize)
	second := bytes.Repeat([]byte{'b'}, KeySize)
	third := bytes.Repeat([]byte{'c'}, KeySize)
	keys := NewSealer(Ring{Current: third, Older: [][]byte{second, first}})
	box := keys.Box(desk.SecretWebhook)
	store := desktest.NewCurrentStore()
	oldest := box.Seal(nil, nil, []byte("secret"), nil)

	for _, step := range []struct {
		command desk.Command
		want    []byte
	}{
		{&desk.NodeUp{Node: "n0", Incarnation: "one", Level: desk.Level}, first},
		{&desk.ReplaceDeskKey{Hash: Hash(second), Older: []byte("x")}, first},
		{&desk.ConfirmDeskKey{Node: "n0", Hash: Hash(second), Using: true}, second},
		{&desk.ReplaceDeskKey{Hash: Hash(third), Older: []byte("x")}, second},
		{&desk.ConfirmDeskKey{Node: "n0", Hash: Hash(third), Using: true}, third},
	} {
		nodetest.MustSucceed(t, store.Admin(step.command))
		nodetest.MustSucceed(t, store.View(t.Context(), desk.NodeActor("n0"), keys.Refresh))

		sealed := box.Seal(nil, nil, []byte("secret"), nil)
		if _, err := secretCipher(step.want, desk.SecretWebhook).Open(nil, nil, sealed, nil); err != nil {
			t.Errorf("after %+v: got %v, want a secret under key %c", step.command, err, step.want[0])
		}
		if got, err := box.Open(nil, nil, oldest, nil); string(got) != "secret" {
			t.Errorf("after %+v: got %q, %v, want the secret under the first key", step.command, got, err)
		}

		_, err := keys.FormBox(desk.SecretWebhook).Open(nil, nil, oldest, nil)
		if want := bytes.Equal(step.want, first); (err == nil) != want {
			t.Errorf("after %+v: form under the first key: got %v, want accepted = %t", step.command, err, want)
		}
	}

	expiry := store.Now().Std().AddDate(2, 0, 0)
	for id, want := range map[byte]bool{'a': true, 'b': true, 'c': false} {
		if keys.MailKeyExpired(id, expiry.Add(-time.Hour)) {
			t.Errorf("mail key %c expired before two years had passed", id)
		}
		if got := keys.MailKeyExpired(id, expiry.Add(time.Hour)); got != want {
			t.Errorf("mail key %c after two years: got expired = %t, want %t", id, got, want)
		}
	}
}
