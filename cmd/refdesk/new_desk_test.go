// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/nodetest"
)

// serveNewDesk creates a desk with init and serves it until the test ends. It returns a function that runs
// a command against it.
func serveNewDesk(t *testing.T) func(args ...string) (code int, stdout, stderr string) {
	t.Helper()
	t.Setenv("TMPDIR", os.TempDir()) // serve changes it
	dir := filepath.Join(t.TempDir(), "desk")
	if code := run(t.Context(), []string{"init", dir, "--http", testenv.FreeAddr(t), "--xmpp", ""}, io.Discard, t.Output()); code != 0 {
		t.Fatalf("init: got exit status %d, want 0", code)
	}

	ctx, stop := context.WithTimeout(t.Context(), testenv.Timeout)
	ended := make(chan int)
	go func() { ended <- run(ctx, []string{"serve", dir}, io.Discard, io.Discard) }()
	t.Cleanup(func() { stop(); <-ended })
	nodetest.MustSucceed(t, health.WaitReady(ctx, filepath.Join(dir, "data")))

	return func(args ...string) (code int, stdout, stderr string) {
		var out, errOut bytes.Buffer
		code = run(ctx, append(args, "--dir", dir), &out, &errOut)
		return code, out.String(), errOut.String()
	}
}
