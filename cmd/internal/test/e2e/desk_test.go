// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"testing"

	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/web/webtest"
)

func TestMain(m *testing.M) { demotest.Main(webtest.Main{M: m}) }

// runningDemo is a demo with the methods that only this package's tests need.
type runningDemo struct{ *demotest.Demo }

// start is demotest.Start for this package.
func start(t testing.TB, n int, flags ...string) *runningDemo {
	t.Helper()
	return &runningDemo{demotest.Start(t, n, flags...)}
}

// startProgram is like start, but runs the given binary.
func startProgram(t testing.TB, program string, n int, flags ...string) *runningDemo {
	t.Helper()
	return &runningDemo{demotest.StartProgram(t, program, n, flags...)}
}
