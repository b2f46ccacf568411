// SPDX-License-Identifier: Apache-2.0

// Package stafftest serves the staff pages on an in-memory desk, for the tests of package staff and
// its subpackages. It imports them, so those tests must be in external test packages.
//
// Use the cheapest fixture that will do. [NewLibrary] handles a [Visitor]'s requests in process.
// [NewLive] adds an HTTP server and live boards for a [BoardClient]. [NewScreen] opens the pages in
// Chromium, and skips the test with -short.
package stafftest

import (
	"testing"

	"go.uber.org/goleak"

	"refdesk/gateway/auth/kdf/kdftest"
	"refdesk/gateway/web/webtest"
)

// Main runs a package's tests with one shared Chromium, and fails if they leak goroutines.
func Main(m *testing.M) {
	kdftest.UseCheapHash() // real password hashing would take a third of the time
	goleak.VerifyTestMain(webtest.Main{M: m})
}
