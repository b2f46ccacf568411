// SPDX-License-Identifier: Apache-2.0

package keyring

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/bridge"
	"refdesk/cmd/internal/config"
)

// A start before this node's turn keeps the old key, and the start
// after it works with the new one and knows the old ones, however often it is interrupted.
func TestActivatePending(t *testing.T) {
	dir := t.TempDir()
	key := func(b byte) []byte { return bytes.Repeat([]byte{b}, KeySize) }
	write := func(name string, data []byte) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(File, key('b'))
	older := SealOlder(key('c'), [][]byte{key('b'), key('a')})
	next := Pending{Key: key('c'), Older: older}
	cfg := config.Default()
	cfg.Desk.Dir = dir
	start := func() Ring {
		t.Helper()
		if err := next.Save(dir); err != nil {
			t.Fatal(err)
		}
		if err := ActivatePending(cfg); err != nil {
			t.Fatal(err)
		}

		k, err := Load(cfg)
		if err != nil {
			t.Fatal(err)
		}
		return k
	}
	if k := start(); !bytes.Equal(k.Current, key('b')) || k.UsesNext() {
		t.Errorf("before its turn it works with %q", k.Current)
	}
	next.Use = true
	for range 2 {
		k := start()
		if !bytes.Equal(k.Current, key('c')) || !k.UsesNext() || len(k.Older) != 2 || !bytes.Equal(k.Older[0], key('b')) || !bytes.Equal(k.Oldest(), key('a')) {
			t.Errorf("it works with %q, and knows %q", k.Current, k.Older)
		}
	}

	// A second change on the same day must not overwrite the first old key.
	next = Pending{Key: key('d'), Use: true}
	start()
	for _, want := range [][]byte{key('b'), key('c')} {
		if got, err := os.ReadFile(OldKeyFile(dir, want)); !bytes.Equal(got, want) {
			t.Errorf("old key file: got %q, %v, want %q", got, err, want)
		}
	}

	write(pendingFile, []byte("{"))
	if err := ActivatePending(cfg); err == nil {
		t.Error("a damaged file is passed over")
	}
}

// An email's reply address stays valid after any
// number of new keys.
func TestReplyAddressesSurviveRotation(t *testing.T) {
	key := func(b byte) []byte { return bytes.Repeat([]byte{b}, KeySize) }
	was, err := bridge.DeriveKeyring(MailKeys(Ring{Current: key('a')})...)
	if err != nil {
		t.Fatal(err)
	}

	address := "help+" + was.ReplyTag(42) + "@library.example"
	keys := Ring{Current: key('a')}
	for i := range byte(MaxOlder) {
		keys = Ring{Current: key('b' + i), Older: append([][]byte{keys.Current}, keys.Older...)}
		ring, err := bridge.DeriveKeyring(MailKeys(keys)...)
		if err != nil {
			t.Fatal(err)
		}
		if token, ok := ring.ParseReplyAddress(address); !ok || token.Ticket != 42 {
			t.Errorf("after %d new keys: %+v, %t", i+1, token, ok)
		}
	}
}

// A change that a node knows nothing of is over only if the node has come to use its key.
func TestHasUsedExcludesPendingKey(t *testing.T) {
	k := Ring{Current: []byte("b"), Older: [][]byte{[]byte("a")}, Next: &Pending{Key: []byte("c")}}
	for key, want := range map[string]bool{"a": true, "b": true, "c": false, "d": false} {
		if got := k.HasUsed(Hash([]byte(key))); got != want {
			t.Errorf("key %s: got %v", key, got)
		}
	}
}

func TestCipherDependsOnKey(t *testing.T) {
	key := []byte(strings.Repeat("a", KeySize))
	other := []byte(strings.Repeat("b", KeySize))
	sealed := NewCipher(key, "x").Seal(nil, nil, []byte("secret"), nil)
	if _, err := NewCipher(other, "x").Open(nil, nil, sealed, nil); err == nil || strings.Contains(string(sealed), "secret") {
		t.Error("the seal doesn't depend on the key")
	}
}

// The records of every release hold secrets as a nonce of 12 bytes, followed by what AES-GCM makes
// of them.
func TestCiphertextFormatIsStable(t *testing.T) {
	key := make([]byte, KeySize)
	nonce := []byte("twelve bytes")
	block, err := aes.NewCipher(Derive(key, "x"))
	if err != nil {
		t.Fatal(err)
	}

	gcm, err := cipher.NewGCM(block)
	if err != nil {
		t.Fatal(err)
	}

	stored := append([]byte(string(nonce)), gcm.Seal(nil, nonce, []byte("secret"), []byte("name"))...)
	if got, err := NewCipher(key, "x").Open(nil, nil, stored, []byte("name")); err != nil || string(got) != "secret" {
		t.Errorf("opened %q, %v", got, err)
	}
}
