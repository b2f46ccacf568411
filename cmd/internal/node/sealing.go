// SPDX-License-Identifier: Apache-2.0

package node

import (
	"crypto/cipher"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/web/widget"
)

// sealing decides which desk key encrypts secrets, and hands out the ciphers that the front ends
// use. The newest key that every node can open seals, and any key opens. It is safe for concurrent
// use.
type sealing struct {
	keys  [][]byte // newest first; a node restarts to add one
	state atomic.Pointer[sealingState]
}

// sealingState is what the records say about the keys. Indexes refer to sealing.keys.
type sealingState struct {
	active  int               // the key that seals
	retired map[int]time.Time // when all nodes had switched to a key's successor
}

// newSealing seals with the desk's first key, which every node can open, until refresh is called.
func newSealing(keys keyring) *sealing {
	s := &sealing{keys: keys.all()}
	s.state.Store(&sealingState{active: len(s.keys) - 1})
	return s
}

// refresh reads the progress of key changes and the feature level. Calls must not overlap.
func (s *sealing) refresh(r desk.Reader) error {
	state := &sealingState{active: len(s.keys) - 1, retired: map[int]time.Time{}}

	for i, key := range slices.Backward(s.keys[:len(s.keys)-1]) {
		change, err := r.DeskKey(keyHash(key))
		if desk.IgnoreNotFound(err) != nil {
			return err
		}
		if err != nil || change.Done == 0 {
			continue // some node may not use this key yet
		}

		state.retired[i+1] = change.Done.Std()
		if r.CanReseal() {
			state.active = i
		}
	}

	s.state.Store(state)
	return nil
}

// usesNewest reports whether the newest key seals. Once true, it stays true.
func (s *sealing) usesNewest() bool { return s.state.Load().active == 0 }

// retiredAt returns when key i was replaced, or the zero time if a node may still use it.
func (s *sealing) retiredAt(i int) time.Time { return s.state.Load().retired[i] }

// mailKeyYears is how long reply addresses and Message-IDs verify after their key was replaced.
const mailKeyYears = 2

// mailKeyExpired reports whether the key with a letter from mailKeys no longer verifies tokens.
func (s *sealing) mailKeyExpired(id byte, now time.Time) bool {
	retired := s.retiredAt(len(s.keys) - 1 - int(id-'a'))
	return !retired.IsZero() && now.After(retired.AddDate(mailKeyYears, 0, 0))
}

// linkPurpose derives the key that signs transcript links.
const linkPurpose = "refdesk links to transcripts"

// oldLinkKeys returns the keys that signed transcript links before the current one.
func (s *sealing) oldLinkKeys() []widget.RetiredKey {
	var keys []widget.RetiredKey
	for i := 1; i < len(s.keys); i++ {
		keys = append(keys, widget.RetiredKey{Key: derive(s.keys[i], linkPurpose), Retired: s.retiredAt(i)})
	}
	return keys
}

// box returns the cipher for one kind of stored secret.
func (s *sealing) box(kind desk.SecretKind) *secretBox {
	b := &secretBox{sealing: s}
	for _, key := range s.keys {
		b.ciphers = append(b.ciphers, secretCipher(key, kind))
	}
	return b
}

// formBox is like box, for short-lived state in forms, cookies and OAuth redirects. Clients send
// that back, so it rejects replaced keys, with which a thief could forge it.
func (s *sealing) formBox(kind desk.SecretKind) *secretBox {
	b := s.box(kind)
	b.rejectReplaced = true
	return b
}

// secretCipher derives the cipher for a kind of secret from one desk key. The derivations are part
// of the storage format.
func secretCipher(key []byte, kind desk.SecretKind) cipher.AEAD {
	switch kind {
	case desk.SecretMailAccount, desk.SecretWebhook:
		return sealer(key, "refdesk mail accounts")
	case desk.SecretSecondFactor:
		return account.NewCipher(derive(key, accountPurpose))
	case desk.SecretCertificate:
		return sealer(key, "refdesk certificate of the desk")
	case desk.SecretPushKey, desk.SecretPushBrowser:
		return sealer(key, "refdesk push services")
	}
	panic("no cipher for secrets of kind " + kind)
}

// secretBox is a cipher.AEAD over all desk keys. It generates its own nonces.
type secretBox struct {
	sealing        *sealing
	ciphers        []cipher.AEAD // one for each key
	rejectReplaced bool
}

var errUnknownKey = errors.New("none of the desk's keys opens the secret")

// NonceSize implements cipher.AEAD.
func (b *secretBox) NonceSize() int { return b.ciphers[0].NonceSize() }

// Overhead implements cipher.AEAD.
func (b *secretBox) Overhead() int { return b.ciphers[0].Overhead() }

// Seal encrypts with the active key.
func (b *secretBox) Seal(dst, nonce, plaintext, additionalData []byte) []byte {
	return b.ciphers[b.sealing.state.Load().active].Seal(dst, nonce, plaintext, additionalData)
}

// Open tries each key, newest first.
func (b *secretBox) Open(dst, nonce, ciphertext, additionalData []byte) ([]byte, error) {
	ciphers := b.ciphers
	if b.rejectReplaced {
		ciphers = ciphers[:b.sealing.state.Load().active+1]
	}

	for _, c := range ciphers {
		// A failed Open wipes its destination, and dst may overlap the ciphertext.
		if plaintext, err := c.Open(nil, nonce, ciphertext, additionalData); err == nil {
			return append(dst, plaintext...), nil
		}
	}
	return nil, errUnknownKey
}

// reseal re-encrypts with the newest key. It returns nil unless an older key opens the ciphertext.
func (b *secretBox) reseal(ciphertext, additionalData []byte) []byte {
	for _, c := range b.ciphers[1:] {
		if plaintext, err := c.Open(nil, nil, ciphertext, additionalData); err == nil {
			return b.ciphers[0].Seal(nil, nil, plaintext, additionalData)
		}
	}
	return nil
}
