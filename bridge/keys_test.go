// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"testing"
	"time"

	"refdesk/bridge/mail"
)

func TestMailKeyExpiresWithoutRestart(t *testing.T) {
	oldKey := mail.Key{ID: 'a', Secret: []byte("the first desk key")}
	oldRing, err := DeriveKeyring(oldKey)
	if err != nil {
		t.Fatal(err)
	}

	expiry := time.Now()
	now := expiry
	derived, err := deriveKeys(Config{
		DeskKeys:   []mail.Key{{ID: 'b', Secret: []byte("the second desk key")}, oldKey},
		KeyExpired: func(id byte, now time.Time) bool { return id == 'a' && now.After(expiry) },
		Now:        func() time.Time { return now },
	})
	if err != nil {
		t.Fatal(err)
	}
	assertValid := func(name string, signer mail.Keyring, want bool) {
		t.Helper()
		if _, got := derived.keys.ParseReplyAddress(mail.WithTag("help@desk.test", signer.ReplyTag(7))); got != want {
			t.Errorf("%s: got valid = %t, want %t", name, got, want)
		}
	}

	assertValid("old key before its expiry", oldRing, true)
	now = now.Add(time.Second)
	assertValid("old key after its expiry", oldRing, false)
	assertValid("new key", derived.keys, true)
}
