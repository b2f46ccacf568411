// SPDX-License-Identifier: Apache-2.0

package membership

import (
	"encoding/json"
	"time"

	"refdesk/cluster/wire"
)

// releaseKind is the kind of hint that carries a node's release. It accompanies each ping, whose
// format has no room for more fields. Releases up to 0.5.0 neither send nor read it.
const releaseKind = "release"

// release describes the software that a node runs.
type release struct {
	Version     string `json:"version"`
	Hold        bool   `json:"hold"`
	SearchModel string `json:"search_model,omitempty"`

	received time.Time
}

func (m *Members) ownRelease() release {
	r := release{Version: m.cfg.Version, Hold: m.cfg.Hold}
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
func (t *peerTracker) setRelease(from string, data []byte, now time.Time) {
	r := release{received: now}
	if json.Unmarshal(data, &r) != nil {
		return
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	t.releases[from] = r
}

// releaseOf returns what a node ran when it was last seen. The result is zero if the node has
// stopped announcing its release, as it does after a rollback.
func (t *peerTracker) releaseOf(node string) release {
	t.mu.Lock()
	defer t.mu.Unlock()

	r := t.releases[node]
	if t.lastSeen[node].Sub(r.received) > silenceTimeout {
		return release{}
	}
	return r
}
