// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"errors"
)

// NewCipher derives the AES-GCM cipher for second factors and forms from one secret. The cipher
// generates its own nonces.
func NewCipher(secret []byte) cipher.AEAD {
	block, errKey := aes.NewCipher(macOf(secret, "second factors", ""))
	box, err := cipher.NewGCMWithRandomNonce(block)
	if err := errors.Join(errKey, err); err != nil {
		panic(err) // a SHA-256 MAC is always a valid AES key
	}
	return box
}

// sealText encrypts text and returns it in base64.
func sealText(box cipher.AEAD, additionalData, text string) string {
	return base64.RawURLEncoding.EncodeToString(box.Seal(nil, nil, []byte(text), []byte(additionalData)))
}

// openText reverses sealText.
func openText(box cipher.AEAD, additionalData, sealed string) (text string, ok bool) {
	ciphertext, err := base64.RawURLEncoding.DecodeString(sealed)
	if err != nil {
		return "", false
	}

	plaintext, err := box.Open(nil, nil, ciphertext, []byte(additionalData))
	return string(plaintext), err == nil
}
