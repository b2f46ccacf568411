// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/health"
)

// Until a new index has the oldest chat, the pages and the status say that it is being built.
func TestSearchIndexFillsAfterStart(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	d.do(desk.PatronActor("p1"), &desk.OpenChat{ID: "1", Department: department, Question: "An atlas of Patagonia", Node: d.node.ReplicatedStore().NodeID})
	d.assertText(d.staffPage("/search?q=atlas", nil), "Patagonia")
	for range 40 {
		d.as("admin", &desk.OpenTicket{Department: department, Text: strings.Repeat("Where are the globes? ", 600)})
	}

	d.stop()
	d.must(os.RemoveAll(filepath.Join(d.cfg.Desk.Dir, "search")))
	d.start()
	testenv.Eventually(t, "the index is complete", func() bool {
		var s health.Status
		d.must(ctl.Call(t.Context(), d.cfg.Desk.Dir, "status", nil, &s))
		for _, path := range []string{"/search", "/search?q=atlas"} {
			if page := d.staffPage(path, nil); !strings.Contains(page, "Patagonia") {
				d.assertText(page, "being built")
				d.assertText(s.Indexing, "being built")
			}
		}
		return s.Indexing == ""
	})
}
