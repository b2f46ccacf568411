// SPDX-License-Identifier: Apache-2.0

// Package datadir reads and writes the state in a node's data directory that is needed while the
// node is stopped.
package datadir

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/shell"
)

// DemoFile is the file in which "refdesk demo" keeps its state, beside its nodes' directories.
const DemoFile = "demo.json"

// ReadJSON decodes a file into v. A missing file leaves v unchanged.
func ReadJSON(file string, v any) error {
	data, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return json.Unmarshal(data, v)
}

// View runs f on the node's database without opening the cluster.
func View(cfg config.Config, f func(desk.Reader) error) error {
	return store.Peek(filepath.Join(cfg.Desk.Dir, store.File), func(src desk.ReadTx) error {
		return desk.View(src, desk.NodeActor(cfg.Cluster.ID), f)
	})
}

// ReadCA returns the cluster CA's certificate and encrypted key from the database, or nil if there
// is none.
func ReadCA(cfg config.Config) (ca, sealed []byte, err error) {
	err = View(cfg, func(r desk.Reader) (err error) {
		ca, sealed, err = r.CA()
		return err
	})
	if errors.Is(err, fs.ErrNotExist) || desk.IsNotFound(err) {
		return nil, nil, nil
	}
	return ca, sealed, err
}

// CheckNotRunning returns an error if a node is running in dir.
func CheckNotRunning(ctx context.Context, dir string) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()

	var s struct{ ID string }
	if err := ctl.Call(ctx, dir, "status", nil, &s); err != nil {
		return nil
	}
	return fmt.Errorf("%s is already running there; check it with refdesk status --dir %s", s.ID, shell.Word(dir))
}

// NearestExisting returns path if it exists, and otherwise its closest existing ancestor.
func NearestExisting(path string) string {
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) || path == filepath.Dir(path) {
		return path
	}
	return NearestExisting(filepath.Dir(path))
}
