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
	"refdesk/cluster/disk"
	"refdesk/cluster/store"
)

// restoring is the subdirectory in which a restore works. While it exists, its parent isn't taken for a desk.
const restoring = "restoring"

// KeyFile is the name of the file with the desk's key in a node's directory.
const KeyFile = "desk.key"

// restore is a restore in progress. If it is interrupted after any of its steps, it can be repeated.
type restore struct {
	from *backup.Backup
	dir  string
	key  []byte
	with RestoreOptions
	lock *os.File
	id   string
}

// RestoreOptions says what a restored desk gets besides its old records. Both are repeated if the restore is repeated.
type RestoreOptions struct {
	Commands []desk.Command // applied to the records, as an administrator, before anybody sees them
	Beside   func() error   // writes files that belong beside the data directory; nil = none
}

// Restore creates a new desk from a backup, in dir. The directory may contain only the desk's key, or the leftovers of an
// interrupted restore. Restore returns the new desk's id. The first node that starts on it is the whole desk; others can join.
func Restore(ctx context.Context, from *backup.Backup, dir string, key []byte, with RestoreOptions, note func(step string)) (id string, err error) {
	if dir, err = filepath.Abs(dir); err != nil {
		return "", err
	}
	r := &restore{from: from, dir: dir, key: key, with: with, id: rand.Text()}
	if err := r.begin(); err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, disk.Unlock(r.lock)) }()
	for _, s := range []struct {
		what string
		do   func(context.Context) error
	}{
		{"take out the database", r.database},
		{"take out the files", r.files},
		{"make it a new desk", r.renew},
		{"put the key beside it", r.putKey},
		{"move the files into place", r.move(filesDir)},
		{"move the key into place", r.move(KeyFile)},
		{"move the database into place", r.move(store.File)},
		{"write what belongs beside it", r.beside},
		{"end", r.end},
	} {
		note(s.what)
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

func (r *restore) work(name string) string { return filepath.Join(r.dir, restoring, name) }

// begin locks the directory and removes the leftovers of an interrupted restore. It refuses a directory that contains a desk.
func (r *restore) begin() error {
	there, err := os.ReadDir(r.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("look at the place: %w; name a directory that is empty or doesn't exist yet", err)
	}
	again := slices.ContainsFunc(there, func(e fs.DirEntry) bool { return e.Name() == restoring })
	for _, e := range there {
		name := e.Name()
		ours := name == KeyFile || again && (name == restoring || name == filesDir || name == store.File || !e.IsDir()) // Beside may write here
		if !ours {
			return fmt.Errorf("%s is not empty: it has %s; name a directory that is empty or doesn't exist yet", r.dir, name)
		}
	}
	if own, err := os.ReadFile(filepath.Join(r.dir, KeyFile)); err == nil && !bytes.Equal(own, r.key) {
		return fmt.Errorf("%s holds another %s than that of the backup; take it away", r.dir, KeyFile)
	}
	if err := os.MkdirAll(r.work(""), 0o700); err != nil {
		return fmt.Errorf("make the directory: %w; choose another, or change its owner", err)
	}
	if r.lock, err = os.Open(r.work("")); err != nil {
		return fmt.Errorf("make the directory: %w", err)
	}
	if err := disk.Lock(r.lock); err != nil {
		return errors.Join(fmt.Errorf("another restore into %s is under way; wait for it", r.dir), r.lock.Close())
	}
	if err := errors.Join(r.clear(), disk.SyncDir(r.dir)); err != nil {
		return errors.Join(fmt.Errorf("remove what an interrupted restore left: %w", err), disk.Unlock(r.lock))
	}
	return nil
}

func (r *restore) clear() error {
	err := disk.Empty(r.work(""))
	return errors.Join(err, os.RemoveAll(filepath.Join(r.dir, filesDir)), os.RemoveAll(filepath.Join(r.dir, store.File)))
}

func (r *restore) database(ctx context.Context) error {
	if err := r.from.Database(ctx, r.work(store.File)); err != nil {
		return err
	}
	_, err := store.Inspect(r.work(store.File))
	return err
}

func (r *restore) files(ctx context.Context) error {
	s, err := blob.Open(r.work(filesDir))
	if err != nil {
		return err
	}
	return r.from.Files(ctx, func(ref blob.Ref, content io.Reader) error { return s.PutRef(ctx, ref, content) })
}

// renew opens the database and turns its records into those of a new desk.
func (r *restore) renew(context.Context) (err error) {
	s, err := store.Open(r.work(""))
	if err != nil {
		return err
	}
	defer func() {
		// What a store in use leaves beside its database is of no use where it moves to.
		err = errors.Join(err, s.Close(), os.Remove(r.work("clean")), os.Remove(r.work("lock")), os.RemoveAll(r.work(store.File+"-wal")), os.RemoveAll(r.work(store.File+"-shm")))
	}()
	tx, err := s.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if err := desk.ResetAfterRestore(tx, r.id); err != nil {
		return err
	}
	now := desk.LastStamp(tx)
	for _, x := range r.with.Commands {
		request := desk.Request{Actor: desk.Actor{Kind: desk.AdminKind, ID: "restore"}, Command: x}
		if _, _, err := desk.Apply(tx, desk.Envelope{Request: request, Stamp: now}); err != nil {
			return err
		}
	}
	tx.Unapply()
	return tx.Commit()
}

func (r *restore) beside(context.Context) error {
	if r.with.Beside == nil {
		return nil
	}
	return r.with.Beside()
}

func (r *restore) putKey(context.Context) error {
	return os.WriteFile(r.work(KeyFile), r.key, 0o600)
}

// move moves a file or directory from the working directory to its final place, durably.
func (r *restore) move(name string) func(context.Context) error {
	return func(context.Context) error {
		if f, err := os.Open(r.work(name)); err == nil {
			if err := errors.Join(f.Sync(), f.Close()); err != nil {
				return err
			}
		}
		if err := os.Rename(r.work(name), filepath.Join(r.dir, name)); err != nil {
			return err
		}
		return errors.Join(disk.SyncDir(r.work("")), disk.SyncDir(r.dir))
	}
}

// end removes the working directory, which makes the directory a desk.
func (r *restore) end(context.Context) error {
	if err := os.Remove(r.work("")); err != nil {
		return err
	}
	return disk.SyncDir(r.dir)
}
