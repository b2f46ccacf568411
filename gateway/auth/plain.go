// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"net/netip"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/xdg-go/scram"
	"golang.org/x/text/secure/precis"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lru"
)

// plainExchange is one exchange of SASL PLAIN (RFC 4616): authzid NUL authcid NUL password, in one message.
type plainExchange struct {
	s       *Service
	network netip.Prefix
	login   Login
}

// Login implements Exchange.
func (p *plainExchange) Login() Login { return p.login }

// Next implements Exchange.
func (p *plainExchange) Next(ctx context.Context, response []byte) (data []byte, done bool, err error) {
	if response == nil {
		return []byte{}, false, nil // an empty challenge: the client sends its message now
	}

	parts := strings.Split(string(response), "\x00")
	if len(parts) != 3 || len(response) > 4096 || !utf8.Valid(response) || parts[1] == "" || parts[2] == "" {
		return nil, false, fail(MalformedRequest)
	}

	account, ok := p.s.Normalise(parts[1])
	if !ok {
		account = parts[1] // fails like any unknown account
	}
	if !p.s.ownAuthzid(parts[0], account) {
		return nil, false, fail(InvalidAuthzid)
	}

	device, known, err := p.s.checkPlain(ctx, account, parts[2])
	if err != nil && p.s.cfg.PlainOnly {
		account, err := p.s.checkDirectory(ctx, account, parts[2], false)
		if err != nil {
			return nil, false, err
		}
		if account != "" {
			p.login = Login{Account: account}
			return nil, true, nil
		}
	}

	if err != nil {
		return nil, false, p.s.deviceFailed(ctx, account, known, p.network, err)
	}

	p.login = Login{account, device.Name, device.Created}
	return nil, true, nil
}

// checkPlain returns the device that a password belongs to. It derives a key once per salt,
// normally just once, and does the same work for unknown accounts. known reports whether the
// account exists and has devices.
func (s *Service) checkPlain(ctx context.Context, account, password string) (device *desk.Device, known bool, err error) {
	devices, known, err := s.devicesOf(ctx, account)
	if err != nil {
		return nil, false, err
	}

	password, err = precis.OpaqueString.String(password)
	if err != nil {
		return nil, known, fail(NotAuthorized)
	}

	var stored []byte
	for i, d := range devices {
		if i == 0 || !bytes.Equal(d.Salt, devices[i-1].Salt) || d.Iterations != devices[i-1].Iterations {
			stored, err = s.cache.storedKey(account, password, d)
			if err != nil {
				return nil, known, &Failure{Condition: TemporaryFailure, Err: err}
			}
		}
		if subtle.ConstantTimeCompare(stored, d.Stored256) == 1 && known {
			s.cache.entries.Add(s.cache.key(account, password, d), stored)
			return d, true, nil
		}
	}

	return nil, known, fail(NotAuthorized)
}

// cacheSize is the number of entries in a plainCache; each takes about 200 bytes.
const cacheSize = 4096

// plainCache caches the derived keys of correct passwords, because some PLAIN clients sign in for
// every message. It stores keyed hashes, not passwords, and never caches failures. Cached keys are
// still compared with the current devices, so revocation takes effect immediately.
type plainCache struct {
	secret  [32]byte
	entries lru.Cache[[32]byte, []byte]
}

func newPlainCache() *plainCache {
	c := &plainCache{}
	c.entries = lru.New[[32]byte, []byte](cacheSize)
	rand.Read(c.secret[:]) // never fails (crypto/rand)
	return c
}

func (c *plainCache) key(account, password string, d *desk.Device) [32]byte {
	parts := []string{account, password, strconv.Itoa(int(d.Iterations)), string(d.Salt)} // only the last can contain NUL
	return [32]byte(hmacSHA256(c.secret[:], strings.Join(parts, "\x00")))
}

// storedKey returns the SCRAM-SHA-256 stored key of a password, with the salt of a device.
func (c *plainCache) storedKey(account, password string, d *desk.Device) ([]byte, error) {
	if stored, ok := c.entries.Get(c.key(account, password, d)); ok {
		return stored, nil
	}
	stored, _, err := deriveKeys(scram.SHA256, password, d.Salt, int(d.Iterations))
	return stored, err
}
