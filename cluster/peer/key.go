// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"
)

// keySize is the size of a desk key. On a key connection, the client sends the key's SHA-256, and
// the server responds with the key, or with nothing if it lacks it.
const keySize = 32

// TrustCAs sets the PEM CA certificates to trust besides the node's own CA, and closes
// incoming connections that are no longer trusted.
func (p *Port) TrustCAs(others ...[]byte) error {
	if err := p.cfg.Identity.TrustCAs(others...); err != nil {
		return err
	}

	p.mu.Lock()
	defer p.mu.Unlock()

	for c, a := range p.conns {
		if a.from == "" {
			continue
		}
		if _, err := p.cfg.Identity.verifyClient(a.chain); err != nil {
			c.Close()
		}
	}

	return nil
}

// FetchKey gets a key of the desk from another node, by its SHA-256 in hex.
func (p *Port) FetchKey(ctx context.Context, hash string) ([]byte, error) {
	sum, err := hex.DecodeString(hash)
	if err != nil || len(sum) != sha256.Size {
		return nil, fmt.Errorf("%.70q is not a SHA-256 hash", hash)
	}

	p.mu.Lock()
	peers := slices.Collect(maps.Keys(p.peers))
	p.mu.Unlock()
	err = errors.New("no other node has the key")

	for _, id := range peers {
		key, fetchErr := p.fetchKey(ctx, id, sum)
		if fetchErr == nil {
			return key, nil
		}
		err = errors.Join(err, fmt.Errorf("node %s: %w", id, fetchErr))
	}
	return nil, err
}

func (p *Port) fetchKey(ctx context.Context, from string, sum []byte) ([]byte, error) {
	conn, err := p.dial(ctx, from, keyByte)
	if err != nil {
		return nil, err
	}
	defer conn.Close()

	_ = conn.SetDeadline(time.Now().Add(p.handshakeTimeout))
	key := make([]byte, keySize)
	_, err = conn.Write(sum)
	if err == nil {
		_, err = io.ReadFull(conn, key)
	}
	if err != nil {
		return nil, err
	}
	if got := sha256.Sum256(key); string(got[:]) != string(sum) {
		return nil, errors.New("it returned a different key")
	}

	return key, nil
}

// serveKey handles one key request.
func (p *Port) serveKey(conn *tls.Conn) {
	_ = conn.SetDeadline(time.Now().Add(p.handshakeTimeout))
	sum := make([]byte, sha256.Size)
	if _, err := io.ReadFull(conn, sum); err != nil {
		return
	}
	if key := p.cfg.Key(hex.EncodeToString(sum)); key != nil {
		_, _ = conn.Write(key) // the peer retries
	}

	_ = conn.CloseWrite()
}
