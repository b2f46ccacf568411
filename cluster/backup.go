// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/store"
)

// SavingDir is the subdirectory of the data directory for temporary files: database copies for
// backups, personal data exports and incoming uploads. It is emptied at startup. An erasure is not
// confirmed until the files that existed when it ran are gone.
const SavingDir = "saving"

// legacyExportGlob matches exports that early releases left in the data directory when killed.
const legacyExportGlob = "export-[0-9]*.zip"

// SavedState is an immutable snapshot of the desk at one log index: a copy of the database, plus hard
// links to the files that it references.
type SavedState struct {
	Dir        string // to be removed by the caller
	Database   string // path
	Desk       string // the desk's id
	Seq, Epoch uint64
	Digest     []byte
	Files      []blob.Ref // Dir/HASH
	Missing    []string   // hashes of files that no node has
}

// Path returns the path of the file with hash h in the snapshot.
func (s *SavedState) Path(h blob.Hash) string { return filepath.Join(s.Dir, h.String()) }

// Save takes an online snapshot inside the data directory. It fetches files that this node lacks
// from its peers.
func (c *Cluster) Save(ctx context.Context, progress func(what string, done, total int)) (_ *SavedState, err error) {
	if err := c.ensureDeskID(ctx); err != nil {
		return nil, err
	}

	c.Consensus.CatchUp(ctx)
	size, err := c.store.Size()
	if err != nil {
		return nil, err
	}
	if err := c.blobs.CheckSpace(size); err != nil {
		return nil, fmt.Errorf("copy the database: %w", err)
	}

	base := filepath.Join(c.cfg.Dir, SavingDir)
	if err := os.MkdirAll(base, 0o700); err != nil {
		return nil, fmt.Errorf("copy the database: %w", err)
	}

	s := &SavedState{}
	s.Dir, err = os.MkdirTemp(base, "")
	if err != nil {
		return nil, fmt.Errorf("copy the database: %w", err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, os.RemoveAll(s.Dir))
		}
	}()

	progress("copy the database", 0, 0)
	s.Database = filepath.Join(s.Dir, store.File)
	if _, err := c.store.Copy(s.Database); err != nil {
		return nil, err
	}

	hashes, err := s.readMetadata()
	if err != nil {
		return nil, err
	}
	return s, c.linkFiles(ctx, s, hashes, progress)
}

// ensureDeskID assigns the desk an ID if it has none. Without a quorum it only logs a warning.
func (c *Cluster) ensureDeskID(ctx context.Context) error {
	id, err := consensus.Get(ctx, c.Consensus, desk.DeskID)
	if err != nil || id != "" {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()

	admin := desk.Actor{Kind: desk.AdminKind, ID: c.cfg.ID}
	result, err := c.Do(ctx, desk.Request{Actor: admin, Command: desk.DeskIDCommand(rand.Text())})
	if err == nil {
		err = c.WaitApplied(ctx, result.Seq)
	}
	if err != nil {
		c.log.Warn("failed to assign the desk an ID", "err", err)
	}
	return nil
}

// readMetadata fills in s from the copied database and returns the hashes of its files.
func (s *SavedState) readMetadata() (hashes []blob.Hash, err error) {
	err = store.Read(s.Database, func(src desk.ReadTx) (err error) {
		at := desk.CurrentCursor(src)
		s.Seq = at.Seq
		s.Epoch = at.Epoch
		s.Desk = desk.DeskID(src)
		s.Digest = desk.Digest(src)
		hashes, _, err = referencedFiles(src) // a malformed hash has no file to save
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read snapshot: %w", err)
	}

	return hashes, nil
}

// linkFiles hard-links the files into the snapshot.
func (c *Cluster) linkFiles(ctx context.Context, s *SavedState, hashes []blob.Hash, progress func(what string, done, total int)) error {
	for i, h := range hashes {
		if err := ctx.Err(); err != nil {
			return err
		}

		progress("gather the files", i, len(hashes))
		if err := c.Files.EnsureLocal(ctx, h); consensus.HasCode(err, desk.NotFound) {
			s.Missing = append(s.Missing, h.String())
			continue
		} else if err != nil {
			return fmt.Errorf("get file %s: %w", h, err)
		}

		if err := c.blobs.Link(h, s.Path(h)); err != nil {
			return err
		}

		info, err := os.Stat(s.Path(h))
		if err != nil {
			return err
		}
		s.Files = append(s.Files, blob.Ref{Hash: h, Size: info.Size()})
	}
	return nil
}

// cleanTempFiles removes the leftovers of an interrupted backup or export. It fails if a restore
// into the directory was interrupted.
func (c *Cluster) cleanTempFiles() error {
	if err := checkNotRestoring(c.cfg.Dir); err != nil {
		return err
	}
	if err := os.RemoveAll(filepath.Join(c.cfg.Dir, SavingDir)); err != nil {
		return fmt.Errorf("clean up interrupted backup: %w", err)
	}
	if err := os.MkdirAll(filepath.Join(c.cfg.Dir, SavingDir), 0o700); err != nil {
		return fmt.Errorf("create temporary directory: %w", err)
	}

	left, err := filepath.Glob(filepath.Join(c.cfg.Dir, legacyExportGlob))
	for _, file := range left {
		err = errors.Join(err, os.Remove(file))
	}
	return err
}

// listTempFiles lists the files in the node's SavingDir.
func listTempFiles(dir string) ([]string, error) {
	entries, err := os.ReadDir(filepath.Join(dir, SavingDir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}

	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names, err
}

// waitTempFilesGone waits until the files now in SavingDir have been removed. If interrupt is set
// first, it returns false and leaves it set.
func waitTempFilesGone(ctx context.Context, dir string, interrupt lifetime.Flag) (bool, error) {
	before, err := listTempFiles(dir)
	for err == nil && len(before) > 0 {
		select {
		case <-ctx.Done():
			return false, ctx.Err()
		case <-interrupt:
			interrupt.Set()
			return false, nil
		case <-time.After(tempFilePollInterval):
		}

		var left []string
		left, err = listTempFiles(dir)
		before = slices.DeleteFunc(before, func(name string) bool { return !slices.Contains(left, name) })
	}

	return err == nil, err
}

// tempFilePollInterval is how often waitTempFilesGone checks.
const tempFilePollInterval = time.Second
