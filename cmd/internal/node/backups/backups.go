// SPDX-License-Identifier: Apache-2.0

// Package backups creates, schedules, prunes and restores backups. Package cluster/backup
// implements their format.
package backups

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/backup"
	"refdesk/cluster/blob"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/verify"
)

// Snapshot describes an unencrypted copy of the desk. Dir holds the database and the blobs, which
// are named by their hashes.
type Snapshot struct {
	Node, Desk, Dir, Database string
	Epoch, Seq                uint64
	Digest                    string
	Files                     int
	Missing                   []string
	Config                    string // TOML configuration for a single-node desk
}

// Result describes a finished backup.
type Result struct {
	Manifest backup.Manifest
	Bytes    int64
	Missing  []string // hashes of files that no node had
}

// Create backs up the desk running in dataDir to target. It encrypts with the desk key in keyFile,
// which defaults to the one in dataDir.
func Create(ctx context.Context, dataDir, target, keyFile string, report jobs.Progress) (r Result, err error) {
	key, err := keyring.ReadKey(cmp.Or(keyFile, filepath.Join(dataDir, keyring.File)))
	if err != nil {
		return r, err
	}

	var c Snapshot
	end, err := jobs.RunAndHold(ctx, dataDir, "backup", nil, &c, report)
	if err != nil {
		return r, err
	}
	defer end()

	from, err := c.source()
	if err != nil {
		return r, err
	}

	manifest := backup.Manifest{
		Program: buildinfo.Version,
		Desk:    c.Desk,
		Node:    c.Node,
		Made:    time.Now().UTC().Truncate(time.Second),
		Epoch:   c.Epoch,
		Seq:     c.Seq,
		Digest:  c.Digest,
		Missing: len(c.Missing),
	}

	m, err := backup.Write(ctx, target, key, manifest, from, func(done, total int64) { report("write", done, total) })
	if err != nil {
		return r, err
	}

	r = Result{Manifest: *m, Missing: c.Missing}
	for _, p := range m.Parts {
		r.Bytes += p.Size
	}
	return r, nil
}

// source returns the snapshot as input for backup.Write.
func (c Snapshot) source() (backup.Source, error) {
	s := backup.Source{Database: c.Database, Config: c.Config, Open: func(h blob.Hash) (io.ReadCloser, error) {
		return os.Open(filepath.Join(c.Dir, h.String()))
	}}

	entries, err := os.ReadDir(c.Dir)
	if err != nil {
		return s, fmt.Errorf("read the node's snapshot: %w; run this as the user who owns the directory", err)
	}

	for _, e := range entries {
		h, err := blob.ParseHash(e.Name())
		if err != nil {
			continue
		}

		info, err := e.Info()
		if err != nil {
			return s, fmt.Errorf("read the node's snapshot: %w", err)
		}
		s.Files = append(s.Files, blob.Ref{Hash: h, Size: info.Size()})
	}

	if len(s.Files) != c.Files {
		return s, fmt.Errorf("the node's snapshot has %d files, not %d; try again", len(s.Files), c.Files)
	}
	return s, nil
}

// RestoreResult describes a restored desk.
type RestoreResult struct {
	Manifest backup.Manifest
	Desk     string // the new desk's id
}

// Restore creates a new desk in dir from a backup. keyFile holds the original desk's key and
// defaults to the one in dir. The new desk gets a new CA, so surviving nodes of the original cannot
// connect to it. changes are applied to the restored records.
//
// prepare is called before the directory becomes usable, with the new CA, the TOML configuration
// from the backup, which is empty in old backups, and the old nodes' URLs.
func Restore(
	ctx context.Context,
	from, dir, keyFile string,
	changes []desk.Command,
	prepare func(a *clusterca.CA, config string, urls []string) error,
	report jobs.Progress,
) (r RestoreResult, err error) {
	b, err := verify.OpenBackup(ctx, from, report)
	if err != nil {
		return r, err
	}

	keyFile = cmp.Or(keyFile, filepath.Join(dir, keyring.File))
	if _, err := os.Stat(keyFile); errors.Is(err, fs.ErrNotExist) && keyFile != keyring.Stdin {
		return r, fmt.Errorf("%s is missing; a backup can only be decrypted with its desk's desk.key: pass that file with --key", keyFile)
	}

	key, err := keyring.ReadKey(keyFile)
	if err != nil {
		return r, err
	}
	if err := b.Unlock(key); err != nil {
		return r, err
	}

	r.Manifest = b.Manifest
	config, err := b.Configuration()
	if err != nil {
		return r, err
	}

	a, setCA, err := clusterca.Generate("refdesk", key)
	if err != nil {
		return r, err
	}

	var urls []string
	opts := cluster.RestoreOptions{
		Commands: append([]desk.Command{setCA}, changes...),
		Inspect:  func(src desk.ReadTx) { urls = desk.PublicURLs(src) },
		Beside:   func() error { return prepare(a, config, urls) },
	}
	r.Desk, err = cluster.Restore(ctx, b, dir, key, opts, func(step string) { report(step, 0, 0) })
	return r, err
}
