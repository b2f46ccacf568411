// SPDX-License-Identifier: Apache-2.0

package snapshot

import (
	"os"
	"path/filepath"
	"testing"
)

// While raft takes a snapshot a copy may come in that goes further. The snapshot, ready last, must
// not take its place.
func TestAnOlderMarkerDoesNotReplaceANewerOne(t *testing.T) {
	n := &Store{dir: t.TempDir()}
	copied := filepath.Join(n.dir, "received.db")
	if err := os.WriteFile(copied, []byte("a copy"), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, k := range []*Marker{
		{Version: Version, ID: "old", Index: 100},
		{Version: Version, ID: "copy", Index: 700, Copy: "received.db"},
		{Version: Version, ID: "late", Index: 650},
	} {
		if err := n.SaveMarker(k); err != nil {
			t.Fatal(err)
		}
	}

	if got := n.Newest(); got.ID != "copy" {
		t.Errorf("the newest is %q", got.ID)
	}
	if _, err := os.Stat(copied); err != nil {
		t.Errorf("the copy is gone: %v", err)
	}
	if err := n.SaveMarker(&Marker{Version: Version, ID: "older copy", Index: 600, Copy: "x.db"}); err == nil {
		t.Error("an older copy was taken")
	}
	if err := n.SaveMarker(&Marker{Version: Version, ID: "next", Index: 710}); err != nil || n.Newest().ID != "next" {
		t.Errorf("the next marker: %v", err)
	}
}
