// SPDX-License-Identifier: Apache-2.0

package node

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
	"refdesk/cluster/disk"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/wording"
)

// nightlyJob makes a backup in a directory, and deletes the oldest ones there.
type nightlyJob struct {
	config.Backup
	room   func() error // refuses what would fill the disk
	save   func(ctx context.Context, target string) (BackupResult, error)
	verify func(ctx context.Context, target string) (VerifyResult, error)
	log    *slog.Logger
	made   BackupResult // once it is saved
}

// newNightlyJob returns the job for the node that runs on a data directory. Size is that of the backup before, 0 = unknown, and reserve is
// how many MB of the disk stay free.
func newNightlyJob(wanted config.Backup, data, keyFile string, size uint64, reserve int, log *slog.Logger, report Progress) nightlyJob {
	keyFile = cmp.Or(keyFile, filepath.Join(data, KeyFile))
	return nightlyJob{
		Backup: wanted, log: log,
		room: func() error { return checkBackupRoom(wanted.Dir, data, size, uint64(reserve)<<20) },
		save: func(ctx context.Context, target string) (BackupResult, error) {
			return Backup(ctx, data, target, keyFile, report)
		},
		verify: func(ctx context.Context, target string) (VerifyResult, error) {
			return VerifyBackup(ctx, target, keyFile, filepath.Join(data, cluster.SavingDir), report)
		},
	}
}

// run makes a backup, and reads it back. Only after that older ones are deleted.
func (j *nightlyJob) run(ctx context.Context) (r desk.ReportBackup, err error) {
	if err := j.room(); err != nil {
		return r, err
	}
	began := time.Now()
	target := filepath.Join(j.Dir, began.Format(nightlyName))
	if j.made, err = j.save(ctx, target); err != nil {
		return r, err
	}
	v, err := j.verify(ctx, target)
	if err == nil && v.Damaged {
		err = fmt.Errorf("it can't be read back: %s", v.Objections[0])
	}
	if err != nil {
		return r, errors.Join(err, backup.Remove(target))
	}
	r.Place, r.Size = target, uint64(j.made.Bytes)
	if len(v.Objections) > 0 { // what is missing here an older one may have
		r.Problem = wording.FirstWords(v.Objections[0], 800) + "; all older backups are kept, and refdesk verify says more"
		return r, nil
	}
	gone, err := deleteOldBackups(j.Dir, j.made.Manifest.Desk, j.Keep)
	if err != nil {
		r.Problem = wording.FirstWords(err.Error(), 900)
	}
	j.log.Info("the desk is backed up", "dir", target, "bytes", j.made.Bytes, "took", time.Since(began).Round(time.Millisecond).String(), "deleted", gone)
	return r, nil
}

// closedBackupDir says why this process can't write backups into a directory, and what to do; "" if it can, or none is named.
func closedBackupDir(dir string) string {
	if dir == "" {
		return ""
	}
	switch err := unix.Access(nearestExisting(dir), unix.W_OK|unix.X_OK); {
	case err == nil:
		return ""
	case errors.Is(err, unix.EROFS):
		return fmt.Sprintf("%s can't be written (%v); run systemctl edit refdesk, add ReadWritePaths=%[1]s under [Service], and restart the service", dir, err)
	default:
		return fmt.Sprintf("%s can't be written (%v); make the directory, and give it to the desk's user", dir, err)
	}
}

// checkBackupRoom refuses a backup that would fill its disk. Where none was made yet it takes the database's size.
func checkBackupRoom(dir, data string, size, reserve uint64) error {
	if closed := closedBackupDir(dir); closed != "" {
		return errors.New(closed)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("make the place of the backups: %w; the service has to have the right to write there", err)
	}
	if info, err := os.Stat(filepath.Join(data, store.File)); err == nil && size == 0 {
		size = uint64(info.Size())
	}
	free, err := disk.Free(dir)
	if err != nil {
		return err
	}
	if uint64(free) < size+size/8+reserve {
		return fmt.Errorf("%s has %s left, which is too little for another backup of %s; make room there", dir, wording.Space(uint64(free)), wording.SizeOnDisk(size))
	}
	return nil
}

// nightlyName is the format of the backups' names, for time.Format.
const nightlyName = "nightly-2006-01-02-150405"

var nightlyPattern = regexp.MustCompile(`^nightly-\d{4}-\d\d-\d\d-\d{6}$`)

// deleteOldBackups deletes all but the newest nightly backups of a desk, and returns how many it has deleted. Others stay, whoever made
// them.
func deleteOldBackups(dir, deskID string, keep int) (gone int, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return 0, fmt.Errorf("look for old backups: %w", err)
	}
	var own []string
	for _, e := range entries {
		if !e.IsDir() || !nightlyPattern.MatchString(e.Name()) {
			continue
		}
		path := filepath.Join(dir, e.Name())
		if b, err := backup.Open(path); err == nil && b.Manifest.Desk == deskID && deskID != "" {
			own = append(own, path)
		}
	}
	slices.Sort(own)
	for len(own)-gone > keep {
		if err := backup.Remove(own[gone]); err != nil {
			return gone, err
		}
		gone++
	}
	return gone, nil
}
