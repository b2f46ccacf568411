// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"refdesk/cluster/blob"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/store"
)

// Verify checks all records of this node; see desk.Verify.
func (c *Cluster) Verify(ctx context.Context) (p *desk.VerifyReport, err error) {
	err = c.Consensus.Read(ctx, func(src desk.ReadTx) (err error) {
		p, err = desk.Verify(src)
		return err
	})
	return p, err
}

// ReadFiles reads every file that a record refers to, from this node's disk or from another node.
// It returns how many there are and what problems it found.
func (c *Cluster) ReadFiles(ctx context.Context, progress func(done, total int)) (n int, problems []string, err error) {
	var all []blob.Hash
	err = c.Consensus.Read(ctx, func(src desk.ReadTx) (err error) {
		all, problems, err = referencedFiles(src)
		return err
	})

	for i, h := range all {
		if err != nil || ctx.Err() != nil {
			break
		}

		progress(i, len(all))
		err := c.Files.EnsureLocal(ctx, h)
		if err == nil {
			err = c.blobs.Verify(ctx, h)
		}
		if err != nil {
			problems = append(problems, fmt.Sprintf("file %s can't be read: %v", h, err))
		}
	}

	return len(all), problems, errors.Join(err, ctx.Err())
}

// referencedFiles returns the distinct files that the records reference, and a problem for each
// malformed hash.
func referencedFiles(src desk.ReadTx) (all []blob.Hash, problems []string, err error) {
	seen := map[blob.Hash]bool{}
	err = desk.EachFile(src, func(hash string) error {
		h, err := blob.ParseHash(hash)
		if err != nil {
			problems = append(problems, fmt.Sprintf("a record refers to %.70q, which is not a valid file hash", hash))
		} else if !seen[h] {
			seen[h] = true
			all = append(all, h)
		}
		return nil
	})

	return all, problems, err
}

// FindOnDisk returns the locations on this node's disk that contain word, ignoring ASCII case. Besides
// the raw files, it searches the records, which may span database pages, and the decrypted log
// entries.
func (c *Cluster) FindOnDisk(ctx context.Context, word string) (locations []string, err error) {
	if err := c.store.Flush(); err != nil { // so that the files match the records
		return nil, err
	}

	found := map[string]bool{}
	add := func(location string) {
		if !found[location] {
			found[location] = true
			locations = append(locations, location)
		}
	}

	err = c.Consensus.Read(ctx, func(src desk.ReadTx) error {
		desk.RecordsContaining(src, word, func(t desk.Table) { add("records of the table " + string(t)) })
		return nil
	})
	if err == nil {
		var held bool
		held, err = c.LogContains(ctx, word)
		if held {
			add("log")
		}
	}

	if err == nil {
		err = c.searchFiles(ctx, word, add)
	}
	return locations, err
}

// LogContains reports whether an entry of this node's log contains one of the words, including entries
// that were truncated but can still be read. The log can contain refused commands, which never got
// into the records.
func (c *Cluster) LogContains(ctx context.Context, words ...string) (bool, error) {
	last, err := c.wal.LastIndex()
	if err != nil || len(words) == 0 {
		return false, err
	}

	lower := make([][]byte, len(words))
	for i, w := range words {
		lower[i] = bytes.ToLower([]byte(w))
	}

	for i := last; i > 0; i-- {
		if err := ctx.Err(); err != nil {
			return false, err
		}

		var l raft.Log
		if err := c.wal.Read(i, &l); errors.Is(err, raft.ErrLogNotFound) {
			return false, nil
		} else if err != nil {
			return false, fmt.Errorf("read entry %d of the log: %w", i, err)
		}

		data := bytes.ToLower(l.Data)
		if slices.ContainsFunc(lower, func(w []byte) bool { return bytes.Contains(data, w) }) {
			return true, nil
		}
	}

	return false, nil
}

// searchFiles searches the bytes and the names of all files in the node's directory.
func (c *Cluster) searchFiles(ctx context.Context, word string, add func(string)) error {
	dir := c.cfg.Dir
	want := []byte(strings.ToLower(word))
	return filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist): // deleted during the walk
			return nil
		case errors.Is(err, fs.ErrPermission) && path == filepath.Join(dir, disk.LostAndFound):
			return nil
		case err != nil:
			return err
		case ctx.Err() != nil:
			return ctx.Err()
		case e.IsDir() && c.cfg.StaticDir != "" && path == filepath.Join(dir, c.cfg.StaticDir):
			return fs.SkipDir
		case !e.Type().IsRegular():
			return nil
		}

		name, err := filepath.Rel(dir, path)
		if err != nil {
			return err
		}
		if bytes.Contains(bytes.ToLower([]byte(name)), want) {
			add("the name of " + name)
		}

		search := func(r io.Reader) error {
			held, err := readerContains(r, want)
			if held {
				add(name)
			}
			return err
		}

		switch name {
		case store.File:
			return c.store.ReadFile(search)
		case store.File + "-shm": // holds no content, and closing it would drop SQLite's locks
			return nil
		}

		f, err := os.Open(path)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil {
			return err
		}
		defer f.Close()

		return search(f)
	})
}

// readerContains reports whether the content of r contains a word, which has to be in lower case.
func readerContains(r io.Reader, want []byte) (bool, error) {
	buf := make([]byte, 0, 256<<10+len(want))
	for {
		n, err := r.Read(buf[len(buf):cap(buf)])
		lowerASCII(buf[len(buf) : len(buf)+n])
		buf = buf[:len(buf)+n]
		if bytes.Contains(buf, want) {
			return true, nil
		}
		if keep := len(want) - 1; len(buf) > keep {
			buf = buf[:copy(buf, buf[len(buf)-keep:])]
		}
		if errors.Is(err, io.EOF) {
			return false, nil
		}

		if err != nil {
			return false, err
		}
	}
}

// lowerASCII converts the ASCII letters of b to lower case in place.
func lowerASCII(b []byte) {
	for i, c := range b {
		if 'A' <= c && c <= 'Z' {
			b[i] = c + 'a' - 'A'
		}
	}
}
