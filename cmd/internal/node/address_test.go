// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
)

// TestNodeServesSharedURL sets the address on a node that runs: it goes by the name, links
// lead there, and status says that the name leads here. A name below localhost is this machine.
func TestNodeServesSharedURL(t *testing.T) {
	cfg := config.Default()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen = t.TempDir(), "127.0.0.1:0", ""
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	var log logBuffer
	withNode(t, cfg, &log, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		at := n.listeners.HTTP.Addr().String()
		_, port, _ := net.SplitHostPort(at)
		answers := func(host string) int {
			r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+at+"/api/v1/departments", nil)
			if err != nil {
				t.Fatal(err)
			}

			r.Host = host
			res, err := http.DefaultClient.Do(r)
			if err != nil {
				t.Fatal(err)
			}

			res.Body.Close()
			return res.StatusCode
		}

		if got := answers("desk.localhost:" + port); got != http.StatusMisdirectedRequest {
			t.Errorf("%d, before the desk has the address", got)
		}
		if err := ctl.Call(ctx, n.cfg.Desk.Dir, "setting set", desk.Setting{Name: desk.AddressSetting, Value: "http://desk.localhost:" + port + "/"}, nil); err != nil {
			t.Fatal(err)
		}

		var s health.Status
		for s.Address == nil || !s.Address.All {
			var err error
			s, err = n.monitor.Status(ctx)
			if err != nil || !lifetime.Sleep(ctx, 20*time.Millisecond) { // between two looks; ctx limits the wait
				t.Fatalf("got %+v, %v, want a shared URL that reaches the node", s.Address, err)
			}
		}

		if got := answers("desk.localhost:" + port); got != http.StatusOK || len(s.Problems) > 0 {
			t.Errorf("%d, and these problems: %q", got, s.Problems)
		}
		if got := n.faqLink("maps"); got != "http://desk.localhost:"+port+"/faq/maps" {
			t.Errorf("mails lead to %s", got)
		}
		http.DefaultClient.CloseIdleConnections()
	})
}
