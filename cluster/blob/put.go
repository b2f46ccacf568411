// SPDX-License-Identifier: Apache-2.0

package blob

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"refdesk/cluster/lib/disk"
)

const (
	chunkSize       = 64 << 10 // size of the copy buffer
	checkSpaceEvery = 4 << 20  // bytes written between two checks of the free space
)

// Put durably stores and pins the content of r. It returns ErrTooLarge as soon as limit is
// exceeded; 0 means MaxSize. An existing file is overwritten, which repairs corruption. A limit of
// at most disk.SmallFile needs less free space.
func (s *Store) Put(ctx context.Context, r io.Reader, limit int64) (Ref, error) {
	if limit <= 0 || limit > MaxSize {
		limit = MaxSize
	}
	if err := s.checkFileSpace(0, limit); err != nil {
		return Ref{}, err
	}
	return s.write(ctx, r, limit, nil)
}

// PutRef is like Put for a file of known hash and size. If the content does not match, it stores
// nothing and returns ErrDamaged.
func (s *Store) PutRef(ctx context.Context, want Ref, r io.Reader) error {
	if want.Size < 0 || want.Size > MaxSize {
		return fmt.Errorf("%w: %d bytes", ErrTooLarge, want.Size)
	}
	if err := s.checkFileSpace(want.Size, want.Size); err != nil {
		return err
	}

	_, err := s.write(ctx, r, want.Size, &want)
	if errors.Is(err, ErrTooLarge) {
		err = fmt.Errorf("%w: longer than %d bytes", ErrDamaged, want.Size)
	}
	return err
}

func (s *Store) write(ctx context.Context, r io.Reader, limit int64, want *Ref) (_ Ref, err error) {
	f, err := os.CreateTemp(filepath.Join(s.dir, incomingDir), "") // 0600
	if err != nil {
		return Ref{}, writeError(err)
	}
	defer func() {
		if err != nil {
			f.Close()
			os.Remove(f.Name()) // best effort; Open removes leftovers
		}
	}()

	ref, err := s.copy(ctx, f, r, limit)
	if err != nil {
		return Ref{}, err
	}
	if want != nil && ref != *want {
		return Ref{}, fmt.Errorf("%w: %s arrived with %d of %d bytes and hash %s", ErrDamaged, want.Hash, ref.Size, want.Size, ref.Hash)
	}
	if err := errors.Join(f.Sync(), f.Close()); err != nil {
		return Ref{}, writeError(err)
	}

	return ref, s.commit(f.Name(), ref.Hash)
}

// commit renames a complete temporary file to its final path and pins it.
func (s *Store) commit(temp string, h Hash) error {
	s.mu.Lock()
	err := s.ensureShard(h)
	if err == nil {
		err = os.Rename(temp, s.path(h))
	}
	if err == nil {
		err = s.pin(h)
	}
	s.mu.Unlock()
	if err != nil {
		return writeError(err)
	}

	// Every caller syncs, outside the lock: a concurrent rename of the same content may not be
	// durable yet.
	return disk.SyncDir(filepath.Dir(s.path(h)))
}

// ensureShard durably creates the directory for h if it is missing. An existing one is already
// durable: the caller holds mu, and Open has synced those left by an earlier process.
func (s *Store) ensureShard(h Hash) error {
	shard := filepath.Dir(s.path(h))
	err := os.Mkdir(shard, 0o700)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}

	if err := disk.SyncDir(s.dir); err != nil {
		return errors.Join(err, os.Remove(shard))
	}
	return nil
}

// copy copies r to f, up to limit bytes, and hashes it.
func (s *Store) copy(ctx context.Context, f io.Writer, r io.Reader, limit int64) (Ref, error) {
	var ref Ref
	sum := sha256.New()
	buf := make([]byte, chunkSize)
	for checkedAt := int64(0); ; {
		n, end, err := fill(ctx, r, buf)
		if err != nil {
			return Ref{}, fmt.Errorf("read content: %w", err)
		}

		ref.Size += int64(n)
		if ref.Size > limit {
			return Ref{}, fmt.Errorf("%w: more than %d bytes", ErrTooLarge, limit)
		}

		if ref.Size-checkedAt > checkSpaceEvery {
			if err := s.checkFileSpace(0, limit); err != nil {
				return Ref{}, err
			}
			checkedAt = ref.Size
		}

		sum.Write(buf[:n])
		if _, err := f.Write(buf[:n]); err != nil {
			return Ref{}, writeError(err)
		}
		if end {
			sum.Sum(ref.Hash[:0])
			return ref, nil
		}
	}
}

// fill reads until buf is full or r ends. Unlike io.ReadFull it looks at ctx between reads, which
// may be small or empty.
func fill(ctx context.Context, r io.Reader, buf []byte) (n int, end bool, err error) {
	for n < len(buf) {
		if err := ctx.Err(); err != nil {
			return n, false, err
		}

		m, err := r.Read(buf[n:])
		n += m
		if err == io.EOF { // not errors.Is: a wrapped EOF means an interrupted transfer
			return n, true, nil
		}
		if err != nil {
			return n, false, err
		}
	}
	return n, false, nil
}

// writeError wraps a write error, mapping a full disk to ErrFull.
func writeError(err error) error {
	if disk.IsFull(err) {
		return fmt.Errorf("%w: %w", ErrFull, err)
	}
	return fmt.Errorf("write a file: %w", err)
}
