// SPDX-License-Identifier: Apache-2.0

package keyring

import (
	"crypto/cipher"
	"encoding/base64"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/widget"
)

// Sealer decides which desk key encrypts secrets, and hands out the ciphers that the front ends
// use. The newest key that every node can open seals, and any key opens. It is safe for concurrent
// use.
type Sealer struct {
	keys  [][]byte // newest first; a node restarts to add one
	state atomic.Pointer[sealingState]
}

// sealingState is the stored progress of key rotations. Indexes refer to Sealer.keys.
type sealingState struct {
	active  int               // the key that seals
	retired map[int]time.Time // when all nodes had switched to a key's successor
}

// NewSealer seals with the desk's first key, which every node can open, until Refresh is called.
func NewSealer(keys Ring) *Sealer {
	s := &Sealer{keys: keys.All()}
	s.state.Store(&sealingState{active: len(s.keys) - 1})
	return s
}

// Refresh reads the progress of key changes. Calls must not overlap.
func (s *Sealer) Refresh(r desk.Reader) error {
	state := &sealingState{active: len(s.keys) - 1, retired: map[int]time.Time{}}

	for i, key := range slices.Backward(s.keys[:len(s.keys)-1]) {
		change, err := r.DeskKey(Hash(key))
		if desk.IgnoreNotFound(err) != nil {
			return err
		}
		if err != nil || change.Done == 0 {
			continue // some node may not use this key yet
		}

		state.retired[i+1] = change.Done.Std()
		state.active = i
	}

	s.state.Store(state)
	return nil
}

// UsesNewest reports whether the newest key seals. Once true, it stays true.
func (s *Sealer) UsesNewest() bool { return s.state.Load().active == 0 }

// retiredAt returns when key i was replaced, or the zero time if a node may still use it.
func (s *Sealer) retiredAt(i int) time.Time { return s.state.Load().retired[i] }

// mailKeyYears is how long reply addresses and Message-IDs verify after their key was replaced.
const mailKeyYears = 2

// MailKeyExpired reports whether the key with a letter from MailKeys no longer verifies tokens.
func (s *Sealer) MailKeyExpired(id byte, now time.Time) bool {
	retired := s.retiredAt(len(s.keys) - 1 - int(id-'a'))
	return !retired.IsZero() && now.After(retired.AddDate(mailKeyYears, 0, 0))
}

// AccountPurpose is the HKDF label for the account service's secret.
const AccountPurpose = "refdesk invented salts"

// LinkPurpose is the HKDF label for the key that signs transcript links.
const LinkPurpose = "refdesk links to transcripts"

// OldLinkKeys returns the keys that signed transcript links before the current one.
func (s *Sealer) OldLinkKeys() []widget.RetiredKey {
	var keys []widget.RetiredKey
	for i := 1; i < len(s.keys); i++ {
		keys = append(keys, widget.RetiredKey{Key: Derive(s.keys[i], LinkPurpose), Retired: s.retiredAt(i)})
	}
	return keys
}

// Box returns the cipher for one kind of stored secret.
func (s *Sealer) Box(kind desk.SecretKind) *Box {
	b := &Box{sealer: s}
	for _, key := range s.keys {
		b.ciphers = append(b.ciphers, secretCipher(key, kind))
	}
	return b
}

// FormBox is like Box, for short-lived state in forms, cookies and OAuth redirects. Clients send
// that back, so it rejects replaced keys, with which a thief could forge it.
func (s *Sealer) FormBox(kind desk.SecretKind) *Box {
	b := s.Box(kind)
	b.rejectReplaced = true
	return b
}

// secretCipher derives the cipher for a kind of secret from one desk key. The derivations are part
// of the storage format.
func secretCipher(key []byte, kind desk.SecretKind) cipher.AEAD {
	switch kind {
	case desk.SecretMailAccount, desk.SecretWebhook, desk.SecretSMS:
		return NewCipher(key, "refdesk mail accounts")
	case desk.SecretSecondFactor:
		return auth.NewCipher(Derive(key, AccountPurpose))
	case desk.SecretCertificate:
		return NewCipher(key, "refdesk certificate of the desk")
	case desk.SecretPushKey, desk.SecretWebPushSubscription, desk.SecretPushDevice:
		return NewCipher(key, "refdesk push services")
	}
	panic("no cipher for secrets of kind " + kind)
}

// Box is a cipher.AEAD over all desk keys. It generates its own nonces.
type Box struct {
	sealer         *Sealer
	ciphers        []cipher.AEAD // one for each key
	rejectReplaced bool
}

var errUnknownKey = errors.New("none of the desk's keys opens the secret")

// NonceSize implements cipher.AEAD.
func (b *Box) NonceSize() int { return b.ciphers[0].NonceSize() }

// Overhead implements cipher.AEAD.
func (b *Box) Overhead() int { return b.ciphers[0].Overhead() }

// Seal encrypts with the active key.
func (b *Box) Seal(dst, nonce, plaintext, additionalData []byte) []byte {
	return b.ciphers[b.sealer.state.Load().active].Seal(dst, nonce, plaintext, additionalData)
}

// Open tries each key, newest first.
func (b *Box) Open(dst, nonce, ciphertext, additionalData []byte) ([]byte, error) {
	ciphers := b.ciphers
	if b.rejectReplaced {
		ciphers = ciphers[:b.sealer.state.Load().active+1]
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
func (b *Box) reseal(ciphertext, additionalData []byte) []byte {
	for _, c := range b.ciphers[1:] {
		if plaintext, err := c.Open(nil, nil, ciphertext, additionalData); err == nil {
			return b.ciphers[0].Seal(nil, nil, plaintext, additionalData)
		}
	}
	return nil
}

// Reseal returns a secret's stored form under the newest key, or nil if no older key opens it. A
// damaged secret is left for the service that uses it to report.
func (s *Sealer) Reseal(secret desk.SealedSecret) []byte {
	box := s.Box(secret.Kind)
	additionalData := []byte(secret.Kind.AdditionalData(secret.ID))
	if secret.Kind != desk.SecretSecondFactor {
		return box.reseal(secret.Sealed, additionalData)
	}

	// Second factors are stored in base64, as the enrolment form carried them.
	ciphertext, err := base64.RawURLEncoding.AppendDecode(nil, secret.Sealed)
	if err != nil {
		return nil
	}
	resealed := box.reseal(ciphertext, additionalData)
	if resealed == nil {
		return nil
	}
	return base64.RawURLEncoding.AppendEncode(nil, resealed)
}
