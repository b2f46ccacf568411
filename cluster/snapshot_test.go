// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/internal/snapshot"
)

// A marker that lies before the log's first entry, as an earlier program may have left it, is made
// anew from the database.
func TestStaleSnapshotMarkerIsRepaired(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, func(c *Config) {
		c.segment = 8 << 10
		c.tune = func(r *raft.Config) {
			r.TrailingLogs = 10
			r.SnapshotThreshold = 20
			r.SnapshotInterval = 20 * time.Millisecond
		}
	})

	c := d.nodes["n0"]
	for i := 0; ; i++ {
		d.do("n0", setting(fmt.Sprint("s", i), "x"))
		if first, err := c.wal.FirstIndex(); err != nil || first > 50 {
			if err != nil {
				t.Fatal(err)
			}
			break
		}
	}

	want := d.countSettingChanges("n0")
	d.kill("n0")
	file := filepath.Join(d.dir, "n0", "snapshot", "marker.json")
	var k snapshot.Marker
	data, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(data, &k)
	}
	if err != nil {
		t.Fatal(err)
	}

	k.Index, k.Applied = 3, 3
	data, err = json.Marshal(k)
	if err == nil {
		err = os.WriteFile(file, data, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}

	d.open("n0")
	d.waitReady()
	d.do("n0", setting("after", "x"))
	if got := d.countSettingChanges("n0"); len(got) != len(want)+1 {
		t.Errorf("%d settings, want %d", len(got), len(want)+1)
	}
}
