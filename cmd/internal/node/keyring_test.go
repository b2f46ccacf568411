// SPDX-License-Identifier: Apache-2.0

package node

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"refdesk/bridge"
	"refdesk/cmd/internal/config"
)

// TestTheNewKeyTakesItsPlace: a start before this node's turn keeps the old key, and the start after it works with the new one and knows
// the old ones, however often it is interrupted.
func TestTheNewKeyTakesItsPlace(t *testing.T) {
	dir := t.TempDir()
	key := func(b byte) []byte { return bytes.Repeat([]byte{b}, keySize) }
	write := func(name string, data []byte) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(KeyFile, key('b'))
	older := sealOlder(key('c'), [][]byte{key('b'), key('a')})
	next := newKey{Key: key('c'), Older: older}
	cfg := config.Default()
	cfg.Desk.Dir = dir
	start := func() keyring {
		t.Helper()
		if err := next.save(dir); err != nil {
			t.Fatal(err)
		}
		if err := takeNewKey(cfg); err != nil {
			t.Fatal(err)
		}
		k, err := readKeys(cfg)
		if err != nil {
			t.Fatal(err)
		}
		return k
	}
	if k := start(); !bytes.Equal(k.key, key('b')) || k.changed() {
		t.Errorf("before its turn it works with %q", k.key)
	}
	next.Use = true
	for range 2 {
		k := start()
		if !bytes.Equal(k.key, key('c')) || !k.changed() || len(k.older) != 2 || !bytes.Equal(k.older[0], key('b')) || !bytes.Equal(k.oldest(), key('a')) {
			t.Errorf("it works with %q, and knows %q", k.key, k.older)
		}
	}

	// A second change on the same day must not overwrite the first old key.
	next = newKey{Key: key('d'), Use: true}
	start()
	for _, want := range [][]byte{key('b'), key('c')} {
		if got, err := os.ReadFile(oldKeyFile(dir, want)); !bytes.Equal(got, want) {
			t.Errorf("old key file: got %q, %v, want %q", got, err, want)
		}
	}

	write(newKeyFile, []byte("{"))
	if err := takeNewKey(cfg); err == nil {
		t.Error("a damaged file is passed over")
	}
}

// TestAnswersToOldMailsAreKnown: the address that a mail was to be answered at holds after any number of new keys.
func TestAnswersToOldMailsAreKnown(t *testing.T) {
	key := func(b byte) []byte { return bytes.Repeat([]byte{b}, keySize) }
	was, err := bridge.Keys(mailKeys(keyring{key: key('a')})...)
	if err != nil {
		t.Fatal(err)
	}
	address := "help+" + was.ReplyTag(42) + "@library.example"
	keys := keyring{key: key('a')}
	for i := range byte(maxOlderKeys) {
		keys = keyring{key: key('b' + i), older: append([][]byte{keys.key}, keys.older...)}
		ring, err := bridge.Keys(mailKeys(keys)...)
		if err != nil {
			t.Fatal(err)
		}
		if token, ok := ring.ParseReplyAddress(address); !ok || token.Ticket != 42 {
			t.Errorf("after %d new keys: %+v, %t", i+1, token, ok)
		}
	}
}

// A change that a node knows nothing of is over only if the node has come to use its key.
func TestKeyIsNotUsedBeforeItsTurn(t *testing.T) {
	k := keyring{key: []byte("b"), older: [][]byte{[]byte("a")}, next: &newKey{Key: []byte("c")}}
	for key, want := range map[string]bool{"a": true, "b": true, "c": false, "d": false} {
		if got := k.hasUsed(keyHash([]byte(key))); got != want {
			t.Errorf("key %s: got %v", key, got)
		}
	}
}
