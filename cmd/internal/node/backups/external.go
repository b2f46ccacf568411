// SPDX-License-Identifier: Apache-2.0

package backups

import (
	"context"
	"errors"
	"log/slog"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/gateway/wording"
)

// RotateResult is the result of Rotate.
type RotateResult struct {
	Result
	Dir     string // directory of the new backup
	Problem string // warning about a backup that was nevertheless written
}

// Rotate runs the nightly backup procedure for an external timer: it writes a dated backup in dir,
// verifies it, and deletes all but the newest keep backups. From then on the desk expects a backup
// every night.
func Rotate(
	ctx context.Context, dataDir, dir, keyFile string, keep int, report jobs.Progress,
) (b RotateResult, err error) {
	reserve := config.Default().Cluster.Reserve
	log := slog.New(slog.DiscardHandler)
	job := newNightlyJob(config.Backup{Dir: dir, Keep: keep}, dataDir, keyFile, 0, reserve, log, report)

	r, err := job.run(ctx)
	if ctx.Err() != nil || errors.Is(err, ctl.ErrNotRunning) {
		return b, err
	}

	b = RotateResult{job.result, r.Dir, r.Problem}
	made := Report{Place: r.Dir, Size: r.Size, Problem: r.Problem, Regular: true}
	if err != nil {
		made.Problem = wording.FirstWords(err.Error(), 900)
	}
	return b, errors.Join(err, SendReport(ctx, dataDir, made))
}

// Report is the outcome of a backup that ran outside the node's process.
type Report struct {
	Place   string // backup directory, or empty if none was written
	Size    uint64
	Problem string `json:"Trouble"` // empty on success
	Regular bool   // the desk should expect a backup every night
}

// SendReport reports a backup to the node running in dataDir. It does nothing if the node's release
// lacks the command, because a desk of any release must be backed up before it is converted.
func SendReport(ctx context.Context, dataDir string, b Report) error {
	err := ctl.Call(ctx, dataDir, "backup made", b, nil)
	if ctl.Code(err) == ctl.UnknownCommand {
		return nil
	}
	return err
}

// Record stores an external backup as the latest one. It is ignored if the desk schedules its own
// backups, where it would suppress tonight's.
func (s *Scheduler) Record(ctx context.Context, b Report, enableMonitoring func() error) error {
	if s.CurrentConfig().Backup.Dir != "" {
		return nil
	}

	for {
		last, watched, err := s.storedStatus(ctx)
		if err == nil && !watched && b.Regular {
			err = enableMonitoring()
		}
		if err != nil || (!watched && !b.Regular) {
			return err
		}

		begun, err := s.Store.DoAsNode(ctx, &desk.BeginBackup{Node: s.Store.NodeID, Last: last.Begun})
		if err == nil {
			_, err = s.Store.DoAsNode(ctx, &desk.ReportBackup{
				Begun:   begun.At,
				Dir:     b.Place,
				Size:    b.Size,
				Problem: b.Problem,
			})
		}
		if !errors.Is(err, &desk.Error{Code: desk.Conflict}) { // retry if another node recorded one meanwhile
			return err
		}
	}
}
