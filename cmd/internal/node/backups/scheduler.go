// SPDX-License-Identifier: Apache-2.0

package backups

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/message"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/wording"
)

// Timing of nightly backups.
const (
	pollInterval  = 5 * time.Second  // between checks whether a backup is due
	staggerDelay  = 30 * time.Second // head start of each node over the next
	retryDelay    = time.Hour        // after a failure
	backupTimeout = 12 * time.Hour   // after this, another node may take over
	maxClockSkew  = time.Hour        // tolerated difference between local and cluster time
	staleAfter    = 36 * time.Hour   // age at which the last good backup is reported
)

// Scheduler runs the nightly backups and reports on them.
type Scheduler struct {
	Store         *replica.Store
	Dir           string                // data directory
	ReserveMB     int                   // disk space to keep free
	CurrentConfig func() *config.Config // returns a new pointer after each reload
	Started       time.Time             // when the node started
	Log           *slog.Logger

	unwritable atomic.Value   // string; see DirProblem
	tried      *config.Config // configuration of this node's last attempt; only Run uses it
}

// DirProblem explains why the backup directory was not writable at the last check, or returns "".
func (s *Scheduler) DirProblem() string {
	text, _ := s.unwritable.Load().(string)
	return text
}

// schedulingJob covers starting a backup and recording its outcome. The outcome itself is stored
// in desk.BackupStatus, so that it survives a restart and every node can report it.
var schedulingJob = lifetime.Job{
	Name:   "backup scheduling",
	Impact: "Nightly backups may not be made or recorded. Run refdesk backup meanwhile.",
}

// Run makes a backup every night if a directory is configured, and catches up on a missed night.
// The follower with the lowest ID goes first, because the leader handles all chat traffic.
func (s *Scheduler) Run(ctx context.Context) error {
	began := time.Now()
	for lifetime.Every(ctx, pollInterval) {
		schedulingJob.Report(ctx, s.Log, s.backUpIfDue(ctx, time.Since(began)))
	}
	return nil
}

// backUpIfDue makes a backup if it is this node's turn, and otherwise records an overdue one.
func (s *Scheduler) backUpIfDue(ctx context.Context, uptime time.Duration) error {
	file := s.CurrentConfig()
	cfg := file.Backup
	if s.checkDir(cfg.Dir) {
		s.tried = nil
	}

	b, watched, err := s.storedStatus(ctx)
	if err != nil || !watched {
		return err
	}

	members, err := s.Store.Members.List(ctx)
	if err != nil {
		return err
	}

	now := s.Store.Now()
	if cfg.Dir != "" && shouldRun(b, s.Store.NodeID, members, cfg.LastDue(now), now.Add(-uptime), now, s.tried != file) {
		s.tried = file
		return s.backUpNow(ctx, cfg, b)
	}

	if old := describeStale(b, s.Started, now); old != "" && b.Problem == "" {
		_, err = s.Store.DoAsNode(ctx, &desk.ReportBackup{Begun: b.Begun, Problem: old})
	}
	return ignoreConflict(err)
}

// ignoreConflict returns nil if another node was first, and otherwise err.
func ignoreConflict(err error) error {
	if errors.Is(err, &desk.Error{Code: desk.Conflict}) {
		return nil
	}
	return err
}

// checkDir records whether the backup directory is writable, so that a problem shows before the
// backup is due. It reports whether a problem has just been fixed.
func (s *Scheduler) checkDir(dir string) (fixed bool) {
	reason := describeUnwritable(dir)
	was, _ := s.unwritable.Swap(reason).(string)
	return was != "" && reason == ""
}

// storedStatus returns the stored backup status and whether nightly backups are expected, from the
// desk itself or from an external timer.
func (s *Scheduler) storedStatus(ctx context.Context) (b desk.BackupStatus, watched bool, err error) {
	err = s.Store.View(ctx, s.Store.Actor(), func(r desk.Reader) (err error) {
		b, err = r.BackupStatus()
		if err != nil {
			return err
		}
		watched = r.Setting(desk.BackupWatchSetting) != "" || s.CurrentConfig().Backup.Dir != ""
		return nil
	})
	return b, watched, err
}

// shouldRun reports whether this node should now make the backup scheduled for due. opened is when
// the node began serving. After a failure it waits for retryDelay, unless the node has restarted or
// reloaded since.
func shouldRun(
	b desk.BackupStatus, self string, members []membership.Member, due, opened, now time.Time, reloaded bool,
) bool {
	night := due.Add(-maxClockSkew)
	if b.Made.Std().After(night) && !onRemovedNode(b, members) {
		return false
	}

	from := due
	if opened.After(from) {
		from = opened
	}

	busy := func(m membership.Member) bool { return m.ID == b.Node && m.ID != self && m.Up }
	switch {
	case b.Begun == 0:
	case b.Ended == 0 && slices.ContainsFunc(members, busy) && now.Sub(b.Begun.Std()) < backupTimeout:
		return false
	case b.Ended != 0 && b.Begun.Std().After(night) && b.Begun != b.Made && !reloaded:
		from = b.Ended.Std().Add(retryDelay)
	}

	return !now.Before(from.Add(time.Duration(rank(self, members)) * staggerDelay))
}

// onRemovedNode reports whether the last good backup was made by a node that has since left the
// cluster, and may be gone with it.
func onRemovedNode(b desk.BackupStatus, members []membership.Member) bool {
	madeIt := func(m membership.Member) bool { return m.ID == b.MadeBy }
	return b.MadeBy != "" && !slices.ContainsFunc(members, madeIt)
}

// rank returns a node's position among the live voters: followers by ID, then the leader.
func rank(self string, members []membership.Member) int {
	var order []string
	for _, leads := range []bool{false, true} {
		for _, m := range members {
			if m.Up && m.Voter && m.Leads == leads {
				order = append(order, m.ID)
			}
		}
	}

	return max(slices.Index(order, self), 0)
}

// describeStale returns a message if the last good backup is too old, or "". A node that started
// recently has had no chance to make one and reports nothing.
func describeStale(b desk.BackupStatus, started, now time.Time) string {
	last := b.Made.Std()
	if b.Begun == 0 || now.Sub(last) < staleAfter || now.Sub(started) < staleAfter {
		return ""
	}
	if b.Made == 0 {
		return "no backup has succeeded yet"
	}
	return "the last successful backup is from " + message.Time(last)
}

// Status is the state of the nightly backups.
type Status struct {
	Made    time.Time `json:"made,omitzero"` // start of the last good backup, if any
	Node    string    `json:"node"`          // node that holds it
	Place   string    `json:"place"`         // directory on that node
	Bytes   uint64    `json:"bytes"`
	Problem string    `json:"trouble,omitempty"`
	Summary string    `json:"words"` // human-readable summary
}

const noBackup = "There is no backup yet."

// Status returns the state of the nightly backups, or nil if there are none.
func (s *Scheduler) Status(ctx context.Context, members []membership.Member, now time.Time) (*Status, error) {
	b, watched, err := s.storedStatus(ctx)
	if err != nil || !watched {
		return nil, err
	}

	if b.Begun == 0 {
		return nil, nil
	}

	if onRemovedNode(b, members) {
		return &Status{
			Problem: cmp.Or(b.Problem, "the last backup is on "+b.MadeBy+", which was removed from the cluster"),
			Summary: "None of the current nodes has the last backup.",
		}, nil
	}

	status := &Status{
		Node:    b.MadeBy,
		Place:   b.Dir,
		Bytes:   b.Size,
		Problem: cmp.Or(b.Problem, describeStale(b, s.Started, now)),
	}

	switch {
	case b.Made != 0:
		status.Made = b.Made.Std()
		status.Summary = fmt.Sprintf("The last backup is from %s: %s on %s, in %s.",
			message.Time(status.Made), wording.Size(b.Size), b.MadeBy, b.Dir)
	case b.Ended == 0:
		status.Summary = fmt.Sprintf("%s is making the first backup.", b.Node)
	default:
		status.Summary = noBackup
	}

	return status, nil
}

// backUpNow makes a backup unless another node was first.
func (s *Scheduler) backUpNow(ctx context.Context, cfg config.Backup, last desk.BackupStatus) error {
	result, err := s.Store.DoAsNode(ctx, &desk.BeginBackup{Node: s.Store.NodeID, Last: last.Begun})
	if err != nil {
		return ignoreConflict(err)
	}

	job := newNightlyJob(cfg, s.Dir, "", last.Size, s.ReserveMB, s.Log, func(string, int64, int64) {})
	r, err := job.run(ctx)
	if ctx.Err() != nil {
		return nil // shutting down; this node or another will start over
	}
	if err != nil {
		r.Problem = wording.FirstWords(message.Explain(err).Error(), 900)
	}
	if r.Problem != "" {
		s.Log.Error("the nightly backup needs attention", "trouble", r.Problem)
	}

	r.Begun = result.At
	for {
		_, err := s.Store.DoAsNode(ctx, &r)
		err = ignoreConflict(err)
		schedulingJob.Report(ctx, s.Log, err)
		if err == nil || !lifetime.Sleep(ctx, pollInterval) {
			return nil
		}
	}
}
