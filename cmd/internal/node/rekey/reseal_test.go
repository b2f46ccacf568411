// SPDX-License-Identifier: Apache-2.0

package rekey

import (
	"bytes"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/replica"
)

func TestResealFailureIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := desktest.NewCurrentStore()

		oldKey := make([]byte, keyring.KeySize)
		box := keyring.NewSealer(keyring.Ring{Current: oldKey}).Box(desk.SecretWebhook)
		for _, id := range []string{"a", "b"} {
			hook := desk.Webhook{ID: id, Kind: desk.WebhookJSON, Host: "hooks.example", Types: desk.WebhookTypes()}
			hook.Sealed = box.Seal(nil, nil, []byte("secret"), []byte(desk.SecretWebhook.AdditionalData(id)))
			if err := s.Admin(&desk.AddWebhook{Webhook: hook}); err != nil {
				t.Fatal(err)
			}
		}

		keys := keyring.Ring{Current: bytes.Repeat([]byte{1}, keyring.KeySize), Older: [][]byte{oldKey}}
		store := &replica.Store{Cluster: &cluster.Cluster{Store: s}, NodeID: "n0"}
		for _, c := range []desk.Command{
			&desk.NodeUp{Node: "n0", Incarnation: "one", Level: desk.Level},
			&desk.ReplaceDeskKey{Hash: keyring.Hash(keys.Current), Older: []byte("sealed")},
			&desk.ConfirmDeskKey{Node: "n0", Hash: keyring.Hash(keys.Current), Using: true},
		} {
			if _, err := store.DoAsNode(t.Context(), c); err != nil {
				t.Fatal(err)
			}
		}
		r := New(store, config.Desk{}, keys, keyring.NewSealer(keys), slog.New(slog.DiscardHandler))

		var jobs lifetime.Jobs
		s.Refuse(errors.New("disk error"))
		go func() { _ = r.RunResealer(lifetime.WithJobs(t.Context(), &jobs)) }()
		testenv.WaitJobFails(t, &jobs, "resealing", "disk error; reseal") // it went on to the second secret

		s.Refuse(nil)
		testenv.WaitJobSucceeds(t, &jobs, "resealing")
	})
}
