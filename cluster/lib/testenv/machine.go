// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"os"
	"testing"
)

// SkipMissing skips a test because the machine lacks something, or fails it if CI=true.
func SkipMissing(t testing.TB, why string) {
	t.Helper()
	if os.Getenv("CI") == "true" {
		t.Fatal(why)
	}
	t.Skip(why)
}

// ClockEnv names the environment variable with the clock offset, in seconds, for binaries built
// with the .ci/shifted-clock overlay.
const ClockEnv = "REFDESK_TEST_CLOCK"

// NeedRealClock skips a test under `make other-day`. Third-party browsers, clients and servers use
// the real clock, and would see certificates and cookies dated in the future.
func NeedRealClock(t testing.TB) {
	t.Helper()
	if os.Getenv(ClockEnv) != "" {
		t.Skip("it needs the real clock")
	}
}

// Integration marks a test that needs more than Go: a browser, a third-party client or server,
// root, or the git history. It runs only with REFDESK_INTEGRATION=1, which make sets, and never
// under -short.
func Integration(t testing.TB) {
	t.Helper()
	if testing.Short() || os.Getenv("REFDESK_INTEGRATION") != "1" {
		t.Skip("integration test: run make test-integration, or set REFDESK_INTEGRATION=1 and omit -short")
	}
}

// SkipIfShort marks a test that needs only Go, but takes several seconds. It skips the test under
// -short, which `make test` and `make test-all` pass.
func SkipIfShort(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("long test")
	}
}

// Size returns short under -short, and full otherwise. Use it for the number of rounds or the
// amount of data in a test.
func Size[T any](short, full T) T {
	if testing.Short() {
		return short
	}
	return full
}
