// SPDX-License-Identifier: Apache-2.0

// Package backup writes and reads backups. A backup is a directory with a manifest, the database
// and the files. They are encrypted with keys derived from the desk key, which is not included.
//
// A backup appears atomically: it is written under a temporary name, synced and renamed.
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
	"refdesk/cluster/lib/disk"
)

// Source is the input of a backup: an immutable copy of the database, and its files.
type Source struct {
	Database string // path
	Config   string // the desk's configuration; may be ""
	Files    []blob.Ref
	Open     func(blob.Hash) (io.ReadCloser, error)
}

// Write writes a backup to dir, which must be absent or empty. It completes the manifest that the
// caller has started in base, and reports progress in bytes.
func Write(
	ctx context.Context, dir string, key []byte, base Manifest, from Source, progress func(done, total int64),
) (_ *Manifest, err error) {
	dir, err = filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if err := checkEmpty(dir); err != nil {
		return nil, err
	}

	partial, release, err := createStaging(dir)
	if err != nil {
		return nil, err
	}
	defer release()
	defer func() {
		if err != nil {
			err = errors.Join(explainDiskFull(err), os.RemoveAll(partial))
		}
	}()

	w := &writer{meter: progressWriter{ctx: ctx, progress: progress}, dir: partial, key: key, salt: make([]byte, 32)}
	_, _ = rand.Read(w.salt) // never fails
	m := base
	m.Version = Version
	m.Salt = hex.EncodeToString(w.salt)
	m.Files = len(from.Files)
	m.Parts = nil
	w.meter.total, err = from.size()
	if err != nil {
		return nil, err
	}

	m.Config, err = w.sealConfig(from.Config)
	if err != nil {
		return nil, err
	}

	for _, name := range partNames() {
		content := from.writeDatabase
		if name == filesPart {
			content = from.writeFiles
		}

		p, err := w.writePart(name, content)
		if err != nil {
			return nil, err
		}
		m.Parts = append(m.Parts, p)
	}

	return &m, w.finish(&m, dir)
}

// checkEmpty refuses a destination that exists and isn't an empty directory.
func checkEmpty(dir string) error {
	entries, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("check backup directory: %w; choose a directory that doesn't exist yet", err)
	case len(entries) > 0:
		return fmt.Errorf("%s is not empty; choose a directory that doesn't exist yet", dir)
	}

	return nil
}

// createStaging creates and locks the temporary directory, clearing any leftovers of an interrupted
// backup.
func createStaging(dir string) (partial string, release func(), err error) {
	if err := os.MkdirAll(filepath.Dir(dir), 0o700); err != nil {
		return "", nil, fmt.Errorf("create backup directory: %w", err)
	}

	partial = filepath.Join(filepath.Dir(dir), "."+filepath.Base(dir)+".partial")
	if err := os.Mkdir(partial, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", nil, fmt.Errorf("create backup directory: %w; choose a writable directory", err)
	}

	f, err := os.Open(partial)
	if err != nil {
		return "", nil, fmt.Errorf("create backup directory: %w", err)
	}
	if err := disk.Lock(f); err != nil {
		return "", nil, errors.Join(fmt.Errorf("another backup is being written to %s; wait for it", dir), f.Close())
	}
	if err := disk.RemoveContents(partial); err != nil {
		return "", nil, errors.Join(fmt.Errorf("clean up interrupted backup: %w", err), disk.Unlock(f))
	}

	return partial, func() { _ = disk.Unlock(f) }, nil
}

// size returns the number of bytes to read.
func (s *Source) size() (int64, error) {
	info, err := os.Stat(s.Database)
	if err != nil {
		return 0, fmt.Errorf("read database snapshot: %w", err)
	}

	total := info.Size()
	for _, f := range s.Files {
		total += f.Size
	}
	return total, nil
}

func (s *Source) writeDatabase(w io.Writer) error {
	f, err := os.Open(s.Database)
	if err != nil {
		return fmt.Errorf("read database snapshot: %w", err)
	}
	defer f.Close()
	_, err = io.Copy(w, f)
	return err
}

// writeFiles writes each file's hash (32 bytes), size (8 bytes) and content.
func (s *Source) writeFiles(w io.Writer) error {
	for _, ref := range s.Files {
		head := binary.BigEndian.AppendUint64(append([]byte{}, ref.Hash[:]...), uint64(ref.Size))
		if _, err := w.Write(head); err != nil {
			return err
		}
		if err := s.writeFile(w, ref); err != nil {
			return fmt.Errorf("save file %s: %w", ref.Hash, err)
		}
	}
	return nil
}

func (s *Source) writeFile(w io.Writer, ref blob.Ref) error {
	f, err := s.Open(ref.Hash)
	if err != nil {
		return err
	}
	defer f.Close()

	sum := sha256.New()
	n, err := io.Copy(io.MultiWriter(w, sum), f)
	if err == nil && (n != ref.Size || blob.Hash(sum.Sum(nil)) != ref.Hash) {
		err = errors.New("its content doesn't match its hash; run refdesk verify for details")
	}
	return err
}

// writer writes the parts of one backup.
type writer struct {
	meter     progressWriter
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

// sealConfig encrypts the configuration for the manifest.
func (w *writer) sealConfig(text string) ([]byte, error) {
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

// writePart writes one part, durably.
func (w *writer) writePart(name string, content func(io.Writer) error) (Part, error) {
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
	m.Seal, err = m.mac(w.key)
	if err != nil {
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
	if err := syscall.Rename(w.dir, dir); err != nil { // unlike os.Rename, this replaces an empty directory
		return fmt.Errorf("rename backup: %w", err)
	}
	return disk.SyncDir(filepath.Dir(dir))
}

// progressWriter reports how many bytes were written to it, and fails once its context has ended.
type progressWriter struct {
	ctx         context.Context
	done, total int64
	progress    func(done, total int64)
}

func (m *progressWriter) Write(p []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	m.done += int64(len(p))
	m.progress(m.done, m.total)
	return len(p), nil
}

// explainDiskFull adds advice to a disk-full error.
func explainDiskFull(err error) error {
	if disk.IsFull(err) {
		return fmt.Errorf("the disk is full: %w; free up space, or choose another disk", err)
	}
	return err
}

// Remove deletes a backup: what Write has written there, and then the directory unless it contains
// anything else.
func Remove(dir string) error {
	for _, name := range append(partNames(), manifestName) { // the manifest goes last
		if err := os.Remove(filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("delete a backup: %w", err)
		}
	}

	if err := os.Remove(dir); err != nil {
		return fmt.Errorf("delete a backup: %w", err)
	}
	return nil
}
