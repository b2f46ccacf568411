// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"refdesk/cluster/blob"
	"refdesk/cluster/lib/disk"
)

// Backup is an existing backup.
type Backup struct {
	Manifest Manifest
	dir      string
	key      []byte
	salt     []byte
}

// suggestSubdirectory returns a hint if dir contains backups. Dated names sort by age.
func suggestSubdirectory(dir string) string {
	found, _ := fs.Glob(os.DirFS(dir), "[^.]*/"+manifestName) // the pattern is valid
	if len(found) == 0 {
		return ""
	}
	return "; choose one of the backups in it, such as " + filepath.Join(dir, filepath.Dir(found[len(found)-1]))
}

// Open reads a backup's manifest.
func Open(dir string) (*Backup, error) {
	f, err := os.Open(filepath.Join(dir, manifestName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s is not a backup: it has no %s%s", dir, manifestName, suggestSubdirectory(dir))
	}
	if err != nil {
		return nil, fmt.Errorf("read the backup: %w", err)
	}
	defer f.Close()

	data, err := io.ReadAll(io.LimitReader(f, maxManifest+1))
	if err != nil {
		return nil, fmt.Errorf("read the backup: %w", err)
	}

	m, err := ParseManifest(data)
	if err != nil {
		return nil, fmt.Errorf("the backup in %s: %w", dir, err)
	}

	salt, err := hex.DecodeString(m.Salt)
	return &Backup{Manifest: *m, dir: dir, salt: salt}, err
}

// Size returns the number of bytes that CheckSums reads.
func (b *Backup) Size() (n int64) {
	for _, p := range b.Manifest.Parts {
		n += p.Size
	}
	return n
}

// CheckSums verifies the size and SHA-256 of each part. It needs no key.
func (b *Backup) CheckSums(ctx context.Context, progress func(done, total int64)) error {
	read := &progressWriter{ctx: ctx, total: b.Size(), progress: progress}
	for _, p := range b.Manifest.Parts {
		f, err := os.Open(filepath.Join(b.dir, p.Name))
		if err != nil {
			return fmt.Errorf("the backup in %s is incomplete: %w", b.dir, err)
		}

		sum := sha256.New()
		n, err := io.Copy(io.MultiWriter(sum, read), io.LimitReader(f, p.Size+1))
		if err := errors.Join(err, f.Close()); err != nil {
			return fmt.Errorf("read the backup: %w", err)
		}
		if n != p.Size || hex.EncodeToString(sum.Sum(nil)) != p.SHA256 {
			return fmt.Errorf("the backup in %s is damaged: %s doesn't match the manifest; use another backup", b.dir, p.Name)
		}
	}

	return nil
}

// Unlock authenticates the manifest and stores the desk key for decryption. It must be called
// before Configuration, Database and Files.
func (b *Backup) Unlock(key []byte) error {
	if err := b.Manifest.authenticate(key); err != nil {
		return err
	}
	b.key = key
	return nil
}

// decrypt returns a reader for a part's plaintext.
func (b *Backup) decrypt(sealed io.Reader, name string) (io.Reader, error) {
	key, err := partKey(b.key, b.salt, name)
	if err != nil {
		return nil, err
	}
	return newOpener(sealed, key)
}

// readPart calls read with the content of a part's file.
func (b *Backup) readPart(ctx context.Context, name string, read func(io.Reader) error) error {
	f, err := os.Open(filepath.Join(b.dir, name))
	if err != nil {
		return fmt.Errorf("the backup is incomplete: %w", err)
	}

	r, err := b.decrypt(f, name)
	if err == nil {
		err = read(io.TeeReader(r, &progressWriter{ctx: ctx, progress: func(_, _ int64) {}}))
	}
	if err := errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// Configuration returns the desk's configuration at the time of the backup; "" if there is none.
func (b *Backup) Configuration() (string, error) {
	if len(b.Manifest.Config) == 0 {
		return "", nil
	}

	o, err := b.decrypt(bytes.NewReader(b.Manifest.Config), configPart)
	if err != nil {
		return "", fmt.Errorf("the configuration in the backup: %w", err)
	}

	text, err := io.ReadAll(o)
	if err != nil {
		return "", fmt.Errorf("the configuration in the backup: %w", err)
	}
	return string(text), nil
}

// Database writes the database to path, durably.
func (b *Backup) Database(ctx context.Context, path string) error {
	return b.readPart(ctx, databasePart, func(r io.Reader) error {
		f, err := os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
		if err != nil {
			return err
		}
		_, err = io.Copy(&disk.Writer{Ctx: ctx, File: f}, r)
		return explainDiskFull(errors.Join(err, f.Sync(), f.Close()))
	})
}

// Files calls f with the content of each file. Any bytes that f leaves unread are skipped.
func (b *Backup) Files(ctx context.Context, f func(ref blob.Ref, r io.Reader) error) error {
	return b.readPart(ctx, filesPart, func(r io.Reader) error {
		n, err := readFiles(r, f)
		if err == nil && n != b.Manifest.Files {
			return fmt.Errorf("it contains %d files, but the manifest lists %d", n, b.Manifest.Files)
		}
		return err
	})
}

// readFiles reads the part that contains the files.
func readFiles(r io.Reader, f func(ref blob.Ref, r io.Reader) error) (n int, err error) {
	for ; ; n++ {
		var head [sha256.Size + 8]byte
		if _, err := io.ReadFull(r, head[:]); errors.Is(err, io.EOF) {
			return n, nil
		} else if err != nil {
			return n, fmt.Errorf("header of file %d: %w", n+1, err)
		}

		ref := blob.Ref{Hash: blob.Hash(head[:sha256.Size])}
		size := binary.BigEndian.Uint64(head[sha256.Size:])
		if size > blob.MaxSize {
			return n, fmt.Errorf("file %d claims %d bytes, which exceeds the limit", n+1, size)
		}

		ref.Size = int64(size)
		content := &io.LimitedReader{R: r, N: ref.Size}
		if err := f(ref, content); err != nil {
			return n, err
		}
		if _, err := io.Copy(io.Discard, content); err != nil {
			return n, err
		}
		if content.N > 0 {
			return n, fmt.Errorf("file %d is truncated: %w", n+1, io.ErrUnexpectedEOF)
		}
	}
}
