// SPDX-License-Identifier: Apache-2.0

// Package kdf holds the key derivation function for web passwords.
package kdf

import (
	"runtime"

	"golang.org/x/crypto/argon2"
)

// Argon2id derives a key like [argon2.IDKey]. It is a variable so that the tests of the staff
// pages, which sign in hundreds of times, can substitute a cheap hash.
var Argon2id = func(password, salt []byte, passes, memoryKiB uint32, lanes uint8, keyLen uint32) []byte {
	// Collect the working memory now, for the next call to reuse. Go lets the heap grow to twice
	// its live size, so each concurrent hash would otherwise count twice.
	defer runtime.GC()
	return argon2.IDKey(password, salt, passes, memoryKiB, lanes, keyLen)
}
