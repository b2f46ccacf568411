// SPDX-License-Identifier: Apache-2.0

package backups

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"refdesk/cluster"
	"refdesk/cluster/backup"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/verify"
	"refdesk/gateway/wording"
)

// nightlyJob makes a backup in a directory, and deletes the oldest ones there.
type nightlyJob struct {
	config.Backup
	checkSpace func() error // fails if the backup would fill the disk
	save       func(ctx context.Context, target string) (Result, error)
	verify     func(ctx context.Context, target string) (verify.Result, error)
	log        *slog.Logger
	result     Result // set by run
}

// newNightlyJob returns a job for the node running in dataDir. size is the previous backup's size,
// or 0 if unknown. reserve is the disk space to keep free, in MB.
func newNightlyJob(
	cfg config.Backup, dataDir, keyFile string, size uint64, reserve int, log *slog.Logger, report jobs.Progress,
) nightlyJob {
	keyFile = cmp.Or(keyFile, filepath.Join(dataDir, keyring.File))
	return nightlyJob{
		Backup: cfg, log: log,
		checkSpace: func() error { return checkSpace(cfg.Dir, dataDir, size, uint64(reserve)<<20) },
		save: func(ctx context.Context, target string) (Result, error) {
			return Create(ctx, dataDir, target, keyFile, report)
		},
		verify: func(ctx context.Context, target string) (verify.Result, error) {
			return verify.Backup(ctx, target, keyFile, filepath.Join(dataDir, cluster.SavingDir), report)
		},
	}
}

// run writes and verifies a backup, and only then deletes older ones.
func (j *nightlyJob) run(ctx context.Context) (r desk.ReportBackup, err error) {
	if err := j.checkSpace(); err != nil {
		return r, err
	}

	began := time.Now()
	target := filepath.Join(j.Dir, began.Format(nameLayout))
	j.result, err = j.save(ctx, target)
	if err != nil {
		return r, err
	}

	v, err := j.verify(ctx, target)
	if err == nil && v.Damaged {
		err = fmt.Errorf("it can't be read back: %s", v.Objections[0])
	}
	if err != nil {
		return r, errors.Join(err, backup.Remove(target))
	}

	r.Dir, r.Size = target, uint64(j.result.Bytes)
	if len(v.Objections) > 0 { // an older backup may have what this one lacks
		r.Problem = wording.FirstWords(v.Objections[0], 800) + "; all older backups are kept; run refdesk verify for details"
		return r, nil
	}

	deleted, err := prune(j.Dir, j.result.Manifest.Desk, j.Keep)
	if err != nil {
		r.Problem = wording.FirstWords(err.Error(), 900)
	}

	j.log.Info("backup completed", "dir", target, "bytes", j.result.Bytes, "took", time.Since(began).Round(time.Millisecond).String(), "deleted", deleted)
	return r, nil
}

// describeUnwritable explains why this process cannot write to dir. It returns "" if it can, or if
// dir is empty.
func describeUnwritable(dir string) string {
	if dir == "" {
		return ""
	}
	switch err := unix.Access(datadir.NearestExisting(dir), unix.W_OK|unix.X_OK); {
	case err == nil:
		return ""
	case errors.Is(err, unix.EROFS):
		return fmt.Sprintf("%s can't be written (%v); run systemctl edit refdesk, add ReadWritePaths=%[1]s under [Service], and restart the service",
			dir, err)
	default:
		return fmt.Sprintf("%s can't be written (%v); create the directory and make the service user its owner", dir, err)
	}
}

// checkSpace returns an error if a backup would fill its disk. If size is 0, it uses the size of
// the database.
func checkSpace(dir, dataDir string, size, reserve uint64) error {
	if reason := describeUnwritable(dir); reason != "" {
		return errors.New(reason)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("create backup directory: %w; the service needs write access to it", err)
	}
	if info, err := os.Stat(filepath.Join(dataDir, store.File)); err == nil && size == 0 {
		size = uint64(info.Size())
	}

	free, err := disk.FreeSpace(dir)
	if err != nil {
		return err
	}
	if needed := size + size/8 + reserve; uint64(free) < needed {
		return fmt.Errorf("%s has %s left, which is not enough for another backup of %s plus the disk reserve; free up space (at least %s)",
			dir, wording.Size(uint64(free)), wording.Size(size), wording.Size(needed-uint64(free)))
	}
	return nil
}

// nameLayout is the time layout of backup directory names.
const nameLayout = "nightly-2006-01-02-150405"

var namePattern = regexp.MustCompile(`^nightly-\d{4}-\d\d-\d\d-\d{6}$`)

// prune deletes all but the newest keep nightly backups of a desk and returns the number deleted.
// It leaves all other backups alone.
func prune(dir, deskID string, keep int) (deleted int, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return 0, fmt.Errorf("list old backups: %w", err)
	}

	var own []string
	seqs := map[string]uint64{}
	for _, e := range entries {
		if !e.IsDir() || !namePattern.MatchString(e.Name()) {
			continue
		}
		path := filepath.Join(dir, e.Name())
		if b, err := backup.Open(path); err == nil && b.Manifest.Desk == deskID && deskID != "" {
			own = append(own, path)
			seqs[path] = b.Manifest.Seq
		}
	}

	// Order by content first: a backup named by a wrong clock must not displace later ones.
	slices.SortFunc(own, func(a, b string) int { return cmp.Or(cmp.Compare(seqs[a], seqs[b]), cmp.Compare(a, b)) })
	for len(own)-deleted > keep {
		if err := backup.Remove(own[deleted]); err != nil {
			return deleted, err
		}
		deleted++
	}
	return deleted, nil
}
