// SPDX-License-Identifier: Apache-2.0

package keyring

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"refdesk/cluster/lib/disk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/datadir"
)

// pendingFile holds the new key during a rotation, until all nodes use it.
const pendingFile = "new-key.json"

// Pending is a new desk key that not all nodes use yet.
type Pending struct {
	Key   []byte
	Cert  []byte // this and the next two fields are as in desk.DeskKey
	CA    []byte `json:"Authority"`
	Older []byte
	Use   bool // switch to this key at the next start
}

// ActivatePending replaces desk.key with the pending key if it is this node's turn to switch. It
// keeps the old key under a dated name for earlier backups, and removes pendingFile once the
// database has the new CA. The node must be stopped.
func ActivatePending(cfg config.Config) error {
	dir := cfg.Desk.Dir
	next, err := ReadPending(dir)
	if err != nil || next == nil || !next.Use {
		return err
	}

	key, err := readCurrent(dir)
	if err != nil {
		return err
	}

	if bytes.Equal(key, next.Key) {
		if ca, _, err := datadir.ReadCA(cfg); err == nil && len(ca) > 0 && bytes.Equal(ca, next.Cert) {
			return os.Remove(filepath.Join(dir, pendingFile))
		}
		return nil
	}

	if err = disk.WriteFile(OldKeyFile(dir, key), key, 0o600); err == nil {
		err = disk.WriteFile(filepath.Join(dir, File), next.Key, 0o600)
	}
	if err != nil {
		return fmt.Errorf("install the new desk key: %w", err)
	}
	return nil
}

// OldKeyFile returns the path of the file that holds a replaced key, or an unused path if there is
// none. It never returns the file of another key, which earlier backups need.
func OldKeyFile(dir string, key []byte) string {
	names, _ := fs.Glob(os.DirFS(dir), File+".????-??-??*") // fails only for a malformed pattern
	for _, name := range names {
		path := filepath.Join(dir, name)
		if kept, err := os.ReadFile(path); err == nil && bytes.Equal(kept, key) {
			return path
		}
	}

	dated := File + "." + time.Now().Format(time.DateOnly)
	name := dated
	for i := 2; slices.Contains(names, name); i++ {
		name = fmt.Sprintf("%s.%d", dated, i)
	}
	return filepath.Join(dir, name)
}

// ReadPending returns the pending key in dir, or nil if there is none.
func ReadPending(dir string) (k *Pending, err error) {
	file := filepath.Join(dir, pendingFile)
	err = datadir.ReadJSON(file, &k)
	if err == nil && k != nil && len(k.Key) != KeySize {
		err = errors.New("it contains no key")
	}
	if err != nil {
		return nil, fmt.Errorf("read the desk's new key (%s): %w", file, err)
	}

	return k, nil
}

// Save writes the pending key to the data directory.
func (p *Pending) Save(dir string) error {
	data, err := json.Marshal(p)
	if err == nil {
		err = disk.WriteFile(filepath.Join(dir, pendingFile), data, 0o600)
	}
	if err != nil {
		return fmt.Errorf("save the new desk key: %w", err)
	}
	return nil
}

// PendingByHash returns the pending key in dir if it has the given hash, and otherwise nil.
func PendingByHash(dir, hash string) []byte {
	next, err := ReadPending(dir)
	if err != nil || next == nil || Hash(next.Key) != hash {
		return nil
	}
	return next.Key
}
