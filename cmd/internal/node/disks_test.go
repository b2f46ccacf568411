// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
)

// The alert about a disk says the same as the status.
func TestDiskAlert(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	heard := make(chan string, 10)
	srv := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var alert struct{ Kind, Text string }
		if err := json.NewDecoder(r.Body).Decode(&alert); err != nil {
			t.Error(err)
		}
		if alert.Kind == "nodes" {
			heard <- alert.Text
		}
	}))
	defer srv.Close()

	cfg := config.Default()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen, cfg.Alarm.Targets = t.TempDir(), "127.0.0.1:0", "", []string{"webhook " + srv.URL}
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	free, err := disk.FreeSpace(cfg.Desk.Dir)
	if err != nil {
		t.Fatal(err)
	}

	cfg.Cluster.Reserve = int(free / 2 >> 20) // so that this disk has too little for files
	var log logBuffer
	withNode(t, cfg, &log, func(ctx context.Context, _ *Node, _ chan<- config.Config) {
		select {
		case text := <-heard:
			var s health.Status
			if err := ctl.Call(ctx, cfg.Desk.Dir, "status", nil, &s); err != nil {
				t.Fatal(err)
			}
			if !slices.ContainsFunc(s.Problems, func(p string) bool { return strings.Contains(text, p) }) {
				t.Errorf("the alert says %q, the status %q", text, s.Problems)
			}
		case <-ctx.Done():
			t.Fatalf("there is no alert; the log says\n%s", log.String())
		}
	})
}
