// SPDX-License-Identifier: Apache-2.0

package datadir

import (
	"encoding/json"
	"fmt"
	"path/filepath"

	"refdesk/cluster/lib/disk"
)

// joinedFile lists the peers of the cluster that the node joined. Its presence keeps the node from
// bootstrapping a cluster of its own.
const joinedFile = "joined.json"

// WriteJoined records the peer addresses, by node ID, of the cluster that the node joined.
func WriteJoined(dir string, members map[string]string) error {
	data, err := json.Marshal(members)
	if err != nil {
		return err
	}
	if err := disk.WriteFile(filepath.Join(dir, joinedFile), data, 0o600); err != nil {
		return fmt.Errorf("save cluster membership: %w", err)
	}
	return nil
}

// ReadJoined returns what WriteJoined recorded, or nil if the node never joined a cluster.
func ReadJoined(dir string) (members map[string]string, err error) {
	if err := ReadJSON(filepath.Join(dir, joinedFile), &members); err != nil {
		return nil, fmt.Errorf("read saved cluster membership: %w", err)
	}
	return members, nil
}
