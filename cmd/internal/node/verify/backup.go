// SPDX-License-Identifier: Apache-2.0

package verify

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"strings"

	"refdesk/cluster/backup"
	"refdesk/cluster/blob"
	"refdesk/cluster/desk"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/keyring"
)

// OpenBackup opens a backup and verifies its checksums.
func OpenBackup(ctx context.Context, dir string, report jobs.Progress) (*backup.Backup, error) {
	b, err := backup.Open(strings.TrimSuffix(dir, "/"))
	if err != nil {
		return nil, err
	}
	return b, b.CheckSums(ctx, func(done, total int64) { report("verify the checksums", done, total) })
}

// Backup verifies a backup's checksums and, if keyFile is given, its contents. It extracts the
// database below tmp, which defaults to the system's temporary directory.
func Backup(ctx context.Context, dir, keyFile, tmp string, report jobs.Progress) (r Result, err error) {
	r = Result{Of: dir, Objections: []string{}}
	b, err := OpenBackup(ctx, dir, report)
	if err != nil {
		r.markDamaged("%v", err)
		return r, nil
	}

	m := b.Manifest
	r.Desk = m.Desk
	r.Epoch = m.Epoch
	r.Seq = m.Seq
	r.Digest = m.Digest
	r.Files = m.Files
	if keyFile == "" {
		r.Sealed = true
		return r, nil
	}

	key, err := keyring.ReadKey(keyFile)
	if err != nil {
		return r, err
	}
	if err := b.Unlock(key); err != nil {
		r.markDamaged("%v", err)
		return r, nil
	}

	tmp, done, err := makeTempDir(tmp)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, done()) }()

	err = r.checkContents(ctx, b, tmp, report)
	return r, err
}

// checkContents checks the database and blobs of an unlocked backup.
func (r *Result) checkContents(ctx context.Context, b *backup.Backup, tmp string, report jobs.Progress) error {
	report("extract the database", 0, 0)
	path := filepath.Join(tmp, store.File)
	if err := b.Database(ctx, path); errors.Is(err, backup.ErrDamaged) {
		r.markDamaged("%v", err)
		return nil
	} else if err != nil {
		return err
	}

	if _, err := store.Inspect(path); err != nil {
		r.markDamaged("%v", err)
		return nil
	}

	report("scan the records", 0, 0)
	lacks := map[string]bool{}
	err := store.Read(path, func(src desk.ReadTx) error {
		p, err := desk.Verify(src)
		if err != nil {
			return err
		}
		r.addReport(p)
		return desk.EachFile(src, func(hash string) error { lacks[hash] = true; return nil })
	})
	if err != nil {
		return err
	}

	if r.Digest != b.Manifest.Digest || r.Seq != b.Manifest.Seq || r.Epoch != b.Manifest.Epoch {
		r.markDamaged("the database is at seq %d of epoch %d, and its records differ from those of the manifest",
			r.Seq, r.Epoch)
	}

	err = b.Files(ctx, func(ref blob.Ref, content io.Reader) error {
		report("read the files", 0, 0)
		h, err := blob.Sum(content)
		if err == nil && h != ref.Hash {
			r.markDamaged("file %s is damaged", ref.Hash)
		}
		delete(lacks, ref.Hash.String())
		return err
	})
	if errors.Is(err, backup.ErrDamaged) {
		r.markDamaged("%v", err)
		return nil
	}

	for hash := range lacks {
		r.addFinding("file %.70s is missing: no node had it when the backup was made", hash)
	}
	return err
}
