// SPDX-License-Identifier: Apache-2.0

// Package kdftest makes password hashing cheap for tests that sign in many times. The real function is
// tested in gateway/auth, and by every test of the real binary.
package kdftest

import (
	"crypto/sha256"
	"slices"

	"refdesk/gateway/auth/kdf"
)

// UseCheapHash replaces [kdf.Argon2id] with SHA-256. Call it from TestMain.
func UseCheapHash() {
	kdf.Argon2id = func(password, salt []byte, _, _ uint32, _ uint8, keyLen uint32) []byte {
		sum := sha256.Sum256(slices.Concat(salt, password))
		return sum[:keyLen]
	}
}
