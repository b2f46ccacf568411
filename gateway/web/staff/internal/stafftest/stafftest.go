// SPDX-License-Identifier: Apache-2.0

// Package stafftest serves the staff pages on an in-memory desk, for the tests of package staff and
// its subpackages. It imports them, so those tests must be in external test packages.
//
// Use the cheapest fixture that will do. [NewLibrary] handles a [Visitor]'s requests in process.
// [NewLive] adds an HTTP server and live boards for a [BoardClient]. [NewScreen] opens the pages in
// Chromium, and skips the test with -short.
package stafftest

import (
	"crypto/sha256"
	"slices"
	"testing"

	"go.uber.org/goleak"

	"refdesk/gateway/auth/kdf"
	"refdesk/gateway/web/webtest"
)

// Main runs a package's tests with one shared Chromium, and fails if they leak goroutines.
func Main(m *testing.M) {
	// Real password hashing would take a third of the time. It is tested in gateway/auth.
	kdf.Argon2id = func(password, salt []byte, _, _ uint32, _ uint8, keyLen uint32) []byte {
		sum := sha256.Sum256(slices.Concat(salt, password))
		return sum[:keyLen]
	}
	goleak.VerifyTestMain(webtest.Main{M: m})
}
