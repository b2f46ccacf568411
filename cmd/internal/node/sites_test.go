// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/keyring"
)

// The websites of a node's file are added to the desk's, where staff change them. What they have
// removed doesn't come back from the file.
func TestConfiguredSitesAreSynced(t *testing.T) {
	cfg := config.Default()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen = t.TempDir(), "127.0.0.1:0", "127.0.0.1:0"
	cfg.HTTP.Sites = []string{"https://www.library.example", "https://Old.library.example:443"}
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	var log logBuffer
	shows := func(ctx context.Context, n *Node, when string, want ...string) {
		t.Helper()
		for !slices.Equal(n.web.Sites(), want) {
			if !lifetime.Sleep(ctx, 20*time.Millisecond) { // between two looks; ctx limits the wait
				t.Fatalf("%s, the button may stand on %q, want %q", when, n.web.Sites(), want)
			}
		}
	}

	change := func(ctx context.Context, n *Node, c *desk.ChangeSites) {
		t.Helper()
		if err := n.store.DoAsAdmin(ctx, c); err != nil {
			t.Fatal(err)
		}
	}

	withNode(t, cfg, &log, func(ctx context.Context, n *Node, reread chan<- config.Config) {
		shows(ctx, n, "at the start", "https://old.library.example", "https://www.library.example")
		for !n.sites.Synced() {
			if !lifetime.Sleep(ctx, 20*time.Millisecond) { // between two looks; ctx limits the wait
				t.Fatal("the desk doesn't get the websites")
			}
		}

		change(ctx, n, &desk.ChangeSites{
			Add:    []string{"https://new.library.example"},
			Remove: []string{"https://old.library.example"},
		})
		shows(ctx, n, "after a change by staff", "https://new.library.example", "https://www.library.example")
		if err := n.store.DoAsAdmin(ctx, &desk.SetSetting{Setting: desk.Setting{Name: desk.CampusSetting, Value: "192.0.2.0/24"}}); err != nil {
			t.Fatal(err)
		}

		for len(n.web.CampusNetworks()) != 1 {
			if !lifetime.Sleep(ctx, 20*time.Millisecond) { // between two looks; ctx limits the wait
				t.Fatal("the web server doesn't learn the campus's networks")
			}
		}

		cfg = cfg.Clone()
		cfg.HTTP.Sites = []string{"https://old.library.example", "https://shop.example"}
		reread <- cfg
		shows(ctx, n, "after a change of the file", "https://new.library.example", "https://shop.example")
	})

	withNode(t, cfg, &log, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		if got := n.web.Sites(); !slices.Equal(got, []string{"https://new.library.example", "https://shop.example"}) {
			t.Errorf("after another start, they are %q", got)
		}
	})
}
