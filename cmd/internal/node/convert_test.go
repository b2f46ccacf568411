// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/health"
)

func TestAdminSocketExplainsConversion(t *testing.T) {
	cfg := config.Default()
	cfg.Desk.Dir = t.TempDir()
	ctx, cancel := context.WithCancel(t.Context())
	c := &conversion{cfg: cfg, log: slog.New(slog.DiscardHandler), changed: lifetime.NewFlag()}
	defer c.tasks.Wait()
	defer cancel()

	for _, why := range []string{"Waiting for n1, n2.", "Waiting for n2."} {
		c.report(ctx, why)

		var s health.Status
		if err := ctl.Call(ctx, cfg.Desk.Dir, "status", nil, &s); err != nil || s.Summary != why || s.Ready || len(s.Problems) != 1 {
			t.Errorf("status: got %+v, %v; want %q as its only problem", s, err, why)
		}
		if err := ctl.Call(ctx, cfg.Desk.Dir, "backup", nil, nil); err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("another command: got %v, want a refusal with %q", err, why)
		}
	}
}
