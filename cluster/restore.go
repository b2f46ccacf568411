// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"refdesk/cluster/backup"
	"refdesk/cluster/blob"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/store"
)

// restoreDir is the staging subdirectory of a restore. Open fails while it exists.
const restoreDir = "restoring"

// checkNotRestoring fails if a restore into dir was interrupted.
func checkNotRestoring(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, restoreDir)); err == nil {
		return fmt.Errorf("a restore into %s was interrupted; run refdesk restore again", dir)
	}
	return nil
}

// KeyFile is the name of the file with the desk's key in a node's directory.
const KeyFile = "desk.key"

// restore is a restore in progress. If it is interrupted after any of its steps, it can be repeated.
type restore struct {
	from    *backup.Backup
	dir     string
	key     []byte
	options RestoreOptions
	lock    *os.File
	id      string
}

// RestoreOptions adds steps to a restore. They run again if an interrupted restore is repeated.
type RestoreOptions struct {
	Commands []desk.Command    // applied as an admin before the desk first starts
	Inspect  func(desk.ReadTx) // reads the restored records, before Beside; optional
	Beside   func() error      // writes accompanying files, such as the configuration; optional
}

// Restore creates a new desk in dir from a backup and returns its ID. The directory may contain
// only the desk key or the leftovers of an interrupted restore. The desk starts as a single node,
// which others can join.
func Restore(
	ctx context.Context, from *backup.Backup, dir string, key []byte, options RestoreOptions, progress func(step string),
) (id string, err error) {
	dir, err = filepath.Abs(dir)
	if err != nil {
		return "", err
	}

	r := &restore{from: from, dir: dir, key: key, options: options, id: rand.Text()}
	if err := r.begin(); err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, disk.Unlock(r.lock)) }()

	for _, s := range []struct {
		what string
		do   func(context.Context) error
	}{
		{"extract the database", r.extractDatabase},
		{"extract the files", r.extractFiles},
		{"initialise the new desk", r.resetRecords},
		{"write the key", r.putKey},
		{"move the files into place", r.move(filesDir)},
		{"move the key into place", r.move(KeyFile)},
		{"move the database into place", r.move(store.File)},
		{"write the remaining files", r.writeExtraFiles},
		{"end", r.finish},
	} {
		progress(s.what)
		if err := ctx.Err(); err != nil {
			return "", err
		}
		if err := s.do(ctx); err != nil {
			return "", fmt.Errorf("%s: %w", s.what, err)
		}
	}

	return r.id, nil
}

// filesDir is the name of the directory with the desk's files.
const filesDir = "blobs"

func (r *restore) staged(name string) string { return filepath.Join(r.dir, restoreDir, name) }

// begin locks the directory and removes the leftovers of an interrupted restore. It refuses a
// directory that contains a desk.
func (r *restore) begin() error {
	entries, err := os.ReadDir(r.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("check the target directory: %w; choose one that is empty or doesn't exist yet", err)
	}

	resuming := slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == restoreDir })
	for _, e := range entries {
		name := e.Name()
		leftover := name == restoreDir || name == filesDir || !e.IsDir() || name == store.File // Beside may write files here
		allowed := name == KeyFile || name == disk.LostAndFound || (resuming && leftover)
		if !allowed {
			return fmt.Errorf("%s is not empty: it contains %s; choose a directory that is empty or doesn't exist yet", r.dir, name)
		}
	}

	if own, err := os.ReadFile(filepath.Join(r.dir, KeyFile)); err == nil && !bytes.Equal(own, r.key) {
		return fmt.Errorf("%s contains a %s that doesn't match the backup; move it elsewhere", r.dir, KeyFile)
	}
	if err := os.MkdirAll(r.staged(""), 0o700); err != nil {
		return fmt.Errorf("create directory: %w; choose another, or change its owner", err)
	}

	r.lock, err = os.Open(r.staged(""))
	if err != nil {
		return fmt.Errorf("create directory: %w", err)
	}
	if err := disk.Lock(r.lock); err != nil {
		return errors.Join(fmt.Errorf("another restore into %s is under way; wait for it", r.dir), r.lock.Close())
	}
	if err := errors.Join(r.clear(), disk.SyncDir(r.dir)); err != nil {
		return errors.Join(fmt.Errorf("clean up interrupted restore: %w", err), disk.Unlock(r.lock))
	}

	return nil
}

func (r *restore) clear() error {
	err := disk.RemoveContents(r.staged(""))
	return errors.Join(err, os.RemoveAll(filepath.Join(r.dir, filesDir)), os.RemoveAll(filepath.Join(r.dir, store.File)))
}

func (r *restore) extractDatabase(ctx context.Context) error {
	if err := r.from.Database(ctx, r.staged(store.File)); err != nil {
		return err
	}
	_, err := store.Inspect(r.staged(store.File))
	return err
}

func (r *restore) extractFiles(ctx context.Context) error {
	s, err := blob.Open(r.staged(filesDir))
	if err != nil {
		return err
	}
	return r.from.Files(ctx, func(ref blob.Ref, content io.Reader) error { return s.PutRef(ctx, ref, content) })
}

// resetRecords opens the database, converts records from below desk.Floor, and turns them into those
// of a new desk.
func (r *restore) resetRecords(context.Context) (err error) {
	s, err := store.Open(r.staged(""))
	if err != nil {
		return err
	}
	defer func() {
		// Only the database moves into place, so remove its auxiliary files.
		err = errors.Join(err, s.Close(),
			os.Remove(r.staged("clean")), os.Remove(r.staged("lock")),
			os.RemoveAll(r.staged(store.File+"-wal")), os.RemoveAll(r.staged(store.File+"-shm")))
	}()

	tx, err := s.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()

	if _, err := desk.Migrate(tx, nil); err != nil {
		return err
	}
	if err := desk.ResetAfterRestore(tx, r.id); err != nil {
		return err
	}

	now := desk.LastStamp(tx)
	for _, x := range r.options.Commands {
		request := desk.Request{Actor: desk.Actor{Kind: desk.AdminKind, ID: "restore"}, Command: x}
		if _, _, err := desk.Apply(tx, desk.Envelope{Request: request, Stamp: now}); err != nil {
			return err
		}
	}

	if r.options.Inspect != nil {
		r.options.Inspect(tx)
	}

	tx.ResetApplied()
	return tx.Commit()
}

func (r *restore) writeExtraFiles(context.Context) error {
	if r.options.Beside == nil {
		return nil
	}
	return r.options.Beside()
}

func (r *restore) putKey(context.Context) error {
	return os.WriteFile(r.staged(KeyFile), r.key, 0o600)
}

// move returns a step that durably moves a file or directory out of the staging directory.
func (r *restore) move(name string) func(context.Context) error {
	return func(context.Context) error {
		if f, err := os.Open(r.staged(name)); err == nil {
			if err := errors.Join(f.Sync(), f.Close()); err != nil {
				return err
			}
		}

		if err := os.Rename(r.staged(name), filepath.Join(r.dir, name)); err != nil {
			return err
		}
		return errors.Join(disk.SyncDir(r.staged("")), disk.SyncDir(r.dir))
	}
}

// finish commits the restore by removing the staging directory.
func (r *restore) finish(context.Context) error {
	if err := os.Remove(r.staged("")); err != nil {
		return err
	}
	return disk.SyncDir(r.dir)
}
