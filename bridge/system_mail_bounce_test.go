// SPDX-License-Identifier: Apache-2.0

package bridge_test

import (
	"bytes"
	"testing"

	"refdesk/bridge"
	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestNoticesDoNotSuppressBounces(t *testing.T) {
	cfg := bridge.Config{Node: "n0", Domain: "desk.test", DeskKeys: []mail.Key{{ID: 'a', Secret: make([]byte, 32)}}}
	store := desktest.NewCurrentStore()
	b, err := bridge.New(cfg, store, nil, &desktest.Blobs{})
	if err != nil {
		t.Fatal(err)
	}
	if err := b.Queue(t.Context(), desk.SystemMail{To: "ana@staff.test", Text: "Your link"}); err != nil {
		t.Fatal(err)
	}

	m, err := desk.Read(t.Context(), store, desk.NodeActor("n0"), func(r desk.Reader) (*desk.MailOut, error) { return r.MailOut(1) })
	if err != nil {
		t.Fatal(err)
	}

	const want = "OOF, AutoReply"
	if got := mail.Parse(t.Context(), bytes.NewReader(m.Body)).Header.Text("X-Auto-Response-Suppress"); got != want {
		t.Errorf("X-Auto-Response-Suppress = %q, want %q", got, want)
	}
}
