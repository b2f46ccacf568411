// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"

	"refdesk/bridge/mail"
)

// DeriveKeyring derives the mail keyring from the desk keys. The first key signs. After a rotation, the old
// key stays in the list under its ID, for the two years in which replies to old messages are
// accepted.
func DeriveKeyring(desk ...mail.Key) (mail.Keyring, error) {
	keys := make([]mail.Key, len(desk))
	for i, k := range desk {
		secret, err := hkdf.Key(sha256.New, k.Secret, nil, "refdesk mail tokens "+string(k.ID), 32)
		if err != nil {
			return mail.Keyring{}, fmt.Errorf("derive the mail keys: %w", err)
		}
		keys[i] = mail.Key{ID: k.ID, Secret: secret}
	}

	ring, err := mail.NewKeyring(keys...)
	if err != nil {
		return mail.Keyring{}, fmt.Errorf("derive the mail keys: %w", err)
	}
	return ring, nil
}

// derivedKeys are the keys and ciphers of a Bridge. instance and mailboxKey derive from the oldest
// desk key, so that they survive a key change.
type derivedKeys struct {
	keys       mail.Keyring
	instance   string      // identifies this desk in headers without revealing the key
	mailboxKey []byte      // see mailboxID
	box        cipher.AEAD // seals the secrets of mail accounts and webhooks
	signInBox  cipher.AEAD
}

func deriveKeys(cfg Config) (derivedKeys, error) {
	ring, err := DeriveKeyring(cfg.DeskKeys...)
	if err != nil {
		return derivedKeys{}, err
	}
	if cfg.KeyExpired != nil {
		ring = ring.WithExpiry(func(id byte) bool { return cfg.KeyExpired(id, cfg.Now()) })
	}

	oldest := cfg.DeskKeys[len(cfg.DeskKeys)-1].Secret
	instance, errI := hkdf.Key(sha256.New, oldest, nil, "refdesk mail instance", 8)
	mailboxKey, errM := hkdf.Key(sha256.New, oldest, nil, "refdesk mailboxes", 32)
	boxKey, errB := hkdf.Key(sha256.New, oldest, nil, "refdesk mail accounts", 32)
	block, err := aes.NewCipher(boxKey)
	if err := errors.Join(errI, errM, errB, err); err != nil {
		return derivedKeys{}, fmt.Errorf("derive the mail keys: %w", err)
	}

	defaultBox, err := cipher.NewGCMWithRandomNonce(block)
	return derivedKeys{
		keys:       ring.WithForks(cfg.Forks),
		instance:   hex.EncodeToString(instance),
		mailboxKey: mailboxKey,
		box:        cmp.Or(cfg.SecretBox, defaultBox),
		signInBox:  cmp.Or(cfg.SignInBox, defaultBox),
	}, err
}

func (k derivedKeys) boxFor(purpose string) cipher.AEAD {
	if purpose == signInPurpose {
		return k.signInBox
	}
	return k.box
}

// seal encrypts v as JSON, with purpose as the additional authenticated data.
func (k derivedKeys) seal(purpose string, v any) ([]byte, error) {
	text, err := json.Marshal(v)
	if err != nil {
		return nil, err
	}
	return k.boxFor(purpose).Seal(nil, nil, text, []byte(purpose)), nil
}

// open reverses seal. The purpose must match.
func (k derivedKeys) open(purpose string, sealed []byte, v any) error {
	text, err := k.boxFor(purpose).Open(nil, nil, sealed, []byte(purpose))
	if err != nil {
		return errors.New("it was encrypted with another desk's key")
	}
	return json.Unmarshal(text, v)
}
