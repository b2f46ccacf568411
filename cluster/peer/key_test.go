// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"testing"
)

// TestFetchKeyTriesAllPeers: nodes ask each other for a key whose hash they know, and get
// nothing else.
func TestFetchKeyTriesAllPeers(t *testing.T) {
	key := bytes.Repeat([]byte("k"), keySize)
	sum := sha256.Sum256(key)
	hash := hex.EncodeToString(sum[:])
	n := startWith(t, handshakeTimeout, func(c *Config) {
		c.Key = func(asked string) []byte {
			if c.ID == "n2" && asked == hash {
				return key
			}
			return nil
		}
	})

	if got, err := n.ports["n0"].FetchKey(t.Context(), hash); err != nil || !bytes.Equal(got, key) {
		t.Errorf("got %q, %v", got, err)
	}

	for _, other := range []string{strings.Repeat("00", 32), "x"} {
		if got, err := n.ports["n0"].FetchKey(t.Context(), other); err == nil {
			t.Errorf("%s gives %q", other, got)
		}
	}
}

// TestTrustCAs: nodes with certificates of two CAs know each other until the
// new one alone counts. Then whoever has the old one's key is out, with the connections that they
// have.
func TestTrustCAs(t *testing.T) {
	next := newCA(t)
	pair, err := next.KeyPair()
	if err != nil {
		t.Fatal(err)
	}

	n := startWith(t, handshakeTimeout, func(c *Config) {
		other := pair.Cert
		if c.ID == "n0" {
			other = c.Identity.caPEM
			c.Identity = identity(t, next, "n0")
		}
		if err := c.Identity.TrustCAs(other); err != nil {
			t.Fatal(err)
		}
	})

	for from, to := range map[string]string{"n0": "n1", "n1": "n0", "n2": "n1"} {
		if _, err := n.ask(from, to, line(1, "hello")); err != nil {
			t.Errorf("%s to %s: %v", from, to, err)
		}
	}

	if err := n.ports["n0"].TrustCAs(); err != nil {
		t.Fatal(err)
	}
	if _, err := n.ask("n1", "n0", line(2, "still here")); err == nil {
		t.Error("a node with a certificate from the old CA was served")
	}
}
