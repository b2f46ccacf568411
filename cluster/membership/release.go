// SPDX-License-Identifier: Apache-2.0

package membership

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/wire"
)

// releaseKind is the kind of hint that carries a node's release. It accompanies each ping, whose
// format has no room for more fields.
const releaseKind = "release"

// release describes the software that a node runs.
type release struct {
	Version     string `json:"version"`
	Hold        bool   `json:"hold"`
	SearchModel string `json:"search_model,omitempty"`
	Unicode     string `json:"unicode,omitempty"` // see Config.Unicode; "" = unknown
}

func (m *Members) ownRelease() release {
	r := release{Version: m.cfg.Version, Hold: m.cfg.Hold, Unicode: m.cfg.Unicode}
	if m.cfg.SearchModel != nil {
		r.SearchModel = m.cfg.SearchModel()
	}
	return r
}

func (m *Members) announceRelease() error {
	data, err := json.Marshal(m.ownRelease())
	if err != nil {
		return err
	}
	return m.port.Hint(wire.Hint{Kind: releaseKind, Data: data})
}

// setRelease records a peer's announcement. It ignores a malformed one.
func (t *peerTracker) setRelease(from string, data []byte) {
	var r release
	if json.Unmarshal(data, &r) != nil {
		return
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	t.releases[from] = r
}

// announcedReleases returns what each peer ran when it was last seen.
func (t *peerTracker) announcedReleases() map[string]release {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.releases)
}

// UnicodeDifference describes how the peers' Unicode versions differ from this node's, or returns "".
// A node that has just started may have heard from none, so it waits up to silenceTimeout for the first.
func (m *Members) UnicodeDifference() string {
	if m.port == nil {
		return ""
	}

	releases := m.tracker.announcedReleases()
	deadline := time.Now().Add(silenceTimeout)
	for len(releases) == 0 && time.Now().Before(deadline) && lifetime.Sleep(m.ctx, retryPause) {
		releases = m.tracker.announcedReleases()
	}

	_, removed, _ := m.node.RecordedNodes(m.ctx) // on error, a removed node may be named too
	for _, n := range removed {
		delete(releases, n.ID)
	}
	return describeUnicodeDifference(m.cfg.Unicode, releases)
}

// describeUnicodeDifference lists the peers that have announced another Unicode version than own.
func describeUnicodeDifference(own string, releases map[string]release) string {
	var others []string
	for _, id := range slices.Sorted(maps.Keys(releases)) {
		if version := releases[id].Unicode; version != "" && version != own {
			others = append(others, version+" on "+id)
		}
	}

	if len(others) == 0 {
		return ""
	}
	return fmt.Sprintf("%s on this node, %s", own, strings.Join(others, ", "))
}
