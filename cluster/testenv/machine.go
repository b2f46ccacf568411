// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"os"
	"testing"
)

// Missing skips a test because the machine lacks something, or fails it if CI=true.
func Missing(t testing.TB, why string) {
	t.Helper()
	if os.Getenv("CI") == "true" {
		t.Fatal(why)
	}
	t.Skip(why)
}

// ClockEnv holds the seconds by which the clock is ahead in programs that were built with the overlay of .ci/shifted-clock.
const ClockEnv = "REFDESK_TEST_CLOCK"

// NeedRealClock skips a test under `make other-day`. It is for tests with browsers, clients and servers that aren't built here: their
// clocks aren't shifted, so certificates and cookies would come from their future.
func NeedRealClock(t testing.TB) {
	t.Helper()
	if os.Getenv(ClockEnv) != "" {
		t.Skip("it needs the real clock")
	}
}

// Integration marks a test that needs more than Go: a browser, a third-party client or server,
// root, or the git history. It skips the test under -short, which `make test` passes.
// `make test-integration` runs it.
func Integration(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("integration test")
	}
}
