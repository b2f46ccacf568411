// SPDX-License-Identifier: Apache-2.0

// Package backup writes and reads backups of a desk. A backup is a directory with a manifest, the database and the files, sealed
// with keys derived from the desk's key. That key is not part of the backup.
//
// A backup is written under a temporary name next to its destination, synced and renamed, so that it is never there in part.
package backup

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"refdesk/cluster/blob"
	"refdesk/cluster/disk"
)

// Source is what a backup is made of: a copy of the database that nobody writes to, and the files by their hashes.
type Source struct {
	Database string // path
	Config   string // the desk's configuration; may be ""
	Files    []blob.Ref
	Open     func(blob.Hash) (io.ReadCloser, error)
}

// Write writes a backup to dir, which must not exist or be empty. Facts holds the fields of the manifest that the caller knows.
// Progress is called with bytes.
func Write(ctx context.Context, dir string, key []byte, facts Manifest, from Source, progress func(done, total int64)) (_ *Manifest, err error) {
	dir, err = filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if err := checkEmpty(dir); err != nil {
		return nil, err
	}
	partial, release, err := begin(dir)
	if err != nil {
		return nil, err
	}
	defer release()
	defer func() {
		if err != nil {
			err = errors.Join(explain(err), os.RemoveAll(partial))
		}
	}()
	w := &writer{meter: meter{ctx: ctx, progress: progress}, dir: partial, key: key, salt: make([]byte, 32)}
	_, _ = rand.Read(w.salt) // never fails
	m := facts
	m.Version, m.Salt, m.Files, m.Parts = Version, hex.EncodeToString(w.salt), len(from.Files), nil
	if w.meter.total, err = from.size(); err != nil {
		return nil, err
	}
	if m.Config, err = w.config(from.Config); err != nil {
		return nil, err
	}
	for _, name := range partNames() {
		content := from.database
		if name == filesPart {
			content = from.files
		}
		p, err := w.part(name, content)
		if err != nil {
			return nil, err
		}
		m.Parts = append(m.Parts, p)
	}
	return &m, w.finish(&m, dir)
}

// checkEmpty refuses a destination that exists and isn't an empty directory.
func checkEmpty(dir string) error {
	there, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("look at the place of the backup: %w; name a directory that doesn't exist yet", err)
	case len(there) > 0:
		return fmt.Errorf("%s is not empty; name a directory that doesn't exist yet", dir)
	}
	return nil
}

// begin creates the temporary directory of a backup, and locks it for this process. It removes what an interrupted backup left there.
func begin(dir string) (partial string, release func(), err error) {
	if err := os.MkdirAll(filepath.Dir(dir), 0o700); err != nil {
		return "", nil, fmt.Errorf("make the place of the backup: %w", err)
	}
	partial = filepath.Join(filepath.Dir(dir), "."+filepath.Base(dir)+".partial")
	if err := os.Mkdir(partial, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", nil, fmt.Errorf("make the place of the backup: %w; choose a directory that you may write to", err)
	}
	f, err := os.Open(partial)
	if err != nil {
		return "", nil, fmt.Errorf("make the place of the backup: %w", err)
	}
	if err := disk.Lock(f); err != nil {
		return "", nil, errors.Join(fmt.Errorf("another backup is being written to %s; wait for it", dir), f.Close())
	}
	if err := disk.Empty(partial); err != nil {
		return "", nil, errors.Join(fmt.Errorf("remove what an interrupted backup left: %w", err), disk.Unlock(f))
	}
	return partial, func() { _ = disk.Unlock(f) }, nil
}

// size returns the number of bytes to read.
func (s *Source) size() (int64, error) {
	info, err := os.Stat(s.Database)
	if err != nil {
		return 0, fmt.Errorf("read the copy of the database: %w", err)
	}
	total := info.Size()
	for _, f := range s.Files {
		total += f.Size
	}
	return total, nil
}

func (s *Source) database(w io.Writer) error {
	f, err := os.Open(s.Database)
	if err != nil {
		return fmt.Errorf("read the copy of the database: %w", err)
	}
	defer f.Close()
	_, err = io.Copy(w, f)
	return err
}

// files writes hash (32 bytes), size (8) and content of each.
func (s *Source) files(w io.Writer) error {
	for _, ref := range s.Files {
		head := binary.BigEndian.AppendUint64(append([]byte{}, ref.Hash[:]...), uint64(ref.Size))
		if _, err := w.Write(head); err != nil {
			return err
		}
		if err := s.file(w, ref); err != nil {
			return fmt.Errorf("save file %s: %w", ref.Hash, err)
		}
	}
	return nil
}

func (s *Source) file(w io.Writer, ref blob.Ref) error {
	f, err := s.Open(ref.Hash)
	if err != nil {
		return err
	}
	defer f.Close()
	sum := sha256.New()
	n, err := io.Copy(io.MultiWriter(w, sum), f)
	if err == nil && (n != ref.Size || blob.Hash(sum.Sum(nil)) != ref.Hash) {
		err = errors.New("its content is not what its name says; refdesk verify tells more")
	}
	return err
}

// writer writes the parts of one backup.
type writer struct {
	meter     meter
	dir       string
	key, salt []byte
}

// seal encrypts what content writes, with the key of a part.
func (w *writer) seal(out io.Writer, name string, content func(io.Writer) error) error {
	key, err := partKey(w.key, w.salt, name)
	if err != nil {
		return err
	}
	s, err := newSealer(out, key)
	if err != nil {
		return err
	}
	if err := content(s); err != nil {
		return err
	}
	return s.Close()
}

// config encrypts the configuration for the manifest.
func (w *writer) config(text string) ([]byte, error) {
	if text == "" {
		return nil, nil
	}
	var out bytes.Buffer
	err := w.seal(&out, configPart, func(s io.Writer) error {
		_, err := io.WriteString(s, text)
		return err
	})
	return out.Bytes(), err
}

// part writes one part, durably.
func (w *writer) part(name string, content func(io.Writer) error) (Part, error) {
	f, err := os.OpenFile(filepath.Join(w.dir, name), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return Part{}, err
	}
	defer f.Close()
	sum := sha256.New()
	out := io.MultiWriter(&disk.Writer{Ctx: w.meter.ctx, File: f}, sum)
	err = w.seal(out, name, func(s io.Writer) error { return content(io.MultiWriter(s, &w.meter)) })
	if err == nil {
		err = f.Sync()
	}
	if err != nil {
		return Part{}, err
	}
	size, err := f.Seek(0, io.SeekCurrent)
	return Part{Name: name, Size: size, SHA256: hex.EncodeToString(sum.Sum(nil))}, errors.Join(err, f.Close())
}

// finish writes the manifest, and moves the backup into its place.
func (w *writer) finish(m *Manifest, dir string) (err error) {
	if m.Seal, err = m.seal(w.key); err != nil {
		return err
	}
	data, err := m.encode()
	if err != nil {
		return err
	}
	f, err := os.OpenFile(filepath.Join(w.dir, manifestName), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err := errors.Join(err, f.Sync(), f.Close(), disk.SyncDir(w.dir)); err != nil {
		return err
	}
	if err := syscall.Rename(w.dir, dir); err != nil { // unlike os.Rename it takes the place of an empty directory
		return fmt.Errorf("give the backup its name: %w", err)
	}
	return disk.SyncDir(filepath.Dir(dir))
}

// meter reports how many bytes were written to it, and fails once its context has ended.
type meter struct {
	ctx         context.Context
	done, total int64
	progress    func(done, total int64)
}

func (m *meter) Write(p []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	m.done += int64(len(p))
	m.progress(m.done, m.total)
	return len(p), nil
}

// explain says what to do when the disk is full.
func explain(err error) error {
	if disk.IsFull(err) {
		return fmt.Errorf("the disk is full: %w; make room, or choose another disk", err)
	}
	return err
}

// Remove deletes a backup: what Write has written there, and then the directory unless it contains anything else.
func Remove(dir string) error {
	for _, name := range append(partNames(), manifestName) { // without its manifest it is no backup any more
		if err := os.Remove(filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("delete a backup: %w", err)
		}
	}
	if err := os.Remove(dir); err != nil {
		return fmt.Errorf("delete a backup: %w", err)
	}
	return nil
}
